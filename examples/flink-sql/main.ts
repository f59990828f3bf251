import { readFileSync } from 'fs';
import { join } from 'path';
import { App, Chart, Size } from 'cdk8s';
import {
  DataStorage,
  Delivery,
  FlinkApplication,
  FlinkVersion,
  KafkaCluster,
  KafkaVersion,
  ObjectStore,
  Platform,
  StreamProcessor,
} from 'cdk8s-data';

const app = new App();
Platform.onPrem({ zones: ['zone-a', 'zone-b', 'zone-c'], kubernetesVersion: '1.34' }).applyTo(app);
const chart = new Chart(app, 'archive', { namespace: 'orders' });

const events = new KafkaCluster(chart, 'events', {
  version: KafkaVersion.V4_3_1,
  replicas: 3,
  storage: DataStorage.persistent(Size.gibibytes(100)),
});
const orders = events.addTopic('orders', { partitions: 12 });
const largeOrders = events.addTopic('large-orders', { partitions: 12 });
const minio = { endpoint: 'https://minio.storage.svc:9000', secretName: 'minio-keys' };

// Each order is written once to the bucket, and each large one once to a second topic.
new StreamProcessor(chart, 'archive', {
  application: FlinkApplication.sql({
    version: FlinkVersion.V2_3_0,
    image: 'registry.example.com/flink-kafka:2.3.0',
    statements: readFileSync(join(__dirname, 'archive.sql'), 'utf8'),
  }),
  parallelism: 2,
  release: '1',
  state: ObjectStore.s3Compatible({ ...minio, bucket: 'flink' }),
  reads: [orders],
  writes: [largeOrders, ObjectStore.s3Compatible({ ...minio, bucket: 'lake', path: 'orders' })],
  guarantees: { delivery: Delivery.EXACTLY_ONCE },
});

app.synth();
