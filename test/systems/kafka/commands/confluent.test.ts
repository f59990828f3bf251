import { Size } from 'cdk8s';
import { DataStorage, KafkaClusterProps, KafkaTopicOptions, KafkaVersion } from '../../../../src';
import { compareManifests } from '../../../../src/cli/check/compare';
import { deployedByArgoCd } from '../../../cli/repository/owners';
import { declare } from '../confluent/declare';
import { STRIMZI } from '../strimzi/declare';

interface Program extends Partial<KafkaClusterProps> {
  readonly topic?: Partial<KafkaTopicOptions> | false;
  readonly user?: false;
}

function manifests({ topic = {}, user, ...props }: Program) {
  const { cluster, objects } = declare({ replicas: 6, ...props });
  if (topic) cluster.addTopic('orders', { partitions: 12, ...topic });
  if (user !== false) cluster.addUser('shop').allowConsume('orders', 'shop');
  return objects();
}

const sized = (gibibytes: number, storageClass?: string) => ({
  storage: DataStorage.persistent(Size.gibibytes(gibibytes), { storageClass }),
});

test.each<[string, Program, Program, string, string]>([
  ['more brokers', {}, { replicas: 9 }, 'moved', 'Self-Balancing'],
  ['fewer brokers', {}, { replicas: 3 }, 'scale-in', 'kafka-remove-brokers --no-shutdown'],
  ['more controllers', {}, { controllers: 5 }, 'voters', 'static quorum'],
  ['another cluster ID', {}, { clusterId: 'abcdefghijklmnopqrstuA' }, 'ignored', 'write the former ID'],
  ['another name', {}, { clusterName: 'other' }, 'removed-state', 'its PVCs are deleted with it'],
  ['larger volumes', {}, sized(200), 'restarted', 'enlarges the PVCs'],
  ['smaller volumes', {}, sized(50), 'ignored', "can't shrink"],
  ['another StorageClass', {}, sized(100, 'fast'), 'ignored', 'keep their StorageClass'],
  ['a newer release', { version: KafkaVersion.V4_2_0 }, {}, 'restarted', 'one member at a time'],
  ['the order of an upgrade', { version: KafkaVersion.V4_2_0 }, {}, 'restarted', 'controllers must be upgraded first'],
  ['an older release', {}, { version: KafkaVersion.V4_2_0 }, 'ignored', 'metadata version is 4.3'],
  ['a shorter retention of the brokers', {}, { config: { 'log.retention.ms': '1000' } }, 'expiry', 'orders'],
  ['a shorter retention of a topic', {}, { topic: { config: { 'retention.ms': '1000' } } }, 'expiry', 'records'],
  [
    'a removed setting of a topic',
    { topic: { config: { 'retention.ms': '1000' } } },
    {},
    'ignored',
    'may leave retention.ms=1000',
  ],
  [
    'a removed setting that deletes records if it is reset',
    { topic: { config: { 'retention.ms': '-1' } } },
    {},
    'expiry',
    'records',
  ],
  ['smaller records', {}, { topic: { config: { 'max.message.bytes': '1000' } } }, 'endpoint', '1000'],
  ['more partitions', {}, { topic: { partitions: 24 } }, 'ignored', 'existing topic'],
  ['a removed topic', {}, { topic: false }, 'removed-state', 'kubectl apply --prune deletes it'],
  ['a removed user', {}, { user: false }, 'contents', 'loses its ACLs'],
])('%s', (_, was, is, rule, says) => {
  const findings = compareManifests(manifests(was), manifests(is));
  expect(findings).toContainEqual(
    expect.objectContaining({ rule: `change/${rule}`, remedy: expect.stringContaining(says) }),
  );
  expect(findings.filter((finding) => finding.rule === 'change/unknown-kind')).toEqual([]);
});

test.each([
  ['built-in objects', undefined],
  ['Strimzi', STRIMZI],
])('a move to %s leaves the data behind, although the resources are kept', (_, operator) => {
  expect(compareManifests(manifests({ topic: false }), manifests({ topic: false, operator }))).toContainEqual(
    expect.objectContaining({ rule: 'change/removed-state', remedy: expect.stringContaining('takes its place') }),
  );
});

test('a removed cluster is kept by Argo CD if the added one has another name', () => {
  const findings = compareManifests(
    deployedByArgoCd(manifests({ topic: false })),
    manifests({ topic: false, operator: undefined, clusterName: 'other' }),
  );
  expect(findings.filter(({ object }) => object.kind === 'Kafka').map(({ rule }) => rule)).toEqual(['change/kept']);
});

test('without Self-Balancing no partitions move to new brokers', () => {
  const config = { 'confluent.balancer.enable': 'false' };
  expect(
    compareManifests(manifests({ config }), manifests({ config, replicas: 9 })).map(({ rule }) => rule),
  ).not.toContain('change/moved');
});

test('a shorter retention of the brokers deletes nothing in a topic with its own', () => {
  const topic = { config: { 'retention.ms': '604800000' } };
  const findings = compareManifests(manifests({ topic }), manifests({ topic, config: { 'log.retention.ms': '1000' } }));
  expect(findings.map(({ rule }) => rule)).toContain('change/restarted');
  expect(findings.map(({ rule }) => rule)).not.toContain('change/expiry');
});
