// The layers of PyTorch's image, with torchrun as the entry point.
import { join } from 'path';
import { pythonEnv, pythonLayer, TRAINER } from '../python/recipe';
import { cachedImage, SuiteImage } from '../suite-image';
import { trainersLayer } from '../trainers';

/** The name in the manifests of the suites. */
export const TORCHRUN_IMAGE = 'conformance/torchrun:2.6';

async function build(): Promise<string> {
  const mend = join(__dirname, '..', 'pytorch', 'without-libuv.py');
  const base = await pythonLayer('pytorch', ['python3-torch', 'python3-boto3'], mend);
  return cachedImage('torchrun', {
    name: TORCHRUN_IMAGE,
    layers: [base, await trainersLayer('pytorch')],
    entrypoint: ['torchrun'],
    cmd: ['--help'],
    env: { ...pythonEnv, USE_LIBUV: '0' },
    user: TRAINER,
  });
}

export const TORCHRUN: SuiteImage = {
  build,
  sources: ['images/torchrun', 'images/pytorch', 'images/python', 'images/trainers.ts', 'systems/training/trainers'],
  said: 'PyTorch 2.6',
};
