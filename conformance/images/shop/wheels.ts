// Installs wheels from PyPI for the Python of the images.
import { arch } from 'os';
import { join } from 'path';
import { command } from '../../harness/artifacts/command';

/** The Python version of Debian trixie. */
const PYTHON = '3.13';
const PLATFORMS = ['manylinux_2_28', 'manylinux_2_27', 'manylinux2014'];

/** The folder of the packages below a root folder. */
export const SITE = `usr/local/lib/python${PYTHON}/dist-packages`;

/** Installs exactly these packages, without their dependencies. */
export async function installWheels(root: string, requirements: readonly string[]): Promise<void> {
  const machine = arch() === 'x64' ? 'x86_64' : 'aarch64';
  await command(
    'python3',
    [
      '-m',
      'pip',
      'install',
      `--python-version=${PYTHON}`,
      '--implementation=cp',
      ...PLATFORMS.map((platform) => `--platform=${platform}_${machine}`),
      '--only-binary=:all:',
      '--no-deps',
      '--no-compile',
      '--quiet',
      `--target=${join(root, SITE)}`,
      ...requirements,
    ],
    { seconds: 900 },
  );
}
