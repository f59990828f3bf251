// Declarations that together have every alert, in a usual size and in the largest plausible one.
import { Chart, Duration, Size } from 'cdk8s';
import { Deployment } from 'cdk8s-plus-27';
import { MONITORED_SYSTEMS, synthesize } from './monitored-systems';
import {
  Accelerator,
  Checkpoints,
  CloudNativePg,
  DataStorage,
  KafkaCluster,
  KafkaConnect,
  KafkaVersion,
  Kueue,
  Metrics,
  Network,
  ObjectStore,
  PostgresCluster,
  PostgresVersion,
  PyTorch,
} from '../../../src';
import { pair } from '../../systems/postgresql/sites/declare';

export interface AlertRule {
  readonly alert: string;
  readonly expr: string;
  readonly for?: string;
  readonly labels: Record<string, string>;
  readonly annotations: { readonly summary: string; readonly runbook_url: string };
}

export const USUAL = { gibibytes: 20, checkpointMinutes: 1, maxLagMinutes: 10, recoveryPointHours: 0.1 };
export const LARGEST = { gibibytes: 4096, checkpointMinutes: 360, maxLagMinutes: 1440, recoveryPointHours: 24 };
type Scale = typeof USUAL;

const store = ObjectStore.s3({ bucket: 'shop', region: 'eu-central-1' });

/** Returns the props that add alerts to a system. It is declared once with each of them. */
function variantsOf(system: string, hasOperator: boolean, scale: Scale): object[] {
  const storage = DataStorage.persistent(Size.gibibytes(scale.gibibytes));
  const every = Duration.minutes(scale.checkpointMinutes);
  const maxLag = Duration.minutes(scale.maxLagMinutes);
  const backup = { store, drill: {} };
  const streams = [{ checkpointEvery: every, maxLag }, { suspended: true }];
  const nightly = { run: undefined, schedule: '0 4 * * *' };
  const gang = {
    framework: PyTorch.distributed({ nodes: 2 }),
    accelerators: Accelerator.nvidia({ perWorker: 1 }),
    network: Network.tcp(),
    queue: Kueue.existing({ version: '0.19.2' }).queue('research'),
    checkpoints: Checkpoints.store(store, { every, takes: Duration.seconds(5) }),
  };
  const operatedPostgres = {
    storage,
    backup: { ...backup, snapshots: { className: 'ebs' } },
    replicas: 3,
    pooler: {},
    guarantees: { recoveryPoint: Duration.minutes(60 * scale.recoveryPointHours) },
  };
  const variants: Record<string, object[]> = {
    'Kafka': [{ storage }],
    'PostgreSQL': [hasOperator ? operatedPostgres : { storage, backup }],
    'Valkey': [{ storage, backup }],
    'Cassandra': [{ storage, ...(hasOperator && { backup: { store } }) }],
    'Flink': streams,
    'Kafka Streams': [{ maxLag }],
    'a stream of Spark': streams,
    'a batch job of Spark': [nightly],
    'training': hasOperator ? [{}] : [gang, { schedule: nightly.schedule, deadline: Duration.hours(20) }],
  };
  return variants[system] ?? [{}];
}

function declareCaptureAndConsumer(chart: Chart, metrics: Metrics, { gibibytes }: Scale): void {
  const storage = DataStorage.persistent(Size.gibibytes(gibibytes));
  const operator = CloudNativePg.existing({ version: '1.30.2', watches: ['shop'] });
  const db = new PostgresCluster(chart, 'db', {
    version: PostgresVersion.V17,
    replicas: 3,
    storage,
    operator,
    metrics,
  });
  const kafka = new KafkaCluster(chart, 'events', { version: KafkaVersion.V4_3_1, replicas: 3, storage, metrics });
  const worker = new Deployment(chart, 'worker', { containers: [{ image: 'registry.example.com/worker:1' }] });
  kafka.addTopic('clicks', { partitions: 6 }).grantConsume(worker, { group: 'worker' });
  new KafkaConnect(chart, 'connect', { kafka, replicas: 2 }).addCapture('orders', {
    database: db.addDatabase('orders'),
    tables: ['public.orders'],
    topicOptions: { partitions: 6 },
    logPerSecond: Size.kibibytes(10),
    longestAbsence: Duration.hours(6),
  });
}

/** Returns the alerts of all systems, on built-in objects and with each operator. */
export function allAlerts(metrics: Metrics, scale = USUAL): AlertRule[] {
  return [
    ...MONITORED_SYSTEMS.flatMap((one) =>
      variantsOf(one.system, one.way !== 'built-in objects', scale).flatMap((props) =>
        one.synthesize({ ...props, metrics }),
      ),
    ),
    ...pair(undefined, { west: { metrics } }).west.objects(),
    ...synthesize((chart) => declareCaptureAndConsumer(chart, metrics, scale), {}),
  ]
    .filter(({ kind }) => kind === 'PrometheusRule')
    .flatMap(({ spec }) => spec.groups[0].rules);
}

export function namesOf(rules: AlertRule[]): string[] {
  return [...new Set(rules.map(({ alert }) => alert))].sort();
}
