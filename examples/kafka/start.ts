import { App, Chart, Size } from 'cdk8s';
import { Deployment } from 'cdk8s-plus-27';
import { DataStorage, KafkaCluster, KafkaVersion } from 'cdk8s-data';

const app = new App();
const chart = new Chart(app, 'orders', { namespace: 'orders' });

const events = new KafkaCluster(chart, 'events', {
  version: KafkaVersion.V4_3_1,
  replicas: 3,
  storage: DataStorage.persistent(Size.gibibytes(100)),
});
const shop = new Deployment(chart, 'shop', { containers: [{ image: 'registry.example.com/shop:1.0' }] });
events.addTopic('orders', { partitions: 12 }).grantProduce(shop);

app.synth();
