import { parse } from 'yaml';
import { simulate, Situation } from './world';
import { users } from '../users';

const { find, environment } = users({ replicas: 6 });
const scripts = find('ConfigMap', 'users-node').data;
const ORDINALS = [0, 1, 2, 3, 4, 5];
const pod = (ordinal: number) => `users-node-${ordinal}`;
const address = (ordinal: number) => `10.0.0.${ordinal}`;
const POD_ADDRESS = '10.1.0.9';

/** The record of the ring, from the state of each ordinal. The racks are a, b, c, a, b, c. */
const ring = (...states: string[]) =>
  Object.fromEntries(
    states.flatMap((state, at) => (state ? [[pod(at), `${state} ${'abc'[at % 3]} ${address(at)}`]] : [])),
  );
const serving = (...ordinals: number[]) => ordinals.map((ordinal) => `${address(ordinal)}:9042`);
const M = 'member',
  THREE = ring(M, M, M),
  WITH_DATA = { 'data/joined': 'a\n' };

/** An empty record, in which all pods have reported an empty volume. */
const NEW = { ring: {}, empty: ORDINALS.map(pod) };

function start(ordinal: number, situation: Situation) {
  const names = {
    ...Object.fromEntries(ORDINALS.map((at) => [`${pod(at)}.shop.svc`, [address(at)]])),
    'users-node.shop.svc': ['10.1.0.1'],
  };
  const result = simulate(
    'member.py',
    scripts,
    {
      names,
      zones: { nodes: 'abc'[ordinal % 3] },
      ...situation,
      environment: { ...environment, ZONE_LABEL: 'zone', HOSTNAME: pod(ordinal), ...situation.environment },
    },
    [
      'home/conf/cassandra.yaml',
      'home/conf/cassandra-rackdc.properties',
      'home/ready',
      'home/keystore.pem',
      'data/joined',
      'data/unrepaired',
      'data/decommissioned',
      ...Object.keys(situation.files ?? {}),
    ],
  );
  const settings = parse(result.files['home/conf/cassandra.yaml'] ?? '{}');
  return {
    ...result,
    started: result.server !== undefined,
    address: settings.broadcast_address,
    seeds: settings.seed_provider?.[0].parameters[0].seeds.split(','),
    replaces: /replace_address_first_boot=(\S+)/.exec(result.server?.JVM_EXTRA_OPTS)?.[1],
  };
}

test('a container that restarts in its pod keeps the settings that the pod started with', () => {
  const first = start(0, { ring: THREE, files: { ...WITH_DATA, 'tmp/kept-cassandra.yaml': '' } });
  expect(first.files['tmp/kept-cassandra.yaml']).not.toBe('');
  const { files } = start(0, { ring: THREE, files: { ...WITH_DATA, 'tmp/kept-cassandra.yaml': 'num_tokens: 7\n' } });
  expect(parse(files['home/conf/cassandra.yaml']).num_tokens).toBe(7);
});

describe('a member whose volume was full', () => {
  test('does not start while it is full, because that would add a segment after the torn one', () => {
    const { started, log } = start(0, { ring: THREE, files: WITH_DATA, freeMiB: 3 });
    expect(started).toBe(false);
    expect(log).toContain('less than 32 MiB free');
  });

  test('deletes only the segments of the commit log that contain nothing but zeros', () => {
    const segment = (id: number) => `data/commitlog/CommitLog-8-${id}.log`;
    const zeros = '\0'.repeat(100_000);
    const segments = {
      [segment(1)]: `row${zeros}`,
      [segment(2)]: `${zeros}row`,
      [segment(3)]: zeros,
      [segment(4)]: '',
    };
    const { started, files } = start(0, { ring: THREE, files: { ...WITH_DATA, ...segments } });
    expect(started).toBe(true);
    expect(Object.keys(segments).filter((name) => name in files)).toEqual([segment(1), segment(2)]);
  });
});

describe('a pod with an empty volume', () => {
  test('founds the ring if all volumes are empty, whatever its ordinal is', () => {
    expect(start(4, NEW)).toMatchObject({
      started: true,
      seeds: [address(4)],
      ring: ring('', '', '', '', 'joining'),
      server: { MAX_HEAP_SIZE: '4096M' },
    });
  });

  test('reports its empty volume in a new record', () => {
    expect(start(2, {}).reports).toEqual({ [`empty.cdk8s-data/${pod(2)}`]: 'true' });
  });

  test('founds the ring after five minutes if one zone is missing', () => {
    expect(start(0, { ring: {}, empty: [1, 3, 4].map(pod), secondsPerPause: 200 })).toMatchObject({
      started: true,
      seeds: [address(0)],
    });
  });

  test('founds it again if its first try ended before another member joined', () => {
    expect(start(0, { ring: ring('joining') })).toMatchObject({ started: true, seeds: [address(0)] });
  });

  test('joins with the others as its seeds, and never with itself', () => {
    const { files, ...result } = start(1, { ring: ring(M, '', M), listening: serving(0, 2) });
    expect(result).toMatchObject({
      started: true,
      address: address(1),
      seeds: [address(0), address(2)],
      replaces: undefined,
      ring: ring(M, 'joining', M),
    });
    expect(files).toMatchObject({
      'home/conf/cassandra-rackdc.properties': 'dc=dc1\nrack=b\n',
      'home/keystore.pem': 'key\ncertificate\n',
    });
  });

  test('reads the zone from its own pod if Kubernetes has copied it', () => {
    expect(start(0, { ...NEW, zones: { pods: 'c' }, environment: { READS_NODE: '' } }).ring).toEqual({
      [pod(0)]: `joining c ${address(0)}`,
    });
  });

  test('replaces the member that it was, under the address of its pod', () => {
    expect(start(0, { ring: THREE, listening: serving(2) })).toMatchObject({
      address: POD_ADDRESS,
      seeds: [address(2)],
      replaces: address(0),
      ring: ring('replacing', M, M),
      files: { 'data/unrepaired': 'a\n' },
    });
  });

  test('does not wait for the schema of another lost member', () => {
    expect(start(0, { ring: THREE, listening: serving(2) }).server.JVM_EXTRA_OPTS).toMatch(
      /skip_schema_check_for_endpoints=10.0.0.1$/,
    );
    expect(start(0, { ring: THREE, listening: serving(1, 2) }).server.JVM_EXTRA_OPTS).not.toContain(
      'skip_schema_check',
    );
  });

  test('replaces an earlier replacement under the address of its Service', () => {
    expect(start(0, { ring: { ...THREE, [pod(0)]: 'member a 10.1.0.5' }, listening: serving(1) })).toMatchObject({
      address: address(0),
      replaces: '10.1.0.5',
    });
  });

  test('repeats an interrupted replacement, and does not wait for a new member that needs it', () => {
    expect(start(0, { ring: ring('replacing', M, M, 'joining'), listening: serving(1, 2) }).replaces).toBe(address(0));
  });

  test.each<[string, number, Situation, RegExp]>([
    ['another pod founds the ring', 1, { ring: ring('joining') }, /users-node-0 is joining/],
    ['another pod wrote the record first', 1, { conflict: true }, /409/],
    ['the API server is down', 0, { apiDown: true }, /no API server/],
    ['the record is lost, but a member runs', 0, { ...NEW, listening: ['10.1.0.1:7000'] }, /must not found a ring/],
    [
      'the record is lost, and a member writes it again',
      0,
      { ...NEW, appearing: ring('', M) },
      /must not found a ring/,
    ],
    [
      'the record is lost, and all members are down',
      0,
      { secondsPerPause: 400 },
      /users-node-1, .* has not started, and may have the data/,
    ],
    [
      'the record is lost, and half of the members are down',
      0,
      { ring: {}, empty: [1, 2].map(pod), secondsPerPause: 400 },
      /users-node-3, .* has not started/,
    ],
    [
      'one other pod is late',
      0,
      { ring: {}, empty: [1, 2, 3, 4].map(pod), secondsPerPause: 3 },
      /users-node-5 has not started/,
    ],
    [
      'another member is replaced',
      3,
      { ring: ring(M, 'replacing', M), listening: serving(0, 2) },
      /users-node-1 is replacing/,
    ],
    ['a member is down', 3, { ring: THREE, listening: serving(0, 1) }, /users-node-2 does not serve/],
    [
      'its rack would get a second member before another has one',
      3,
      { ring: ring(M, M), listening: serving(0, 1) },
      /a member in c must join first/,
    ],
    ['all volumes are lost', 0, { ring: THREE }, /no other member serves.*delete the ConfigMap users-ring/],
    ['the volume of the only member is lost', 0, { ring: ring(M) }, /no other member serves/],
    [
      'its new volume is in another zone',
      0,
      { ring: THREE, listening: serving(1, 2), zones: { nodes: 'b' } },
      /lost volume was in a, but the new one is in b/,
    ],
    ['its node has no declared zone', 0, { zones: { nodes: '0' } }, /zone of host is 0, but must be one of a b c/],
    [
      'a line of the record has a typo',
      0,
      { ring: { [pod(1)]: 'member b' } },
      /users-node-1 in the ConfigMap users-ring must be/,
    ],
    ['it has no Service', 0, { names: {} }, /kubectl scale does not create it/],
  ])('waits while %s', (_, ordinal, situation, reason) => {
    expect(start(ordinal, situation)).toMatchObject({ started: false, log: expect.stringMatching(reason) });
  });
});

describe('a pod with data', () => {
  test('starts in its rack without the API server and without other members, and is not Ready yet', () => {
    const { files, ...result } = start(4, { apiDown: true, files: { ...WITH_DATA, 'home/ready': '' } });
    expect(result).toMatchObject({ started: true, seeds: [4, 0, 1, 2].map(address), replaces: undefined });
    expect([files['home/conf/cassandra-rackdc.properties'], files['home/ready']]).toEqual([
      'dc=dc1\nrack=a\n',
      undefined,
    ]);
  });

  test('writes a lost record again before it starts', () => {
    expect(start(0, { files: WITH_DATA }).ring).toEqual(ring(M));
  });

  test.each([
    [9, '3', true],
    [11, '3', false],
    [11, '1', true],
  ])('that was down for %d days, with %s copies, starts: %s', (daysLater, COPIES, started) => {
    expect(start(0, { ring: THREE, files: WITH_DATA, daysLater, environment: { COPIES } }).started).toBe(started);
  });

  test('does not start after it was decommissioned', () => {
    expect(start(3, { ring: THREE, files: { ...WITH_DATA, 'data/decommissioned': '' } })).toMatchObject({
      exit: expect.stringMatching(/was decommissioned/),
      ring: THREE,
    });
  });
});

test('a member that waits because its snapshot is old writes its entry first, so that no empty pod founds a ring', () => {
  expect(start(0, { files: WITH_DATA, daysLater: 11 })).toMatchObject({ started: false, ring: ring(M) });
});

describe('beside the server', () => {
  const beside = { ...NEW, beside: true, listening: ['127.0.0.1:9042', ...serving(1, 2)], pauses: 5 };
  const normal = { netstats: ['Mode: NORMAL\n'] };
  const secured = 'system_auth -> Replication class: NetworkTopologyStrategy {dc1=3}';

  test('the founder replaces the default superuser and replicates the roles, before another member may join', () => {
    const { cql, ring: record, files } = start(0, { ...beside, answers: normal });
    expect(cql.flat().map((text: string) => text.split(' WITH ')[0])).toEqual([
      '-ucassandra',
      '-pcassandra',
      'CREATE ROLE admin',
      'ALTER ROLE cassandra',
      'ALTER KEYSPACE system_traces',
      'ALTER KEYSPACE system_distributed',
      'ALTER KEYSPACE system_auth',
    ]);
    expect([record, files['data/joined'], files['home/ready']]).toEqual([ring(M), 'a\n', '']);
  });

  test('a founder that can not do so lets no member join', () => {
    const { ring: record, files } = start(0, { ...beside, answers: { ...normal, cqlsh: [null] } });
    expect([record, files['data/joined'], files['home/ready']]).toEqual([ring('joining'), undefined, undefined]);
  });

  test('a founder that restarts after the last statement does not log in, because that needs a second member', () => {
    expect(start(0, { ...beside, answers: { ...normal, describecluster: [secured] } })).toMatchObject({
      cql: [],
      ring: ring(M),
    });
  });

  test('a joining member is not Ready, although it answers', () => {
    const { ring: record, files } = start(0, {
      ...beside,
      ring: ring('', M, M),
      answers: { netstats: ['Mode: JOINING\n'] },
    });
    expect([record, files['home/ready']]).toEqual([ring('joining', M, M), undefined]);
  });

  test('a server whose bootstrap has failed is restarted', () => {
    const situation = { ...beside, listening: serving(1, 2), pauses: 200, ring: ring('', M, M) };
    expect(start(0, { ...situation, answers: { netstats: ['Mode: JOINING_FAILED\n'] } }).killed).toBe(true);
    expect(start(0, { ...situation, answers: { netstats: ['Mode: JOINING\n'] } }).killed).toBeUndefined();
  });

  test('a replacement is Ready when a repair has succeeded', () => {
    const {
      commands,
      files,
      ring: record,
    } = start(0, { ...beside, ring: THREE, answers: { ...normal, repair: [null, ''] } });
    expect(commands).toEqual(['netstats', 'repair --full', 'repair --full']);
    expect([files['data/unrepaired'], files['home/ready'], record[pod(0)]]).toEqual([
      undefined,
      '',
      `member a ${POD_ADDRESS}`,
    ]);
  });

  test('a restart does not skip that repair', () => {
    const { files } = start(0, {
      ...beside,
      ring: THREE,
      files: { ...WITH_DATA, 'data/unrepaired': '' },
      answers: { ...normal, repair: [null] },
    });
    expect([files['data/unrepaired'], files['home/ready']]).toEqual(['', undefined]);
  });
});

describe('a cluster whose Services have IPv6 addresses', () => {
  const services = Object.fromEntries(ORDINALS.map((at) => [`${pod(at)}.shop.svc`, [`fd00::a${at}`]]));
  const names = (ordinal: number, ...own: string[]) => ({ ...services, [pod(ordinal)]: own });
  const FOUNDED = { ring: { [pod(0)]: 'member a fd00::a0' }, listening: ['fd00::a0:9042'] };

  test.each([[['fd01::9']], [[POD_ADDRESS, 'fd01::9']]])('is joined by a pod with the addresses %j', (own) => {
    const started = start(1, { ...FOUNDED, names: names(1, ...own) });
    expect(started).toMatchObject({
      address: 'fd00::a1',
      seeds: ['fd00::a0'],
      ring: { [pod(1)]: 'joining b fd00::a1' },
    });
    expect(parse(started.files['home/conf/cassandra.yaml']).listen_address).toBe('fd01::9');
    expect(started.server.JVM_EXTRA_OPTS).toContain('-Djava.net.preferIPv4Stack=false');
  });

  test('lets a pod with only an IPv4 address wait with that reason', () => {
    expect(start(1, { ...FOUNDED, names: names(1, POD_ADDRESS) })).toMatchObject({
      started: false,
      log: expect.stringContaining('no address of the same family'),
    });
  });

  test('keeps its IPv4 addresses if the Services have both', () => {
    const started = start(0, {
      ring: ring('joining'),
      names: { [`${pod(0)}.shop.svc`]: ['fd00::a0', address(0)], [pod(0)]: ['fd01::9', POD_ADDRESS] },
    });
    expect(started.address).toBe(address(0));
    expect(started.server.JVM_EXTRA_OPTS).not.toContain('preferIPv4Stack');
  });
});
