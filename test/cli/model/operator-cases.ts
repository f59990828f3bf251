import {
  apart,
  budget,
  deployment,
  EPHEMERAL,
  LAST_WRITES,
  NODE,
  resource,
  SERVES,
  SINGLE,
  spread,
  ZONE,
} from './manifests';
import { KubeObject } from '../../../src/core/manifests/kube-object';
import { Fields } from '../../../src/core/manifests/value';

const of =
  (type: string) =>
  (spec: Fields, ...others: KubeObject[]) => [resource(type, 'db', spec), ...others];

const cnpg = of('postgresql.cnpg.io/v1/Cluster');
const zalando = of('acid.zalan.do/v1/postgresql');
const crunchy = of('postgres-operator.crunchydata.com/v1/PostgresCluster');
const perconaMongo = of('psmdb.percona.com/v1/PerconaServerMongoDB');
const perconaMySql = of('ps.percona.com/v1/PerconaServerMySQL');
const mariaDb = of('k8s.mariadb.com/v1alpha1/MariaDB');
const eck = of('elasticsearch.k8s.elastic.co/v1/Elasticsearch');
const altinity = of('clickhouse.altinity.com/v1/ClickHouseInstallation');
const rabbit = of('rabbitmq.com/v1beta1/RabbitmqCluster');
const opstree = (kind: string) => of(`redis.redis.opstreelabs.in/v1beta2/${kind}`);

const SYNCHRONOUS = { method: 'any', number: 1 };
const CAREFUL = {
  instances: 3,
  primaryUpdateMethod: 'switchover',
  affinity: { podAntiAffinityType: 'required', topologyKey: ZONE },
  postgresql: { synchronous: SYNCHRONOUS },
};
const ANYWHERE = { antiAffinityTopologyKey: 'none' };
const BY_ZONE = { size: 3, affinity: { antiAffinityTopologyKey: ZONE } };
const CLAIM = { storage: { volumeClaimTemplate: { spec: {} } } };
const IN_CLUSTER = { labels: { 'strimzi.io/cluster': 'db' } };
const THREE_COPIES = { 'default.replication.factor': 3, 'min.insync.replicas': 2 };
const IN_ZONES = { template: { pod: spread(ZONE, { 'strimzi.io/pool-name': 'all' }) } };
const TEMPLATES = {
  defaults: { templates: { dataVolumeClaimTemplate: 'data' } },
  templates: { volumeClaimTemplates: [{ name: 'data', spec: {} }] },
};

/** Three members with a budget, which may share a node. */
const CROWDED = 'pauses stops serves serves serves';
const ON_NODES = 'serves stops serves serves serves';
const UNGUARDED = 'pauses stops pauses serves serves';

function strimzi(kafka: Fields, pool: Fields, ...others: KubeObject[]): KubeObject[] {
  return [
    resource('kafka.strimzi.io/v1/Kafka', 'db', { kafka: { config: THREE_COPIES, ...kafka } }),
    resource(
      'kafka.strimzi.io/v1/KafkaNodePool',
      'all',
      { replicas: 3, roles: ['broker', 'controller'], storage: { type: 'persistent-claim' }, ...pool },
      IN_CLUSTER,
    ),
    ...others,
  ];
}

const NO_EVICTION = { template: { podDisruptionBudget: { maxUnavailable: 0 } } };

export const OPERATOR_CASES: [situation: string, verdicts: string, objects: KubeObject[]][] = [
  ['CloudNativePG with one instance', 'pauses stops blocked pauses loses', cnpg({ instances: 1 })],
  ['CloudNativePG with one instance and no budget', SINGLE, cnpg({ instances: 1, enablePDB: false })],
  ['CloudNativePG by default', 'loses loses serves pauses loses', cnpg({ instances: 3 })],
  [
    'CloudNativePG with a synchronous standby',
    'loses loses serves pauses serves',
    cnpg({ instances: 3, postgresql: { synchronous: SYNCHRONOUS } }),
  ],
  [
    'CloudNativePG with a failover quorum',
    'pauses stops serves pauses serves',
    cnpg({ instances: 3, postgresql: { synchronous: { ...SYNCHRONOUS, failoverQuorum: true } } }),
  ],
  ['CloudNativePG in three zones', SERVES, cnpg(CAREFUL)],
  [
    'CloudNativePG with two synchronous instances',
    'pauses stops pauses pauses pauses',
    cnpg({ ...CAREFUL, instances: 2 }),
  ],
  [
    'CloudNativePG behind one pooler',
    'pauses pauses pauses serves serves',
    cnpg(CAREFUL, resource('postgresql.cnpg.io/v1/Pooler', 'pool', { cluster: { name: 'db' } })),
  ],
  ['Zalando with one instance', SINGLE, zalando({ numberOfInstances: 1 })],
  ['Zalando by default', LAST_WRITES, zalando({ numberOfInstances: 2 })],
  ['Zalando in synchronous mode', CROWDED, zalando({ numberOfInstances: 3, patroni: { synchronous_mode: true } })],
  ['Crunchy with two instances', LAST_WRITES, crunchy({ instances: [{ name: 'a', replicas: 2 }] })],
  [
    'Percona PostgreSQL in synchronous mode in three zones',
    SERVES,
    of('pgv2.percona.com/v2/PerconaPGCluster')({
      instances: [{ name: 'a', replicas: 3, ...apart(ZONE, { 'postgres-operator.crunchydata.com/data': 'postgres' }) }],
      patroni: { dynamicConfiguration: { synchronous_mode: true } },
    }),
  ],
  ['Percona MongoDB by default', ON_NODES, perconaMongo({ replsets: [{ name: 'rs0', size: 3 }] })],
  ['Percona MongoDB in three zones', SERVES, perconaMongo({ replsets: [{ name: 'rs0', ...BY_ZONE }] })],
  [
    'Percona MongoDB with a spread constraint without a selector',
    SERVES,
    perconaMongo({
      replsets: [
        {
          name: 'rs0',
          size: 3,
          topologySpreadConstraints: [{ topologyKey: ZONE, maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule' }],
        },
      ],
    }),
  ],
  [
    'Percona MongoDB with an arbiter, for which the operator sets a majority',
    'pauses stops pauses pauses pauses',
    perconaMongo({
      replsets: [{ name: 'rs0', size: 2, arbiter: { enabled: true } }],
    }),
  ],
  [
    'Percona MongoDB with a write concern of 1',
    LAST_WRITES,
    perconaMongo({ replsets: [{ name: 'rs0', ...BY_ZONE }], defaultRWConcern: { writeConcern: '1' } }),
  ],
  [
    'Percona MongoDB with its config servers in any zone',
    ON_NODES,
    perconaMongo({
      replsets: [{ name: 'rs0', ...BY_ZONE }],
      sharding: { enabled: true, configsvrReplSet: { size: 3 }, mongos: BY_ZONE },
    }),
  ],
  [
    'Percona XtraDB Cluster',
    ON_NODES,
    of('pxc.percona.com/v1/PerconaXtraDBCluster')({ pxc: { size: 3 }, haproxy: { enabled: true, size: 2 } }),
  ],
  ['Percona MySQL with asynchronous replicas', LAST_WRITES, perconaMySql({ mysql: { clusterType: 'async', size: 3 } })],
  ['Percona MySQL by default', ON_NODES, perconaMySql({ mysql: { size: 3 } })],
  [
    'Percona MySQL on one node, without a budget and a recovery',
    'stops stops stops serves serves',
    perconaMySql({ mysql: { size: 3, affinity: ANYWHERE } }),
  ],
  [
    'Percona MySQL on one node, with a budget and a recovery',
    CROWDED,
    perconaMySql({
      mysql: { size: 3, affinity: ANYWHERE, autoRecovery: true, podDisruptionBudget: { maxUnavailable: 1 } },
    }),
  ],
  [
    'Percona MySQL with proxies on one node',
    'pauses stops pauses serves serves',
    perconaMySql({ mysql: { size: 3 }, proxy: { haproxy: { enabled: true, size: 3 } } }),
  ],
  [
    'InnoDB Cluster with one router',
    UNGUARDED,
    of('mysql.oracle.com/v2/InnoDBCluster')({ instances: 3, router: { instances: 1 } }),
  ],
  ['MariaDB alone', SINGLE, mariaDb({})],
  [
    'MariaDB Galera',
    ON_NODES,
    mariaDb({ replicas: 3, galera: { enabled: true }, affinity: { antiAffinityEnabled: true } }),
  ],
  [
    'MariaDB with semi-synchronous replicas',
    'loses loses serves serves serves',
    mariaDb({ replicas: 3, replication: { enabled: true } }),
  ],
  ['MongoDB Community', UNGUARDED, of('mongodbcommunity.mongodb.com/v1/MongoDBCommunity')({ members: 3 })],
  ['Opstree Redis without storage', EPHEMERAL, opstree('Redis')({})],
  [
    'Opstree Redis with Sentinels',
    'loses loses pauses serves loses',
    opstree('RedisReplication')({ clusterSize: 3, sentinel: { size: 3 }, ...CLAIM }),
  ],
  ['Opstree Redis Cluster', 'loses loses pauses pauses loses', opstree('RedisCluster')({ clusterSize: 3, ...CLAIM })],
  ['Spotahome Redis', LAST_WRITES, of('databases.spotahome.com/v1/RedisFailover')({})],
  [
    'the Valkey operator',
    LAST_WRITES,
    of('valkey.io/v1alpha1/ValkeyCluster')({ shards: 3, replicas: 1, persistence: { size: '1Gi' } }),
  ],
  [
    'cass-operator',
    'unknown stops unknown unknown unknown',
    of('cassandra.datastax.com/v1beta1/CassandraDatacenter')({ size: 3 }),
  ],
  [
    'K8ssandra with racks in zones',
    'unknown unknown unknown unknown unknown',
    of('k8ssandra.io/v1alpha1/K8ssandraCluster')({
      cassandra: {
        datacenters: [
          {
            metadata: { name: 'dc' },
            size: 6,
            racks: ['a', 'b', 'c'].map((name) => ({ name, nodeAffinityLabels: { [ZONE]: name } })),
          },
        ],
      },
    }),
  ],
  [
    'ScyllaDB with one member',
    SINGLE,
    of('scylla.scylladb.com/v1/ScyllaCluster')({ datacenter: { name: 'dc', racks: [{ name: 'a', members: 1 }] } }),
  ],
  ['ECK by default', CROWDED, eck({ nodeSets: [{ name: 'all', count: 3 }] })],
  ['ECK with zone awareness', SERVES, eck({ nodeSets: [{ name: 'all', count: 3, zoneAwareness: {} }] })],
  [
    'ECK with one master',
    'pauses stops blocked pauses loses',
    eck({
      nodeSets: [
        { name: 'master', count: 1, config: { node: { roles: ['master'] } } },
        { name: 'data', count: 2, config: { 'node.roles': ['data'] } },
      ],
    }),
  ],
  [
    'OpenSearch by default',
    UNGUARDED,
    of('opensearch.org/v1/OpenSearchCluster')({
      nodePools: [{ component: 'all', replicas: 3, roles: ['cluster_manager', 'data'] }],
    }),
  ],
  [
    'OpenSearch with a budget',
    CROWDED,
    of('opensearch.opster.io/v1/OpenSearchCluster')({
      nodePools: [
        { component: 'all', replicas: 3, roles: ['master', 'data'], pdb: { enable: true, maxUnavailable: 1 } },
      ],
    }),
  ],
  ['Altinity without a claim', EPHEMERAL, altinity({})],
  [
    'Altinity with shards only',
    SINGLE,
    altinity({ ...TEMPLATES, configuration: { clusters: [{ name: 'a', layout: { shardsCount: 2 } }] } }),
  ],
  [
    'Altinity with replicas on different nodes',
    'unknown stops unknown unknown unknown',
    altinity({
      configuration: {
        clusters: [{ name: 'a', layout: { shardsCount: 2, replicasCount: 3 }, templates: { podTemplate: 'apart' } }],
      },
      defaults: TEMPLATES.defaults,
      templates: {
        ...TEMPLATES.templates,
        podTemplates: [{ name: 'apart', podDistribution: [{ type: 'ShardAntiAffinity' }] }],
      },
    }),
  ],
  [
    'Altinity Keeper',
    CROWDED,
    of('clickhouse-keeper.altinity.com/v1/ClickHouseKeeperInstallation')({
      ...TEMPLATES,
      configuration: { clusters: [{ name: 'a', layout: { replicasCount: 3 } }] },
    }),
  ],
  ['Strimzi by default', UNGUARDED, strimzi({}, {})],
  ['Strimzi in three zones', SERVES, strimzi({}, IN_ZONES)],
  [
    'Strimzi with ephemeral storage',
    'loses loses loses serves serves',
    strimzi({}, { storage: { type: 'jbod', volumes: [{ id: 0, type: 'ephemeral' }] } }),
  ],
  [
    'Strimzi with a topic of one copy',
    SINGLE,
    strimzi({}, IN_ZONES, resource('kafka.strimzi.io/v1/KafkaTopic', 'logs', { replicas: 1 }, IN_CLUSTER)),
  ],
  ['Strimzi with a budget for the Drain Cleaner', 'pauses stops blocked serves serves', strimzi(NO_EVICTION, {})],
  [
    'Strimzi with the Drain Cleaner',
    CROWDED,
    strimzi(NO_EVICTION, {}, deployment('cleaner', 'quay.io/strimzi/drain-cleaner:1')),
  ],
  [
    'Confluent Kafka',
    ON_NODES,
    of('platform.confluent.io/v1beta1/Kafka')({
      replicas: 3,
      oneReplicaPerNode: true,
      configOverrides: { server: ['default.replication.factor=3', 'min.insync.replicas=2'] },
    }),
  ],
  [
    'Confluent ZooKeeper',
    ON_NODES,
    of('platform.confluent.io/v1beta1/Zookeeper')({ replicas: 3, podTemplate: apart(NODE, { app: 'db' }) }),
  ],
  ['RabbitMQ by default', SINGLE, rabbit({ replicas: 3 })],
  [
    'RabbitMQ with quorum queues and a budget',
    CROWDED,
    rabbit(
      {
        replicas: 3,
        rabbitmq: { additionalConfig: 'default_queue_type = quorum' },
        override: { statefulSet: { spec: { template: { metadata: { labels: { app: 'db' } } } } } },
      },
      budget('db'),
    ),
  ],
  ['Pravega ZooKeeper', CROWDED, of('zookeeper.pravega.io/v1beta1/ZookeeperCluster')({})],
  [
    'the etcd operator',
    'pauses stops pauses pauses serves',
    of('operator.etcd.io/v1alpha1/EtcdCluster')({ size: 3, storageSpec: {} }),
  ],
];
