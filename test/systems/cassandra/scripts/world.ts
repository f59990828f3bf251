import { execFileSync } from 'child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { dirname, join } from 'path';
import { PYTHON } from '../python';

/** The situation that world.py simulates. */
export interface Situation {
  /** Files before the start, below the folder of the run. */
  readonly files?: Record<string, string>;
  readonly environment?: Record<string, string>;
  readonly [simulated: string]: unknown;
}

/** Runs a script of the manifests in world.py. `read` lists the files whose content the result contains. */
export function simulate(
  script: string,
  scripts: Record<string, string>,
  { files, environment, ...world }: Situation,
  read: string[] = [],
) {
  const folder = mkdtempSync(join(tmpdir(), 'cassandra-'));
  const at = (name: string) => join(folder, name);
  try {
    const all = {
      'tls/tls.key': 'key\n',
      'tls/tls.crt': 'certificate\n',
      'admin/password': 'secret',
      'image/cassandra-env.sh': '',
      'home/.keep': '',
      'data/.keep': '',
      ...Object.fromEntries(Object.entries(scripts).map(([name, text]) => [`files/${name}`, text])),
      ...files,
    };
    for (const [name, text] of Object.entries(all)) {
      mkdirSync(dirname(at(name)), { recursive: true });
      writeFileSync(at(name), text);
    }
    const folders = {
      HOME: at('home'),
      TLS_DIR: at('tls'),
      ADMIN_DIR: at('admin'),
      DATA_DIR: at('data'),
      IMAGE_CONF: at('image'),
      USERS_DIR: at('users'),
      KEPT_DIR: at('tmp'),
    };
    const env = {
      PATH: process.env.PATH,
      CURRENT_TASK: 'users-setup-1',
      ...environment,
      ...folders,
    };
    const lines = execFileSync(PYTHON, [join(__dirname, 'world.py'), folder, script], {
      env,
      input: JSON.stringify(world),
      encoding: 'utf8',
    })
      .trim()
      .split('\n');
    const left = Object.fromEntries(
      read.filter((name) => existsSync(at(name))).map((name) => [name, readFileSync(at(name), 'utf8')]),
    );
    return { ...JSON.parse(lines.pop()!), log: lines.join('\n'), files: left };
  } finally {
    rmSync(folder, { recursive: true });
  }
}
