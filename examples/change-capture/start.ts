import { App, Chart } from 'cdk8s';
import { KafkaCluster, KafkaConnect, KafkaVersion, Metrics, PostgresCluster, PostgresVersion } from 'cdk8s-data';

const app = new App();
const chart = new Chart(app, 'shop', { namespace: 'shop' });

const db = PostgresCluster.development(chart, 'db', { version: PostgresVersion.V17, metrics: Metrics.ofSystem() });
const kafka = KafkaCluster.development(chart, 'events', { version: KafkaVersion.V4_3_1 });
const connect = new KafkaConnect(chart, 'connect', { kafka, replicas: 1 });
connect.addCapture('orders', { database: db.addDatabase('orders'), tables: ['public.orders'] });

app.synth();
