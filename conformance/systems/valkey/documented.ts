// Runs the commands of docs/valkey/README.md.
import { mkdtempSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { setTimeout as sleep } from 'timers/promises';
import { CLIENT } from './declaration';
import { inject, roles } from './gray-failures';
import { unplanned } from './judge';
import { PATIENCE_SECONDS, ValkeyWorld } from './world';
import { documentedCommands, runCommands } from '../../harness/documented';
import { expected } from '../../harness/guarantees/broken';
import { Figures } from '../../harness/record';

export const SECTIONS = {
  backup: 'Save an RDB file',
  restore: 'Load an RDB file',
  missing: 'Continue without a missing server',
};

export function sectionCommands(heading: string): string {
  return documentedCommands('valkey/README.md', heading);
}

function runDocumented({ cluster, namespace }: ValkeyWorld, heading: string, cwd: string): Promise<void> {
  return runCommands(cluster, sectionCommands(heading).replaceAll('-n shop', `-n ${namespace}`), { cwd });
}

/** Copies a snapshot of one cluster into a file, and from there into a cluster. */
export async function restoreSnapshot(
  from: ValkeyWorld,
  into: ValkeyWorld,
  between?: () => Promise<unknown>,
): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'valkey-backup-'));
  try {
    await runDocumented(from, SECTIONS.backup, folder);
    await between?.();
    await runDocumented(into, SECTIONS.restore, folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Makes a backup, deletes a key, and restores the backup. */
export async function restore(world: ValkeyWorld): Promise<Figures> {
  await restoreSnapshot(world, world, () => world.send(CLIENT, 'RENAME', 'session:old', 'session:later'));
  const found = await world.eventually('the server has restarted', () =>
    world.send(CLIENT, 'MGET', 'session:old', 'session:later'),
  );
  expected(
    JSON.stringify(found) === '["kept",null]',
    `got ${JSON.stringify(found)}, expected only the key of the backup`,
  );
  return { keys: Number(await world.send(CLIENT, 'DBSIZE')) };
}

/**
 * Without DNS, the primary crashes and stays away, and a replica restarts. The other replica must not be promoted until
 * a person decides that.
 */
export function continueWithoutMissing(world: ValkeyWorld): Promise<Figures> {
  return unplanned(world, async (writer) => {
    const { api, cluster, namespace } = world;
    const { primary, replicas } = await roles(world);
    const pod = replicas[0].metadata.name;
    const endNoDns = await inject(world, 'no-dns', primary);
    await inject(world, 'crash', primary);
    const reconnect = await inject(world, 'partition-from-peers', primary);
    try {
      await inject(world, 'crash', replicas[1]);
      await sleep(60_000).finally(endNoDns);
      await world.eventually('the Sentinels find no replica, and the log names the missing server', async () => {
        const logs = await Promise.all(replicas.map(({ metadata }) => api.logs(namespace, metadata.name, 'sentinel')));
        const waiting = `late failover: waiting for ${primary.metadata.name}\\S*, which may have newer data than ${pod}`;
        return logs.some((log) => new RegExp(`${waiting}[^]*no-good-slave`).test(log));
      });
      expected(Date.now() - writer.last > 60_000, 'a replica was promoted without a person');
      const commands = sectionCommands(SECTIONS.missing).replaceAll('-n shop', `-n ${namespace}`);
      await runCommands(cluster, commands, { env: { pod } });
      await writer.goesOn(PATIENCE_SECONDS);
    } finally {
      await reconnect();
    }
  });
}
