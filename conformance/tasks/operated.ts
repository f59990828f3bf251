// Follows the pages' steps for PostgreSQL on CloudNativePG.
import { BACKUP, RESTART, SCALE, TABLE } from './commands';
import { changePostgresPassword } from './passwords';
import { operated } from './programs';
import { CLIENT } from './shop';
import { CustomersTable } from './table';
import { deleteData, removeCluster } from './uninstall';
import { TaskWorld } from './world';
import { PATIENCE_SECONDS } from './writers';
import { KubeObject } from '../harness/kubernetes/api';
import { isReady } from '../harness/kubernetes/status';
import { poll } from '../harness/poll';
import { Recorder } from '../harness/record';

function instances(world: TaskWorld, what: string, holds: (pods: KubeObject[]) => boolean): Promise<KubeObject[]> {
  const selection = world.of('Pod', 'v1', 'cnpg.io/cluster=db,cnpg.io/podRole=instance');
  return world.api.until(what, selection, (pods) => pods.every(isReady) && holds(pods), PATIENCE_SECONDS);
}

/** Closes the current WAL file, which `archive_timeout` does within minutes, and waits until it is archived. */
async function archiveLog(table: CustomersTable): Promise<void> {
  const file = await table.sql('SELECT pg_walfile_name(pg_switch_wal() - 1)');
  const isArchived = `SELECT last_archived_wal >= '${file}' FROM pg_stat_archiver`;
  await poll('the WAL is archived', async () => (await table.sql(isArchived)) === 't', { seconds: PATIENCE_SECONDS });
}

export async function restoreTableToPointInTime(world: TaskWorld, record: Recorder): Promise<void> {
  await world.install(operated(1));
  await world.run(BACKUP.takeBaseBackup);
  expect(await world.run(BACKUP.listBaseBackups)).toContain('completed');
  expect(await world.run(BACKUP.showWindow)).toContain('firstRecoverabilityPoint');
  world.writers.forget();
  // The table is only in the WAL.
  const table = new CustomersTable(world, { 'db-server-0': 'service/db-rw' });
  await table.create();
  await world.writers.goOn();
  const before = new Date().toISOString().replace(/\.\d+/, '');
  const dump = async () => {
    await archiveLog(table);
    world.synthesize(operated(1, before));
    await world.run(TABLE.dumpPointInTime);
  };
  await record('dropped-table', () => table.dropAndRestore(dump));
  await record('deleted-rows', () => table.deleteAndRestoreRows());
  await world.run(TABLE.deleteRestored);
}

export async function scaleOut(world: TaskWorld) {
  await world.apply(operated(2));
  await world.run(SCALE.wait);
  await instances(world, 'the standby is Ready', (pods) => pods.length === 2);
  return world.writers.checkKept('postgresql');
}

export async function restart(world: TaskWorld) {
  const before = (await instances(world, 'both are Ready', (pods) => pods.length === 2)).map((pod) => pod.metadata.uid);
  await world.run(RESTART.restartOperated);
  const areNew = (pods: KubeObject[]) => pods.length === 2 && !pods.some((pod) => before.includes(pod.metadata.uid));
  await instances(world, 'both have restarted', areNew);
  return world.writers.checkKept('postgresql');
}

export async function changeInPlace(world: TaskWorld) {
  await changePostgresPassword(world, CLIENT);
  return world.writers.checkKept('postgresql');
}

/** Deletes the objects, and then the data of the cluster and of its copy. */
export async function uninstall(world: TaskWorld) {
  await world.run('kubectl delete -n shop deployment/shop');
  await removeCluster(world, 'db');
  await deleteData(world, 'db', 'db-restored');
  await deleteData(world, 'db-restored');
  const claims = world.of('PersistentVolumeClaim', 'v1', 'cnpg.io/cluster');
  await world.api.until('the claims are deleted', claims, (all) => all.length === 0, PATIENCE_SECONDS);
  return { claims: 0 };
}
