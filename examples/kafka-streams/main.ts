import { App, Chart, Size } from 'cdk8s';
import {
  DataStorage,
  Delivery,
  Failure,
  KafkaCluster,
  KafkaStreamsApplication,
  KafkaStreamsVersion,
  KafkaVersion,
  Platform,
  StreamProcessor,
} from 'cdk8s-data';

const app = new App();
Platform.onPrem({ zones: ['zone-a', 'zone-b', 'zone-c'], kubernetesVersion: '1.34' }).applyTo(app);
const chart = new Chart(app, 'kafka-streams', { namespace: 'orders' });

const events = new KafkaCluster(chart, 'events', {
  version: KafkaVersion.V4_3_1,
  replicas: 3,
  storage: DataStorage.persistent(Size.gibibytes(100)),
  guarantees: { survives: Failure.ZONE },
});
const orders = events.addTopic('orders', { partitions: 12 });
const revenue = events.addTopic('revenue', { partitions: 12, config: { 'cleanup.policy': 'compact' } });

// Three pods with two threads each. Each store has a standby replica in another zone.
new StreamProcessor(chart, 'totals', {
  application: KafkaStreamsApplication.image({
    version: KafkaStreamsVersion.V4_3_1,
    image: 'registry.example.com/totals:1.0',
    threadsPerPod: 2,
    volume: { size: Size.gibibytes(50) },
    http: { port: 8080, readinessPath: '/ready' },
  }),
  parallelism: 6,
  reads: [orders],
  writes: [revenue],
  guarantees: { survives: Failure.ZONE, delivery: Delivery.EXACTLY_ONCE },
});

app.synth();
