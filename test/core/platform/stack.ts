import { App, AppProps, Chart, Duration, Size } from 'cdk8s';
import {
  BatchJob,
  CassandraCluster,
  CassandraVersion,
  Checkpoints,
  CloudNativePg,
  ConfluentOperator,
  DataStorage,
  Failure,
  FlinkApplication,
  FlinkVersion,
  K8ssandraOperator,
  KafkaCluster,
  KafkaVersion,
  ObjectStore,
  Platform,
  PodOptions,
  PostgresCluster,
  PostgresVersion,
  PyTorch,
  SparkApplication,
  SparkVersion,
  StreamProcessor,
  StrimziOperator,
  TrainingJob,
  ValkeyCluster,
  ValkeyVersion,
} from '../../../src';
import { PVC_RISK } from '../../systems/kafka/confluent/risk';

/* Small declarations of all kinds of constructs, for features that cross them. */

/** The values that a program may take from elsewhere. */
interface Values {
  readonly image?: string;
  readonly store?: ObjectStore;
  readonly pods?: PodOptions;
}

const storage = DataStorage.persistent(Size.gibibytes(20));
const IMAGE = 'registry.example.com/app:1.0';
const STORE = ObjectStore.s3({ bucket: 'shop-data' });

export function training(
  chart: Chart,
  id: string,
  { image = IMAGE, store = STORE, pods }: Values,
  more = {},
): TrainingJob {
  return new TrainingJob(chart, id, {
    run: 'r1',
    image,
    command: ['train.py'],
    framework: PyTorch.distributed({ nodes: 1 }),
    resources: { memory: { limit: Size.gibibytes(2) } },
    checkpoints: Checkpoints.store(store, { every: Duration.minutes(10), takes: Duration.seconds(10) }),
    pods,
    ...more,
  });
}

export function flink(chart: Chart, { image = IMAGE, store = STORE, pods }: Values, options = {}): StreamProcessor {
  const application = FlinkApplication.jar({
    version: FlinkVersion.V2_3_0,
    image,
    jar: 'local:///opt/flink/usrlib/app.jar',
    ...options,
  });
  return new StreamProcessor(chart, 'fraud', { application, parallelism: 2, state: store, release: '1', pods });
}

export function spark(chart: Chart, { image = IMAGE, store = STORE, pods }: Values, options = {}): BatchJob {
  const application = SparkApplication.python({
    version: SparkVersion.V4_3_0,
    image,
    file: 'local:///app/report.py',
    ...options,
  });
  return new BatchJob(chart, 'report', { application, run: 'r1', executors: 2, reads: [store], pods });
}

export function postgres(chart: Chart, { store = STORE, pods }: Values, more = {}): PostgresCluster {
  const guarantees = { survives: Failure.NONE, servesDuringMaintenance: false };
  return new PostgresCluster(chart, 'db', {
    version: PostgresVersion.V17,
    replicas: 1,
    guarantees,
    storage,
    backup: { store },
    pods,
    ...more,
  });
}

function kafka(chart: Chart, { pods }: Values, more = {}): void {
  new KafkaCluster(chart, 'events', { version: KafkaVersion.V4_3_1, replicas: 3, storage, pods, ...more }).addTopic(
    'orders',
    { partitions: 3 },
  );
}

function cassandra(chart: Chart, { pods }: Values, more = {}): void {
  new CassandraCluster(chart, 'users', {
    version: CassandraVersion.V5_0_9,
    replicas: 3,
    storage,
    pods,
    ...more,
  }).addKeyspace('profiles');
}

export const DECLARATIONS = {
  kafka,
  cassandra,
  postgres,
  flink,
  spark,
  valkey: (chart: Chart, { pods }: Values) =>
    new ValkeyCluster(chart, 'cache', { version: ValkeyVersion.V8, replicas: 3, pods }),
  training: (chart: Chart, values: Values) =>
    training(chart, 'tune', values, { after: training(chart, 'train', values) }),
  strimzi: (chart: Chart, values: Values) =>
    kafka(chart, values, { operator: StrimziOperator.existing({ version: '1.2.0', watchesAll: true }) }),
  confluent: (chart: Chart, values: Values) =>
    kafka(chart, values, {
      operator: ConfluentOperator.existing({ version: '3.4.0', watchesAll: true }),
      acceptedRisks: [PVC_RISK],
    }),
  cloudNativePg: (chart: Chart, values: Values) =>
    postgres(chart, values, { replicas: 3, pooler: {}, operator: CloudNativePg.existing({ version: '1.30.2' }) }),
  k8ssandra: (chart: Chart, values: Values) =>
    cassandra(chart, values, {
      operator: K8ssandraOperator.existing({ version: '1.32.5', watchesAll: true }),
      backup: { store: values.store ?? STORE },
    }),
};

export type Kind = keyof typeof DECLARATIONS;
export const KINDS = Object.keys(DECLARATIONS) as Kind[];

/** Returns a chart on EKS. */
export function chartOn(options: object = {}, app: AppProps = {}): Chart {
  const root = new App(app);
  Platform.eks({
    region: 'eu-central-1',
    zones: ['a', 'b', 'c'],
    storageClass: 'gp3',
    kubernetesVersion: '1.34',
    ...options,
  }).applyTo(root);
  return new Chart(root, 'shop', { namespace: 'shop' });
}

/** Returns the manifests of a declaration. */
export function manifestsOf(kind: Kind, platform: object = {}, values: Values = {}, app: AppProps = {}): any[] {
  const chart = chartOn(platform, app);
  DECLARATIONS[kind](chart, values);
  return chart.toJson();
}

/** Collects the warnings of each test of the file. */
export function collectWarnings(): () => string {
  let write: jest.SpyInstance;
  beforeEach(() => {
    write = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
  });
  afterEach(() => write.mockRestore());
  return () => write.mock.calls.map(([text]) => text).join('');
}
