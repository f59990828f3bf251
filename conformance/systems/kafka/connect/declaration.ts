// One broker, one instance of PostgreSQL, two workers of Kafka Connect with a capture, mirrors and a sink, the mirror's source, and the clients of the experiments.
import { ApiObject, App, Chart, Duration, Size } from 'cdk8s';
import { Cpu, Deployment, ImagePullPolicy, Volume } from 'cdk8s-plus-27';
import { DEBEZIUM, FILES, ServedPlugin } from './plugin';
import { ZONES } from '../../../harness/cluster/zones';
import { KubeObject } from '../../../harness/kubernetes/api';
import { RESTRICTED } from '../../../harness/kubernetes/client-patches';
import { EXPORTER_IMAGE } from '../../../harness/watching/exporter';
import { MIRROR_MAKER_IMAGE } from '../../../images/mirror-maker/recipe';
import { addClient } from '../../postgresql/witness';
import { IMAGE, VERSION } from '../declaration';
import {
  DataStorage,
  Failure,
  KafkaCluster,
  KafkaClusterProps,
  KafkaConnect,
  KafkaConnectProps,
  KafkaMirrorSource,
  KafkaTopic,
  Metrics,
  Platform,
  PostgresCluster,
  PostgresClusterProps,
  PostgresDatabase,
  PostgresVersion,
} from 'cdk8s-data';

export const NAMESPACE = 'capture',
  DATABASE = 'orders',
  CAPTURE = 'orders',
  WRITER = 'writer';
/** The cluster of the workers, and the source of their mirror. */
export const EVENTS = 'events',
  SOURCE = 'source';
/** The workloads with Kafka's tools, one for each cluster. */
export const READER = 'reader',
  SOURCE_CLIENT = 'old-client';
/** The mirrored topic, the group that moves to its copy, and a group that reads only the copy. */
export const MIRRORED = 'payments',
  MOVING_GROUP = 'billing',
  COUNTING_GROUP = 'audit';
/** A mirror of a topic that the source lacks. */
export const MISTAKEN_MIRROR = 'mistaken';
/** A sink that writes the copy to a file. Its task fails until the folder exists. */
export const SINK = 'archive',
  SINK_FOLDER = '/tmp/archive';

interface CaptureDeclaration {
  readonly capture: 'running' | 'suspended' | 'removed';
}

export const CAPTURED: CaptureDeclaration = { capture: 'running' };
export const SUSPENDED: CaptureDeclaration = { capture: 'suspended' };
export const REMOVED: CaptureDeclaration = { capture: 'removed' };

/** The table `notes` has no key. */
export const TABLES = ['public.orders', 'public.notes'];
const INIT_SQL = [
  'CREATE TABLE orders (id serial PRIMARY KEY, amount numeric(10, 2))',
  'INSERT INTO orders (amount) SELECT 1 FROM generate_series(1, 100)',
  "CREATE TABLE notes AS SELECT 'first' AS note",
];

export const STORAGE = DataStorage.persistent(Size.gibibytes(2));
export const SINGLE = { replicas: 1, guarantees: { survives: Failure.NONE, servesDuringMaintenance: false } };
/** Short-lived processes on a busy machine gain nothing from the second compiler. */
export const FAST_JAVA = '-XX:TieredStopAtLevel=1';
const FAST_START = { environment: { KAFKA_OPTS: FAST_JAVA } };

export function small(mebibytes: number) {
  return { cpu: { request: Cpu.millis(100) }, memory: { limit: Size.mebibytes(mebibytes) } };
}

/** Returns a chart with egress rules. */
export function chartIn(namespace: string): Chart {
  const app = new App();
  Platform.onPrem({ zones: ZONES, kubernetesVersion: '1.34', egress: {} }).applyTo(app);
  return new Chart(app, 'capture', { namespace });
}

/** Adds brokers that are also the controllers. */
export function addKafka(
  chart: Chart,
  name: string,
  size: Pick<KafkaClusterProps, 'replicas' | 'guarantees' | 'acceptedRisks'>,
): KafkaCluster {
  const config = {
    'offsets.topic.num.partitions': '2',
    'transaction.state.log.num.partitions': '2',
    'group.initial.rebalance.delay.ms': '0',
  };
  return new KafkaCluster(chart, name, {
    version: VERSION,
    combined: true,
    storage: STORAGE,
    resources: small(768),
    pods: FAST_START,
    config,
    ...size,
  });
}

export function addWorkers(
  chart: Chart,
  kafka: KafkaCluster,
  served: ServedPlugin[],
  more: Partial<KafkaConnectProps> = {},
): KafkaConnect {
  const plugins = served.map(({ url, sha256 }) => ({ url, sha256 }));
  return new KafkaConnect(chart, 'connect', {
    kafka,
    replicas: 2,
    resources: small(768),
    plugins,
    config: { 'plugin.discovery': 'service_load' },
    pods: FAST_START,
    ...more,
  });
}

/** Adds one instance on built-in objects. */
export function addPostgres(chart: Chart, name: string, more: Partial<PostgresClusterProps> = {}): PostgresCluster {
  return new PostgresCluster(chart, name, {
    ...SINGLE,
    version: PostgresVersion.V17,
    storage: STORAGE,
    resources: small(256),
    ...more,
  });
}

/** Adds the database with its tables, and a client that may change them. */
export function addOrders(chart: Chart, db: PostgresCluster): PostgresDatabase {
  const database = db.addDatabase(DATABASE, { initSql: INIT_SQL });
  database.grantReadWrite(addClient(chart, WRITER));
  return database;
}

/** Adds a workload with Kafka's tools, which only waits. */
export function addTools(chart: Chart, name: string): Deployment {
  const tools = new Deployment(chart, name, {
    replicas: 1,
    metadata: { name },
    terminationGracePeriod: Duration.seconds(1),
  });
  tools.addContainer({
    name,
    image: IMAGE,
    imagePullPolicy: ImagePullPolicy.IF_NOT_PRESENT,
    command: ['sleep', 'infinity'],
    resources: small(768),
    securityContext: { user: 1000, group: 1000, ensureNonRoot: true },
    volumeMounts: [{ path: '/tmp', volume: Volume.fromEmptyDir(tools, 'tmp', 'tmp') }],
  });
  ApiObject.of(tools).addJsonPatch(...RESTRICTED);
  return tools;
}

/** Returns the synthesized manifests in the order of the file. */
export function declare({ capture }: CaptureDeclaration): KubeObject[] {
  const chart = chartIn(NAMESPACE);
  const events = addKafka(chart, EVENTS, SINGLE);
  const metrics = Metrics.jmxExporter({ image: EXPORTER_IMAGE });
  const connect = addWorkers(chart, events, [DEBEZIUM, FILES], { image: MIRROR_MAKER_IMAGE, metrics });
  const reader = addTools(chart, READER);
  addSink(connect, addMirror(chart, connect, reader));
  addMistakenMirror(connect, events);
  const allowsCaptures = capture === 'removed';
  const database = addOrders(chart, addPostgres(chart, 'db', { allowsCaptures }));
  if (capture !== 'removed') {
    const changes = connect.addCapture(CAPTURE, { database, tables: TABLES, suspended: capture === 'suspended' });
    changes.topic('public.orders').grantConsume(reader, { group: CAPTURE });
  }
  return chart.toJson();
}

function addMirror(chart: Chart, connect: KafkaConnect, reader: Deployment): KafkaTopic {
  const source = addKafka(chart, SOURCE, SINGLE);
  const original = source.addTopic(MIRRORED, { partitions: 2 });
  const client = addTools(chart, SOURCE_CLIENT);
  original.grantProduce(client);
  original.grantConsume(client, { group: MOVING_GROUP });
  const mirror = connect.addMirror('from-source', {
    source: KafkaMirrorSource.cluster(source),
    topics: [MIRRORED],
    groups: [MOVING_GROUP],
  });
  for (const group of [MOVING_GROUP, COUNTING_GROUP]) {
    mirror.topic(MIRRORED).grantConsume(reader, { group });
  }
  return mirror.topic(MIRRORED);
}

/** It treats the source as an external cluster, with the certificate that the other mirror has got. */
function addMistakenMirror(connect: KafkaConnect, events: KafkaCluster): void {
  const source = KafkaMirrorSource.external({
    bootstrapServers: `${SOURCE}.${NAMESPACE}.svc:9092`,
    secretName: `${SOURCE}-connect-tls`,
  });
  connect.addMirror(MISTAKEN_MIRROR, {
    source,
    topics: [events.addTopic('refunds', { partitions: 1 }).topicName],
    groups: [],
  });
}

function addSink(connect: KafkaConnect, topic: KafkaTopic): void {
  const text = 'org.apache.kafka.connect.storage.StringConverter';
  connect.addConnector(SINK, {
    className: 'org.apache.kafka.connect.file.FileStreamSinkConnector',
    reads: [topic],
    config: { 'file': `${SINK_FOLDER}/${MIRRORED}`, 'key.converter': text, 'value.converter': text },
  });
}
