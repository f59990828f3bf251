import {
  apart,
  budget,
  configMap,
  deployment,
  EPHEMERAL,
  LAST_WRITES,
  NODE,
  reportOf,
  resource,
  SERVES,
  SINGLE,
  spread,
  statefulSet,
  systemOf,
  verdictsOf,
  WorkloadOptions,
  ZONE,
  ZONED,
} from './manifests';
import { OPERATORS, SYSTEMS } from '../../../src/catalogue/systems';
import { KubeObject } from '../../../src/core/manifests/kube-object';

const OWN = { app: 'db' };
const zoned = (image: string, options: WorkloadOptions = {}) => statefulSet('db', image, { ...ZONED, ...options });
const part = (role: string, image: string, options: WorkloadOptions = {}) => statefulSet(`db-${role}`, image, options);
const file = (name: string, text: string) => configMap('settings', { [name]: text });
const CONFIGURED = { config: 'settings' };
const THREE_COPIES = {
  KAFKA_PROCESS_ROLES: 'broker,controller',
  KAFKA_DEFAULT_REPLICATION_FACTOR: '3',
  KAFKA_MIN_INSYNC_REPLICAS: '2',
};
const SIX_BROKERS = { replicas: 6, pod: { ...apart(NODE, OWN), ...spread(ZONE, OWN) } };
const SENTINEL = { sidecars: [{ name: 'sentinel', image: 'redis:8', args: ['redis-sentinel'] }] };
const OPEN = 'unknown unknown unknown unknown unknown';

const CASES: [engine: string, situation: string, verdicts: string, objects: KubeObject[]][] = [
  ['postgresql', 'alone', SINGLE, [statefulSet('db', 'postgres:17')]],
  ['postgresql', 'with the word read in its name', SINGLE, [statefulSet('read-later', 'postgres:17')]],
  [
    'postgresql',
    'with a standby that nothing promotes',
    SINGLE,
    [
      part('primary', 'postgresql', { env: { POSTGRES_REPLICATION_MODE: 'master' } }),
      part('read', 'postgresql', { env: { POSTGRES_REPLICATION_MODE: 'slave' } }),
    ],
  ],
  [
    'postgresql',
    'with a synchronous standby that nothing promotes',
    'pauses stops pauses pauses stops',
    [
      part('primary', 'postgres', { args: ['-c', "synchronous_standby_names='ANY 1 (*)'"] }),
      part('replica', 'postgres', { replicas: 2 }),
    ],
  ],
  ['postgresql', 'with repmgr', LAST_WRITES, [zoned('postgresql-repmgr')]],
  [
    'postgresql',
    'with repmgr and a synchronous standby',
    SERVES,
    [zoned('postgresql-repmgr', { env: { POSTGRESQL_NUM_SYNCHRONOUS_REPLICAS: '1' } })],
  ],
  [
    'postgresql',
    'with repmgr and commits that wait for all standbys',
    'pauses stops pauses pauses pauses',
    [zoned('postgresql-repmgr', { env: { POSTGRESQL_NUM_SYNCHRONOUS_REPLICAS: '2' } })],
  ],
  [
    'postgresql',
    'with a synchronous standby and local commits',
    LAST_WRITES,
    [
      zoned('postgresql-repmgr', {
        env: { POSTGRESQL_NUM_SYNCHRONOUS_REPLICAS: '1', POSTGRESQL_SYNCHRONOUS_COMMIT_MODE: 'local' },
      }),
    ],
  ],
  [
    'postgresql',
    'with Patroni in synchronous mode',
    SERVES,
    [zoned('spilo-17', { env: { SPILO_CONFIGURATION: 'bootstrap:\n  dcs:\n    synchronous_mode: true\n' } })],
  ],
  [
    'postgresql',
    'with Patroni in synchronous mode on one node',
    'pauses stops pauses serves serves',
    [
      statefulSet('db', 'patroni', { replicas: 3, ...CONFIGURED }),
      file('patroni.yml', 'synchronous_mode: true'),
      budget('db', { minAvailable: 1 }),
    ],
  ],
  ['mysql', 'with replicas', SINGLE, [zoned('mysql:8.4')]],
  ['mysql', 'with Group Replication', SERVES, [zoned('mysql:8.4', { args: ['--group-replication-group-name=a'] })]],
  [
    'mariadb-galera',
    'with two members, of which one is no majority',
    'stops stops serves serves stops',
    [zoned('mariadb-galera', { replicas: 2 })],
  ],
  [
    'mariadb-galera',
    'on one node',
    'stops stops serves serves serves',
    [statefulSet('db', 'mariadb-galera', { replicas: 3 }), budget('db')],
  ],
  ['redis', 'with an append-only file', SINGLE, [statefulSet('db', 'redis:8', { args: ['--appendonly', 'yes'] })]],
  ['redis', 'with its default snapshots', 'loses loses pauses pauses loses', [statefulSet('db', 'redis:8')]],
  ['redis', 'that writes nothing to its claim', EPHEMERAL, [statefulSet('db', 'redis:8', { args: ['--save', ''] })]],
  ['redis', 'with a Sentinel in each pod', LAST_WRITES, [zoned('redis:8', SENTINEL)]],
  [
    'redis',
    'with two Sentinels, which are no majority without each other',
    SINGLE,
    [zoned('redis:8', { ...SENTINEL, replicas: 2 })],
  ],
  [
    'valkey',
    'with separate Sentinels',
    LAST_WRITES,
    [
      zoned('valkey:8'),
      part('sentinel', 'valkey-sentinel', { replicas: 3, pod: apart(ZONE, { app: 'db-sentinel' }) }),
      budget('db'),
    ],
  ],
  [
    'valkey',
    'as a cluster',
    LAST_WRITES,
    [
      statefulSet('db', 'valkey:8', { replicas: 6, ...CONFIGURED }),
      file('valkey.conf', 'cluster-enabled yes'),
      budget('db'),
    ],
  ],
  ['valkey', 'as a cluster without replicas', SINGLE, [zoned('valkey:8', { args: ['--cluster-enabled', 'yes'] })]],
  [
    'valkey',
    'that may be a cluster',
    'unknown unknown unknown unknown loses',
    [statefulSet('db', 'valkey:8', { replicas: 6, ...CONFIGURED }), budget('db')],
  ],
  [
    'kafka',
    'with default topics',
    SINGLE,
    [zoned('apache/kafka:4.1.0', { env: { KAFKA_PROCESS_ROLES: 'broker,controller' } })],
  ],
  ['kafka', 'with three copies', SERVES, [zoned('kafka', { env: THREE_COPIES })]],
  [
    'kafka',
    'with writes that need all copies',
    'pauses stops pauses pauses pauses',
    [zoned('kafka', { env: { ...THREE_COPIES, KAFKA_MIN_INSYNC_REPLICAS: '3' } })],
  ],
  [
    'kafka',
    'with one copy of the offsets',
    SINGLE,
    [zoned('kafka', { env: { ...THREE_COPIES, KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: '1' } })],
  ],
  ['kafka', 'whose configuration is missing', OPEN, [zoned('kafka', CONFIGURED)]],
  [
    'kafka',
    'with six brokers and no racks',
    'serves stops serves serves serves',
    [zoned('kafka', { ...SIX_BROKERS, env: THREE_COPIES })],
  ],
  [
    'kafka',
    'with six brokers and racks',
    SERVES,
    [zoned('kafka', { ...SIX_BROKERS, env: { ...THREE_COPIES, KAFKA_BROKER_RACK: '$(ZONE)' } })],
  ],
  [
    'kafka',
    'with one controller',
    SINGLE,
    [
      zoned('kafka', { env: { ...THREE_COPIES, KAFKA_PROCESS_ROLES: 'broker' } }),
      part('controller', 'kafka', { env: { KAFKA_PROCESS_ROLES: 'controller' } }),
    ],
  ],
  [
    'redpanda',
    'with three copies',
    SERVES,
    [zoned('redpanda', CONFIGURED), file('bootstrap.yaml', 'default_topic_replications: 3')],
  ],
  ['cassandra', 'in three zones', OPEN, [zoned('cassandra:5')]],
  ['scylladb', 'on one node', 'pauses stops pauses unknown unknown', [statefulSet('db', 'scylla', { replicas: 3 })]],
  ['mongodb', 'as a replica set', SERVES, [zoned('mongo:8', { args: ['--replSet', 'rs0'] })]],
  [
    'mongodb',
    'before version 5, where one member confirms a write',
    LAST_WRITES,
    [zoned('mongo:4.4', { args: ['--replSet', 'rs0'] })],
  ],
  ['mongodb', 'without a named replica set', OPEN, [zoned('mongo:8')]],
  [
    'mongodb',
    'with an arbiter',
    'loses loses pauses pauses loses',
    [
      zoned('mongo:8', { replicas: 2, args: ['--replSet=rs0'] }),
      part('arbiter', 'mongo:8', { args: ['--replSet=rs0'] }),
    ],
  ],
  [
    'mongodb',
    'behind one router',
    'pauses pauses pauses serves serves',
    [zoned('mongo:8', { args: ['--replSet=a'] }), deployment('db-mongos', 'mongo:8', { args: ['mongos'] })],
  ],
  ['elasticsearch', 'with all roles', SERVES, [zoned('elasticsearch:9.1.0')]],
  [
    'opensearch',
    'with one data node',
    SINGLE,
    [
      zoned('opensearch:3', { env: { 'node.roles': 'cluster_manager' } }),
      statefulSet('shards', 'opensearch:3', { env: { 'node.roles': 'data', 'discovery.seed_hosts': 'db-0.db' } }),
    ],
  ],
  ['elasticsearch', 'with two masters', 'pauses stops pauses pauses stops', [zoned('elasticsearch', { replicas: 2 })]],
  ['clickhouse', 'with replicas', OPEN, [zoned('clickhouse-server:25')]],
  ['clickhouse-keeper', 'in three zones', SERVES, [zoned('clickhouse-keeper:25')]],
  ['cockroachdb', 'in three zones', SERVES, [zoned('cockroach:v25.1')]],
  ['rabbitmq', 'with classic queues', SINGLE, [zoned('rabbitmq:4')]],
  [
    'rabbitmq',
    'with quorum queues',
    SERVES,
    [zoned('rabbitmq:4', CONFIGURED), file('rabbitmq.conf', 'default_queue_type = quorum')],
  ],
  [
    'rabbitmq',
    'with a policy for mirrors',
    OPEN,
    [zoned('rabbitmq:3.13', CONFIGURED), file('definitions.json', '{"definition": {"ha-mode": "all"}}')],
  ],
  [
    'rabbitmq',
    'whose first pod waits for the others',
    'stops stops stops pauses loses',
    [
      statefulSet('db', 'rabbitmq:4', {
        replicas: 3,
        container: { readinessProbe: { exec: { command: ['rabbitmq-diagnostics', 'check_running'] } } },
      }),
    ],
  ],
  ['nats', 'without JetStream', SERVES, [zoned('nats:2', { volume: { emptyDir: {} } })]],
  ['nats', 'with default streams', SINGLE, [zoned('nats:2')]],
  [
    'nats',
    'with declared streams',
    SERVES,
    [zoned('nats:2'), resource('jetstream.nats.io/v1beta2/Stream', 'orders', { replicas: 3 })],
  ],
  [
    'pulsar',
    'with two copies',
    SERVES,
    ['bookie', 'broker'].map((role) =>
      part(role, 'pulsar', {
        replicas: 3,
        args: ['bin/pulsar', role],
        labels: { ...OWN, role },
        pod: apart(ZONE, { role }),
      }),
    ),
  ],
  ['zookeeper', 'in three zones', SERVES, [zoned('zookeeper:3.9')]],
  ['etcd', 'in three zones', SERVES, [zoned('etcd:3.6')]],
  ['consul', 'in three zones', SERVES, [zoned('consul:1.21', { args: ['agent', '-server'] })]],
  [
    'vault',
    'that a person unseals',
    'stops stops stops stops loses',
    [statefulSet('db', 'vault', CONFIGURED), file('vault.hcl', 'storage "file" {}\n# seal "awskms" {}')],
  ],
  [
    'vault',
    'with auto-unseal',
    SINGLE,
    [statefulSet('db', 'vault', CONFIGURED), file('vault.hcl', 'storage "file" {}\nseal "awskms" {}')],
  ],
  [
    'minio',
    'with four drives',
    'serves stops serves serves serves',
    [statefulSet('db', 'minio', { replicas: 4, pod: apart(NODE, OWN) })],
  ],
];

test.each(CASES)('%s %s: %s', (engine, _, verdicts, objects) => {
  const system = systemOf(...objects);
  expect([system.engine, verdictsOf(system)]).toEqual([engine, verdicts]);
});

test('each system has a case', () => {
  expect(CASES.map(([engine]) => engine)).toEqual(expect.arrayContaining(SYSTEMS.map(({ engine }) => engine)));
});

test('each system and operator names its sources', () => {
  expect(
    [...SYSTEMS, ...OPERATORS].filter(
      ({ sources }) => sources.length === 0 || sources.some((source) => !source.startsWith('https://')),
    ),
  ).toEqual([]);
});

test('unknown names the missing object and the verdict of each case', () => {
  expect(systemOf(zoned('kafka', CONFIGURED)).events['volume-loss']).toMatchObject({
    verdict: 'unknown',
    reason:
      'the replication factor may be set in ConfigMap settings, which the input lacks: loses data with one copy, serves with three',
    change: 'add ConfigMap settings to the input',
  });
});

test('a verdict that is the same in all cases is explained by the most careful one', () => {
  expect(systemOf(statefulSet('db', 'cassandra', { replicas: 3 })).events['node-loss'].change).toMatch(
    /^require anti-affinity/,
  );
});

describe('a setting is found', () => {
  const line = 'default.replication.factor=3';
  const secret = {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: 'settings' },
    data: { 'server.properties': Buffer.from(line).toString('base64') },
  };
  const variable = { KAFKA_CFG_DEFAULT_REPLICATION_FACTOR: '3' };
  const volumeLoss = (options: WorkloadOptions, others: KubeObject[]) =>
    systemOf(zoned('kafka', options), ...others).events['volume-loss'].verdict;

  test.each<[string, WorkloadOptions, KubeObject[]]>([
    ['in a variable', { env: variable }, []],
    [
      'in envFrom',
      { container: { envFrom: [{ configMapRef: { name: 'settings' } }] } },
      [configMap('settings', variable)],
    ],
    [
      'in valueFrom',
      {
        container: {
          env: [
            {
              name: 'KAFKA_DEFAULT_REPLICATION_FACTOR',
              valueFrom: { configMapKeyRef: { name: 'settings', key: 'n' } },
            },
          ],
        },
      },
      [file('n', '3')],
    ],
    ['in an argument', { args: ['kafka-server-start.sh', '--override', line] }, []],
    ['in a file', CONFIGURED, [file('server.properties', `default.replication.factor=1\n${line}\n`)]],
    ['in a script', CONFIGURED, [file('start.sh', 'export KAFKA_CFG_DEFAULT_REPLICATION_FACTOR="3"')]],
    ['in a Secret', { pod: { volumes: [{ name: 'config', secret: { secretName: 'settings' } }] } }, [secret]],
    [
      'in a projected volume',
      { pod: { volumes: [{ name: 'config', projected: { sources: [{ configMap: { name: 'settings' } }] } }] } },
      [file('a.properties', line)],
    ],
    [
      'in a variable before a file',
      { ...CONFIGURED, env: variable },
      [file('server.properties', 'default.replication.factor=1')],
    ],
  ])('%s', (_, options, others) => {
    expect(volumeLoss(options, others)).toBe('serves');
  });

  test.each([
    ['in a comment', `# ${line}`],
    ['in a longer name', `other.${line}`],
  ])('but not %s', (_, text) => {
    expect(volumeLoss(CONFIGURED, [file('server.properties', text)])).toBe('loses-data');
  });
});

describe('recognition', () => {
  const objectsOf = (...objects: KubeObject[]) =>
    reportOf(...objects).systems.map((system) => `${system.engine}: ${system.objects.join(' ')}`);
  const release = (instance: string, name: string) => ({
    labels: { 'app.kubernetes.io/instance': instance, 'app.kubernetes.io/name': name },
  });

  test('finds a server in an image with another name', () => {
    expect(objectsOf(statefulSet('db', 'example.com/store@sha256:00', { env: { PGDATA: '/data' } }))).toEqual([
      'postgresql: StatefulSet/db',
    ]);
    expect(
      objectsOf(statefulSet('db', 'hardened-redis:1', { container: { ports: [{ containerPort: 6379 }] } })),
    ).toEqual(['redis: StatefulSet/db']);
  });

  test('skips exporters, clients, applications and workloads without pods', () => {
    expect(
      objectsOf(
        deployment('metrics', 'redis-exporter:1', { container: { ports: [{ containerPort: 6379 }] } }),
        deployment('client', 'postgres:17', { args: ['psql', '-c', 'vacuum'] }),
        deployment('connect', 'kafka', {
          args: ['connect-distributed.sh'],
          container: { ports: [{ containerPort: 9092 }] },
        }),
        statefulSet('wiki', 'wiki:1', { env: { POSTGRES_PASSWORD: 'x', REDIS_HOST: 'cache' } }),
        statefulSet('stopped', 'postgres:17', { replicas: 0 }),
      ),
    ).toEqual([]);
  });

  test('lists workloads and resources that may hold data as not recognized', () => {
    expect(
      reportOf(
        statefulSet('wiki', 'wiki:1'),
        deployment('web', 'web:1'),
        resource('solr.apache.org/v1beta1/SolrCloud', 'search', {}),
      ).notJudged.map(({ name }) => name),
    ).toEqual(['StatefulSet/wiki', 'SolrCloud/search']);
  });

  test('keeps two releases apart, and gives a proxy to the one that it names', () => {
    expect(
      objectsOf(
        statefulSet('one', 'postgres', release('a', 'db')),
        statefulSet('two', 'postgres', release('b', 'db')),
        deployment('pool', 'pgbouncer', { env: { DB_HOST: 'two.shop.svc' } }),
        deployment('ingress', 'haproxy'),
      ),
    ).toEqual(['postgresql: StatefulSet/one', 'postgresql: StatefulSet/two Deployment/pool']);
  });

  test('joins a replica to the primary whose Service it names', () => {
    const service = resource('v1/Service', 'writer', { selector: { app: 'one' } });
    expect(
      objectsOf(
        statefulSet('one', 'redis'),
        service,
        statefulSet('two', 'redis', { args: ['--replicaof', 'writer', '6379'] }),
      ),
    ).toEqual(['redis: StatefulSet/one StatefulSet/two']);
  });

  test('skips the workloads of an operator if its resource is in the input', () => {
    const made = statefulSet('mq-server', 'rabbitmq:4');
    made.metadata.ownerReferences = [{ kind: 'RabbitmqCluster', name: 'mq' }];
    expect(objectsOf(resource('rabbitmq.com/v1beta1/RabbitmqCluster', 'mq', {}), made)).toEqual([
      'rabbitmq: RabbitmqCluster/mq',
    ]);
  });
});
