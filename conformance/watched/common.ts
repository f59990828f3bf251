// The experiments that are the same for both systems.
import { execFileSync } from 'child_process';
import { rmSync, statfsSync } from 'fs';
import { join } from 'path';
import { collectorOf, RECOVERY_POINT_SECONDS } from './declaration';
import { PATIENCE_SECONDS, WatchedWorld } from './world';
import { PodNetwork } from '../harness/cluster/pod-network';
import { expected } from '../harness/guarantees/broken';
import { Stranger } from '../harness/guarantees/stranger';
import { KubeObject } from '../harness/kubernetes/api';
import { namespaceOf } from '../harness/kubernetes/namespace';
import { Figures, seconds } from '../harness/record';
import { alertsIn, rulesIn } from '../harness/watching/promtool';

const STORE_KEYS = 'store-keys';

/** Adds `metrics`, and starts Prometheus. Each Secret keeps its content. */
export async function turnOn(world: WatchedWorld): Promise<Figures> {
  const secrets = async () =>
    new Map(
      (await world.api.list(world.of('Secret'))).map(({ metadata, data }) => [metadata.name, JSON.stringify(data)]),
    );
  const before = await secrets();
  const rolloutSeconds = await seconds(async () => {
    await world.apply({ metrics: true });
    await world.settled();
  });
  const after = await secrets();
  for (const [name, data] of before) {
    expected(after.get(name) === data, `the Secret ${name} has changed`);
  }
  await world.prometheus.start(world.system.declare({ metrics: true }));
  return { rolloutSeconds, keptSecrets: before.size, newSecrets: after.size - before.size };
}

/** No alert is active once Prometheus scrapes the exporters. The age of the backup has its own experiment. */
export async function healthy(world: WatchedWorld): Promise<Figures> {
  const { prometheus } = world;
  await world.eventually(
    'all exporters are scraped',
    async () => (await prometheus.query('min(up{job="pods"}) == 1')).length > 0,
    60,
  );
  await world.eventually(
    'no alert is active',
    async () => (await prometheus.alerts()).every(({ labels }) => labels.alertname.endsWith('BackupOld')),
    30,
  );
  return { series: (await prometheus.query('{job="pods"}')).length };
}

/** Each query of the dashboard returns a series. */
export async function dashboard(world: WatchedWorld): Promise<Figures> {
  const [model] = Object.values<string>(world.declared('ConfigMap', 'dashboard').data);
  const queries = (JSON.parse(model).panels as { targets: { expr: string }[] }[]).flatMap(({ targets }) =>
    targets.map(({ expr }) => expr),
  );
  for (const query of queries) {
    await world.eventually(`${query} has a result`, async () => (await world.prometheus.query(query)).length > 0, 20);
  }
  return { queries: queries.length };
}

/**
 * A pod in the collector's namespace reaches the exporter, but not the server. A pod beside the cluster reaches
 * neither.
 */
export async function policies(world: WatchedWorld): Promise<Figures> {
  const {
    api,
    cluster,
    namespace,
    system: { name, exporter, ports },
  } = world;
  const [[exporting], [server]] = [await world.pods(exporter), await world.pods(`${name}-server-`)];
  const check = async (from: string, wanted: boolean[]) => {
    await api.apply(namespaceOf(from));
    const stranger = await Stranger.start(cluster, from);
    const [pod] = await api.list({ apiVersion: 'v1', kind: 'Pod', namespace: from, labels: 'app=without-grant' });
    const network = await PodNetwork.of(cluster, pod);
    const reached = () =>
      Promise.all([
        network.connects(exporting.status.podIP, ports.metrics),
        network.connects(server.status.podIP, ports.server),
      ]);
    await world.eventually(
      `a pod in ${from} reaches the exporter and the server: ${wanted}`,
      async () => String(await reached()) === String(wanted),
      30,
    );
    await stranger.remove();
  };
  await Promise.all([check(collectorOf(namespace), [true, false]), check(namespace, [false, false])]);
  return {};
}

/**
 * A file takes all but 12 % of the volume. The kubelet needs up to two minutes to notice, so `volumeAlert` comes later.
 */
export async function fillVolume(world: WatchedWorld): Promise<void> {
  const capacity = `kubelet_volume_stats_capacity_bytes{namespace="${world.namespace}", persistentvolumeclaim="data-${world.system.name}-server-0"}`;
  await world.eventually(
    'the kubelet has measured the volume',
    async () => (await world.prometheus.query(capacity)).length > 0,
    90,
  );
  await world.isSilent('VolumeFilling');
  const { bavail, blocks, bsize } = statfsSync(world.disk);
  execFileSync('fallocate', [
    '--length',
    String(Math.floor(bavail - 0.12 * blocks) * bsize),
    join(world.disk, 'filler'),
  ]);
}

export async function volumeAlert(world: WatchedWorld): Promise<Figures> {
  await world.fires('VolumeFilling', new RegExp(`data-${world.system.name}-server-0 is free`));
  rmSync(join(world.disk, 'filler'));
  return {};
}

/** All servers are lost, and come back. */
export async function noPrimary(world: WatchedWorld): Promise<Figures> {
  await world.isSilent('NoPrimary');
  await world.loseServers(0);
  await world.fires('NoPrimary', /./);
  await world.apply({ metrics: true });
  await world.settled();
  await world.ends('NoPrimary');
  return {};
}

/** Makes a backup as the runbooks say, and returns its Job. */
async function backUp(world: WatchedWorld, name: string): Promise<KubeObject> {
  const { code, err } = world.api.run(
    'create',
    'job',
    '-n',
    world.namespace,
    `--from=cronjob/${world.system.name}-backup`,
    name,
  );
  expected(code === 0, err);
  return world.eventually(`${name} succeeds`, async () => {
    const job = (await world.api.get('batch/v1', 'Job', name, world.namespace))!;
    return job.status.succeeded > 0 && job;
  });
}

function setStoreKey(world: WatchedWorld, key: string): Promise<unknown> {
  return world.api.patch(
    { apiVersion: 'v1', kind: 'Secret', metadata: { name: STORE_KEYS, namespace: world.namespace } },
    { stringData: { 'secret-key': key } },
  );
}

/**
 * The last good backup. Its age must grow beyond `recoveryPoint`, so other experiments run between `breakStore` and
 * `backupAlerts`.
 */
interface BrokenStore {
  readonly key: string;
  readonly lastBackup: number;
}

/** Makes a backup. Then the key of the store becomes wrong. */
export async function breakStore(world: WatchedWorld): Promise<BrokenStore> {
  const key = await world.secret(STORE_KEYS, 'secret-key');
  const { status } = await backUp(world, `${world.system.name}-backup-first`);
  await setStoreKey(world, 'expired');
  return { key, lastBackup: Date.parse(status.startTime) };
}

/** The next scheduled backup fails, and the last good one becomes too old. A new backup ends both alerts. */
export async function backupAlerts(world: WatchedWorld, { key, lastBackup }: BrokenStore): Promise<Figures> {
  const longEnough = RECOVERY_POINT_SECONDS + PATIENCE_SECONDS;
  await world.isSilent('BackupFailed');
  const scheduled = await world.eventually(
    'a scheduled backup starts',
    async () =>
      (await world.api.list(world.of('Job', 'batch/v1'))).find(
        ({ metadata, status }) => /-backup-\d{8}$/.test(metadata.name) && !status.succeeded,
      ),
    longEnough,
  );
  await world.giveUp(scheduled.metadata.name, /SignatureDoesNotMatch|Forbidden|StatusCode: 403/);
  await world.fires('BackupFailed', new RegExp(scheduled.metadata.name));
  const { activeAt, labels } = await world.fires(
    'BackupOld',
    new RegExp(`last ${RECOVERY_POINT_SECONDS} s`),
    longEnough,
  );
  const ageSeconds = (Date.parse(activeAt) - lastBackup) / 1000;
  expected(
    ageSeconds >= RECOVERY_POINT_SECONDS && labels.severity === 'critical',
    `BackupOld is ${labels.severity} for a backup of ${ageSeconds} s`,
  );

  await setStoreKey(world, key);
  await backUp(world, `${world.system.name}-backup-now`);
  await world.ends('BackupOld');
  await world.ends('BackupFailed');
  return { ageSeconds };
}

/**
 * No alert of the declaration lacks an experiment. The test cluster's cert-manager serves no metrics, so
 * `certificate-alerts` has that on certificates.
 */
export function allFired(world: WatchedWorld): Figures {
  const declared = alertsIn(rulesIn(world.system.declare({ metrics: true })))
    .map(({ alert }) => alert)
    .filter((alert) => alert !== `${world.system.prefix}CertificateNotRenewed`);
  const untried = declared.filter((alert) => !world.fired.has(alert));
  expected(untried.length === 0, `no experiment has made ${untried.join(', ')} fire`);
  return { alerts: declared.length };
}
