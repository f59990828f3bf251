// Upgrades Valkey 8 to 9, and tries the ways back.
import { expected } from '../../harness/guarantees/broken';
import { isReady } from '../../harness/kubernetes/status';
import { Figures } from '../../harness/record';
import { CLIENT, SERVERS } from '../../systems/valkey/declaration';
import { restoreSnapshot } from '../../systems/valkey/documented';
import { planned, withoutLoss } from '../../systems/valkey/judge';
import { handOver } from '../../systems/valkey/maintenance';
import { SERVER_PORT, ValkeyWorld } from '../../systems/valkey/world';
import { ValkeyVersion } from 'cdk8s-data';

const LAST_POD = `${SERVERS}-2`;

async function runsVersion(world: ValkeyWorld, major: number): Promise<void> {
  for (const pod of await world.pods()) {
    const info = String(await world.send(await world.login('default', { pod, port: SERVER_PORT }), 'INFO', 'server'));
    expected(info.includes(`valkey_version:${major}.`), `${pod.metadata.name} does not run Valkey ${major}`);
  }
}

/**
 * The primary is not in the first pod, which restarts last. So it hands over while the servers have different versions.
 */
export async function upgrade(world: ValkeyWorld): Promise<Figures> {
  await runsVersion(world, 8);
  await handOver(world);
  const figures = await planned(world, () => world.apply({ version: ValkeyVersion.V9 }));
  await runsVersion(world, 9);
  return figures;
}

/**
 * Version 8 is applied although `check` stops it. The first restarted pod can't read its volume, and the others
 * continue until 9 is applied again.
 */
export function revertInPlace(world: ValkeyWorld): Promise<Figures> {
  const { api, namespace } = world;
  return withoutLoss(world, async () => {
    for (const pod of await world.pods()) {
      const login = await world.login('default', { pod, port: SERVER_PORT });
      await world.send(login, 'BGREWRITEAOF');
      await world.eventually('the file is rewritten', async () =>
        String(await world.send(login, 'INFO', 'persistence')).includes('aof_rewrite_in_progress:0'),
      );
    }
    await world.apply({ version: ValkeyVersion.V8 });
    await world.eventually('version 8 refuses the volume', async () =>
      (await api.logs(namespace, LAST_POD, 'server')).includes('Bad file format reading the append only file'),
    );
    const ready = (await world.pods()).filter(isReady);
    expected(ready.length === 2, `${ready.length} pods are Ready, expected 2`);
    await world.apply({ version: ValkeyVersion.V9 });
    await api.delete((await world.pods()).find(({ metadata }) => metadata.name === LAST_POD)!);
  });
}

/** A snapshot of version 9 is restored into a new cluster of version 8. */
export async function restoreInto8(newer: ValkeyWorld, older: ValkeyWorld): Promise<Figures> {
  await newer.send(CLIENT, 'SET', 'session:since-9', 'kept');
  await older.apply();
  await older.settled();
  await restoreSnapshot(newer, older);
  const value = await older.eventually('the server has restarted', async () => {
    return (await older.send(CLIENT, 'GET', 'session:since-9')) ?? false;
  });
  expected(value === 'kept', `version 8 has the value ${value}`);
  await runsVersion(older, 8);
  return { keys: Number(await older.send(CLIENT, 'DBSIZE')) };
}
