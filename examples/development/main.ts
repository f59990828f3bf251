import { App, Chart, Size } from 'cdk8s';
import { Cpu, Deployment, ImagePullPolicy } from 'cdk8s-plus-27';
import { KafkaCluster, KafkaVersion, PodSecurity } from 'cdk8s-data';

const app = new App();
const chart = new Chart(app, 'development', { namespace: 'development' });

// One broker and one controller, which fit on one node.
const events = KafkaCluster.development(chart, 'events', { version: KafkaVersion.V4_3_1 });
const orders = events.addTopic('orders', { partitions: 1 });

// A pod with Kafka's command line tools. The grants give it a certificate, permissions on the topic and access through the network policies.
const client = new Deployment(chart, 'client', { replicas: 1, metadata: { name: 'client' } });
client.addContainer({
  name: 'client',
  image: 'docker.io/apache/kafka:4.3.1',
  imagePullPolicy: ImagePullPolicy.IF_NOT_PRESENT,
  command: ['sleep', 'infinity'],
  resources: { cpu: { request: Cpu.millis(50) }, memory: { limit: Size.mebibytes(512) } },
  securityContext: { user: 1000 },
});
PodSecurity.restrict(client);
orders.grantProduce(client);
orders.grantConsume(client, { group: 'client' });

app.synth();
