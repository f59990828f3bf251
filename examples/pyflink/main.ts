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
  SharedVolume,
  StreamProcessor,
} from 'cdk8s-data';

const app = new App();
Platform.onPrem({ zones: ['zone-a', 'zone-b', 'zone-c'], kubernetesVersion: '1.34' }).applyTo(app);
const chart = new Chart(app, 'totals', { namespace: 'orders' });

const events = new KafkaCluster(chart, 'events', {
  version: KafkaVersion.V4_3_1,
  replicas: 3,
  storage: DataStorage.persistent(Size.gibibytes(100)),
});
const orders = events.addTopic('orders', { partitions: 12 });
const totals = events.addTopic('totals', { partitions: 12 });

// totals.py finds the properties of its Kafka clients in /etc/kafka/events/config, and the volume at /data/rejected.
new StreamProcessor(chart, 'totals', {
  application: FlinkApplication.python({
    version: FlinkVersion.V2_3_0,
    image: 'registry.example.com/totals:1.0',
    script: '/opt/flink/usrlib/totals.py',
  }),
  parallelism: 2,
  release: '1.0',
  state: ObjectStore.s3Compatible({
    bucket: 'flink',
    endpoint: 'https://minio.storage.svc:9000',
    secretName: 'minio-keys',
  }),
  reads: [orders],
  writes: [totals, SharedVolume.existing('rejected')],
  guarantees: { delivery: Delivery.EXACTLY_ONCE },
});

app.synth();
