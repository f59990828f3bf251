import { App, Chart, Size } from 'cdk8s';
import { Deployment, ImagePullPolicy } from 'cdk8s-plus-27';
import {
  ConfluentOperator,
  DataStorage,
  Failure,
  KafkaCluster,
  KafkaVersion,
  Platform,
  PodSecurity,
  Risk,
  Rule,
} from 'cdk8s-data';

const app = new App();
Platform.onPrem({
  zones: ['zone-a', 'zone-b', 'zone-c'],
  kubernetesVersion: '1.34',
}).applyTo(app);
const chart = new Chart(app, 'kafka', { namespace: 'orders' });

// Three brokers and three controllers, one of each in every zone. Kafka 4.3 is Confluent Platform 8.3.
const events = new KafkaCluster(chart, 'events', {
  version: KafkaVersion.V4_3_1,
  replicas: 3,
  storage: DataStorage.persistent(Size.gibibytes(100)),
  guarantees: { survives: Failure.ZONE },
  operator: ConfluentOperator.existing({ version: '3.4.0', watches: ['orders'] }),
  // The operator deletes the PVCs when kubectl deletes the cluster.
  acceptedRisks: [
    Risk.accept(Rule.DATA_INTEGRITY, 'the StorageClass retains its volumes').limitedTo('storage: retain'),
  ],
});

const orders = events.addTopic('orders', { partitions: 12, config: { 'retention.ms': '604800000' } });
const invoices = events.addTopic('invoices', { partitions: 3, config: { 'cleanup.policy': 'compact' } });

// The grants give any cdk8s-plus workload a certificate, permissions, mounted files and access through the network policies.
const shop = new Deployment(chart, 'shop', { replicas: 2, metadata: { name: 'shop' } });
shop.addContainer({
  name: 'shop',
  image: 'registry.example.com/shop:1.0',
  imagePullPolicy: ImagePullPolicy.IF_NOT_PRESENT,
});
orders.grantProduce(shop);

const billing = new Deployment(chart, 'billing', { replicas: 1, metadata: { name: 'billing' } });
billing.addContainer({
  name: 'billing',
  image: 'registry.example.com/billing:1.0',
  imagePullPolicy: ImagePullPolicy.IF_NOT_PRESENT,
});
orders.grantConsume(billing, { group: 'billing' });
invoices.grantProduce(billing, { transactionalIdPrefix: 'billing-' });

PodSecurity.restrict(shop, billing);

// A user for a program outside of this app. Its certificate is in the Secret events-report-tls.
const report = events.addUser('report');
report.allowConsume('invoices', 'report');

app.synth();
