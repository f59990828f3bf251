import { App, Chart, Size } from 'cdk8s';
import {
  DataStorage,
  Delivery,
  KafkaCluster,
  KafkaStreamsApplication,
  KafkaStreamsVersion,
  KafkaVersion,
  StreamProcessor,
} from 'cdk8s-data';

const app = new App();
const chart = new Chart(app, 'totals', { namespace: 'shop' });

const events = new KafkaCluster(chart, 'events', {
  version: KafkaVersion.V4_3_1,
  replicas: 3,
  storage: DataStorage.persistent(Size.gibibytes(100)),
});
new StreamProcessor(chart, 'totals', {
  application: KafkaStreamsApplication.image({
    version: KafkaStreamsVersion.V4_3_1,
    image: 'registry.example.com/totals:1.0',
    http: { port: 8080, readinessPath: '/ready' },
  }),
  parallelism: 3,
  reads: [events.addTopic('purchases', { partitions: 12 })],
  writes: [events.addTopic('revenue', { partitions: 12 })],
  guarantees: { delivery: Delivery.EXACTLY_ONCE },
});

app.synth();
