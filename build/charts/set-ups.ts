// The charts and examples of docs/reference/what-charts-survive.md.
import { Chart, Example } from './source';

export interface SetUp {
  /** The manifests are in `<id>.yaml`, and a chart's manifests with the values of `mend` in `<id>.mended.yaml`. */
  readonly id: string;
  readonly title: string;
  readonly source: Chart | Example;
  /** Values of the chart that differ from its defaults, as `path=value`. */
  readonly values?: string[];
  /** Sentences that the reader needs to read the verdicts fairly. */
  readonly note?: string;
  /**
   * Values that improve a verdict, as `path=value`. For an example the path starts with the object, as `Kind` or
   * `Kind/name`.
   */
  readonly mend?: string[];
}

const chart =
  (repository: string) =>
  (name: string, version: string): Chart => ({ name, version, repository });
const example = (project: string, ref: string, ...paths: string[]): Example => ({ project, ref, paths });

const bitnami = chart('oci://registry-1.docker.io/bitnamicharts');
const percona = chart('https://percona.github.io/percona-helm-charts');
const elastic = chart('https://helm.elastic.co');

const ZONE = 'topology.kubernetes.io/zone';
const CRUNCHY = 'postgres-operator.crunchydata.com';

/** Constraints that require an even spread over zones of the pods with a label. */
function zoneSpread(value: string, label: string): object[] {
  return [
    {
      maxSkew: 1,
      topologyKey: ZONE,
      whenUnsatisfiable: 'DoNotSchedule',
      labelSelector: { matchLabels: { [label]: value } },
    },
  ];
}

function overZones(path: string, value: string, label = 'app.kubernetes.io/name'): string {
  return `${path}=${JSON.stringify(zoneSpread(value, label))}`;
}

export const SET_UPS: Record<string, SetUp[]> = {
  'PostgreSQL': [
    {
      id: 'bitnami-postgresql',
      title: 'Bitnami PostgreSQL',
      source: bitnami('postgresql', '16.7.27'),
      note: 'For failover, Bitnami has the chart `postgresql-ha`.',
    },
    {
      id: 'bitnami-postgresql-ha',
      title: 'Bitnami PostgreSQL HA',
      source: bitnami('postgresql-ha', '16.3.2'),
      note: 'The value `postgresql.syncReplication` makes writes wait for all standbys, so they pause when one is down; the variable below waits for one.',
      mend: [
        'postgresql.extraEnvVars=[{"name":"POSTGRESQL_NUM_SYNCHRONOUS_REPLICAS","value":"1"}]',
        'pgpool.replicaCount=2',
        ...['postgresql', 'pgpool'].map((part) =>
          overZones(`${part}.topologySpreadConstraints`, part, 'app.kubernetes.io/component'),
        ),
      ],
    },
    {
      id: 'cloudnative-pg',
      title: 'CloudNativePG cluster chart',
      source: chart('https://cloudnative-pg.github.io/charts')('cluster', '0.8.1'),
      mend: [
        'cluster.affinity.podAntiAffinityType=required',
        'cluster.postgresql.synchronous.method=any',
        'cluster.postgresql.synchronous.number=1',
      ],
    },
    {
      id: 'crunchy',
      title: 'Crunchy Postgres, high availability example',
      source: example(
        'CrunchyData/postgres-operator-examples',
        'bf03957',
        'kustomize/high-availability/ha-postgres.yaml',
      ),
      mend: [
        'PostgresCluster.spec.patroni.dynamicConfiguration.synchronous_mode=true',
        overZones('PostgresCluster.spec.instances.0.topologySpreadConstraints', 'pgha1', `${CRUNCHY}/instance-set`),
        overZones('PostgresCluster.spec.proxy.pgBouncer.topologySpreadConstraints', 'pgbouncer', `${CRUNCHY}/role`),
      ],
    },
    {
      id: 'percona-postgresql',
      title: 'Percona PostgreSQL',
      source: percona('pg-db', '3.0.0'),
      mend: [
        'patroni.dynamicConfiguration.synchronous_mode=true',
        `instances=${JSON.stringify([
          {
            name: 'instance1',
            replicas: 3,
            dataVolumeClaimSpec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '5Gi' } } },
            topologySpreadConstraints: zoneSpread('instance1', `${CRUNCHY}/instance-set`),
          },
        ])}`,
        overZones('proxy.pgBouncer.topologySpreadConstraints', 'pgbouncer', `${CRUNCHY}/role`),
      ],
    },
    {
      id: 'zalando',
      title: 'Zalando Postgres operator, minimal example',
      source: example('zalando/postgres-operator', 'v2.0.1', 'manifests/minimal-postgres-manifest.yaml'),
      note: 'Anti-affinity is a setting of the operator, `enable_pod_antiaffinity`, which is off by default.',
      mend: ['postgresql.spec.patroni.synchronous_mode=true'],
    },
  ],
  'MySQL and MariaDB': [
    {
      id: 'bitnami-mysql',
      title: 'Bitnami MySQL with replication',
      source: bitnami('mysql', '14.0.3'),
      values: ['architecture=replication'],
    },
    {
      id: 'bitnami-mariadb',
      title: 'Bitnami MariaDB',
      source: bitnami('mariadb', '22.0.0'),
      note: 'For failover, Bitnami has the chart `mariadb-galera`.',
    },
    {
      id: 'bitnami-mariadb-galera',
      title: 'Bitnami MariaDB Galera',
      source: bitnami('mariadb-galera', '16.0.1'),
      mend: ['podAntiAffinityPreset=hard', overZones('topologySpreadConstraints', 'mariadb-galera')],
    },
    {
      id: 'mariadb-operator',
      title: 'MariaDB operator, Galera example',
      source: example('mariadb-operator/mariadb-operator', '26.6.0', 'examples/manifests/mariadb_galera.yaml'),
      mend: [
        'MariaDB.spec.affinity.antiAffinityEnabled=true',
        overZones('MariaDB.spec.topologySpreadConstraints', 'mariadb-galera', 'app.kubernetes.io/instance'),
      ],
    },
    {
      id: 'mysql-innodbcluster',
      title: 'MySQL InnoDB Cluster',
      source: chart('https://mysql.github.io/mysql-operator')('mysql-innodbcluster', '2.2.2'),
      values: ['credentials.root.password=example', 'tls.useSelfSigned=true'],
      mend: [
        'routerInstances=2',
        overZones('podSpec.topologySpreadConstraints', 'mysqld', 'component'),
        overZones('router.podSpec.topologySpreadConstraints', 'mysqlrouter', 'component'),
      ],
    },
    {
      id: 'percona-xtradb',
      title: 'Percona XtraDB Cluster',
      source: percona('pxc-db', '1.20.0'),
      mend: [`pxc.affinity.antiAffinityTopologyKey=${ZONE}`, `haproxy.affinity.antiAffinityTopologyKey=${ZONE}`],
    },
  ],
  'Redis and Valkey': [
    {
      id: 'bitnami-redis',
      title: 'Bitnami Redis',
      source: bitnami('redis', '22.0.7'),
      note: 'The value `sentinel.enabled` adds automatic failover; see the next set-up.',
    },
    {
      id: 'bitnami-redis-sentinel',
      title: 'Bitnami Redis with Sentinel',
      source: bitnami('redis', '22.0.7'),
      values: ['sentinel.enabled=true'],
      note: 'Sentinel shortens an outage to a failover. Redis replicates asynchronously, so a failover can lose the last writes.',
    },
    { id: 'bitnami-redis-cluster', title: 'Bitnami Redis Cluster', source: bitnami('redis-cluster', '13.0.4') },
    {
      id: 'redis-ha',
      title: 'DandyDeveloper redis-ha',
      source: chart('https://dandydeveloper.github.io/charts')('redis-ha', '4.39.0'),
    },
    {
      id: 'opstree-redis-cluster',
      title: 'Opstree Redis operator, cluster example',
      source: example('OT-CONTAINER-KIT/redis-operator', 'v0.26.0', 'example/v1beta2/redis-cluster.yaml'),
    },
    {
      id: 'valkey',
      title: 'Valkey',
      source: chart('https://valkey.io/valkey-helm')('valkey', '0.11.0'),
      mend: [
        'dataStorage.enabled=true',
        'dataStorage.requestedSize=8Gi',
        'deploymentStrategy=Recreate',
        'valkeyConfig=appendonly yes',
      ],
    },
  ],
  'MongoDB': [
    {
      id: 'bitnami-mongodb',
      title: 'Bitnami MongoDB replica set',
      source: bitnami('mongodb', '16.5.45'),
      values: ['architecture=replicaset'],
      mend: ['replicaCount=3', 'arbiter.enabled=false', 'podAntiAffinityPreset=hard', `topologyKey=${ZONE}`],
    },
    {
      id: 'mongodb-community',
      title: 'MongoDB Community operator, example',
      source: example(
        'mongodb/mongodb-kubernetes-operator',
        'v0.13.0',
        'config/samples/mongodb.com_v1_mongodbcommunity_cr.yaml',
      ),
      mend: [
        overZones(
          'MongoDBCommunity.spec.statefulSet.spec.template.spec.topologySpreadConstraints',
          'example-mongodb-svc',
          'app',
        ),
      ],
    },
    {
      id: 'percona-mongodb',
      title: 'Percona Server for MongoDB',
      source: percona('psmdb-db', '1.22.2'),
      mend: [
        ...['replsets.rs0', 'sharding.configrs', 'sharding.mongos'].map(
          (part) => `${part}.affinity.antiAffinityTopologyKey=${ZONE}`,
        ),
      ],
    },
  ],
  'Cassandra': [
    {
      id: 'bitnami-cassandra',
      title: 'Bitnami Cassandra with three nodes',
      source: bitnami('cassandra', '12.3.11'),
      values: ['replicaCount=3'],
      mend: ['podAntiAffinityPreset=hard', overZones('topologySpreadConstraints', 'cassandra')],
    },
    {
      id: 'cass-operator',
      title: 'K8ssandra cass-operator, example with three nodes',
      source: example(
        'k8ssandra/cass-operator',
        'v1.32.0',
        'config/samples/example-cassdc-three-nodes-single-rack.yaml',
      ),
      mend: [
        `CassandraDatacenter.spec.racks=${JSON.stringify([1, 2, 3].map((n) => ({ name: `rack${n}`, nodeAffinityLabels: { [ZONE]: `zone-${n}` } })))}`,
      ],
    },
  ],
  'Elasticsearch and OpenSearch': [
    {
      id: 'elasticsearch',
      title: "Elastic's Elasticsearch chart",
      source: elastic('elasticsearch', '8.5.1'),
      mend: [`antiAffinityTopologyKey=${ZONE}`],
    },
    {
      id: 'eck',
      title: 'Elastic Cloud on Kubernetes, example',
      source: example('elastic/cloud-on-k8s', 'v3.5.0', 'config/samples/elasticsearch/elasticsearch.yaml'),
      mend: [
        overZones(
          'Elasticsearch.spec.nodeSets.0.podTemplate.spec.topologySpreadConstraints',
          'elasticsearch-sample',
          'elasticsearch.k8s.elastic.co/cluster-name',
        ),
      ],
    },
    {
      id: 'opensearch',
      title: 'OpenSearch',
      source: chart('https://opensearch-project.github.io/helm-charts')('opensearch', '3.6.0'),
      mend: ['antiAffinity=hard', `antiAffinityTopologyKey=${ZONE}`],
    },
    {
      id: 'opensearch-operator',
      title: 'OpenSearch operator, cluster chart',
      source: chart('https://opensearch-project.github.io/opensearch-k8s-operator')('opensearch-cluster', '3.3.0'),
      mend: [
        `cluster.nodePools=${JSON.stringify([
          {
            component: 'masters',
            replicas: 3,
            diskSize: '30Gi',
            roles: ['master', 'data'],
            topologySpreadConstraints: zoneSpread('masters', 'opensearch.org/opensearch-nodepool'),
          },
        ])}`,
      ],
    },
  ],
  'ClickHouse': [
    {
      id: 'bitnami-clickhouse',
      title: 'Bitnami ClickHouse',
      source: bitnami('clickhouse', '9.4.4'),
      mend: [
        'distributeReplicasByZone=true',
        'podAntiAffinityPreset=hard',
        overZones('keeper.topologySpreadConstraints', 'keeper', 'app.kubernetes.io/component'),
      ],
    },
    {
      id: 'altinity',
      title: 'Altinity operator, replication example',
      source: example(
        'Altinity/clickhouse-operator',
        'release-0.25.6',
        'docs/chi-examples/04-replication-zookeeper-05-simple-PV.yaml',
      ),
    },
  ],
  'Kafka, RabbitMQ and NATS': [
    {
      id: 'bitnami-kafka',
      title: 'Bitnami Kafka',
      source: bitnami('kafka', '32.4.3'),
      mend: [
        'overrideConfiguration={"default.replication.factor":3,"min.insync.replicas":2}',
        'controller.podAntiAffinityPreset=hard',
        overZones('controller.topologySpreadConstraints', 'kafka'),
      ],
    },
    {
      id: 'strimzi',
      title: 'Strimzi, persistent example',
      source: example('strimzi/strimzi-kafka-operator', '1.2.0', 'examples/kafka/kafka-persistent.yaml'),
      mend: ['controller', 'broker'].map((pool) =>
        overZones(`KafkaNodePool/${pool}.spec.template.pod.topologySpreadConstraints`, pool, 'strimzi.io/pool-name'),
      ),
    },
    {
      id: 'bitnami-rabbitmq',
      title: 'Bitnami RabbitMQ with three nodes',
      source: bitnami('rabbitmq', '16.0.14'),
      values: ['replicaCount=3'],
      mend: [
        'podAntiAffinityPreset=hard',
        'extraConfiguration=default_queue_type = quorum',
        overZones('topologySpreadConstraints', 'rabbitmq'),
      ],
    },
    {
      id: 'rabbitmq-operator',
      title: 'RabbitMQ cluster operator, production example',
      source: example(
        'rabbitmq/cluster-operator',
        'v2.22.3',
        'docs/examples/production-ready/rabbitmq.yaml',
        'docs/examples/production-ready/pod-disruption-budget.yaml',
      ),
      note: 'The example is meant for quorum queues, which clients declare. The verdicts are for queues that are declared without a type.',
      mend: [
        'RabbitmqCluster.spec.rabbitmq.additionalConfig="cluster_partition_handling = pause_minority\\ndefault_queue_type = quorum"',
      ],
    },
    {
      id: 'nats',
      title: 'NATS cluster with JetStream',
      source: chart('https://nats-io.github.io/k8s/helm/charts')('nats', '2.14.2'),
      values: ['config.cluster.enabled=true', 'config.jetstream.enabled=true'],
      note: 'Clients choose the replicas of each stream. The verdicts are for the default, one replica.',
    },
  ],
  'etcd and ZooKeeper': [
    {
      id: 'bitnami-etcd',
      title: 'Bitnami etcd with three members',
      source: bitnami('etcd', '12.0.18'),
      values: ['replicaCount=3'],
      mend: ['podAntiAffinityPreset=hard', overZones('topologySpreadConstraints', 'etcd')],
    },
    {
      id: 'bitnami-zookeeper',
      title: 'Bitnami ZooKeeper with three servers',
      source: bitnami('zookeeper', '13.8.7'),
      values: ['replicaCount=3'],
      mend: ['podAntiAffinityPreset=hard', overZones('topologySpreadConstraints', 'zookeeper')],
    },
  ],
};
