import { App, Chart, Duration, Size } from 'cdk8s';
import { Deployment, ImagePullPolicy } from 'cdk8s-plus-27';
import {
  CloudNativePg,
  DataStorage,
  Delivery,
  KafkaCluster,
  KafkaConnect,
  KafkaStreamsApplication,
  KafkaStreamsVersion,
  KafkaVersion,
  Metrics,
  Platform,
  PodSecurity,
  PostgresCluster,
  PostgresVersion,
  StreamProcessor,
} from 'cdk8s-data';

const app = new App();
Platform.onPrem({ zones: ['zone-a', 'zone-b', 'zone-c'], kubernetesVersion: '1.34' }).applyTo(app);
const chart = new Chart(app, 'change-capture', { namespace: 'shop' });
const metrics = Metrics.ofSystem();

// The shop only writes to its database.
const db = new PostgresCluster(chart, 'db', {
  version: PostgresVersion.V17,
  replicas: 3,
  storage: DataStorage.persistent(Size.gibibytes(100)),
  operator: CloudNativePg.existing({ version: '1.30.2', watches: ['shop'] }),
  metrics,
});
const orders = db.addDatabase('orders', {
  initSql: ['CREATE TABLE orders (id bigserial PRIMARY KEY, customer text NOT NULL, amount numeric(10, 2) NOT NULL)'],
});
const shop = new Deployment(chart, 'shop', {
  metadata: { name: 'shop' },
  containers: [
    { name: 'shop', image: 'registry.example.com/shop:1.0', imagePullPolicy: ImagePullPolicy.IF_NOT_PRESENT },
  ],
});
orders.grantReadWriteData(shop);

// Each change of the table becomes a record. The standbys keep a copy of the slot, and synthesis checks that the volume keeps the log of six hours.
const events = new KafkaCluster(chart, 'events', {
  version: KafkaVersion.V4_3_1,
  replicas: 3,
  storage: DataStorage.persistent(Size.gibibytes(100)),
});
const connect = new KafkaConnect(chart, 'connect', { kafka: events, replicas: 2, metrics });
const changes = connect.addCapture('orders', {
  database: orders,
  tables: ['public.orders'],
  topicOptions: { partitions: 6 },
  logPerSecond: Size.mebibytes(1),
  longestAbsence: Duration.hours(6),
});

// The guarantee is checked from the table to the topic of the alerts.
new StreamProcessor(chart, 'fraud', {
  application: KafkaStreamsApplication.image({
    version: KafkaStreamsVersion.V4_3_1,
    image: 'registry.example.com/fraud:1.0',
  }),
  parallelism: 2,
  reads: [changes.topic('public.orders')],
  writes: [events.addTopic('alerts', { partitions: 6 })],
  guarantees: { delivery: Delivery.EXACTLY_ONCE },
});

PodSecurity.restrict(shop);

app.synth();
