// Evaluates the alerts with the metrics of the real instances.
import { expected } from '../../../../harness/guarantees/broken';
import { KubeObject } from '../../../../harness/kubernetes/api';
import { Figures } from '../../../../harness/record';
import {
  alertsIn,
  Moment,
  onlyAlerts,
  Rules,
  rulesIn,
  summaryOf,
  tryAlerts,
} from '../../../../harness/watching/promtool';
import { lasting, Sample } from '../../../../harness/watching/scraped';
import { CLUSTER, declare } from '../declaration';
import { CloudNativePgWorld, HEALING_SECONDS } from '../world';

const PORT_NAME = 'metrics';
const LAST_BACKUP = 'barman_cloud_cloudnative_pg_io_last_available_backup_timestamp';
/** Long enough for the slowest alert, and within the two hours of `lasting`. */
const AT = '90m';

export function rulesOf(world: CloudNativePgWorld): Rules {
  return rulesIn(declare(world.declaration));
}

/** The metrics in the alerts, except those of the kubelet, which has none for the folders that are the volumes here. */
export function needed(rules: Rules): string[] {
  return [...new Set(alertsIn(rules).flatMap(({ expr }) => expr.match(/\b(cnpg|barman)_\w+/g) ?? []))];
}

/** Times are relative to now, because the clock of promtool starts at 0. */
export async function scrapeInstance(
  { metadata, spec, status }: KubeObject,
  metrics: readonly string[],
): Promise<Sample[]> {
  const port = spec.containers[0].ports.find(({ name }: { name: string }) => name === PORT_NAME);
  expected(port !== undefined, `${metadata.name} has no port ${PORT_NAME}`);
  const text = await (
    await fetch(`http://${status.podIP}:${port.containerPort}/metrics`, { signal: AbortSignal.timeout(30_000) })
  ).text();
  return [...text.matchAll(/^(\w+)(?:\{(.*)\})? (\S+)$/gm)]
    .filter(([, metric]) => metrics.includes(metric))
    .map(([, metric, labels, value]) => ({
      metric,
      labels: [labels, `namespace="${metadata.namespace}",pod="${metadata.name}"`].filter(Boolean).join(),
      value: /_time(stamp)?$/.test(metric) ? Math.round(Number(value) - Date.now() / 1000) : Number(value),
    }));
}

/** Reads the needed metrics of the pods that the PodMonitor selects. */
export async function scraped(world: CloudNativePgWorld): Promise<Sample[]> {
  const { selector, podMetricsEndpoints } = declare(world.declaration).find(({ kind }) => kind === 'PodMonitor')!.spec;
  expected(podMetricsEndpoints[0].port === PORT_NAME, `the PodMonitor names the port ${podMetricsEndpoints[0].port}`);
  const expressions: { key: string; values: string[] }[] = selector.matchExpressions ?? [];
  const labels = [
    ...Object.entries(selector.matchLabels).map((label) => label.join('=')),
    ...expressions.map(({ key, values }) => `${key} in (${values})`),
  ];
  const metrics = needed(rulesOf(world));
  const pods = await world.api.list(world.of('Pod', 'v1', labels.join()));
  return (await Promise.all(pods.map((pod) => scrapeInstance(pod, metrics)))).flat();
}

/** No alert fires with the real metrics, and each fires if the value that it watches is replaced. */
export async function alerts(world: CloudNativePgWorld): Promise<Figures> {
  const rules = rulesOf(world),
    metrics = needed(rules),
    primary = (await world.primary()).metadata.name;
  let seen: Sample[] = [];
  // The instances cache their metrics, and the plugin reports a backup some time after its end.
  await world.local.until(
    'the metrics show the backup, both standbys and no waiting WAL',
    async () => {
      await new Promise((go) => setTimeout(go, 2000));
      seen = await scraped(world);
      return (
        seen.some(({ metric, value }) => metric === LAST_BACKUP && value > -3600) &&
        // The samples are repeated, so a WAL file that waits now would wait forever.
        seen.some(
          ({ labels, value }) => labels.includes('"ready"') && labels.endsWith(`"${primary}"`) && value === 0,
        ) &&
        seen.some(({ metric, value }) => metric.endsWith('streaming_replicas') && value === 2)
      );
    },
    HEALING_SECONDS / 2,
  );
  const missing = metrics.filter((name) => !seen.some(({ metric }) => metric === name));
  expected(missing.length === 0, `no instance has the metrics ${missing.join(', ')}`);

  const pod = { namespace: world.namespace, pod: primary };
  const withValue = (
    suffix: string,
    value: number,
    where: (labels: string) => boolean,
    ...firing: Moment['firing']
  ): Moment => ({
    what: `${suffix} is ${value}`,
    series: lasting(
      seen.map((sample) => (sample.metric.endsWith(suffix) && where(sample.labels) ? { ...sample, value } : sample)),
    ),
    at: AT,
    firing,
  });
  const all = () => true,
    onPrimary = (labels: string) => labels.endsWith(`pod="${primary}"`);
  const claim = `{namespace="${world.namespace}",persistentvolumeclaim="${primary}"}`;
  const faults = [
    withValue('in_recovery', 1, all, {
      alert: 'PostgresNoPrimary',
      summary: 'No instance accepts writes, or none is scraped.',
    }),
    withValue(
      'streaming_replicas',
      0,
      all,
      {
        alert: 'PostgresCommitsWait',
        summary: 'Commits wait, because 0 of the 1 standbys that must confirm them are connected.',
      },
      { alert: 'PostgresStandbyMissing', summary: 'Only 0 of 2 standbys are connected.' },
    ),
    withValue('replication_lag', 400, onPrimary, {
      alert: 'PostgresStandbyBehind',
      labels: pod,
      summary: `${primary} is 400 s behind the primary, so a failover to it would be slow.`,
    }),
    withValue('backends_total', 100, onPrimary, {
      alert: 'PostgresConnectionsNearLimit',
      labels: { pod: primary },
      summary: `${primary} uses more than 90 % of max_connections.`,
    }),
    withValue('xid_age', 4e8, (labels) => labels.includes('"orders"'), {
      alert: 'PostgresTransactionIdsOld',
      labels: { datname: 'orders' },
      summary: 'Vacuum does not keep up in the database orders.',
    }),
    withValue('last_failed_time', 1, all, {
      alert: 'PostgresArchiveFailing',
      labels: pod,
      summary:
        'The write-ahead log (WAL) does not reach the store. A restore would lose the newest writes, and the WAL fills the volume.',
    }),
    withValue(LAST_BACKUP, -2 * 24 * 3600, all, {
      alert: 'PostgresBackupOld',
      summary: 'The last scheduled backup has not been completed.',
    }),
    {
      what: 'a volume is almost full',
      series: {
        ...lasting(seen),
        [`kubelet_volume_stats_available_bytes${claim}`]: '10x240',
        [`kubelet_volume_stats_capacity_bytes${claim}`]: '100x240',
      },
      at: AT,
      firing: [
        {
          alert: 'PostgresVolumeFilling',
          labels: { namespace: world.namespace, persistentvolumeclaim: primary },
          summary: `Less than 15 % of ${primary} is free. The server stops when it is full.`,
        },
      ],
    },
  ];
  await tryAlerts([rules, [{ what: 'a healthy cluster', series: lasting(seen), at: AT, firing: [] }, ...faults]]);
  return {
    metrics: metrics.length,
    alerts: new Set(faults.flatMap(({ firing }) => firing.map(({ alert }) => alert))).size,
  };
}

/**
 * Evaluates the alert for an isolated primary with simulated gaps in the metrics of both standbys. The values are 30 s
 * apart.
 */
export function gapsInMetrics(world: CloudNativePgWorld): Promise<Figures> {
  const alert = 'PostgresPrimaryIsolated';
  const rules = onlyAlerts(rulesOf(world), (name) => name === alert);
  const [primary, ...standbys] = [1, 2, 3].map((number) => `${CLUSTER}-${number}`);
  const of = (pod: string) => `{namespace="${world.namespace}",pod="${pod}"}`;
  const series = (receiver: string, up = '1x8') =>
    Object.fromEntries([
      [`cnpg_pg_replication_in_recovery${of(primary)}`, '0 stale'],
      [`up${of(primary)}`, '1 0x7'],
      ...standbys.flatMap((pod) => [
        [`cnpg_pg_replication_in_recovery${of(pod)}`, receiver.replace(/0/g, '1')],
        [`cnpg_pg_replication_is_wal_receiver_up${of(pod)}`, receiver],
        [`up${of(pod)}`, up],
      ]),
    ]);
  const summary = summaryOf(rules, alert).replace('{{ $labels.pod }}', primary);
  const named = { alert, labels: { pod: primary }, summary };
  // If Prometheus copies the labels of pods, a switchover ends the series of both instances.
  const formerPrimary = `cnpg_pg_replication_in_recovery{namespace="${world.namespace}",pod="${standbys[0]}",role="primary"}`;
  const ofSecondJob = `{namespace="${world.namespace}",pod="${standbys[0]}",job="second"}`;
  const moments = [
    { what: 'a scrape has no results of queries', series: series('1 1 0 stale 0x4'), firing: [named] },
    { what: 'the same at an interval of 60 s', series: series('1 _ 0 _ stale _ 0 _ 0'), firing: [named] },
    { what: 'the standbys reconnect after a gap', series: series('1 1 0x4 stale 1'), firing: [] },
    { what: 'the standbys stop', series: series('1 1 0x4 stale', '1x6 0 0'), firing: [] },
    { what: 'only their instance managers still run', series: series('1 1 1 1 0 stale'), firing: [] },
    {
      what: 'a standby was the primary',
      series: { ...series('1 1 0x6'), [formerPrimary]: '0 stale' },
      firing: [named],
    },
    {
      what: 'one standby is connected, and the other one is scraped twice',
      series: {
        ...series('1 1 0x6'),
        [`cnpg_pg_replication_is_wal_receiver_up${of(standbys[1])}`]: '1x8',
        [`cnpg_pg_replication_in_recovery${ofSecondJob}`]: '1x8',
        [`cnpg_pg_replication_is_wal_receiver_up${ofSecondJob}`]: '1 1 0x6',
      },
      firing: [],
    },
  ];
  return tryAlerts([rules, moments.map((moment) => ({ ...moment, at: '4m' }))]);
}
