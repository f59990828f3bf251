// The archive of the write-ahead log, and a restore from it.
import { existsSync } from 'fs';
import { join } from 'path';
import { Broken, expected } from '../../../../harness/guarantees/broken';
import { Figures, seconds, secondsSince } from '../../../../harness/record';
import { POSTGRESQL_MAJOR } from '../../../../images/postgresql/recipe';
import { CLUSTER, declareRestored, INSPECTOR, RECOVERY_POINT_SECONDS, RESTORED } from '../declaration';
import { API_VERSION, CloudNativePgWorld, HEALING_SECONDS } from '../world';

/** Waits for the backup that the schedule takes at once. */
export async function firstBackup({ api, namespace }: CloudNativePgWorld): Promise<void> {
  await api.until(
    'a backup is completed',
    { apiVersion: API_VERSION, kind: 'Backup', namespace },
    (all) => all.some(({ status }) => status?.phase === 'completed'),
    HEALING_SECONDS,
    (all) => all.map(({ status }) => `${status?.phase} ${status?.error ?? ''}`).join('; '),
  );
}

/** Starts a new file of the log. Returns the names of the closed file and of the new one. */
async function nextFile(world: CloudNativePgWorld): Promise<string[]> {
  const names = await world.sql(
    await world.primary(),
    'SELECT pg_walfile_name(pg_switch_wal() - 1); SELECT pg_walfile_name(pg_current_wal_insert_lsn())',
  );
  return names.split('\n');
}

/** Returns the folder of this machine that has the cluster's backups. */
export function backupFolder({ bucket, declaration }: CloudNativePgWorld): string {
  return join(bucket, declaration.paths?.backup ?? '', `${CLUSTER}-${declaration.version?.major ?? POSTGRESQL_MAJOR}`);
}

async function archived(world: CloudNativePgWorld, file: string, within: number): Promise<void> {
  for (
    const since = Date.now();
    !existsSync(join(backupFolder(world), 'wals', file.slice(0, 16), `${file}.gz`));
    await new Promise((go) => setTimeout(go, 200))
  ) {
    if (secondsSince(since) > within) {
      throw new Broken(`the file ${file} of the log is not in the store after ${within} s`);
    }
  }
}

/** Waits until all commits are in the store. */
export async function archiveAll(world: CloudNativePgWorld): Promise<void> {
  await archived(world, (await nextFile(world))[0], HEALING_SECONDS);
}

/** The first commit in a new file of the log waits longest for the archive. */
export async function recoveryPoint(world: CloudNativePgWorld): Promise<Figures> {
  const [, file] = await nextFile(world);
  return { archivedAfter: await seconds(() => archived(world, file, RECOVERY_POINT_SECONDS)) };
}

/** The restored cluster must have all rows up to a moment, and none of those that were written afterwards. */
export async function restore(world: CloudNativePgWorld): Promise<Figures> {
  const { api, writer } = world;
  await writer.goesOn();
  const moment = Math.floor(Date.now() / 1000) * 1000;
  await writer.client.query("INSERT INTO witness VALUES ('too-late')");
  await archiveAll(world);
  const ready = await seconds(async () => {
    await api.applyAll(declareRestored(world.declaration, new Date(moment).toISOString().replace('.000', '')));
    await world.healthy(RESTORED);
    await world.setUp();
  });
  const inspector = world.client(INSPECTOR),
    stored = await writer.stored(inspector);
  expected(!stored.includes('too-late'), 'the restored cluster has a row that was written after the declared moment');
  await inspector.query("INSERT INTO witness VALUES ('restored')");
  return { ...writer.keptIn(stored, moment), ready };
}
