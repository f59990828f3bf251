// An image with Debian's PyTorch for CPUs, and the trainers. The package on PyPI is for GPUs and thirty times as large.
import { join } from 'path';
import { artifact } from '../../harness/artifacts/cache';
import { writeImage } from '../image';
import { pythonEnv, pythonLayer, TRAINER } from '../python/recipe';
import { keyOf, trainersLayer } from '../trainers';

/** The name in the manifests of the suites. The version is that of the Debian release: 2.6. */
export const PYTORCH_IMAGE = 'conformance/pytorch-trainer:2.6';

/** Returns the image as a tar archive. */
export async function pytorchImage(): Promise<string> {
  const base = await pythonLayer('pytorch', ['python3-torch', 'python3-boto3'], join(__dirname, 'without-libuv.py'));
  const trainers = await trainersLayer('pytorch');
  return join(
    await artifact({
      name: 'image-pytorch',
      title: 'the image of PyTorch',
      inputs: [{ path: __dirname }, { path: join(__dirname, '..', 'image.ts') }, keyOf(base), keyOf(trainers)],
      make: (folder) =>
        writeImage(
          {
            name: PYTORCH_IMAGE,
            layers: [base, trainers],
            cmd: ['python3'],
            env: { ...pythonEnv, USE_LIBUV: '0' },
            user: TRAINER,
          },
          join(folder, 'image.tar'),
        ),
    }),
    'image.tar',
  );
}
