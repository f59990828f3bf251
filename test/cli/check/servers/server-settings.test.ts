import { OPERATORS, RESOURCES, SYSTEMS } from '../../../../src/catalogue/systems';
import { compareManifests } from '../../../../src/cli/check/compare';
import { reportOfObjects } from '../../../../src/cli/check/output/report';
import { formatTextReport } from '../../../../src/cli/check/output/text';
import { decideVerdict } from '../../../../src/cli/check/verdict';
import { KubeObject } from '../../../../src/core/manifests/kube-object';
import { configMap, resource, statefulSet, WorkloadOptions } from '../../model/manifests';
import { SAMPLES, serverOf } from '../../model/servers';

const HARMLESS = '';
const NOT_JUDGED = 'change/setting';

/** Returns the rules that fail with --strict, except that for verdicts. */
function objections(before: KubeObject | KubeObject[], after: KubeObject | KubeObject[]): string {
  const findings = compareManifests([before].flat(), [after].flat()).filter(
    (finding) => !finding.survivesLess && decideVerdict([finding], [], { strict: true }).exitCode === 1,
  );
  return [...new Set(findings.map(({ rule }) => rule))].join(' ');
}

/** Returns the server of a system with a configuration file. */
function withFile(engine: string, lines: string, options: WorkloadOptions = {}): KubeObject[] {
  const sample = SAMPLES.find((one) => one.engine === engine)!;
  const server = serverOf(
    { ...sample, options: engine === 'redis' ? {} : sample.options },
    { config: 'files', ...options },
  );
  return [server, configMap('files', { 'server.conf': lines })];
}

test.each([
  ['postgresql', '', 'log_min_duration_statement = 500\nstatement_timeout = 30s\nmax_connections = 300', HARMLESS],
  ['postgresql', 'fsync = off', 'fsync = on', HARMLESS],
  ['postgresql', '', 'fsync = true # the default', HARMLESS],
  ['postgresql', '', "synchronous_commit = 'off'", 'change/durability'],
  ['postgresql', 'fsync = on', 'fsync = on\nfsync = off', 'change/durability'],
  ['postgresql', '', 'synchronous_commit = local', NOT_JUDGED],
  ['postgresql', '', 'wal_level = logical', HARMLESS],
  ['postgresql', 'wal_level = logical', '', NOT_JUDGED],
  ['postgresql', 'max_slot_wal_keep_size = 512MB', 'max_slot_wal_keep_size = 1GB', HARMLESS],
  ['postgresql', 'max_slot_wal_keep_size = 4096', 'max_slot_wal_keep_size = 1GB', NOT_JUDGED],
  ['postgresql', '', 'max_slot_wal_keep_size = 1GB', NOT_JUDGED],
  ['postgresql', '', 'max_connections = 2', NOT_JUDGED],
  ['postgresql', '', "include 'other.conf'", NOT_JUDGED],
  ['mysql', '[mysqld]', '[mysqld]\nslow-query-log\nwait_timeout=60\n[client]\nport=1', HARMLESS],
  ['mysql', '[mysqld]', '[mysqld]\nloose-lower-case-table-names=1', 'change/start'],
  ['mysql', '[mysqld]', '[mysqld]\ninnodb_flush_log_at_trx_commit=2', 'change/durability'],
  ['mysql', '[mysqld]', '[mysqld]\nskip-log-bin', NOT_JUDGED],
  ['mysql', 'binlog_expire_logs_seconds=0', 'binlog_expire_logs_seconds=3600', 'change/expiry'],
  ['redis', 'appendonly no', 'appendonly yes', 'change/data-folder'],
  ['redis', 'appendonly yes', 'appendonly no', 'change/data-folder'],
  ['redis', 'appendonly yes', 'appendonly yes\nappenddirname other', 'change/data-folder'],
  ['redis', 'appendonly yes', 'appendonly yes\ndbfilename other.rdb\nsave 900 1', HARMLESS],
  ['redis', '', 'dbfilename other.rdb', 'change/data-folder'],
  ['redis', 'save 900 1\nsave 300 10', 'save 600 1 60 10', HARMLESS],
  ['redis', 'save 900 1\nsave 300 10', 'save 900 1', NOT_JUDGED],
  ['redis', 'maxmemory 1gb', 'maxmemory 2048mb', HARMLESS],
  ['redis', 'maxmemory 1gb', 'maxmemory 100mb', NOT_JUDGED],
  ['redis', '', 'maxmemory-policy allkeys-lru', 'change/expiry'],
  ['redis', 'maxmemory-policy allkeys-lru', 'maxmemory-policy allkeys-lfu', HARMLESS],
  ['redis', '', 'databases 2', 'change/start'],
  ['mongodb', 'net:\n  port: 1', 'net:\n  port: 1\nstorage:\n  directoryPerDB: true', 'change/start'],
  ['mongodb', 'systemLog:\n  verbosity: 0', 'systemLog:\n  verbosity: 2', HARMLESS],
  ['cassandra', 'num_tokens: 16', 'num_tokens: 4', 'change/start'],
  ['cassandra', 'read_request_timeout: 5s', 'read_request_timeout: 10s', HARMLESS],
  ['cassandra', 'max_hint_window: 3h', 'max_hint_window: 10m', NOT_JUDGED],
  ['kafka', 'log.retention.hours=24', 'log.retention.hours=720', HARMLESS],
  ['kafka', 'log.retention.hours=24', 'log.retention.hours=24\nlog.retention.ms=1000', 'change/expiry'],
  ['kafka', 'log.retention.hours=720', '', 'change/expiry'],
  ['kafka', 'log.retention.hours=24', 'log.retention.ms=86400000', HARMLESS],
  ['kafka', '', 'log.cleanup.policy=compact', 'change/expiry'],
  ['kafka', '', 'log.retention.hours=${HOURS}', NOT_JUDGED],
  ['kafka', '', 'unclean.leader.election.enable=true', 'change/durability'],
  ['elasticsearch', '', 'logger.org.elasticsearch.discovery: DEBUG', HARMLESS],
  ['elasticsearch', 'node.roles: [master, data]', 'node.roles: [master]', NOT_JUDGED],
  ['clickhouse', '<clickhouse/>', '<clickhouse><logger><level>debug</level></logger></clickhouse>', HARMLESS],
  ['clickhouse', '<c><macros><shard>1</shard></macros></c>', '<c><macros><shard>2</shard></macros></c>', NOT_JUDGED],
  ['clickhouse', '<c/>', '<c><background_pool_size>2</background_pool_size></c>', NOT_JUDGED],
  ['clickhouse', '<c/>', '<c><background_pool_size>32</background_pool_size></c>', HARMLESS],
  ['etcd', '', 'heartbeat-interval: 500', NOT_JUDGED],
  ['etcd', '', 'heartbeat-interval: 500\nelection-timeout: 2500', HARMLESS],
  ['elasticsearch', '-Xms1g\n-Xmx1g', '-Xms2g\n-Xmx1g', NOT_JUDGED],
  ['elasticsearch', '-Xms1g\n-Xmx1g', '-Xms2g\n-Xmx2048m', HARMLESS],
  ['postgresql', 'archive_timeout = 5min', 'archive_timeout = 60s', HARMLESS],
  ['postgresql', 'archive_timeout = 5min', '', NOT_JUDGED],
  ['mysql', '', 'innodb_page_size=32K', 'change/start'],
  ['rabbitmq', '', 'log.console.level = debug\nheartbeat = 30', HARMLESS],
  ['nats', 'jetstream {\n max_file: 10G\n}', 'jetstream {\n max_file: 20G\n}\ndebug: true', HARMLESS],
  ['nats', 'jetstream {\n max_file: 10G\n}', 'jetstream {\n max_file: 1G\n}', NOT_JUDGED],
  ['zookeeper', '', 'forceSync=no', 'change/durability'],
  ['etcd', '', 'unsafe-no-fsync: true', 'change/durability'],
])('in a file of %s, %j becomes %j', (engine, before, after, rule) => {
  expect(objections(withFile(engine, before), withFile(engine, after))).toBe(rule);
});

describe.each(SAMPLES.map(({ engine }) => engine))('a server of %s', (engine) => {
  test('gets a setting that no table has, which is not judged, by name', () => {
    const findings = compareManifests(withFile(engine, ''), withFile(engine, 'frobnicate = 1'));
    expect(findings.filter(({ judged }) => !judged)).toMatchObject([
      { path: 'data[server.conf][frobnicate]', is: '1', remedy: expect.stringContaining('frobnicate') },
    ]);
    expect([false, true].map((strict) => decideVerdict(findings, [], { strict }).exitCode)).toEqual([0, 1]);
  });

  test('gets more memory, another probe and another log level, which passes with --strict', () => {
    const container = { resources: { limits: { memory: '8Gi' } }, livenessProbe: { tcpSocket: { port: 1 } } };
    const tuned = withFile(engine, '# only a comment', { container, env: { LOG_LEVEL: 'debug' } });
    expect(objections(withFile(engine, ''), tuned)).toBe(HARMLESS);
  });
});

test('the samples have each system', () => {
  expect(SAMPLES.map(({ engine }) => engine).sort()).toEqual(SYSTEMS.map(({ engine }) => engine).sort());
});

const postgres = (options: WorkloadOptions = {}) => statefulSet('db', 'postgres:17.4', options);
const secret = (stringData: object) => ({ ...resource('v1/Secret', 'db', undefined), stringData });
const cloudNativePg = (parameters: object) =>
  resource('postgresql.cnpg.io/v1/Cluster', 'db', { instances: 3, postgresql: { parameters } });

describe('a setting is the same', () => {
  const FORMS: [string, (name: string, value: string) => KubeObject[]][] = [
    ['after -c', (name, value) => [postgres({ args: ['postgres', '-c', `${name}=${value}`] })]],
    ['as a long option', (name, value) => [postgres({ args: [`--${name.replaceAll('_', '-')}=${value}`] })]],
    [
      'in a shell',
      (name, value) => [postgres({ args: ['sh', '-ec', `cd /\nexec postgres \\\n -c ${name}=${value}`] })],
    ],
    ['as a variable', (name, value) => [postgres({ env: { [`POSTGRESQL_${name.toUpperCase()}`]: value } })]],
    [
      'among the flags of a variable',
      (name, value) => [postgres({ env: { POSTGRESQL_EXTRA_FLAGS: `-c ${name}=${value}` } })],
    ],
    [
      'as a variable from a ConfigMap',
      (name, value) => [
        postgres({ container: { envFrom: [{ prefix: 'POSTGRESQL_', configMapRef: { name: 'db' } }] } }),
        configMap('db', { [name.toUpperCase()]: value }),
      ],
    ],
    ['as a line of a file', (name, value) => withFile('postgresql', `${name} = '${value}'`)],
    [
      'in a ConfigMap whose name has a hash',
      (name, value) => [
        postgres({ config: `db-${value}` }),
        configMap(`db-${value}`, { 'a.conf': `${name}=${value}` }),
      ],
    ],
    ['as a field of an operator', (name, value) => [cloudNativePg({ [name]: value })]],
    [
      'as a field of an operator without other rules',
      (name, value) => [
        resource('acid.zalan.do/v1/postgresql', 'db', { postgresql: { parameters: { [name]: value } } }),
      ],
    ],
  ];

  test.each(FORMS)('%s', (_, write) => {
    const rules = ['log_checkpoints', 'full_page_writes', 'row_security'].map((name) =>
      objections(write(name, 'on'), write(name, 'off')),
    );
    expect(rules).toEqual([HARMLESS, 'change/durability', NOT_JUDGED]);
  });

  test('when it moves from a file to the command line', () => {
    const args = ['--appendonly', 'yes'];
    expect(objections(withFile('redis', 'appendonly yes'), withFile('redis', '', { args }))).toBe(HARMLESS);
  });

  test('but not when it moves into a file that the server may not load', () => {
    const args = ['--appendonly', 'yes'];
    expect(objections(withFile('redis', '', { args }), withFile('redis', 'appendonly yes'))).toBe(NOT_JUDGED);
  });
});

test('a server that loads another configuration file is not judged', () => {
  const loading = (file: string) => withFile('redis', '', { args: ['redis-server', file] });
  expect(objections(loading('/etc/a.conf'), loading('/etc/b.conf'))).toBe(NOT_JUDGED);
});

test('an argument after a harmless option is not taken for its value', () => {
  const minio = (disks: string) =>
    statefulSet('db', 'minio/minio', { args: ['server', '--console-address', ':9001', disks] });
  expect(objections(minio('http://db-{0...3}/data'), minio('http://db-{0...7}/data'))).toBe(NOT_JUDGED);
});

test('without a ConfigMap of the server, the previous value of a setting is not known', () => {
  const redis = (...args: string[]) => statefulSet('db', 'redis:7.4', { config: 'missing', args });
  const [finding] = compareManifests([redis()], [redis('--appendonly', 'yes')]).filter(({ judged }) => !judged);
  expect(finding.remedy).toMatch(/is not known.* CONFIG SET appendonly yes/);
});

test.each([
  ['256MB', HARMLESS],
  ['2GB', NOT_JUDGED],
])('a cache of %s is compared with the memory limit', (size, rule) => {
  const container = { resources: { limits: { memory: '1Gi' } } };
  expect(objections(postgres({ container }), postgres({ container, args: [`--shared_buffers=${size}`] }))).toBe(rule);
});

describe('of the files of a pod', () => {
  const change = (file: string, options: WorkloadOptions = {}) =>
    objections(
      ...(['a=1', 'a=2'].map((text) => [
        postgres({ config: 'files', ...options }),
        configMap('files', { [file]: text }),
      ]) as [KubeObject[], KubeObject[]]),
    );
  const DATA = { name: 'data', mountPath: '/var/lib/postgresql/data' };
  const mountedAt = (mount: object) => ({ container: { volumeMounts: [DATA, { name: 'config', ...mount }] } });

  test.each(['start.sh', 'pg_hba.conf', 'hook.py'])('%s is not judged', (file) => {
    expect(change(file)).toBe(NOT_JUDGED);
  });

  test.each<[string, string, WorkloadOptions]>([
    ['a probe', 'ping_readiness_local.sh', {}],
    [
      "a sidecar's file",
      'a.conf',
      {
        container: { volumeMounts: [DATA] },
        sidecars: [{ name: 'log', volumeMounts: [{ name: 'config', mountPath: '/etc' }] }],
      },
    ],
    ['a script for an empty volume', 'a.sql', mountedAt({ mountPath: '/docker-entrypoint-initdb.d' })],
    ['a key beside the mounted one', 'a.conf', mountedAt({ mountPath: '/etc/b.conf', subPath: 'b.conf' })],
  ])('%s does not count', (_, file, options) => {
    expect(change(file, options)).toBe(HARMLESS);
  });
});

test.each([
  ['mounts the data', [{ name: 'data', mountPath: '/data' }], NOT_JUDGED],
  ['shares no volume', [], HARMLESS],
])('a new init container that %s', (_, volumeMounts, rule) => {
  const initContainers = [{ name: 'prepare', command: ['sh', '-c', 'rm -rf /data/*'], volumeMounts }];
  expect(objections(postgres(), postgres({ pod: { initContainers } }))).toBe(rule);
});

test.each([
  ['a variable', 'REDIS_PASSWORD', (word: string) => `${word}\n${word}=x`],
  ['flags', 'REDIS_ARGS', (word: string) => `--requirepass ${word}`],
  ['a file', 'redis.conf', (word: string) => `requirepass ${word}`],
])('the report names %s from a Secret, and hides the values', (_, key, write) => {
  const server = statefulSet('db', 'redis:7.4', {
    config: 'db',
    container: key.includes('.') ? {} : { envFrom: [{ secretRef: { name: 'db' } }] },
    pod: { volumes: [{ name: 'config', secret: { secretName: 'db' } }] },
  });
  const [before, after] = ['hunter2', 'swordfish'].map((word) => [server, secret({ [key]: write(word) })]);
  const report = formatTextReport(reportOfObjects(decideVerdict(compareManifests(before, after), [])), []);
  expect(report).toMatch(/-> (REDIS_PASSWORD|requirepass): /);
  expect(report).not.toMatch(/hunter2|swordfish/);
});

test('the report hides a password that is written in the manifests', () => {
  const findings = compareManifests(
    withFile('redis', 'requirepass hunter2'),
    withFile('redis', 'requirepass swordfish'),
  );
  expect(findings.filter(({ judged }) => !judged)).toMatchObject([{ was: '(hidden)', is: '(hidden)' }]);
});

test.each([
  ['1Gi', HARMLESS],
  ['256Mi', `change/unknown-data ${NOT_JUDGED}`],
])('the memory limit of a server with a cache of 512MB is lowered to %s', (memory, rule) => {
  const limited = (limits: object) =>
    postgres({ args: ['--shared_buffers=512MB'], container: { resources: { limits } } });
  expect(objections(limited({ memory: '2Gi' }), limited({ memory }))).toBe(rule);
});

describe('a server whose volumes stay', () => {
  const mounting = (volume: object, ...paths: string[]) => [
    statefulSet('db', 'mysql:8.4', {
      pod: { volumes: [{ name: 'files', ...volume }] },
      container: {
        volumeMounts: [
          { name: 'data', mountPath: '/var/lib/mysql' },
          ...paths.map((mountPath) => ({ name: 'files', mountPath })),
        ],
      },
    }),
    configMap('files', { 'my.cnf': 'lower_case_table_names=1' }),
  ];
  const FILES = { configMap: { name: 'files' } };
  const FOLDER = '/etc/mysql/conf.d';

  test.each([
    ['loses the mount of its settings', mounting(FILES, FOLDER), mounting(FILES), 'change/start change/setting'],
    ['gets that mount', mounting(FILES), mounting(FILES, FOLDER), 'change/start'],
    ['gets its settings at another path', mounting(FILES, FOLDER), mounting(FILES, '/etc/other'), NOT_JUDGED],
    [
      'mounts a ConfigMap that the input lacks',
      mounting(FILES),
      mounting({ configMap: { name: 'a' } }, FOLDER),
      NOT_JUDGED,
    ],
    [
      'mounts another Secret',
      mounting({ secret: { secretName: 'a' } }, '/a'),
      mounting({ secret: { secretName: 'b' } }, '/a'),
      NOT_JUDGED,
    ],
    ['gets a temporary folder', mounting({ emptyDir: {} }), mounting({ emptyDir: {} }, '/tmp'), HARMLESS],
    [
      'loses the scripts of its probes',
      mounting({ configMap: { name: 'a' } }, '/health'),
      mounting({ configMap: { name: 'a' } }),
      HARMLESS,
    ],
  ])('%s', (_, before, after, rules) => {
    expect(objections(before, after)).toBe(rules);
  });
});

test.each([
  [false, 0],
  ['off', 0],
  [true, 1],
])('an accepted value %j is compared with the text of a setting', (value, exitCode) => {
  const findings = compareManifests([postgres()], [postgres({ args: ['--row_security=off'] })]);
  const accepted = [{ object: 'StatefulSet db', rule: NOT_JUDGED, reason: 'tried', value }];
  expect(decideVerdict(findings, [], { strict: true, accepted }).exitCode).toBe(exitCode);
});

test('one setting among the arguments can be accepted, while another one fails', () => {
  const findings = compareManifests([postgres()], [postgres({ args: ['--row_security=off', '--ssl=off'] })]);
  const field = (name: string) => `spec.template.spec.containers[main].args[${name}]`;
  const exitCode = (...names: string[]) =>
    decideVerdict(findings, [], {
      strict: true,
      accepted: names.map((name) => ({
        object: 'StatefulSet db',
        rule: NOT_JUDGED,
        reason: 'tried',
        field: field(name),
      })),
    }).exitCode;
  expect([exitCode('ssl'), exitCode('ssl', 'row_security')]).toEqual([1, 0]);
});

describe('the resource of an operator', () => {
  const fields = [...RESOURCES].flatMap(([kind, { settings }]) =>
    (`${settings?.config ?? ''} ${settings?.process ?? ''}`.match(/\S+/g) ?? []).map((path) => [kind, path]),
  );

  test.each(fields)('%s has settings in %s', (kind, path) => {
    const write = (settings: object) => {
      const wrap = (inner: object, step: string) => (step === '*' ? [{ name: 'a', ...inner }] : { [step]: inner });
      return resource(kind.replace('/', '/v1/'), 'db', path.split('.').reduceRight(wrap, settings));
    };
    expect(objections(write({}), write({ log_level: 'debug' }))).toBe(HARMLESS);
    expect(objections(write({}), write({ frobnicate: 1 }))).toBe(NOT_JUDGED);
  });

  test('is one that survives knows', () => {
    const known = OPERATORS.flatMap(({ kinds, relatedKinds = [] }) => [...kinds, ...relatedKinds]);
    expect(known).toEqual(expect.arrayContaining(fields.map(([kind]) => kind)));
  });

  test('gets its first settings together with an unknown field, which is not judged', () => {
    const zalando = (spec: object) => resource('acid.zalan.do/v1/postgresql', 'db', spec);
    const parameters = { work_mem: '8MB' };
    expect(objections(zalando({}), zalando({ postgresql: { parameters } }))).toBe(HARMLESS);
    expect(objections(zalando({}), zalando({ postgresql: { parameters, other: 1 } }))).toBe('change/unknown-kind');
  });

  test('gets another user', () => {
    const cluster = (spec: object) => resource('postgresql.cnpg.io/v1/Cluster', 'db', spec);
    expect(objections(cluster({}), cluster({ podSecurityContext: { runAsUser: 5 } }))).toBe(NOT_JUDGED);
  });
});
