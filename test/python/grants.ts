// The TypeScript side of grants.py: both must write the same bytes.
import { App, Chart, Size } from 'cdk8s';
import { ConfigMap, Deployment, Namespaces, Pod, Secret } from 'cdk8s-plus-27';
import { DataStorage, KafkaAuthentication, KafkaCluster, KafkaVersion } from 'cdk8s-data';

const app = new App();
const chart = new Chart(app, 'shop', { namespace: 'orders' });
const events = new KafkaCluster(chart, 'events', {
  version: KafkaVersion.V4_3_1,
  replicas: 3,
  storage: DataStorage.persistent(Size.gibibytes(1)),
});
const orders = events.addTopic('orders', { partitions: 12 });

const container = { name: 'main', image: 'registry.example.com/shop:1' };
orders.grantProduce(new Deployment(chart, 'web', { containers: [container] }));
const secret = Secret.fromSecretName(chart, 'password', 'report-password');
const report = events.addUser('report', { authentication: KafkaAuthentication.scram({ secret }) });
orders.grantConsume(new Deployment(chart, 'report', { containers: [container] }), { group: 'report', user: report });
events.connect(new Pod(chart, 'shell', { containers: [container] }), events.addUser('shell'));
events.admit(Namespaces.select(chart, 'finance', { names: ['finance'] }));
new ConfigMap(chart, 'config');
app.synth();
