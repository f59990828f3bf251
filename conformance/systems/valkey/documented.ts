// Runs the commands of docs/valkey/README.md.
import { mkdtempSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { CLIENT } from './declaration';
import { ValkeyWorld } from './world';
import { documentedCommands, runCommands } from '../../harness/documented';
import { expected } from '../../harness/promises/broken';
import { Figures } from '../../harness/record';

export const SECTIONS = { bitnami: 'Coming from Bitnami', backup: 'Back up', restore: 'Restore' };

export function sectionCommands(heading: string): string {
  return documentedCommands('valkey/README.md', heading);
}

export function runDocumented({ cluster }: ValkeyWorld, heading: string, cwd?: string): Promise<void> {
  return runCommands(cluster, sectionCommands(heading), { cwd });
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
