// Follows the pages about backups, restores, moved grants and another namespace, without an operator.
import { BACKUP, RESTORE, TABLE } from './commands';
import { BOTH, dumped, Move, moved, relocated } from './programs';
import { CustomersTable } from './table';
import { deleteData, removeCluster } from './uninstall';
import { Names, TaskWorld } from './world';
import { PATIENCE_SECONDS } from './writers';
import { poll } from '../harness/poll';
import { Recorder } from '../harness/record';

const VALKEY: Names = { 'db-': 'sessions-' };
const BACKUP_NAME = /\d{8}T\d{6}Z-[0-9a-f]+/;

/** Lists the backups, and passes their names to a function that can use the pod. */
async function withBackups(world: TaskWorld, names: Names, use: (backups: string[]) => Promise<unknown>) {
  await world.run(BACKUP.startPod, names);
  await use((await world.run(BACKUP.list, names)).split('\n'));
  await world.run(BACKUP.deletePod, names);
}

export async function restoreTable(world: TaskWorld, record: Recorder): Promise<void> {
  await world.prepare({ store: true });
  await world.install(dumped());
  world.writers.forget();
  const table = new CustomersTable(world);
  await table.create();
  await world.run(BACKUP.take);
  const download = async () => {
    // The newest backup lacks the table.
    await world.run(BACKUP.take);
    await withBackups(world, {}, async (backups) => {
      expect(backups).toEqual([expect.stringMatching(BACKUP_NAME), expect.stringMatching(BACKUP_NAME)]);
      await world.run(TABLE.download.replace(BACKUP_NAME, backups[0]));
    });
  };
  await record('dropped-table', () => table.dropAndRestore(download));
  await record('deleted-rows', () => table.deleteAndRestoreRows());
  await record('violated-key', () => table.restoreWithViolatedKey());
  expect(await world.run(BACKUP.status)).toMatch(/backup/);
}

/** Moves the cluster of `restoreTable()` with its client. */
export async function moveToOtherNamespace(from: TaskWorld, to: TaskWorld) {
  await from.apply(dumped(false), { prune: true });
  await from.writers.pods(0);
  await from.run(BACKUP.take);
  await to.prepare();
  for (const name of ['store-keys', 's3-ca']) {
    const { data } = (await from.api.get('v1', 'Secret', name, from.namespace))!;
    await to.api.apply({ apiVersion: 'v1', kind: 'Secret', metadata: { name, namespace: to.namespace }, data });
  }
  await to.install(relocated(from.namespace));
  const written = from.writers.acknowledged('postgresql');
  expect(await to.writers.stored('postgresql')).toEqual(expect.arrayContaining(written));
  return { acknowledged: written.length, lost: 0 };
}

/** Restores both systems, and moves the client with a tool that prunes first. No login may fail. */
export async function restoreAndMove(world: TaskWorld) {
  const { writers } = world;
  const apply = (move: Move) => world.apply(moved(BOTH, move), { prune: true });
  await world.prepare({ store: true });
  await world.install(moved(BOTH, { old: 'used' }));
  writers.forget();
  await writers.goOn();
  const backedUp = BOTH.map((system) => writers.acknowledged(system));
  await Promise.all([world.run(BACKUP.take), world.run(BACKUP.take, VALKEY)]);
  await withBackups(world, VALKEY, async (backups) => expect(backups).toEqual([expect.stringMatching(BACKUP_NAME)]));

  const before = new Date().toISOString().replace(/\.\d+/, '');
  await apply({ old: 'used', restored: 'accessOnly', before });
  await world.run(RESTORE.wait);
  await apply({ old: 'used', restored: 'accessOnly' });
  await world.rolledOut();
  expect(await world.run(RESTORE.status)).toContain('psql');

  await apply({ old: 'accessOnly', restored: 'used', keepsOldPods: true });
  await writers.pods(2);
  await world.jobsComplete();
  await writers.goOn(2);
  await world.install(moved(BOTH, { old: 'accessOnly', restored: 'used' }));
  await apply({ old: 'none', restored: 'used' });
  for (const name of ['db', 'sessions']) await removeCluster(world, name);
  for (const name of ['db', 'sessions']) await deleteData(world, name, `${name}-restored`);
  await writers.goOn();

  expect(writers.failures).toEqual([]);
  for (const [at, system] of BOTH.entries()) {
    expect(await writers.stored(system)).toEqual(expect.arrayContaining(backedUp[at]));
  }
  return { acknowledged: BOTH.flatMap((system) => writers.acknowledged(system)).length, refused: 0 };
}

/** The control: without `accessOnly`, the old cluster refuses the old pod, even if nothing is pruned. */
export async function moveInOneCommit(world: TaskWorld) {
  const { writers } = world;
  const program = (move: Move) => moved(['postgresql'], move, false);
  await world.prepare();
  await world.install(program({ old: 'used', restored: 'none' }));
  const [{ metadata }] = await writers.pods();
  writers.forget();
  await world.apply(program({ old: 'none', restored: 'used', keepsOldPods: true }));
  const isLockedOut = (line: string) => line.includes(metadata.name) && line.includes('authentication failed');
  await poll('the old pod is locked out', async () => writers.failures.some(isLockedOut), {
    seconds: PATIENCE_SECONDS,
  });
  return { failed: 1 };
}
