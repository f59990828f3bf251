import { CASSANDRA, CLOUDNATIVE_PG, clusterWith, crash, entryOf, KAFKA, POSTGRES, statusOf, VALKEY } from './programs';
import { KubectlCall } from '../../../src/cli/cluster/kubectl';
import { run } from '../../../src/cli/status/cli';
import { KubeObject } from '../../../src/core/manifests/kube-object';
import { FakeCluster } from '../cluster/fake-cluster';

/** The output of the script in each pod. Kafka's have the subject of the question as their key. */
type Answers = Record<string, string>;

function answering(program: KubeObject[], answers: Answers): FakeCluster {
  const cluster = clusterWith(program);
  cluster.exec = (pod, [subject]) => ({ value: answers[pod] ?? answers[subject] ?? '' });
  return cluster;
}

async function report(cluster: FakeCluster, name: string): Promise<string> {
  const { state, problems } = await entryOf(cluster, name);
  return [
    state,
    ...problems.map(({ subjects, text }: { subjects: string[]; text: string }) => [...subjects, text].join(' ')),
  ].join('\n');
}

const PRIMARY = 'role primary\nwaiting-commits 0\nfree-connections 90\nfree-kib 900000\n';
const STANDBY = PRIMARY.replace('primary', 'standby');

test.each([
  [PRIMARY, /^healthy$/],
  ['silent \nfree-kib 900000', /^down\ndb-server-0 answers no query$/],
  [`${PRIMARY}stalled-seconds 10`, /^down\ndb-server-0 has waited for its volume/],
  [PRIMARY.replace('900000', '0'), /^at-risk\ndb-server-0 has a full volume/],
  [`${PRIMARY}free-kib 0`, /^at-risk\ndb-server-0 has a full volume/],
  ['silent FATAL:  could not write init file\nfree-kib 0', /^down\ndb-server-0 has a full volume$/],
  [`${PRIMARY.replace('commits 0', 'commits 2')}free-kib 0`, /^down\n.*full volume\n.*no standby confirms/],
  [PRIMARY.replace('connections 90', 'connections 0'), /^at-risk\n.*all connections are used/],
])('PostgreSQL answers %j', async (answer, expected) => {
  expect(await report(answering(POSTGRES, { 'db-server-0': answer }), 'db')).toMatch(expected);
});

test.each<[string, Answers, RegExp]>([
  ['both standbys stream', {}, /^healthy$/],
  ['one streams', { 'db-1': `${PRIMARY}streaming db-2` }, /^at-risk\n.*not survive[^]*db-3 does not stream/],
  ['none streams', { 'db-1': PRIMARY }, /^down\n/],
  ['the primary is frozen', { 'db-1': 'silent ' }, /^down\ndb-1 answers no query/],
  [
    'the primary has no connection left',
    { 'db-1': 'silent FATAL: sorry, too many clients already' },
    /^at-risk\n.*are used$/,
  ],
  ['all are standbys', { 'db-1': STANDBY }, /^down\nno Ready instance is the primary/],
])('on CloudNativePG, %s', async (_, changed, expected) => {
  const answers = { 'db-1': `${PRIMARY}streaming db-2\nstreaming db-3`, 'db-2': STANDBY, 'db-3': STANDBY, ...changed };
  expect(await report(answering(CLOUDNATIVE_PG, answers), 'db')).toMatch(expected);
});

const HELPERS = 'required-replicas 1\nsentinel OK 3 usable Sentinels\nproxy master\nfree-kib 900000\n';
const MASTER = `role master\nmin_slaves_good_slaves 2\naof_last_write_status ok\nused_memory 1\nmaxmemory 9\nmaxmemory_policy noeviction\n${HELPERS}`;
const REPLICA = `role slave\nmaster_link_status up\n${HELPERS}`;
const withoutDns = (answer: string) => `${answer.replace(/sentinel .*/, 'sentinel ')}unresolved sessions-server`;

test.each<[string, Answers, RegExp]>([
  ['all work', {}, /^healthy$/],
  ['all are replicas', { 'sessions-server-0': REPLICA }, /^down\nno Ready server answers as the primary/],
  [
    'the primary has no replica',
    { 'sessions-server-0': MASTER.replace('slaves 2', 'slaves 0') },
    /^down\n.*too few replicas/,
  ],
  [
    'its log fails',
    { 'sessions-server-0': MASTER.replace('status ok', 'status err') },
    /^down\n.*can't write to its volume/,
  ],
  [
    'its memory is full',
    { 'sessions-server-0': MASTER.replace('used_memory 1', 'used_memory 9') },
    /^down\n.*its memory is full/,
  ],
  [
    'a proxy is frozen',
    { 'sessions-server-1': REPLICA.replace('proxy master', 'proxy ') },
    /^at-risk\n[^]*-1 has a proxy that leads to no/,
  ],
  [
    'a Sentinel is frozen',
    { 'sessions-server-1': REPLICA.replace(/sentinel .*/, 'sentinel ') },
    /^at-risk\n[^]*-1 has a Sentinel that does not/,
  ],
  [
    'the Sentinels wait for DNS',
    {
      'sessions-server-0': withoutDns(MASTER),
      'sessions-server-1': withoutDns(REPLICA),
      'sessions-server-2': withoutDns(REPLICA.replace('status up', 'status down')),
    },
    /^(?![^]*(Sentinel|does not follow))[^]*-0 .*can't resolve DNS names/,
  ],
  [
    'DNS is named before the writes that it blocks',
    { 'sessions-server-0': withoutDns(MASTER.replace('slaves 2', 'slaves 0')) },
    /^down\n.*-0 can't resolve DNS names.*\n.*too few replicas follow it$/,
  ],
  [
    'a replica is cut off',
    { 'sessions-server-2': REPLICA.replace('status up', 'status down') },
    /^at-risk\n[^]*-2 does not follow/,
  ],
])('in Valkey, %s', async (_, changed, expected) => {
  const answers = {
    'sessions-server-0': MASTER,
    'sessions-server-1': REPLICA,
    'sessions-server-2': REPLICA,
    ...changed,
  };
  expect(await report(answering(VALKEY, answers), 'sessions')).toMatch(expected);
});

const QUORUM = [1000, 1001, 1002, 0, 1, 2].map((id) => `node ${id} disk Follower 20\n`).join('');
const ISOLATED = 'orders-0 ,0,1,2, ,0, ,, ,1,';

test.each<[string, Answers, RegExp]>([
  ['all are in sync', {}, /^healthy$/],
  ['a reassignment adds a replica', { partitions: 'under-replicated orders-0 ,0,1,2, ,0,1, ,2, ,,' }, /^healthy$/],
  [
    'a Ready broker lags',
    { partitions: 'under-replicated orders-0 ,0,1,2, ,0,1, ,, ,,' },
    /^at-risk\n.*as declared\nevents-broker-2 is missing/,
  ],
  [
    'a leader is isolated',
    { partitions: `under-replicated ${ISOLATED}\nunder-min-isr ${ISOLATED}` },
    /^down\nevents-broker-0 is the only in-sync[^\n]*$/,
  ],
  [
    'a partition has no leader',
    { partitions: 'under-min-isr orders-0 ,0, ,, ,, ,, ,none,' },
    /^down\nno broker leads 1 partition \(orders-0\)$/,
  ],
  [
    'a controller is cut off',
    { quorum: QUORUM.replace('1001 disk Follower 20', '1001 disk Follower 60000') },
    /^at-risk\n[^]*controller-1 does not follow/,
  ],
])('in Kafka, %s', async (_, changed, expected) => {
  expect(await report(answering(KAFKA, { quorum: QUORUM, partitions: '', ...changed }), 'events')).toMatch(expected);
});

test("a second member of Kafka is asked if the first can't answer", async () => {
  const cluster = answering(KAFKA, { quorum: QUORUM, partitions: '' });
  cluster.failures = [[/exec .* events-broker-0 [^]* partitions$/, 'no answer within 110 s']];
  expect(await report(cluster, 'events')).toBe('healthy');
  cluster.failures = [[/exec .* events-broker-\d /, 'no answer within 110 s']];
  expect(await report(cluster, 'events')).toMatch(/^unknown\n.*could not be asked: no answer/);
});

test.each([
  [['UUU', 'UUU', 'UUU'], /^healthy$/],
  [['UDD', 'DUU', 'DUU'], /^at-risk\n.*as declared\nusers-node-0 reaches no other member$/],
  [['UDU', 'DUU', 'UUU'], /^at-risk\nusers-node-0 is down in the ring of users-node-1\nusers-node-1 is down/],
  [['UDD', 'DUD', 'DDU'], /^down\n/],
  [
    ['UXU', 'XUU', 'UUU'],
    /^at-risk\nusers-node-0 can't connect to users-node-1, .*\nusers-node-1 can't connect to users-node-0, /,
  ],
  [['UXX', 'UUU', 'UUU'], /^at-risk\n.*as declared\nusers-node-0 reaches no other member$/],
  [['UXD', 'XUD', 'DDU'], /^down\n/],
  // a pod may be unable to connect to its own Service
  [['XUU', 'UXU', 'UUX'], /^healthy$/],
])('the members of Cassandra see the ring as %j (up, down, or X for up but unreachable)', async (views, expected) => {
  const facts = (state: string, address: string) =>
    state === 'X' ? `ring UN ${address}\nunreachable ${address}\n` : `ring ${state}N ${address}\n`;
  const ring = (view: string) => [...view].map((state, i) => facts(state, `10.0.0.${i}`)).join('');
  const cluster = answering(CASSANDRA, Object.fromEntries(views.map((view, i) => [`users-node-${i}`, ring(view)])));
  for (const i of [0, 1, 2]) cluster.find('Service', `users-node-${i}`).spec.clusterIP = `10.0.0.${i}`;
  expect(await report(cluster, 'users')).toMatch(expected);
});

describe('if the volumes of all members are full', () => {
  test.each<[string, string, KubeObject[], (pod: string) => string]>([
    ['PostgreSQL', 'db', POSTGRES, () => PRIMARY],
    [
      'CloudNativePG',
      'db',
      CLOUDNATIVE_PG,
      (pod) => (pod === 'db-1' ? `${PRIMARY}streaming db-2\nstreaming db-3` : STANDBY),
    ],
    ['Valkey', 'sessions', VALKEY, (pod) => (pod.endsWith('-0') ? MASTER : REPLICA)],
    ['Kafka', 'events', KAFKA, () => ''],
    ['Cassandra', 'users', CASSANDRA, () => ''],
  ])('%s is at risk while it writes, and no node may be drained', async (_, name, program, answer) => {
    const cluster = clusterWith(program);
    cluster.exec = (pod) => ({ value: `${answer(pod)}\nfree-kib 0` });
    expect(await report(cluster, name)).toMatch(/^at-risk\n[^]*has a full volume/);
    expect((await cluster.run(run, '--draining', 'a')).exitCode).toBe(1);
  });

  test.each<[string, string, KubeObject[], string]>([
    ['Valkey refuses writes', 'sessions', VALKEY, MASTER.replace('status ok', 'status err')],
    ['Kafka lacks in-sync replicas', 'events', KAFKA, `under-min-isr ${ISOLATED}`],
    ['Cassandra does not answer', 'users', CASSANDRA, 'silent '],
  ])('the system is down if %s', async (_, name, program, answer) => {
    const cluster = clusterWith(program);
    cluster.exec = () => ({ value: `${answer}\nfree-kib 0` });
    expect(await report(cluster, name)).toMatch(/^down\n[^]*has a full volume/);
  });
});

describe('without the permission', () => {
  const isExec = ({ args }: KubectlCall) => args.includes('exec');

  test('--deep makes the state unknown, and no node may be drained', async () => {
    const cluster = clusterWith(VALKEY);
    expect(await statusOf(cluster, '--deep')).toMatch(/ unknown .*\n.*could not be asked: forbidden\n/);
    expect(await statusOf(cluster, '--deep', '--draining', 'a')).toContain(
      'must not be drained: its servers could not be asked',
    );
  });

  test.each(['forbidden', 'Error from server: admission webhook "deny-exec" denied the request'])(
    'the verdict says that the servers were not asked: %s',
    async (failure) => {
      const cluster = clusterWith(VALKEY);
      cluster.exec = () => ({ failure });
      expect(await cluster.run(run)).toMatchObject({
        exitCode: 0,
        out: expect.stringMatching(/^healthy: .*; the servers of sessions were not asked$/m),
      });
    },
  );

  test('logs that cannot be read are named too', async () => {
    const cluster = clusterWith(VALKEY);
    cluster.failures = [[/ logs /, 'forbidden']];
    expect(await statusOf(cluster)).toContain("not asked (exec is forbidden, and the logs can't be read): sessions");
  });

  test('--wait tries each server only once', async () => {
    const cluster = clusterWith(VALKEY);
    crash(cluster.find('Pod', 'sessions-server-0'));
    await cluster.run(run, '--wait', '1m');
    expect(cluster.calls.filter(isExec)).toHaveLength(2);
  });
});

test('--wait goes on until the servers answer well', async () => {
  const answers = { 'db-server-0': PRIMARY.replace('900000', '0') };
  const cluster = answering(POSTGRES, answers);
  cluster.afterPause = () => (answers['db-server-0'] = PRIMARY);
  expect((await cluster.run(run, '--wait', '1m')).exitCode).toBe(0);
  expect(cluster.progress).toContain('db-server-0 has a full volume');
});
