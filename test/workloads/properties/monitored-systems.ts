// Every construct that takes `metrics`, on built-in objects and with each of its operators.
import { App, Chart, Duration, Size, Testing } from 'cdk8s';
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
  FlinkOperator,
  FlinkVersion,
  JobSetController,
  K8ssandraOperator,
  KafkaCluster,
  KafkaConnect,
  KafkaStreamsApplication,
  KafkaStreamsVersion,
  KafkaVersion,
  KubeflowTrainer,
  ObjectStore,
  Platform,
  PostgresCluster,
  PostgresVersion,
  PyTorch,
  SparkApplication,
  SparkOperator,
  SparkVersion,
  StreamProcessor,
  StrimziOperator,
  TrainingJob,
  TrainingOperator,
  ValkeyCluster,
  ValkeyVersion,
  Volcano,
} from '../../../src';
import { withPvcRisk } from '../../systems/kafka/confluent/risk';

const image = 'registry.example.com/work:1';
const storage = DataStorage.persistent(Size.gibibytes(100));
const store = ObjectStore.s3({ bucket: 'shop', region: 'eu-central-1' });
const watches = ['shop'];
const zones = ['eu-central-1a', 'eu-central-1b', 'eu-central-1c'];
const spark = SparkApplication.python({ version: SparkVersion.V4_3_0, image, file: 'local:///app/work.py' });
const flink = FlinkApplication.jar({
  version: FlinkVersion.of('1.20.3'),
  image,
  jar: 'local:///opt/flink/usrlib/work.jar',
  entryClass: 'shop.Work',
});
const strimzi = StrimziOperator.existing({ version: '1.2.0', watches });
const sparkOperator = SparkOperator.existing({ version: '2.5.2', watches });

type Declare = (chart: Chart, props: object) => unknown;

const kafka = (chart: Chart, props: object, id = 'work') =>
  new KafkaCluster(chart, id, { version: KafkaVersion.V4_3_1, replicas: 3, storage, ...withPvcRisk(props) });
const single = { replicas: 1, guarantees: { survives: Failure.NONE, servesDuringMaintenance: false } };

/** Each system with its operators, and whether it has a dashboard on built-in objects and with them. */
const SYSTEMS: [string, Declare, object[], [boolean, boolean?]][] = [
  [
    'Kafka',
    kafka,
    [strimzi, ConfluentOperator.existing({ version: '3.4.0', watches, globalLicense: true })],
    [true, true],
  ],
  [
    'Kafka Connect',
    (chart, { operator, ...props }: { operator?: object }) =>
      new KafkaConnect(chart, 'work', { kafka: kafka(chart, { operator }, 'events'), replicas: 2, ...props }),
    [strimzi],
    [false, false],
  ],
  [
    'PostgreSQL',
    (chart, props) =>
      new PostgresCluster(chart, 'work', {
        version: PostgresVersion.V17,
        storage,
        backup: { store },
        ...single,
        ...props,
      }),
    [CloudNativePg.existing({ version: '1.30.2', watches })],
    [true, true],
  ],
  [
    'Valkey',
    (chart, props) => new ValkeyCluster(chart, 'work', { version: ValkeyVersion.V8, replicas: 3, storage, ...props }),
    [],
    [true],
  ],
  [
    'Cassandra',
    (chart, props) =>
      new CassandraCluster(chart, 'work', { version: CassandraVersion.V5_0_9, replicas: 3, storage, ...props }),
    [K8ssandraOperator.existing({ version: '1.32.5', watches })],
    [true, false],
  ],
  [
    'Flink',
    (chart, props) =>
      new StreamProcessor(chart, 'work', {
        application: flink,
        parallelism: 2,
        state: store,
        release: 'operator' in props && props.operator ? undefined : '1',
        ...props,
      }),
    [FlinkOperator.existing({ version: '1.15.0', watches })],
    [false, false],
  ],
  [
    'Kafka Streams',
    (chart, props) =>
      new StreamProcessor(chart, 'work', {
        application: KafkaStreamsApplication.image({ version: KafkaStreamsVersion.V4_3_1, image }),
        parallelism: 3,
        reads: [kafka(chart, {}, 'events').addTopic('orders', { partitions: 6 })],
        ...props,
      }),
    [],
    [false],
  ],
  [
    'a stream of Spark',
    (chart, props) =>
      new StreamProcessor(chart, 'work', { application: spark, parallelism: 2, state: store, ...props }),
    [sparkOperator],
    [false, false],
  ],
  [
    'a batch job of Spark',
    (chart, props) => new BatchJob(chart, 'work', { application: spark, executors: 2, run: 'r1', ...props }),
    [sparkOperator],
    [false, false],
  ],
  [
    'training',
    (chart, props) =>
      new TrainingJob(chart, 'work', {
        run: 'r1',
        framework: PyTorch.distributed({ nodes: 1 }),
        image,
        command: ['torchrun', 'train.py'],
        resources: { memory: { limit: Size.gibibytes(32) } },
        checkpoints: Checkpoints.store(store, { every: Duration.minutes(10), takes: Duration.seconds(20) }),
        ...props,
      }),
    [
      TrainingOperator.existing({ version: '1.9.4' }),
      KubeflowTrainer.existing({ version: '2.3.0' }),
      JobSetController.existing({ version: '0.12.0' }),
      Volcano.existing({ version: '1.15.1' }),
    ],
    [true, true],
  ],
];

export function synthesize(declare: Declare, props: object) {
  const app = new App();
  Platform.eks({ region: 'eu-central-1', zones, storageClass: 'gp3', kubernetesVersion: '1.34' }).applyTo(app);
  const chart = new Chart(app, 'shop', { namespace: 'shop' });
  declare(chart, props);
  return Testing.synth(chart);
}

export const MONITORED_SYSTEMS = SYSTEMS.flatMap(([system, declare, operators, dashboards]) =>
  [undefined, ...operators].map((operator) => ({
    system,
    way: operator?.constructor.name ?? 'built-in objects',
    synthesize: (props: object) => synthesize(declare, { operator, ...props }),
    hasDashboard: dashboards[operator ? 1 : 0],
  })),
);
