// Volume snapshots with a real CSI driver: their schedule, alerts, retention and restores.
import { rmSync, writeFileSync } from 'fs';
import { join } from 'path';
import { setTimeout as sleep } from 'timers/promises';
import { archiveAll, backupFolder } from './backups';
import { CSI_CLASS, describeCsiDriver, SNAPSHOT_API } from '../../../../harness/cluster/csi';
import { preflight } from '../../../../harness/commands';
import { KubeObject } from '../../../../harness/kubernetes/api';
import { condition } from '../../../../harness/kubernetes/status';
import { Figures, seconds } from '../../../../harness/record';
import { Prometheus } from '../../../../harness/watching/prometheus';
import { forPrometheusOperator } from '../../../../harness/watching/scraped';
import { PATIENCE_SECONDS } from '../../client';
import { CLUSTER, DATABASE, INSPECTOR } from '../declaration';
import { declareFromSnapshot, declareWithSnapshots } from '../snapshot-declaration';
import { API_VERSION, CloudNativePgWorld } from '../world';

const SCHEDULE = `${CLUSTER}-snapshots`;
const ROWS = 'SELECT name FROM notes ORDER BY name';
const nameOf = ({ metadata }: KubeObject) => metadata.name;

export class SnapshotWorld extends CloudNativePgWorld {
  /** The newest completed snapshot. */
  public snapshot = '';
  /** A time between the two rows that only the archive has. */
  public moment = '';

  public objects(): KubeObject[] {
    return declareWithSnapshots().filter((object) => !forPrometheusOperator(object));
  }

  public declared(kind: string, name: string): KubeObject {
    return this.objects().find((object) => object.kind === kind && nameOf(object) === name)!;
  }

  public async snapshotNames(): Promise<string[]> {
    return (await this.api.list(this.of('VolumeSnapshot', SNAPSHOT_API))).map(nameOf).sort();
  }

  /** Waits until the Backups of the schedule satisfy a condition. */
  public scheduled(what: string, holds: (phases: string[]) => boolean): Promise<KubeObject[]> {
    return this.api.until(
      what,
      this.of('Backup', API_VERSION, `cnpg.io/scheduled-backup=${SCHEDULE}`),
      (all) => holds(all.map(({ status }) => status?.phase)),
      PATIENCE_SECONDS,
      (all) =>
        `${JSON.stringify(all.map(({ status }) => [status?.phase, status?.error]))}\n${describeCsiDriver(this.local)}`,
    );
  }

  /** Returns the findings of the check `snapshots` of `preflight`. */
  public async preflight(objects: KubeObject[]): Promise<string[]> {
    const file = join(this.local.parts.folder, 'snapshots.json');
    writeFileSync(file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects }));
    const { results }: { results: Record<string, string>[] } = JSON.parse(
      (await preflight(this.local, file, '--json')).out,
    );
    return results.filter(({ check }) => check === 'snapshots').map(({ outcome, text }) => `${outcome}: ${text}`);
  }
}

/** The schedule is suspended afterwards, so that the later rows are in no snapshot. */
export async function takeSnapshots(world: SnapshotWorld): Promise<Figures> {
  const client = world.client(INSPECTOR);
  expect(await world.preflight(world.objects())).toEqual([`passed: the VolumeSnapshotClass ${CSI_CLASS}`]);
  await client.query("CREATE TABLE notes (name text); INSERT INTO notes VALUES ('1 early')");
  await world.scheduled('the schedule has started twice', (phases) => phases.length >= 2);
  await world.api.patch(world.declared('ScheduledBackup', SCHEDULE), { spec: { suspend: true } });
  const backups = await world.scheduled('both are completed', (phases) => phases.every((one) => one === 'completed'));
  const names = backups.map(nameOf).sort();
  expect(await world.snapshotNames()).toEqual(names.flatMap((name) => [name, `${name}-wal`]));
  world.snapshot = names[names.length - 1];

  await client.query("INSERT INTO notes VALUES ('2 after the snapshot')");
  await sleep(2000);
  world.moment = new Date().toISOString().replace(/\.\d+/, '');
  await client.query("INSERT INTO notes VALUES ('3 after the moment')");
  await archiveAll(world);
  return {};
}

/** Takes a snapshot with a class that doesn't exist. It leaves two VolumeSnapshots that never become ready. */
export async function failSnapshot(world: SnapshotWorld, prometheus: Prometheus): Promise<Figures> {
  const { api, namespace } = world;
  const fires = async (name: string) =>
    (await prometheus.alerts()).some(({ labels, state }) => labels.alertname === name && state === 'firing');
  const newest = async (metric: string) =>
    Number((await prometheus.query(`max(${metric}_last_available_backup_timestamp)`))[0]?.value[1]);
  const snapshot = (await api.get(SNAPSHOT_API, 'VolumeSnapshot', world.snapshot, namespace))!;
  const completedAt = Date.parse(snapshot.metadata.annotations!['cnpg.io/backupEndTime']) / 1000;
  const until = (what: string, holds: () => Promise<boolean>) => world.local.until(what, holds, 120);
  await world.backUp('later');
  await until(
    'the metric shows the base backup',
    async () => (await newest('barman_cloud_cloudnative_pg_io')) > completedAt,
  );
  expect(await newest('cnpg_collector')).toBe(completedAt);
  expect(await fires('PostgresBackupFailed')).toBe(false);

  const useClass = (className: string) =>
    api.patch(world.declared('Cluster', CLUSTER), { spec: { backup: { volumeSnapshot: { className } } } });
  await useClass('missing');
  await api.apply({
    apiVersion: API_VERSION,
    kind: 'Backup',
    metadata: { name: 'broken', namespace, annotations: { 'cnpg.io/volumeSnapshotDeadline': '0' } },
    spec: { cluster: { name: CLUSTER }, method: 'volumeSnapshot', target: 'primary' },
  });
  await until('PostgresBackupFailed fires', () => fires('PostgresBackupFailed'));
  await until('PostgresSnapshotOld fires', () => fires('PostgresSnapshotOld'));
  await useClass(CSI_CLASS);
  return {};
}

/** The operator makes a new standby from the newest snapshot, and not with pg_basebackup. */
export async function addStandby(world: SnapshotWorld): Promise<Figures> {
  const { api, namespace } = world;
  const ready = await seconds(async () => {
    await api.patch(world.declared('Cluster', CLUSTER), { spec: { instances: 2 } });
    await world.healthy();
  });
  const standby = (await world.instances()).find((pod) => nameOf(pod) === `${CLUSTER}-2`)!;
  const claim = await api.get('v1', 'PersistentVolumeClaim', nameOf(standby), namespace);
  expect(claim!.spec.dataSource.name).toBe(world.snapshot);
  expect((await world.sql(standby, ROWS, DATABASE)).split('\n')).toHaveLength(3);
  return { ready };
}

/** The API server sets the age of a snapshot, so the second run keeps them for 0 days. */
export async function deleteOldSnapshots(world: SnapshotWorld): Promise<Figures> {
  const { api, namespace, snapshot } = world;
  const run = async (name: string, keepDays?: string) => {
    const { spec } = world.declared('CronJob', `${CLUSTER}-old-snapshots`).spec.jobTemplate;
    for (const variable of spec.template.spec.containers[0].env) {
      if (variable.name === 'KEEP_DAYS') variable.value = keepDays ?? variable.value;
    }
    await api.apply({ apiVersion: 'batch/v1', kind: 'Job', metadata: { name, namespace }, spec });
    const isDone = (jobs: KubeObject[]) => jobs.some((job) => nameOf(job) === name && condition(job, 'Complete'));
    await api.until(`${name} is complete`, world.of('Job', 'batch/v1'), isDone, 90);
  };
  const before = await world.snapshotNames();
  await run('declared-retention');
  expect(await world.snapshotNames()).toEqual(before);

  // One snapshot of the oldest backup now seems to be of an earlier cluster with the same name.
  const foreign = before.find((name) => name.startsWith(SCHEDULE) && name.endsWith('-wal'))!;
  await api.patch(
    { apiVersion: SNAPSHOT_API, kind: 'VolumeSnapshot', metadata: { name: foreign, namespace } },
    { metadata: { labels: { 'cdk8s-data/wal-archive': 'other' } } },
  );
  await run('short-retention', '0');
  const kept = before.filter((name) => name === foreign || name.startsWith(snapshot) || name.startsWith('broken'));
  const isKept = (all: KubeObject[]) => all.map(nameOf).sort().join() === kept.join();
  await api.until(`only ${kept.join()} remain`, world.of('VolumeSnapshot', SNAPSHOT_API), isKept, 30);
  expect((await world.scheduled('the Backups are listed', () => true)).map(nameOf)).toEqual([snapshot]);
  return {};
}

/** The base backups are deleted first, so the data can only come from the snapshot and the WAL. */
export async function restoreSnapshot(world: SnapshotWorld): Promise<Figures> {
  const { api, snapshot, moment } = world;
  const snapshots = await world.snapshotNames();
  await api.delete(world.declared('ScheduledBackup', SCHEDULE));
  await api.delete(world.declared('Cluster', CLUSTER));
  await world.scheduled('the Backups are deleted', (phases) => phases.length === 0);
  rmSync(join(backupFolder(world), 'base'), { recursive: true });

  const latest = declareFromSnapshot('latest', { snapshot });
  expect(await world.preflight(latest)).toEqual(
    [snapshot, `${snapshot}-wal`].map((name) => `passed: the VolumeSnapshot ${name}`),
  );
  const ready = await seconds(async () => {
    await api.applyAll([...latest, ...declareFromSnapshot('earlier', { snapshot, before: moment })]);
    await world.healthy('latest');
    await world.healthy('earlier');
    await api.until(
      'their Jobs are complete',
      world.of('Job', 'batch/v1', 'app.kubernetes.io/instance in (latest,earlier)'),
      (jobs) => jobs.every((job) => condition(job, 'Complete')),
      PATIENCE_SECONDS,
    );
  });
  const rows = ['1 early', '2 after the snapshot', '3 after the moment'];
  expect(await world.client('latest-client').query(ROWS)).toEqual(rows);
  expect(await world.client('earlier-client').query(ROWS)).toEqual(rows.slice(0, 2));
  await world.client('latest-client').query("INSERT INTO notes VALUES ('4 restored')");
  expect(await world.snapshotNames()).toEqual(snapshots);
  return { ready };
}

/** Without the WAL since the snapshot, the restore must fail, and not start with the snapshot's old data. */
export async function restoreWithoutWal(world: SnapshotWorld): Promise<Figures> {
  const { api, namespace } = world;
  const objects = declareFromSnapshot('stale', { snapshot: world.snapshot, clusterName: 'other' });
  expect((await world.preflight(objects)).join()).toMatch(/warning: .* belongs to another WAL archive/);
  await api.applyAll(objects.filter(({ kind }) => !['Deployment', 'Job'].includes(kind)));
  const hasEnded = ({ status }: KubeObject) => ['Failed', 'Succeeded'].includes(status?.phase);
  const pods = await api.until(
    'the recovery has ended',
    world.of('Pod', 'v1', 'cnpg.io/cluster=stale'),
    (all) => all.some(hasEnded),
    PATIENCE_SECONDS,
  );
  const pod = pods.find(hasEnded)!;
  expect(await api.logs(namespace, nameOf(pod), 'snapshot-recovery')).toContain('WAL ends before end of online backup');
  expect(pod.status.phase).toBe('Failed');
  return {};
}
