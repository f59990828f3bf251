// The layers with Barman's programs for object stores. Barman is from PyPI, as in the official image; its libraries for
// S3 are Debian's.
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { join } from 'path';
import { artifact } from '../../harness/artifacts/cache';
import { command } from '../../harness/artifacts/command';
import { packed } from '../image';
import { compiled, pythonLayer } from '../python/recipe';

/** The version in containers/sidecar-requirements.in of the plugin. */
export const BARMAN_VERSION = '3.20.0';
export const BARMAN_PATH = '/usr/local/bin:/usr/bin:/bin';

const PYTHON = '3.13',
  SITE = `usr/local/lib/python${PYTHON}/dist-packages`;
const SECONDS = 600;

/** Returns the layers as tar archives. */
export async function barmanLayers(): Promise<string[]> {
  const base = await pythonLayer('barman', ['python3-boto3', 'python3-psycopg2', 'tar']);
  return [
    base,
    join(
      await artifact({
        name: 'image-barman',
        title: `Barman ${BARMAN_VERSION} for images`,
        inputs: [{ path: __filename }, base],
        make: async (folder) => {
          const run = (program: string, ...args: string[]) => command(program, args, { seconds: SECONDS });
          const work = mkdtempSync(join(folder, 'work-')),
            [wheels, root, layer] = ['wheels', 'root', 'layer'].map((name) => join(work, name));
          for (const each of [root, join(layer, 'usr/local/bin'), join(layer, SITE)]) {
            mkdirSync(each, { recursive: true });
          }
          await run(
            'python3',
            '-m',
            'pip',
            'download',
            `--python-version=${PYTHON}`,
            '--only-binary=:all:',
            '--no-deps',
            '--quiet',
            `--dest=${wheels}`,
            `barman==${BARMAN_VERSION}`,
          );
          await run('tar', '--extract', `--file=${base}`, `--directory=${root}`);
          await run('python3', '-m', 'zipfile', '--extract', join(wheels, readdirSync(wheels)[0]), join(root, SITE));
          await compiled(root, `/${SITE}`);
          await run('cp', '-a', `${join(root, SITE)}/.`, join(layer, SITE));
          const entryPoints = readFileSync(
            join(layer, SITE, `barman-${BARMAN_VERSION}.dist-info/entry_points.txt`),
            'utf8',
          );
          for (const [, name, module] of entryPoints.matchAll(/^(barman-cloud-\S+) = (\S+):main$/gm)) {
            writeFileSync(
              join(layer, 'usr/local/bin', name),
              `#!/usr/bin/python3\nfrom ${module} import main\nif __name__ == '__main__':\n    raise SystemExit(main())\n`,
              { mode: 0o755 },
            );
          }
          await packed(layer, join(folder, 'layer.tar'));
          rmSync(work, { recursive: true });
        },
      }),
      'layer.tar',
    ),
  ];
}
