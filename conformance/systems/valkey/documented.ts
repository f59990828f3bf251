// Runs the commands of docs/valkey/README.md.
import { mkdtempSync, readFileSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { dirname, join } from 'path';
import { CLIENT } from './declaration';
import { PATIENCE_SECONDS, ValkeyWorld } from './world';
import { command } from '../../harness/artifacts/command';
import { expected } from '../../harness/promises/broken';
import { Figures } from '../../harness/record';

export const SECTIONS = { bitnami: 'Coming from Bitnami', backup: 'Back up', restore: 'Restore' };

/** Returns the first shell commands below a heading. */
export function documentedCommands(heading: string): string {
  const page = readFileSync(join(__dirname, '../../../docs/valkey/README.md'), 'utf8');
  return new RegExp(`# ${heading}\\n.*?\`\`\`sh\\n(.*?)\`\`\``, 's').exec(page)![1];
}

export async function runDocumented({ cluster }: ValkeyWorld, heading: string, cwd?: string): Promise<void> {
  const env = { PATH: `${dirname(cluster.kubectl)}:${process.env.PATH}`, KUBECONFIG: cluster.admin };
  await command('bash', ['-e', '-c', documentedCommands(heading)], { seconds: PATIENCE_SECONDS, env, cwd });
}

/** Makes a backup, deletes a key, and restores the backup. */
export async function restore(world: ValkeyWorld): Promise<Figures> {
  const folder = mkdtempSync(join(tmpdir(), 'valkey-backup-'));
  try {
    await runDocumented(world, SECTIONS.backup, folder);
    await world.send(CLIENT, 'RENAME', 'session:old', 'session:later');
    await runDocumented(world, SECTIONS.restore, folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
  const found = await world.eventually('the server has restarted', () =>
    world.send(CLIENT, 'MGET', 'session:old', 'session:later'),
  );
  expected(
    JSON.stringify(found) === '["kept",null]',
    `got ${JSON.stringify(found)}, expected only the key of the backup`,
  );
  return { keys: Number(await world.send(CLIENT, 'DBSIZE')) };
}
