import { Secret } from 'cdk8s-plus-27';
import { KafkaAuthentication, KafkaOperation, KafkaResource } from '../../../../../src';
import { declare } from '../declare';

test('a topic becomes a KafkaTopic with the name of the cluster and the topic', () => {
  const { cluster, object } = declare();
  cluster.addTopic('orders', { partitions: 12, config: { 'retention.ms': '1000' } });
  expect(object('KafkaTopic', 'events-orders')).toMatchObject({
    metadata: { labels: { 'strimzi.io/cluster': 'events' } },
    spec: { topicName: 'orders', partitions: 12, replicas: 3, config: { 'retention.ms': '1000' } },
  });
});

test.each([
  ['capitals and underscores', 'Orders_v1', /^events-orders-v1-[0-9a-f]{8}$/],
  ['dots at the end', 'orders..', /^events-orders-[0-9a-f]{8}$/],
  ['249 letters', 'a'.repeat(249), /^events-a{233}-[0-9a-f]{8}$/],
  ['dots between words', 'shop.orders', /^events-shop\.orders$/],
])('a topic whose name has %s gets a valid object name', (_, name, expected) => {
  const { cluster, objects } = declare();
  cluster.addTopic(name, { partitions: 1 });
  const [topic] = objects().filter(({ kind }) => kind === 'KafkaTopic');
  expect(topic.metadata.name).toMatch(expected);
  expect(topic.metadata.name).toMatch(/^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/);
  expect(topic.spec.topicName).toBe(name);
});

test('two topics get different object names, even if they differ only in capital letters', () => {
  const { cluster, objects } = declare();
  for (const name of ['a_b', 'A_b']) cluster.addTopic(name, { partitions: 1 });
  expect(
    new Set(
      objects()
        .filter(({ kind }) => kind === 'KafkaTopic')
        .map(({ metadata: { name } }) => name),
    ).size,
  ).toBe(2);
});

test('a workload becomes a KafkaUser with only the granted rights', () => {
  const { cluster, workload, object } = declare();
  const orders = cluster.addTopic('orders', { partitions: 1 });
  const user = orders.grantProduce(workload('web'), { transactionalIdPrefix: 'web-' });
  expect(user.principal).toBe('User:CN=events-web');
  expect(object('KafkaUser', 'events-web').spec).toEqual({
    authentication: { type: 'tls' },
    authorization: {
      type: 'simple',
      acls: [
        {
          type: 'allow',
          operations: ['Describe', 'Write'],
          resource: { type: 'topic', name: 'orders', patternType: 'literal' },
        },
        {
          type: 'allow',
          operations: ['Describe', 'Write'],
          resource: { type: 'transactionalId', name: 'web-', patternType: 'prefix' },
        },
      ],
    },
  });
});

test("a workload mounts the credentials that Strimzi creates, and trusts the brokers' certificate authority", () => {
  const { cluster, workload, object } = declare();
  cluster.addTopic('orders', { partitions: 1 }).grantProduce(workload('web'));
  const { volumes } = object('Deployment', 'web').spec.template.spec;
  expect(volumes.map(({ secret }: any) => secret?.secretName)).toEqual([
    undefined,
    'events-web',
    'events-cluster-ca-cert',
  ]);
  expect(object('ConfigMap', 'events-web-client').data['client.properties']).toContain(
    'ssl.truststore.certificates=${directory:/etc/kafka/events/trust:ca.crt}',
  );
});

test('rights that are granted later are added to the KafkaUser', () => {
  const { cluster, object } = declare();
  const report = cluster.addUser('report');
  report.allowConsume('orders', 'reports');
  expect(
    object('KafkaUser', 'events-report').spec.authorization.acls.map(({ resource }: any) => resource.name),
  ).toEqual(['reports', 'orders']);
});

test('a user without rights has no authorization field', () => {
  const { cluster, object } = declare();
  cluster.addUser('report');
  expect(object('KafkaUser', 'events-report').spec.authorization).toBeUndefined();
});

test('Strimzi creates a password, or reads it from the given Secret', () => {
  const { chart, cluster, object, objects } = declare();
  const made = cluster.addUser('made', { authentication: KafkaAuthentication.scram() });
  cluster.addUser('given', {
    authentication: KafkaAuthentication.scram({ secret: Secret.fromSecretName(chart, 'secret', 'mine') }),
  });
  expect(made.secretName).toBe('events-made');
  expect(object('KafkaUser', 'events-made').spec.authentication).toEqual({ type: 'scram-sha-512' });
  expect(object('KafkaUser', 'events-given').spec.authentication).toEqual({
    type: 'scram-sha-512',
    password: { valueFrom: { secretKeyRef: { name: 'mine', key: 'password' } } },
  });
  const jobs = objects().filter(({ kind }) => kind === 'Job');
  expect(jobs.map(({ spec }) => spec.template.spec.containers[0].command.slice(2))).toEqual([['record']]);
});

test.each([
  [
    'with the name of a Secret that Strimzi creates for itself',
    'cluster-ca',
    "addUser('cluster-ca'): got a user whose Secret would be events-cluster-ca",
  ],
  ['with a name that is too long for a certificate', 'a'.repeat(60), 'with 67 characters, expected at most 64'],
])('a user %s is refused', (_, name, message) => {
  expect(() => declare().cluster.addUser(name)).toThrow(message);
});

test('a user gets all operations on a resource with one ACL', () => {
  const { cluster, object } = declare();
  cluster.addUser('team').allow(KafkaResource.topicPrefix('team-'), [KafkaOperation.ALL]);
  expect(object('KafkaUser', 'events-team').spec.authorization.acls).toEqual([
    { operations: ['All'], resource: { name: 'team-', patternType: 'prefix', type: 'topic' }, type: 'allow' },
  ]);
});
