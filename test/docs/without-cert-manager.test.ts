// The section "Run without cert-manager" of docs/install.md.
import { App, Chart, Size } from 'cdk8s';
import { Deployment, Secret } from 'cdk8s-plus-27';
import {
  BatchJob,
  CassandraCluster,
  CassandraVersion,
  Certificates,
  CloudNativePg,
  ConfluentOperator,
  DataStorage,
  Failure,
  FlinkApplication,
  FlinkVersion,
  K8ssandraOperator,
  KafkaCluster,
  KafkaConnect,
  KafkaStreamsApplication,
  KafkaStreamsVersion,
  KafkaVersion,
  ObjectStore,
  Platform,
  PostgresCluster,
  PostgresVersion,
  Risk,
  Rule,
  ServerCa,
  SparkApplication,
  SparkVersion,
  StreamProcessor,
  StrimziOperator,
  TrainingJob,
  ValkeyCluster,
  ValkeyVersion,
} from '../../src';
import { PVC_RISK } from '../systems/kafka/confluent/risk';
import { warningsOf } from '../warnings';

type Program = (chart: Chart) => unknown;

const IMAGE = 'registry.example.com/shop:1.0';
const STORE = ObjectStore.s3({ bucket: 'shop' });
const REPLICATED = { replicas: 3, storage: DataStorage.persistent(Size.gibibytes(10)) };
const KAFKA = { ...REPLICATED, version: KafkaVersion.V4_3_1 };
const CASSANDRA = { ...REPLICATED, version: CassandraVersion.V5_0_9 };

function needsCertManager(program: Program): boolean {
  const app = new App();
  Platform.onPrem({ kubernetesVersion: '1.34' }).applyTo(app);
  let manifests = '';
  warningsOf(() => {
    program(new Chart(app, 'shop', { namespace: 'shop' }));
    manifests = app.synthYaml();
  });
  expect(manifests).toContain('kind:');
  return /^apiVersion: cert-manager\.io\//m.test(manifests);
}

const web = (chart: Chart) => new Deployment(chart, 'web', { containers: [{ image: IMAGE }] });
const secret = (chart: Chart) => Secret.fromSecretName(chart, 'login', 'login');
const strimzi = (chart: Chart) =>
  new KafkaCluster(chart, 'events', {
    ...KAFKA,
    operator: StrimziOperator.existing({ version: '1.2.0', watches: ['shop'] }),
  });

/** Each cluster with a client, and the short names of its certificates. */
const CLUSTERS: [string, string[], (chart: Chart, certificates?: Certificates) => unknown][] = [
  [
    'PostgreSQL',
    ['server', 'postgres'],
    (chart, certificates) =>
      PostgresCluster.development(chart, 'db', { version: PostgresVersion.V18, certificates, backup: { store: STORE } })
        .addDatabase('orders')
        .grantRead(web(chart)),
  ],
  [
    'PostgreSQL on CloudNativePG',
    ['server'],
    (chart, certificates) =>
      new PostgresCluster(chart, 'db', {
        ...REPLICATED,
        version: PostgresVersion.V18,
        operator: CloudNativePg.existing({ version: '1.30.2' }),
        certificates,
      })
        .addDatabase('orders')
        .grantRead(web(chart)),
  ],
  [
    'Valkey',
    ['server'],
    (chart, certificates) =>
      new ValkeyCluster(chart, 'cache', { ...REPLICATED, version: ValkeyVersion.V9, certificates }).grantFullAccess(
        web(chart),
      ),
  ],
  [
    'Kafka',
    ['broker', 'controller', 'admin', 'web'],
    (chart, certificates) =>
      new KafkaCluster(chart, 'events', { ...KAFKA, certificates })
        .addTopic('orders', { partitions: 3 })
        .grantProduce(web(chart)),
  ],
  [
    'Kafka on Confluent',
    ['broker', 'controller', 'admin', 'web'],
    (chart, certificates) =>
      new KafkaCluster(chart, 'events', {
        ...KAFKA,
        operator: ConfluentOperator.existing({ version: '3.4.0', watches: ['shop'] }),
        acceptedRisks: [PVC_RISK],
        certificates,
      })
        .addTopic('orders', { partitions: 3 })
        .grantProduce(web(chart)),
  ],
  [
    'Cassandra',
    ['node'],
    (chart, certificates) =>
      new CassandraCluster(chart, 'users', { ...CASSANDRA, certificates })
        .addKeyspace('profiles')
        .grantRead(web(chart)),
  ],
  [
    'Cassandra on k8ssandra-operator',
    ['node', 'management'],
    (chart, certificates) =>
      new CassandraCluster(chart, 'users', {
        ...CASSANDRA,
        operator: K8ssandraOperator.existing({ version: '1.32.5', watches: ['shop'] }),
        certificates,
      }),
  ],
];

describe.each(CLUSTERS)('%s', (_name, shortNames, declare) => {
  test('needs cert-manager by default', () => {
    expect(needsCertManager(declare)).toBe(true);
  });

  test('does not need it with its own Secrets', () => {
    const certificates = Certificates.secrets(Object.fromEntries(shortNames.map((name) => [name, `my-${name}`])));
    expect(needsCertManager((chart) => declare(chart, certificates))).toBe(false);
  });

  test('names a missing certificate', () => {
    expect(() => needsCertManager((chart) => declare(chart, Certificates.secrets({})))).toThrow(shortNames[0]);
  });
});

const WITHOUT_CERTIFICATES: Record<string, Program> = {
  'Kafka on Strimzi': (chart) => strimzi(chart).addTopic('orders', { partitions: 3 }).grantProduce(web(chart)),
  'Kafka Connect on Strimzi': (chart) =>
    new KafkaConnect(chart, 'connect', { kafka: strimzi(chart), replicas: 2, image: IMAGE }),
  'Kafka without TLS': (chart) =>
    new KafkaCluster(chart, 'events', {
      ...KAFKA,
      plaintext: true,
      acceptedRisks: [
        Risk.accept(Rule.SECURITY_ENCRYPTED, 'only for this test'),
        Risk.accept(Rule.SECURITY_AUTHENTICATED, 'only for this test'),
      ],
    }).addTopic('orders', { partitions: 3 }),
  'an existing PostgreSQL': (chart) =>
    PostgresCluster.existing(chart, 'db', {
      host: 'db.example.com',
      ca: ServerCa.publicRoots(),
      admin: { secret: secret(chart) },
    })
      .addDatabase('orders')
      .grantRead(web(chart)),
  'an existing Kafka': (chart) =>
    KafkaCluster.existing(chart, 'events', {
      bootstrapServers: 'kafka.example.com:9096',
      ca: ServerCa.publicRoots(),
      login: { secret: secret(chart), username: 'shop' },
    })
      .addTopic('orders', { partitions: 3 })
      .grantProduce(web(chart)),
  'an existing Valkey': (chart) =>
    ValkeyCluster.existing(chart, 'cache', {
      host: 'cache.example.com',
      ca: ServerCa.publicRoots(),
      login: { secret: secret(chart) },
    }).grantFullAccess(web(chart)),
  'a bucket': (chart) => STORE.grantRead(web(chart)),
  'Flink': (chart) =>
    new StreamProcessor(chart, 'sales', {
      application: FlinkApplication.jar({ version: FlinkVersion.V2_3_0, image: IMAGE, jar: 'local:///sales.jar' }),
      release: '1',
      parallelism: 2,
      state: STORE,
    }),
  'Kafka Streams': (chart) =>
    new StreamProcessor(chart, 'totals', {
      application: KafkaStreamsApplication.image({ version: KafkaStreamsVersion.V4_3_1, image: IMAGE }),
      parallelism: 3,
      reads: [strimzi(chart).addTopic('orders', { partitions: 3 })],
    }),
  'a Spark job': (chart) =>
    new BatchJob(chart, 'report', {
      schedule: '0 2 * * *',
      application: SparkApplication.python({ version: SparkVersion.V4_3_0, image: IMAGE, file: 'local:///report.py' }),
      executors: 2,
    }),
  'a Spark stream': (chart) =>
    new StreamProcessor(chart, 'clicks', {
      application: SparkApplication.python({ version: SparkVersion.V4_3_0, image: IMAGE, file: 'local:///clicks.py' }),
      parallelism: 2,
      state: STORE,
      guarantees: { survives: Failure.NONE },
    }),
  'a training': (chart) =>
    new TrainingJob(chart, 'forecast', {
      run: 'r1',
      image: IMAGE,
      command: ['python', 'train.py'],
      resources: { memory: { limit: Size.gibibytes(4) } },
    }),
};

test.each(Object.entries(WITHOUT_CERTIFICATES))('%s does not need cert-manager', (_name, program) => {
  expect(needsCertManager(program)).toBe(false);
});
