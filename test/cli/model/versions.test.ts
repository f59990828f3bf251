import { ROWS } from './advice-cases';
import { configMap, reportOf, resource, statefulSet, systemOf, WorkloadOptions, ZONED } from './manifests';
import { SERVERS } from '../../../src/catalogue/systems';
import { findSystems } from '../../../src/cli/model/read/find';
import { KubeObject } from '../../../src/core/manifests/kube-object';
import { Inventory } from '../../../src/support/model/read/inventory';
import { Settings } from '../../../src/support/model/read/settings';
import { isInRange } from '../../../src/support/versions/feature';

const familyOf = (objects: KubeObject[]) => findSystems(new Inventory(objects)).systems[0].family;

function knownWords(family: string): string[] {
  const { features = [], inAllVersions } = SERVERS.get(family)!.features;
  return [
    ...features.flatMap(({ name, aliases = [], instead = name }) => [name, instead, ...aliases]),
    ...(inAllVersions.match(/\S+/g) ?? []),
  ].sort((a, b) => b.length - a.length);
}

describe('the table of features', () => {
  /** Options, settings, statements and tools. */
  const CODE = /(?<=\s)--?[a-z][\w-]*|[\w-]+[_.]\w[\w.]*|\b[A-Z]{2,}\b|\b\w*[a-z][A-Z]\w*|\b\w+(?:ctl|utl)\b/g;
  /** The words of Kubernetes, and the names of programs. */
  const NO_FEATURES = `
    PVC PVCs PDB PodDisruptionBudget maxUnavailable DoNotSchedule labelSelector nodeSelector StatefulSet ConfigMap
    OnDelete podManagementPolicy --cascade strategy.type strategy.rollingUpdate kubernetes.io topology.kubernetes.io
    topologyKey CloudNativePG RabbitMQ PostgreSQL ClickHouse CockroachDB ZooKeeper NATS RedisReplication volumeClaimTemplates`.split(
    /\s+/,
  );

  test('has each option, setting and command of the advice and its steps', () => {
    const missing = ROWS.flatMap(([, objects]) => {
      const family = familyOf(objects);
      return Object.values(reportOf(...objects).systems[0].events)
        .flatMap(({ change = '', steps = [] }) => [change, ...steps])
        .flatMap((text) => {
          const phrases = knownWords(family).filter((words) => /[ =]/.test(words));
          return phrases.reduce((rest, words) => rest.replaceAll(words, ' '), text).match(CODE) ?? [];
        })
        .filter((word) => !/^[\d.]+$/.test(word) && ![...NO_FEATURES, ...knownWords(family)].includes(word))
        .map((word) => `${family}: ${word}`);
    });
    expect([...new Set(missing)]).toEqual([]);
  });

  test('has each setting that the models read by its name', () => {
    const normalize = (name: string) => name.toLowerCase().replace(/[_-]/g, '.');
    const lookup = jest.spyOn(Settings.prototype, 'findVariable');
    const missing = ROWS.flatMap(([, objects]) => {
      lookup.mockClear();
      const family = familyOf(objects);
      const known = knownWords(family).map(normalize);
      const names = lookup.mock.calls.flat();
      return names.filter((name) => !known.includes(normalize(name))).map((name) => `${family}: ${name}`);
    });
    lookup.mockRestore();
    expect([...new Set(missing)]).toEqual([]);
  });

  test('has a limit and a source for each feature', () => {
    const features = [...SERVERS.values()].flatMap((server) => server.features.features ?? []);
    const isComplete = ({ since, until, source }: (typeof features)[number]) =>
      /^\d+(\.\d+){0,2}$/.test(since ?? until ?? '') && source.startsWith('https://');
    expect(features.filter((feature) => !isComplete(feature))).toEqual([]);
  });
});

test.each([
  ['3.12.13', false],
  ['3.12.14', true],
  ['3.12', true],
  ['3.13.2', false],
  ['3.13.10', true],
  ['3', true],
  ['4.0.0', true],
  ['5.0.0', false],
  ['5', false],
])('%s in a range with a backport and an end: %s', (version, expected) => {
  expect(isInRange(version, { since: '3.13.3', backport: '3.12.14', until: '5.0' })).toBe(expected);
});

function adviceFor(object: KubeObject): string {
  const { change, steps = [] } = systemOf(object).events['node-loss'];
  return [change, ...steps].join('\n');
}

describe('the advice', () => {
  /** The folders of the images that don't keep their data in /data. */
  const FOLDERS = Object.entries({
    'clickhouse': '/var/lib/clickhouse',
    'rabbitmq': '/var/lib/rabbitmq',
    'bitnami/': '/bitnami',
    'confluentinc/': '/var/lib/kafka/data',
    'opensearch': '/usr/share/opensearch/data',
    'elasticsearch': '/usr/share/elasticsearch/data',
  });
  const COMBINED = { env: { KAFKA_PROCESS_ROLES: 'broker,controller' } };
  const IN_MEMORY = { args: ['--save', ''], volume: { emptyDir: {} } };

  test.each<[image: string, has: RegExp, lacks: RegExp, options?: WorkloadOptions]>([
    ['rabbitmq:3.10.8', /create a virtual host with --default-queue-type/, /default_queue_type|upgrade|needs/],
    ['rabbitmq:3.13-management', /create a virtual host/, /default_queue_type|upgrade|needs/],
    ['rabbitmq:3.9.29', /^upgrade to RabbitMQ 3\.10\.8 or later.*\nupgrade to RabbitMQ 3\.10\.8/, /default_queue_type/],
    ['rabbitmq:4.0.5', /set default_queue_type = quorum/, /upgrade|needs/],
    ['rabbitmq:management', /default_queue_type = quorum \(needs RabbitMQ 4\.0\.5 or later\)/, /upgrade/],
    ['example.com/rabbitmq:1.0.0', /\(needs RabbitMQ 4\.0\.5 or later\)/, /upgrade/],
    ['clickhouse:23.8.16', /ATTACH PARTITION/, /AS REPLICATED|upgrade|needs/],
    ['clickhouse:24.12', /AS REPLICATED/, /ATTACH PARTITION|upgrade|needs/],
    ['clickhouse:latest', /AS REPLICATED.* \(needs ClickHouse 24\.12 or later\)/, /upgrade/],
    ['bitnami/etcd:3.3.15', /^run 3 members.*\nupgrade to etcd 3\.4 or later, for --learner/, /needs/],
    ['bitnami/kafka:3.7.1', /\nupgrade to Kafka 4\.1 or later/, /needs/, COMBINED],
    ['confluentinc/cp-kafka:7.9.0', /\nupgrade to Kafka 4\.1 or later/, /needs/, COMBINED],
    ['confluentinc/cp-kafka:8.1.0', /kraft\.version=1/, /upgrade to|needs/, COMBINED],
    ['strimzi/kafka:0.45.0-kafka-3.9.0', /\(needs Kafka 4\.1 or later\)/, /upgrade to/, COMBINED],
    ['redis:4.0.14', /run SLAVEOF/, /REPLICAOF|upgrade|needs/, IN_MEMORY],
    ['valkey/valkey:latest', /run REPLICAOF/, /upgrade|needs/, IN_MEMORY],
    ['opensearchproject/opensearch:2.19.1', /discovery\.seed_hosts/, /upgrade|needs/],
    ['elasticsearch:6.8.23', /\nupgrade to Elasticsearch 7\.0 or later/, /needs/],
    ['bitnami/postgresql-repmgr:9.6.24', /synchronous_standby_names = '\*'/, /ANY|upgrade|needs/],
  ])('for %s has %s', (image, has, lacks, options = {}) => {
    const mountPath = FOLDERS.find(([start]) => image.startsWith(start))?.[1] ?? '/data';
    const advice = adviceFor(statefulSet('db', image, { mountPath, ...options }));
    expect(advice).toMatch(has);
    expect(advice).not.toMatch(lacks);
  });

  test.each([
    [
      'acid.zalan.do/v1/postgresql',
      { numberOfInstances: 3, patroni: { synchronous_mode: true } },
      "(needs Zalando's operator 1.2 or later)",
    ],
    [
      'k8s.mariadb.com/v1alpha1/MariaDB',
      { replicas: 3, galera: { enabled: true } },
      'affinity.antiAffinityEnabled: true (needs mariadb-operator 0.0.28 or later)',
    ],
  ])('to separate the pods of %s names the version of the operator', (type, spec, words) => {
    expect(JSON.stringify(systemOf(resource(type, 'db', spec)).events)).toContain(words);
  });

  test("for a custom resource names the operator's version, and follows that of the server", () => {
    expect(adviceFor(resource('postgresql.cnpg.io/v1/Cluster', 'db', { instances: 3 }))).toContain(
      'failoverQuorum: true (needs CloudNativePG 1.28 or later)',
    );
    const rabbitmq = resource('rabbitmq.com/v1beta1/RabbitmqCluster', 'db', { image: 'rabbitmq:3.13.2-management' });
    expect(adviceFor(rabbitmq)).not.toContain('default_queue_type');
  });
});

describe('a verdict', () => {
  function findingWith(image: string, text: string, file = 'rabbitmq.conf') {
    const server = statefulSet('db', image, { ...ZONED, config: 'db' });
    return systemOf(server, configMap('db', { [file]: text })).events['volume-loss'];
  }
  const QUORUM = 'default_queue_type = quorum\n';

  test.each([
    ['rabbitmq:3.10.8', 'unknown', 'may not start, because default_queue_type needs RabbitMQ 4.0.5 or later'],
    ['rabbitmq:3.13.2', 'unknown', 'may not start'],
    ['rabbitmq:3.12.14', 'loses-data', 'default_queue_type needs RabbitMQ 4.0.5 or later'],
    ['rabbitmq:3.13.7', 'loses-data', 'default_queue_type needs RabbitMQ 4.0.5 or later'],
    ['rabbitmq:latest', 'serves', 'default_queue_type needs RabbitMQ 4.0.5 or later'],
  ])('on the default queue type of %s is %s', (image, verdict, reason) => {
    expect(findingWith(image, QUORUM)).toMatchObject({ verdict, reason: expect.stringContaining(reason) });
  });

  test('names no version if the server has the setting', () => {
    expect(findingWith('rabbitmq:4.0.5', QUORUM)).toMatchObject({
      verdict: 'serves',
      reason: expect.not.stringContaining('needs'),
    });
  });

  test('rests on the type of an imported virtual host, which older versions have', () => {
    const definitions = '{ "vhosts": [{ "name": "shop", "metadata": { "default_queue_type": "quorum" } }] }';
    expect(findingWith('rabbitmq:3.12.13', definitions, 'definitions.json').verdict).toBe('serves');
    expect(findingWith('rabbitmq:3.11.4', definitions, 'definitions.json').verdict).toBe('loses-data');
  });

  test('rests on mirrored queues only in the versions that have them', () => {
    const policy = '{ "policies": [{ "definition": { "ha-mode": "all" } }] }';
    expect(findingWith('rabbitmq:3.13.7', policy, 'definitions.json').reason).toContain('a policy mirrors');
    expect(findingWith('rabbitmq:4.1.0', policy, 'definitions.json').reason).not.toContain('a policy mirrors');
  });

  test.each<[string, string, WorkloadOptions]>([
    ['elasticsearch:8.17.0', 'elasticsearch:7.17.0', { env: { 'node.master': 'true' } }],
    ['elasticsearch:7.8.1', 'opensearchproject/opensearch:1.3.0', { env: { 'node.roles': 'master,data' } }],
    ['redis:4.0.14', 'redis:5', { args: ['--min-replicas-to-write', '1'] }],
    ['bitnami/kafka:2.7.0', 'confluentinc/cp-kafka:6.2.0', { env: { KAFKA_PROCESS_ROLES: 'broker,controller' } }],
  ])('is unknown for %s with a setting that %s has', (lacking, having, options) => {
    const findingFor = (image: string) => systemOf(statefulSet('db', image, options)).events['node-loss'];
    expect(findingFor(lacking)).toMatchObject({ verdict: 'unknown', change: expect.stringMatching(/^remove that/) });
    expect(findingFor(having).verdict).not.toBe('unknown');
  });

  test('is unknown for a custom resource with such a setting', () => {
    const spec = { image: 'rabbitmq:3.11.28', replicas: 3, rabbitmq: { additionalConfig: QUORUM } };
    expect(systemOf(resource('rabbitmq.com/v1beta1/RabbitmqCluster', 'db', spec)).events.drain.verdict).toBe('unknown');
  });
});
