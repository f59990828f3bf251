import { Chart, Duration, Size } from 'cdk8s';
import { sessions } from './sessions';
import {
  Certificates,
  CloudNativePg,
  DataStorage,
  Failure,
  Platform,
  ValkeyClusterProps,
  ValkeyEviction,
  ValkeyVersion,
} from '../../../src';

const memory = (limit: Size) => ({ resources: { memory: { limit } } });
const storage = DataStorage.persistent(Size.gibibytes(8));
const settings = (props: Partial<ValkeyClusterProps>) => sessions(props).file('valkey.conf').split('\n');

test('a replicated cluster survives a node by default, and one instance promises nothing', () => {
  expect(sessions().cache._plan.guarantees).toEqual({
    survives: Failure.NODE,
    keepsAcknowledgedWrites: false,
    servesDuringMaintenance: true,
  });
  expect(sessions({ replicas: 1 }).cache._plan.guarantees).toEqual({
    survives: Failure.NONE,
    keepsAcknowledgedWrites: false,
    servesDuringMaintenance: false,
  });
});

test('one instance has no Sentinel, proxy or PDB, and accepts writes alone', () => {
  const { template, find, file, cache } = sessions({ replicas: 1 });
  expect(template).toMatchObject({
    spec: { containers: [{ name: 'server', ports: [{ name: 'client', containerPort: 6379 }] }] },
  });
  expect(find('PodDisruptionBudget', 'sessions-server')).toBeUndefined();
  expect(file('valkey.conf')).not.toContain('min-replicas');
  expect(cache.sentinels).toEqual([]);
});

test.each([
  [3, 1],
  [5, 2],
  [7, 3],
])('a primary among %i pods needs %i replicas, so that no minority accepts writes', (replicas, needed) => {
  expect(settings({ replicas })).toContain(`min-replicas-to-write ${needed}`);
});

test.each([
  [undefined, 3],
  [Duration.seconds(11), 9],
  [Duration.seconds(50), 48],
])('a primary that is cut off refuses writes before it can be replaced (%#)', (failoverAfter, lag) => {
  expect(settings({ failoverAfter })).toContain(`min-replicas-max-lag ${lag}`);
});

test('maxmemory leaves room for a fork, unless the server never forks', () => {
  // 2,048 connections take 96 MiB
  const limit = { ...memory(Size.mebibytes(1128)), maxConnections: 1948 };
  expect(settings(limit)).toEqual(
    expect.arrayContaining([
      'maxmemory 600mb',
      'client-output-buffer-limit replica 150mb 0 0',
      'repl-backlog-size 30mb',
    ]),
  );
  expect(settings({ ...limit, replicas: 1, storage })).toContain('maxmemory 600mb');
  expect(settings({ ...limit, replicas: 1 })).toContain('maxmemory 800mb');
  expect(settings({ ...limit, maxMemory: Size.mebibytes(900) })).toContain('maxmemory 900mb');
});

test('a cache evicts keys, and a store logs writes and keeps its keys', () => {
  expect(settings({})).toEqual(expect.arrayContaining(['maxmemory-policy allkeys-lru', 'appendonly no', 'save ""']));
  expect(settings({ storage })).toEqual(expect.arrayContaining(['maxmemory-policy noeviction', 'appendonly yes']));
  expect(settings({ storage, eviction: ValkeyEviction.VOLATILE_TTL })).toContain('maxmemory-policy volatile-ttl');
});

describe('a persistent volume', () => {
  let stderr: jest.SpyInstance;
  beforeEach(() => (stderr = jest.spyOn(process.stderr, 'write').mockReturnValue(true)));
  afterEach(() => stderr.mockRestore());
  const sized = (mebibytes: number, maxMemory = 500) =>
    settings({
      maxConnections: 1000,
      maxMemory: Size.mebibytes(maxMemory),
      storage: DataStorage.persistent(Size.mebibytes(mebibytes)),
    });

  test.each([
    [1000, 10],
    [1500, 50],
    [1999, 99],
  ])('of %i MiB for 500 MiB of data gets a warning, and a log that grows by %i percent', (size, percent) => {
    expect(sized(size)).toContain(`auto-aof-rewrite-percentage ${percent}`);
    expect(stderr.mock.calls).toEqual([
      [
        expect.stringMatching(
          /^warning: c\/sessions: storage: .*\n {2}fix: .*Size.gibibytes\(2\).*\n {2}or: {2}maxMemory: Size.mebibytes/,
        ),
      ],
    ]);
  });

  test.each([2000, 20000])('of %i MiB for 500 MiB of data gets the defaults of Valkey, and no warning', (size) => {
    expect(sized(size)).toEqual(
      expect.arrayContaining(['auto-aof-rewrite-percentage 100', 'auto-aof-rewrite-min-size 64mb']),
    );
    expect(stderr).not.toHaveBeenCalled();
  });

  test("that is smaller than Valkey's least size for a rewrite is rewritten before it is full", () => {
    expect(sized(40, 10)).toContain('auto-aof-rewrite-min-size 10mb');
  });
});

test.each([
  [undefined, 5, 2],
  [Duration.seconds(30), 30, 7],
])(
  'with failoverAfter %s, Sentinels, proxies, servers and the probe all wait for a script of %i s',
  (failoverAfter, seconds, failureThreshold) => {
    const { file, template } = sessions({ failoverAfter });
    expect(file('sentinel.conf')).toContain(`down-after-milliseconds primary ${seconds}000\n`);
    expect(file('haproxy.cfg').match(/fall \d+/g)).toEqual([`fall ${seconds}`]);
    expect(file('valkey.conf')).toContain(`busy-reply-threshold ${seconds}000\n`);
    expect(template).toMatchObject({
      spec: { containers: [{ readinessProbe: { periodSeconds: 5, failureThreshold } }, {}, {}] },
    });
  },
);

describe('caSecretName', () => {
  test("names the Secret of a certificate that can't act as a server, and that exists only if the property is read", () => {
    expect(sessions().find('Certificate', 'sessions-public')).toBeUndefined();
    const { cache, find } = sessions({}, ({ caSecretName }) => caSecretName);
    expect(cache.caSecretName).toBe('sessions-public-tls');
    const { spec } = find('Certificate', 'sessions-public') as any;
    expect(spec).toMatchObject({
      secretName: 'sessions-public-tls',
      issuerRef: { name: 'sessions-ca' },
      usages: ['digital signature', 'client auth'],
    });
    expect(spec.dnsNames).toBeUndefined();
  });

  test('never names the Secret of the servers if the user provides the Secrets', () => {
    const read = (more: Record<string, string>) =>
      sessions({ certificates: Certificates.secrets({ server: 'own', ...more }) }, ({ caSecretName }) => caSecretName);
    expect(read({ public: 'own-ca' }).cache.caSecretName).toBe('own-ca');
    expect(() => Chart.of(read({}).cache).toJson()).toThrow("also a Secret for 'public'");
  });
});

test('the settings of the user come last, so that they replace the tunable defaults', () => {
  expect(settings({ config: { 'repl-backlog-size': '1gb', 'json.max-depth': '9' } }).slice(-3)).toEqual([
    'json.max-depth 9',
    'repl-backlog-size 1gb',
    '',
  ]);
});

test('a registry replaces that of all images, and Redis replaces those of server and Sentinel', () => {
  const images = (props: Partial<ValkeyClusterProps>) =>
    JSON.stringify(sessions(props).objects)
      .match(/(?<="image":")[^"]+/g)!
      .slice(1);
  expect(images({ imageRegistry: 'r.example.com' }).map((image) => image.split('/')[0])).toEqual(
    Array(4).fill('r.example.com'),
  );
  expect(images({ image: 'redis:7.2' }).slice(0, 3)).toEqual([
    'redis:7.2',
    'redis:7.2',
    'docker.io/library/haproxy:3.0.26',
  ]);
});

test('the node selector of the pods also applies to the Job', () => {
  expect(
    sessions({ pods: { nodeSelector: { pool: 'memory' } } }).objects.find(({ kind }) => kind === 'Job'),
  ).toMatchObject({ spec: { template: { spec: { nodeSelector: { pool: 'memory' } } } } });
});

test('a newer version is marked as untested, and may have unknown settings', () => {
  expect(sessions({ version: ValkeyVersion.of('9.2.0'), config: { 'new-setting': 'yes' } }).cache._plan.unproven).toBe(
    'valkey 9.2',
  );
});

test.each<[string, Partial<ValkeyClusterProps>, RegExp]>([
  [
    'an even number of Sentinels',
    { replicas: 4 },
    /^c\/sessions: replicas: got 4, expected an odd number.*\n {2}fix: replicas: 5$/,
  ],
  ['more pods than the proxy watches', { replicas: 9 }, /at most 7/],
  [
    'a promise to keep acknowledged writes',
    { guarantees: { keepsAcknowledgedWrites: true } },
    /min-replicas-to-write 1, min-replicas-max-lag 3.* 5 s\n {2}fix: keepsAcknowledgedWrites: false$/,
  ],
  [
    'the same promise for one instance',
    { replicas: 1, guarantees: { keepsAcknowledgedWrites: true } },
    /false and replicas: 3$/,
  ],
  [
    'one instance that must survive a node',
    { replicas: 1, guarantees: { survives: Failure.NODE } },
    /only 1 pod.*\n {2}fix: replicas: 3/,
  ],
  [
    'two zones',
    { platform: Platform.onPrem({ zones: ['a', 'b'] }), guarantees: { survives: Failure.ZONE } },
    /add a third zone/i,
  ],
  [
    'too little memory',
    memory(Size.mebibytes(32)),
    /^c\/sessions: resources.memory: got 32 MiB, expected 64 MiB or more/,
  ],
  [
    'maxMemory as large as the limit',
    { maxMemory: Size.gibibytes(1) },
    /expected 8 to 804 MiB(.|\n )*Size.mebibytes\(804\)/,
  ],
  [
    'a volume that the data fills',
    { ...memory(Size.gibibytes(8)), storage },
    /storage: got 8192 MiB, expected 9228 MiB or more/,
  ],
  [
    'a failover after one second',
    { failoverAfter: Duration.seconds(1) },
    /^c\/sessions: failoverAfter: got 1 s, expected 5 to 50 s/,
  ],
  [
    'a failover after the replicas have disconnected',
    { failoverAfter: Duration.minutes(2) },
    /fix: failoverAfter: Duration.seconds\(50\)/,
  ],
  ['the setting of Sentinel for it', { config: { 'down-after-milliseconds': '9000' } }, /fix: failoverAfter: /],
  [
    'a password in plain text',
    { config: { requirepass: 'secret' } },
    /^(?!.*secret).*config\['requirepass'\]: the manifests would contain a password/,
  ],
  ['a user in the settings', { config: { user: 'app on >secret' } }, /plain text/],
  ['a derived setting', { config: { 'maxmemory-policy': 'noeviction' } }, /fix: eviction: /],
  ['a setting on which the guarantees depend', { config: { 'min-replicas-to-write': '0' } }, /guarantees depend on it/],
  ['a misspelled setting', { config: { 'notify-keyspace-event': 'Ex' } }, /fix: write 'notify-keyspace-events'/],
  ['a setting of two lines', { config: { hz: '10\nport 6379' } }, /a text of one line/],
  ['an unknown policy', { eviction: 'lru' as never }, /eviction: got 'lru'/],
  ['an image without bash', { image: 'valkey/valkey:8.1.9-alpine3.24' }, /fix: image: 'valkey\/valkey:8.1.9'/],
  ["Bitnami's image", { image: 'bitnami/redis:7.2' }, /another user and other folders/],
  ['an image of Valkey 7', { image: 'valkey/valkey:7.2' }, /older than version 8/],
  ['Redis 8', { image: 'redis:8.2.1' }, /expected Redis 7.2/],
  [
    'a setting that Redis lacks',
    { image: 'redis:7.2.16', config: { 'log-format': 'logfmt' } },
    /Redis 7.2 does not have/,
  ],
  ['a misspelled value', { config: { appendfsync: 'everysecond' } }, /fix: write 'appendfsync': 'everysec'/],
  [
    'a timeout that disconnects idle replicas',
    { config: { 'repl-timeout': '5' } },
    /from 11 to .*, because an idle primary pings[^]*'repl-timeout': '11'/,
  ],
  ['a version as a text', { version: '8' as never }, /fix: version: ValkeyVersion.of\('8.1.9'\)/],
  [
    'an operator',
    { operator: CloudNativePg.existing({ version: '1.30.2' }) },
    /^c\/sessions: operator: .*\n {2}fix: remove operator/,
  ],
])('%s is refused', (_, props, error) => {
  expect(() => sessions(props)).toThrow(error);
});

test('an older version is refused with the way to run Redis', () => {
  expect(() => ValkeyVersion.of('7.2.4')).toThrow(/8.1.0 or later(.|\n )*for Redis 7.2, add image/);
});
