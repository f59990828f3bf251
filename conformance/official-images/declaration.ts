// Cassandra and Kafka Connect with one member each, and clients that need only the systems' own images.
import { App, Chart, Duration } from 'cdk8s';
import { Deployment, ImagePullPolicy, Volume } from 'cdk8s-plus-27';
import { KubeObject } from '../harness/kubernetes/api';
import { CASSANDRA_IMAGE } from '../images/cassandra/recipe';
import { addOrders, addPostgres, CAPTURE, EVENTS, READER } from '../systems/kafka/connect/declaration';
import { ServedPlugin } from '../systems/kafka/connect/plugin';
import { addKafka, addTools, addWorkers, SINGLE, small, STORAGE } from '../systems/kafka/connect/workloads';
import { CassandraCluster, CassandraVersion, Platform } from 'cdk8s-data';

export const CQL_CLIENT = 'cqlsh';

/** The programs name no zones, so they run on any cluster. */
function chartIn(namespace: string): Chart {
  const app = new App();
  Platform.onPrem({ kubernetesVersion: '1.34' }).applyTo(app);
  return new Chart(app, 'smoke', { namespace });
}

export function declareCassandra(namespace: string): KubeObject[] {
  const chart = chartIn(namespace);
  const users = new CassandraCluster(chart, 'users', {
    ...SINGLE,
    version: CassandraVersion.V5_0_9,
    replicationFactor: 1,
    storage: STORAGE,
    resources: small(1152),
  });
  const client = new Deployment(chart, CQL_CLIENT, {
    replicas: 1,
    metadata: { name: CQL_CLIENT },
    terminationGracePeriod: Duration.seconds(1),
  });
  client.addContainer({
    name: CQL_CLIENT,
    image: CASSANDRA_IMAGE,
    imagePullPolicy: ImagePullPolicy.IF_NOT_PRESENT,
    command: ['sleep', 'infinity'],
    resources: small(256),
    securityContext: { user: 1000, group: 1000 },
    volumeMounts: [{ path: '/tmp', volume: Volume.fromEmptyDir(client, 'tmp', 'tmp') }],
  });
  const schema = ['CREATE TABLE IF NOT EXISTS visits (id int PRIMARY KEY)'];
  users.addKeyspace('profiles', { schema }).grantReadWrite(client);
  return chart.toJson();
}

/** Without `plugins`, the worker downloads Debezium from the library's default address. */
export function declareCapture(namespace: string, plugins: ServedPlugin[]): KubeObject[] {
  const chart = chartIn(namespace);
  const connect = addWorkers(chart, addKafka(chart, EVENTS, SINGLE), plugins, { replicas: 1 });
  const database = addOrders(chart, addPostgres(chart, 'db'));
  const changes = connect.addCapture(CAPTURE, { database, tables: ['public.orders'] });
  changes.topic('public.orders').grantConsume(addTools(chart, READER), { group: CAPTURE });
  return chart.toJson();
}
