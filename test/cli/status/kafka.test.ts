import { Size } from 'cdk8s';
import { clusterWith, entryOf, setContainer, statusOf } from './programs';
import {
  DataStorage,
  Failure,
  IClusterOperator,
  KafkaAuthentication,
  KafkaCluster,
  KafkaVersion,
  StrimziOperator,
} from '../../../src';
import { FakeCluster, hoursAgo } from '../cluster/fake-cluster';
import { condition, manifestsOf, readyPod } from '../cluster/installed';

function program(operator?: IClusterOperator) {
  return manifestsOf((chart) => {
    const events = new KafkaCluster(chart, 'events', {
      version: KafkaVersion.V4_3_1,
      replicas: 3,
      storage: DataStorage.persistent(Size.gibibytes(20)),
      guarantees: { survives: Failure.ZONE },
      operator,
    });
    events.addTopic('orders', { partitions: 3 });
    events.addUser('shop').allowProduce('orders');
    events.addUser('report', { authentication: KafkaAuthentication.scram() }).allowConsume('orders', 'report');
  });
}

const BUILT_IN = program();
const STRIMZI = program(StrimziOperator.existing({ version: '1.2.0', watches: ['shop'] }));

/** The node IDs are not the ordinals, as after a scale-in. */
function onStrimzi(answers: Record<string, string> = {}): FakeCluster {
  const cluster = clusterWith(STRIMZI);
  for (const object of cluster.objects.filter(({ kind }) => /^Kafka(Topic|User)?$/.test(kind))) {
    object.status = condition('Ready');
  }
  for (const [role, ids] of Object.entries({ broker: [4, 5, 7], controller: [900, 901, 902] })) {
    const pool = cluster.find('KafkaNodePool', `events-${role}`);
    pool.status = { nodeIds: ids };
    const labels = {
      ...pool.metadata.labels,
      ...pool.spec.template.pod.metadata?.labels,
      'strimzi.io/kind': 'Kafka',
      'strimzi.io/name': 'events-kafka',
      'strimzi.io/component-type': 'kafka',
      'strimzi.io/pool-name': pool.metadata.name,
      'strimzi.io/broker-role': `${role === 'broker'}`,
      'strimzi.io/controller-role': `${role === 'controller'}`,
      'app.kubernetes.io/name': 'kafka',
      'app.kubernetes.io/part-of': 'strimzi-events',
      'app.kubernetes.io/managed-by': 'strimzi-cluster-operator',
    };
    const template = { metadata: { labels }, spec: { containers: [{ name: 'kafka' }] } };
    cluster.objects.push(...ids.map((id, i) => readyPod(`events-events-${role}-${id}`, template, i, pool)));
  }
  cluster.exec = (_, [subject]) => ({ value: answers[subject] ?? '' });
  return cluster;
}

describe('on Strimzi', () => {
  test('the servers are asked', async () => {
    expect(await entryOf(onStrimzi(), 'events', '--deep')).toMatchObject({ state: 'healthy', wasAsked: true });
  });

  test.each([
    [
      'partitions',
      'under-min-isr orders-0 ,4, ,, ,, ,, ,none,',
      /down .*\n.*no broker leads.*\n.*#kafkaofflinepartitions/,
    ],
    [
      'partitions',
      'under-replicated orders-0 ,4,5,7, ,4,5, ,, ,, ,4,',
      /at risk .*Ready.*, but the health checks fail for 1[^]*broker-7 is missing from the in-sync/,
    ],
    ['volume', 'free-kib 0', /full volume\n.*#kafkavolumefull/],
  ])('the check of the %s finds %s', async (subject, answer, expected) => {
    expect(await statusOf(onStrimzi({ [subject]: answer }))).toMatch(expected);
  });

  test('the cause in the log of one broker is found, although another one is not Ready either', async () => {
    const cluster = onStrimzi();
    for (const id of [4, 7]) setContainer(cluster.find('Pod', `events-events-broker-${id}`), { running: {} });
    cluster.logs['events-events-broker-7'] = 'waiting: this volume is empty, but this broker was the last leader\n';
    expect(await statusOf(cluster)).toMatch(/Ready[^\n]*\n.*broker-7 .*was the last leader[^]*#restore-a-lost-disk/);
  });

  test('members without memory for a tool are listed as not asked, which fails --deep', async () => {
    const cluster = onStrimzi({ quorum: 'unasked they lack memory' });
    expect(await statusOf(cluster)).toMatch(/healthy[^]*not asked \(they lack memory\): events/);
    expect(await entryOf(cluster, 'events', '--deep')).toMatchObject({ state: 'unknown' });
  });
});

describe('a denied request', () => {
  const denial = (principal: string, operation: string, request: string) =>
    `${hoursAgo(0.005)} [2027-01-08 17:00:00,000] INFO Principal = ${principal} is Denied operation = ${operation} from host = 10.0.0.7 ` +
    `on resource = Topic:LITERAL:orders for request = ${request} with resourceRefCount = 1 based on rule DefaultDeny (kafka.authorizer.logger)\n`;

  test.each([
    ['User:CN=shop,OU=events,O=shop', 'WRITE', 'Produce', 'at-risk', 'shop'],
    ['User:report', 'READ', 'Fetch', 'at-risk', 'report'],
    ['User:report', 'DESCRIBE', 'Metadata', 'at-risk', 'report'],
    ['User:CN=revoked,OU=events,O=shop', 'WRITE', 'Produce', 'healthy', 'revoked'],
    ['User:report', 'DESCRIBE_CONFIGS', 'DescribeConfigs', 'healthy', undefined],
    ['User:report', 'DESCRIBE', 'OffsetFetch', 'healthy', undefined],
  ])('of %s to %s in %s leaves the cluster %s', async (principal, operation, request, state, user) => {
    const cluster = clusterWith(BUILT_IN);
    cluster.exec = () => ({ value: '' });
    cluster.logs['events-broker-1'] = denial(principal, operation, request).repeat(3);
    const problem = { subjects: [`the user ${user}`], text: 'has been denied access 3 times in the last minute' };
    expect(await entryOf(cluster, 'events')).toMatchObject({ state, problems: user ? [problem] : [] });
  });

  test.each([
    ['events-shop', 'at-risk'],
    ['events-revoked', 'healthy'],
  ])('of %s leaves a cluster on Strimzi %s', async (user, state) => {
    const cluster = onStrimzi();
    cluster.logs['events-events-broker-5'] = denial(`User:CN=${user}`, 'WRITE', 'Produce').repeat(3);
    expect(await entryOf(cluster, 'events')).toMatchObject({ state, problems: [{ subjects: [`the user ${user}`] }] });
  });
});
