// The lowest layer of images that are based on debian:trixie-slim: its packages without apt, and further Debian
// packages.
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'fs';
import { arch } from 'os';
import { join } from 'path';
import { artifact } from '../../harness/artifacts/cache';
import { command } from '../../harness/artifacts/command';
import { packed } from '../image';

/**
 * The packages, without dependencies. No version is pinned, because a mirror has only one of each until the next point
 * release of Debian.
 */
const SLIM = [
  'base-files',
  'base-passwd',
  'bash',
  'bsdutils',
  'coreutils',
  'dash',
  'debianutils',
  'diffutils',
  'findutils',
  'grep',
  'gzip',
  'hostname',
  'libc-bin',
  'mawk',
  'ncurses-base',
  'ncurses-bin',
  'perl-base',
  'sed',
  'sysvinit-utils',
  'tar',
  'tzdata',
  'util-linux',
];
const DOWNLOAD = join(__dirname, '..', 'base', 'download.sh');
const SECONDS = 900;

export const DEBIAN_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

interface DebianLayer {
  /** The name in the cache and in messages: `postgresql`. */
  readonly name: string;
  readonly packages: readonly string[];
  /**
   * The path of a bash script that does the work of a Dockerfile's RUN lines. It runs as root in the root folder
   * (chroot), without a network.
   */
  readonly script?: string;
}

/** Returns the layer as a tar archive. */
export async function debianLayer({ name, packages, script }: DebianLayer): Promise<string> {
  return join(
    await artifact({
      name: `image-${name}-base`,
      title: `the base of ${name} (Debian trixie)`,
      inputs: [
        ...[__dirname, join(__dirname, '..', 'image.ts'), DOWNLOAD, ...(script ? [script] : [])].map((path) => ({
          path,
        })),
        ...packages,
        arch(),
      ],
      make: async (folder) => {
        const work = mkdtempSync(join(folder, 'work-')),
          archives = join(work, 'packages'),
          root = join(work, 'root');
        mkdirSync(root);
        await command('bash', [DOWNLOAD, archives, ...SLIM, ...packages], { seconds: SECONDS });
        await command('bash', [join(__dirname, 'root.sh'), archives, root], { seconds: SECONDS });
        if (script) {
          await command(
            'unshare',
            [
              '--net',
              'chroot',
              root,
              '/usr/bin/env',
              '-i',
              `PATH=${DEBIAN_PATH}`,
              'bash',
              '-c',
              readFileSync(script, 'utf8'),
            ],
            { seconds: SECONDS },
          );
        }
        await packed(root, join(folder, 'layer.tar'));
        rmSync(work, { recursive: true });
      },
    }),
    'layer.tar',
  );
}
