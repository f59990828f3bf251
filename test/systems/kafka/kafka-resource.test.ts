import { CONFLUENT } from './confluent/declare';
import { declare } from './strimzi/declare';
import { KafkaOperation, KafkaResource, KafkaUser } from '../../../src';

const { READ, WRITE } = KafkaOperation;

function allowByPrefix(user: KafkaUser): void {
  user.allow(KafkaResource.topicPrefix('orders-'), [READ]);
  user.allow(KafkaResource.groupPrefix('audit-'), [READ]);
  user.allow(KafkaResource.transactionalIdPrefix('audit.'), [WRITE]);
}

function aclsOfJob(use: (user: KafkaUser) => void, operator?: typeof CONFLUENT): string[] {
  const { cluster } = declare({ operator });
  use(cluster.addUser('audit'));
  const { environment } = cluster._plan.tasks.find(({ name }) => name === 'users')!;
  return environment!.ACLS.replace(/ User:.*/g, '')
    .trim()
    .split('\n');
}

test.each([
  ['built-in objects', undefined],
  ["Confluent's operator", CONFLUENT],
])('on %s the Job gets ACLs by prefix', (_, operator) => {
  expect(aclsOfJob(allowByPrefix, operator)).toEqual([
    'READ GROUP PREFIXED audit-',
    'READ TOPIC PREFIXED orders-',
    'WRITE TRANSACTIONAL_ID PREFIXED audit.',
  ]);
});

test('a UI sees everything, and can read no record', () => {
  expect(aclsOfJob((user) => user.allowInspect())).toEqual([
    'DESCRIBE CLUSTER LITERAL kafka-cluster',
    'DESCRIBE_CONFIGS CLUSTER LITERAL kafka-cluster',
    'DESCRIBE GROUP LITERAL *',
    'DESCRIBE TOPIC LITERAL *',
    'DESCRIBE_CONFIGS TOPIC LITERAL *',
  ]);
});

test('a schema registry can verify the settings of its topic', () => {
  expect(aclsOfJob((user) => user.allowSchemaRegistry())).toEqual(
    expect.arrayContaining(['DESCRIBE_CONFIGS TOPIC LITERAL _schemas', 'READ GROUP PREFIXED schema-registry']),
  );
});

test('Strimzi gets prefixes, and the cluster without a name', () => {
  const { cluster, objects } = declare();
  const user = cluster.addUser('audit');
  allowByPrefix(user);
  user.allowInspect();
  expect(objects().find(({ kind }) => kind === 'KafkaUser').spec.authorization.acls).toEqual(
    expect.arrayContaining([
      { operations: ['Describe', 'DescribeConfigs'], resource: { type: 'cluster' }, type: 'allow' },
      { operations: ['Read'], resource: { name: 'orders-', patternType: 'prefix', type: 'topic' }, type: 'allow' },
    ]),
  );
});

test.each<[(user: KafkaUser) => void, string]>([
  [(user) => user.allowConsume('orders-*', 'audit'), "KafkaResource.topicPrefix('orders-'), [KafkaOperation.READ]"],
  [(user) => user.allowConsume('orders', 'audit-*'), "KafkaResource.groupPrefix('audit-')"],
  [(user) => user.allowProduce('orders', 'audit-*'), "without it: 'audit-'"],
])('a star in a name is refused, and the error shows the prefix (%#)', (use, fix) => {
  expect(() => aclsOfJob(use)).toThrow(fix);
});

test('a star alone is a wildcard, except as a prefix', () => {
  expect(aclsOfJob((user) => user.allowConsume('*', '*'))).toContain('READ TOPIC LITERAL *');
  expect(() => aclsOfJob((user) => user.allowProduce('orders', '*'))).toThrow('matches only itself');
});

test.each<[string, (user: KafkaUser) => unknown, string]>([
  ['a pattern', () => KafkaResource.topic('orders-*'), "KafkaResource.topicPrefix('orders-')"],
  ['an empty prefix', () => KafkaResource.groupPrefix(''), 'allGroups()'],
  ['an operation of another type', (user) => user.allow(KafkaResource.group('a'), [WRITE]), 'READ, DESCRIBE, DELETE'],
])('%s is refused', (_, use, hint) => {
  expect(() => aclsOfJob(use)).toThrow(hint);
});
