// The image of rclone, which copies backups to object stores. As in the official image, the program is static.
import { cpSync } from 'fs';
import { join } from 'path';
import { command } from '../../harness/artifacts/command';
import { goProgram, pinned } from '../../harness/artifacts/go';
import { cachedImage, SuiteImage } from '../suite-image';

const MODULE = 'github.com/rclone/rclone',
  FOLDER = join(__dirname, 'program');
const VERSION = pinned(FOLDER, MODULE);

/** Returns the path of the program. */
export async function rcloneProgram(): Promise<string> {
  return join(
    await goProgram({
      name: 'rclone',
      folder: FOLDER,
      module: MODULE,
      variables: (of) => ({ [`${MODULE}/fs.Version`]: `v${of}` }),
    }),
    'rclone',
  );
}

async function build(): Promise<string> {
  const program = await rcloneProgram();
  return cachedImage(
    'rclone',
    {
      name: `docker.io/rclone/rclone:${VERSION}`,
      layers: [],
      entrypoint: ['rclone'],
      env: { PATH: '/usr/local/bin:/bin', XDG_CONFIG_HOME: '/config' },
    },
    {
      inputs: [program, { path: __dirname }],
      fill: async (root) => {
        await command('bash', [join(__dirname, 'root.sh'), root], { seconds: 900 });
        cpSync(program, join(root, 'usr/local/bin/rclone'));
      },
    },
  );
}

export const RCLONE: SuiteImage = { build, sources: ['images/rclone'], said: `rclone ${VERSION}` };
