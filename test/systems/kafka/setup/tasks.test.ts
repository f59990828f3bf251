import { KafkaAuthentication, KafkaCluster, KafkaClusterProps } from '../../../../src';
import { systemOf, verdictsOf } from '../../../cli/model/manifests';
import { checked } from '../../checked';
import { CONFLUENT } from '../confluent/declare';
import { declare } from '../strimzi/declare';

function synthesize(use: (cluster: KafkaCluster) => void, operator?: KafkaClusterProps['operator']) {
  const { cluster, objects } = declare({ operator });
  use(cluster);
  const all = objects();
  const job = all.find(({ kind, metadata }) => kind === 'Job' && metadata.name.startsWith('events-sync-'));
  const pod = job.spec.template.spec;
  const mounted = all.filter(
    ({ kind, metadata }) =>
      kind === 'ConfigMap' && pod.volumes.some((volume: any) => volume.configMap?.name === metadata.name),
  );
  const list = (variable: string) => mounted.flatMap(({ data }) => data[variable]?.trim().split('\n') ?? []);
  return { cluster, objects, all, job, pod, mounted, list };
}

/** Each service reads ten topics. */
const company = (topics: number, services: number) => (cluster: KafkaCluster) => {
  const name = (i: number) => `commerce.orders.event-${i}.v1`;
  for (let i = 0; i < topics; i++) {
    cluster.addTopic(name(i), { partitions: 6, config: { 'retention.ms': '604800000' } });
  }
  for (let i = 0; i < services; i++) {
    const user = cluster.addUser(`order-service-${i}`);
    for (let j = 0; j < 10; j++) user.allowConsume(name(10 * i + j), user.userName);
  }
};

test('5,000 topics and 3,000 grants reach the Job in objects that a client-side apply accepts', () => {
  const { all, job, list } = synthesize(company(5000, 300));
  expect(JSON.stringify(job).length).toBeLessThan(128 * 1024);
  expect(Math.max(...all.map((object) => JSON.stringify(object).length))).toBeLessThan(256 * 1024);
  expect(new Set(list('TOPICS')).size).toBe(5000);
  expect(new Set(list('ACLS')).size).toBe(2 * 3000 + 300);
});

test("a long list also reaches the Job beside Confluent's operator", () => {
  expect(synthesize(company(0, 20), CONFLUENT).list('ACLS')).toHaveLength(420);
});

test('a grant after a first synthesis replaces the Job and the ConfigMap of its list', () => {
  const grant = (cluster: KafkaCluster) => cluster.addUser('late').allowProduce('orders');
  const early = synthesize(company(0, 20));
  const late = synthesize((cluster) => [company(0, 20)(cluster), grant(cluster)]);
  grant(early.cluster);
  expect(late.job.metadata.name).not.toBe(early.job.metadata.name);
  expect(new Set(early.objects())).toEqual(new Set(late.all));
});

test('check reads long lists, and accepts that a list becomes long', () => {
  const large = synthesize(company(400, 20)).all;
  expect(checked(synthesize(company(10, 1)).all, large).exitCode).toBe(0);
  expect(checked(large, synthesize(company(399, 21)).all)).toEqual({
    exitCode: 0,
    text: expect.stringContaining('event-399.v1'),
  });
});

test('survives finds a topic with one copy in a long list', () => {
  const { all, mounted } = synthesize(company(400, 0));
  const verdicts = () => verdictsOf(systemOf(...structuredClone(all)));
  expect(verdicts()).not.toContain('loses');
  mounted.find(({ data }) => data.TOPICS).data.TOPICS += 'single 1 1\n';
  expect(verdicts()).toContain('loses');
});

test('revocations run first, and passwords last', () => {
  const { pod } = synthesize((cluster) => {
    cluster.addTopic('orders', { partitions: 1 });
    cluster.addUser('shop', { authentication: KafkaAuthentication.scram() });
  });
  expect(pod.containers[0].command.slice(2)).toEqual([
    'users',
    'topics',
    'config',
    'features',
    'record',
    'rebalance',
    'logins',
  ]);
});

test('each password has an optional volume with a valid name, also if long user names differ only at the end', () => {
  const names = ['one', 'two'].map((end) => `${'a'.repeat(57)}-${end}`);
  const { pod } = synthesize((cluster) => {
    for (const name of names) cluster.addUser(name, { authentication: KafkaAuthentication.scram() });
  });
  expect(pod.volumes.filter(({ name }: any) => name.startsWith('user-'))).toMatchObject(
    names.map((name) => ({
      name: expect.stringMatching(/^[-a-z0-9]{1,62}[a-z0-9]$/),
      secret: { secretName: `events-${name}-password`, optional: true },
    })),
  );
});
