// An image with JAX for CPUs from PyPI, and its trainer.
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'fs';
import { arch } from 'os';
import { basename, join } from 'path';
import { artifact } from '../../harness/artifacts/cache';
import { command } from '../../harness/artifacts/command';
import { dated, packed } from '../image';
import { compiled, pythonEnv, pythonLayer, TRAINER } from '../python/recipe';
import { cachedImage, SuiteImage } from '../suite-image';
import { addFind, AT, keyOf } from '../trainers';

const REQUIREMENTS = join(__dirname, 'requirements.txt');
const VERSION = /^jax==(.+)$/m.exec(readFileSync(REQUIREMENTS, 'utf8'))![1];
/** The Python version of Debian trixie, and the folder of its packages. */
const PYTHON = '3.13',
  SITE = `usr/local/lib/python${PYTHON}/dist-packages`;
const PLATFORMS = ['manylinux_2_28', 'manylinux_2_27', 'manylinux2014'];
/** The packages that the trainer loads. JAX needs SciPy for other functions. */
const LOADED = ['jax', 'jaxlib', 'numpy'];
const PROGRAMS = ['trainers/problem.py', 'trainers/checkpoints.py', 'everyday/train.py', 'everyday/evaluate.py'].map(
  (file) => `systems/training/${file}`,
);
const SECONDS = 1800;

/** The name in the manifests of the suites. */
export const JAX_IMAGE = `conformance/jax-trainer:${VERSION}`;

/** Returns JAX and its dependencies as a layer in a tar archive. */
async function wheelsLayer(base: string): Promise<string> {
  return join(
    await artifact({
      name: 'image-jax-wheels',
      title: `JAX ${VERSION} for images`,
      inputs: [{ path: REQUIREMENTS }, keyOf(base), PYTHON, ...PLATFORMS, ...LOADED, arch()],
      make: async (folder) => {
        const work = mkdtempSync(join(folder, 'work-')),
          layer = join(work, 'layer'),
          root = join(work, 'root');
        for (const each of [root, join(layer, SITE, '..')]) {
          mkdirSync(each, { recursive: true });
        }
        const run = (program: string, ...args: string[]) => command(program, args, { seconds: SECONDS });
        await run('tar', '--extract', '--numeric-owner', '--same-permissions', `--file=${base}`, `--directory=${root}`);
        const machine = arch() === 'x64' ? 'x86_64' : 'aarch64';
        await run(
          'python3',
          '-m',
          'pip',
          'install',
          `--python-version=${PYTHON}`,
          '--implementation=cp',
          ...PLATFORMS.map((platform) => `--platform=${platform}_${machine}`),
          '--only-binary=:all:',
          '--no-deps',
          '--no-cache-dir',
          '--no-compile',
          '--quiet',
          `--target=${join(root, SITE)}`,
          `--requirement=${REQUIREMENTS}`,
        );
        await compiled(root, ...LOADED.map((name) => `/${SITE}/${name}`));
        await run('mv', join(root, SITE), join(layer, SITE));
        await run('chmod', '-R', 'u=rwX,go=rX', layer);
        await dated(layer);
        await packed(layer, join(folder, 'layer.tar'));
        rmSync(work, { recursive: true });
      },
    }),
    'layer.tar',
  );
}

async function build(): Promise<string> {
  const base = await pythonLayer('jax', ['libstdc++6', 'python3-boto3']);
  const files = PROGRAMS.map((file) => join(__dirname, '..', '..', file));
  return cachedImage(
    'jax',
    { name: JAX_IMAGE, layers: [base, await wheelsLayer(base)], cmd: ['python3'], env: pythonEnv, user: TRAINER },
    {
      inputs: [...files, join(__dirname, '..', 'trainers.ts')].map((path) => ({ path })),
      fill: async (root) => {
        for (const file of files) {
          cpSync(file, join(root, AT, basename(file)));
        }
        await addFind(root);
        await command('chmod', ['-R', 'u=rwX,go=rX', root], { seconds: 60 });
      },
    },
  );
}

export const JAX: SuiteImage = {
  build,
  sources: ['images/jax', 'images/python', 'images/trainers.ts', ...PROGRAMS],
  said: `JAX ${VERSION}`,
};
