import {
  configMap,
  deployment,
  reportOf,
  resource,
  SINGLE,
  statefulSet,
  systemOf,
  verdictsOf,
  WorkloadOptions,
} from './manifests';
import { SAMPLES, serverOf } from './servers';
import { SYSTEMS } from '../../../src/catalogue/systems';
import { KubeObject } from '../../../src/core/manifests/kube-object';

const drain = (...objects: KubeObject[]) => systemOf(...objects).events.drain;
const storageOf = (...objects: KubeObject[]) => systemOf(...objects).groups[0].storage;

test('each system has a sample', () => {
  expect(SAMPLES.map(({ engine }) => engine)).toEqual(SYSTEMS.map(({ engine }) => engine));
});

describe.each(SAMPLES.map((sample) => [sample.engine, sample] as const))('%s', (_, sample) => {
  test('keeps its data on a claim at its folder, and at another folder that a setting names', () => {
    expect(storageOf(serverOf(sample))).toBe('zone');
    expect(storageOf(serverOf(sample, { ...sample.at('/mnt/disk/db'), mountPath: '/mnt/disk' }))).toBe('zone');
  });

  test('loses its data if the claim is mounted beside its folder', () => {
    expect(drain(serverOf(sample, { mountPath: '/mnt/disk' }))).toMatchObject({
      verdict: 'loses-data',
      reason: expect.stringContaining('outside of the volume at /mnt/disk'),
    });
  });

  test('loses its data if a setting names a folder beside the claim', () => {
    expect(drain(serverOf(sample, sample.at('/opt/db')))).toMatchObject({
      verdict: 'loses-data',
      change: expect.stringContaining('mount a volume at /opt/db'),
    });
  });
});

test.each<[string, string, WorkloadOptions, string]>([
  ['the volume of the image hides a claim above it', 'postgres:17', { mountPath: '/var/lib/postgresql' }, 'pod'],
  ['the same in a mirror', 'registry.example.com/postgres:17', { mountPath: '/var/lib/postgresql' }, 'pod'],
  [
    'the folder is beside the volume of the image',
    'postgres:17',
    { mountPath: '/var/lib/postgresql', env: { PGDATA: '/var/lib/postgresql/pgdata' } },
    'zone',
  ],
  ['PostgreSQL 18 has its volume one level higher', 'postgres:18', { mountPath: '/var/lib/postgresql' }, 'zone'],
  ['PostgreSQL 18 does not use the former folder', 'postgres:18', { mountPath: '/var/lib/postgresql/data' }, 'pod'],
  ['MongoDB has its volume below /data', 'mongo:8', { mountPath: '/data' }, 'pod'],
  ['ZooKeeper has its log in a second folder', 'zookeeper:3.9', { mountPath: '/data' }, 'pod'],
  [
    'one of several folders of Kafka is not on the claim',
    'apache/kafka:4.1.0',
    { mountPath: '/a', env: { KAFKA_LOG_DIRS: '/a/log,/b/log' } },
    'pod',
  ],
  [
    'the command line overrides a variable',
    'postgres:17',
    { mountPath: '/a', env: { PGDATA: '/b' }, args: ['-c', 'data_directory=/a/db'] },
    'zone',
  ],
  ['a claim is inside of the folder', 'cassandra:5', { mountPath: '/var/lib/cassandra/data' }, 'zone'],
  ['a script may set another folder', 'mysql:8.4', { mountPath: '/mnt', args: ['/scripts/start.sh'] }, 'zone'],
  ['a missing ConfigMap may set another folder', 'mysql:8.4', { mountPath: '/mnt', config: 'absent' }, 'zone'],
  ['another build may have another default', 'example.com/builds/mysql:8.4', { mountPath: '/mnt' }, 'zone'],
  ['a variable is computed', 'postgres:17', { mountPath: '/mnt', env: { PGDATA: '$(ROOT)/db' } }, 'zone'],
])('%s', (_, image, options, storage) => {
  expect(storageOf(statefulSet('db', image, options))).toBe(storage);
});

test('a configuration file names the folder, but not that of another program', () => {
  const redis = statefulSet('db', 'redis:8', { config: 'files', args: ['/etc/redis.conf'] });
  expect(storageOf(redis, configMap('files', { 'redis.conf': 'dir /var/lib/redis' }))).toBe('pod');
  expect(storageOf(redis, configMap('files', { 'redis.conf': 'port 6379', 'sentinel.conf': 'dir /tmp' }))).toBe('zone');
});

test('ZooKeeper in the image of Kafka is no broker', () => {
  expect(
    systemOf(
      statefulSet('db', 'kafka', {
        args: ['/etc/zookeeper.properties'],
        container: { ports: [{ containerPort: 2181 }] },
      }),
    ).engine,
  ).toBe('zookeeper');
});

describe('a server under a private image name', () => {
  const enginesOf = (options: WorkloadOptions) =>
    reportOf(deployment('orders', 'example.com/orders:1', options)).systems.map(({ engine }) => engine);

  test.each<[string, WorkloadOptions]>([
    ['postgresql', { env: { POSTGRES_PASSWORD: 'a' }, container: { ports: [{ containerPort: 5432 }] } }],
    ['mysql', { env: { MYSQL_ROOT_PASSWORD: 'a' }, mountPath: '/var/lib/mysql' }],
    ['mongodb', { env: { MONGO_INITDB_DATABASE: 'a' }, container: { ports: [{ containerPort: 27017 }] } }],
    ['rabbitmq', { mountPath: '/var/lib/rabbitmq', container: { ports: [{ containerPort: 5672 }] } }],
  ])('is recognized as %s', (engine, options) => {
    expect(enginesOf(options)).toEqual([engine]);
  });

  test('is not confused with a client', () => {
    expect(
      enginesOf({
        env: { POSTGRES_PASSWORD: 'a', MYSQL_DATABASE: 'b' },
        container: { name: 'postgres-report', ports: [{ containerPort: 8080 }] },
      }),
    ).toEqual([]);
  });
});

describe('one claim', () => {
  const volume = { persistentVolumeClaim: { claimName: 'orders' } };
  const RECREATE = { spec: { strategy: { type: 'Recreate' } } };

  test.each([
    ['postgres:17', 'pauses stops pauses loses loses'],
    ['mysql:8.4', 'pauses stops pauses stops loses'],
  ])('needs Recreate in a Deployment of %s', (image, verdicts) => {
    const system = systemOf(deployment('db', image, { volume }));
    expect([verdictsOf(system), system.events['rolling-restart'].change]).toEqual([
      verdicts,
      'set strategy.type: Recreate',
    ]);
    expect(verdictsOf(systemOf(deployment('db', image, { volume, ...RECREATE })))).toBe(SINGLE);
  });

  test('is not enough for two replicas', () => {
    expect(drain(statefulSet('db', 'postgres:17', { volume, replicas: 2 }))).toMatchObject({
      verdict: 'loses-data',
      reason: expect.stringContaining('2 pods keep their data'),
    });
  });

  test('is enough for two workloads only with two folders', () => {
    const drains = (folder: string) =>
      reportOf(
        ...['a', folder].map((name, i) =>
          statefulSet(`db${i}`, 'postgres:17', { volume, env: { PGDATA: `/var/lib/postgresql/data/${name}` } }),
        ),
      ).systems.map(({ events }) => events.drain.verdict);
    expect([drains('a'), drains('b')]).toEqual([
      ['loses-data', 'loses-data'],
      ['pauses', 'pauses'],
    ]);
  });
});

test.each([
  ['driver.longhorn.io', { numberOfReplicas: '1' }, 'node'],
  ['driver.longhorn.io', { numberOfReplicas: '3' }, 'zone'],
  ['io.openebs.csi-mayastor', { repl: 1 }, 'node'],
  ['rancher.io/local-path', {}, 'node'],
])('a class of %s with %j keeps the data in the %s', (provisioner, parameters, storage) => {
  const storageClass = { ...resource('storage.k8s.io/v1/StorageClass', 'fast', undefined), provisioner, parameters };
  expect(storageOf(statefulSet('db', 'postgres:17', { claim: { storageClassName: 'fast' } }), storageClass)).toBe(
    storage,
  );
});

test.each([
  ['nodeSelector', { nodeSelector: { 'kubernetes.io/hostname': 'one' } }],
  ['nodeName', { nodeName: 'one' }],
])('the advice for pods that %s pins to a node names it', (key, pod) => {
  const { events } = systemOf(statefulSet('db', 'etcd:3.6', { replicas: 3, pod }));
  for (const event of ['node-loss', 'zone-loss', 'drain'] as const) {
    expect(events[event].change).toContain(`remove the ${key} that pins the members to one`);
  }
});
