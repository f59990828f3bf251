// The base layer for images of Python programs: Debian's Python, and further Debian packages.
import { mkdirSync, mkdtempSync, rmSync } from 'fs';
import { arch } from 'os';
import { join } from 'path';
import { artifact } from '../../harness/artifacts/cache';
import { command } from '../../harness/artifacts/command';
import { dated, packed } from '../image';

/**
 * The packages, without dependencies. No version is pinned, because a mirror has only one of each until the next point
 * release of Debian.
 */
const PACKAGES = [
  'base-files',
  'bash',
  'ca-certificates',
  'coreutils',
  'dash',
  'libc-bin',
  'procps',
  'python3',
  'tzdata',
];
const SECONDS = 900;

export const pythonEnv = {
  PATH: '/usr/local/bin:/usr/bin:/bin',
  LANG: 'C.UTF-8',
  PYTHONUNBUFFERED: '1',
  PYTHONDONTWRITEBYTECODE: '1',
};

/** The user and the group of the images, which need no root permissions. */
export const TRAINER = '1000:1000';

/**
 * Returns the layer as a tar archive. `mend` is a Python program that changes files of the packages. Its argument is
 * the root folder.
 */
export async function pythonLayer(name: string, packages: readonly string[], mend?: string): Promise<string> {
  return join(
    await artifact({
      name: `image-${name}-base`,
      title: `the base of ${name} (Debian trixie, Python)`,
      inputs: [
        { path: __dirname },
        { path: join(__dirname, '..', 'image.ts') },
        { path: join(__dirname, '..', 'base', 'download.sh') },
        ...(mend ? [{ path: mend }] : []),
        ...packages,
        arch(),
      ],
      make: async (folder) => {
        const work = mkdtempSync(join(folder, 'work-')),
          archives = join(work, 'packages'),
          root = join(work, 'root');
        mkdirSync(root);
        await command('bash', [join(__dirname, '..', 'base', 'download.sh'), archives, ...PACKAGES, ...packages], {
          seconds: SECONDS,
        });
        await command('bash', [join(__dirname, 'root.sh'), archives, root], { seconds: SECONDS });
        if (mend) {
          await command('python3', [mend, root], { seconds: SECONDS });
        }
        await compiled(root, '/usr/lib/python3', '/usr/lib/python3.13');
        await dated(root);
        await packed(root, join(folder, 'layer.tar'));
        rmSync(work, { recursive: true });
      },
    }),
    'layer.tar',
  );
}

/** Compiles the files that Python would otherwise compile when it first loads them. */
export async function compiled(root: string, ...folders: readonly string[]): Promise<void> {
  await command(
    'unshare',
    ['--mount', '--net', '--pid', '--fork', '--kill-child', 'bash', join(__dirname, 'compile.sh'), root, ...folders],
    { seconds: SECONDS },
  );
}
