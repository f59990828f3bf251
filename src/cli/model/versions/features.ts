/*
 * The versions that have each setting on which a verdict rests, and each command and option of the advice. A test fails
 * for one that is missing here.
 */

import { github, SystemFeatures } from '../../../support/versions/feature';
import {
  rabbitmq,
  RABBITMQ_DEFAULT_TYPE,
  RABBITMQ_IMPORTED_TYPE,
  RABBITMQ_MIRRORING,
} from '../../../systems/others/rabbitmq/versions';

const cloudNativePg = (version: string) => ({
  program: 'CloudNativePG',
  since: version,
  source: github(`cloudnative-pg/cloudnative-pg/blob/v${version}.0/api/v1/cluster_types.go`),
});
const altinity = (version: string) => ({
  program: "Altinity's operator",
  since: version,
  source: github(`Altinity/clickhouse-operator/tree/${version}.0/pkg/apis/clickhouse.altinity.com/v1`),
});
const mariadbOperator = (version: string, tag = `v${version}`) => ({
  program: 'mariadb-operator',
  since: version,
  source: github(`mariadb-operator/mariadb-operator/tree/${tag}/api/v1alpha1`),
});
const VAULT_CHANGELOG = github('hashicorp/vault/blob/v1.13.0/CHANGELOG.md');

/** https://docs.confluent.io/platform/current/installation/versions-interoperability.html */
function kafkaOfConfluent(version = ''): string | undefined {
  const [major, minor] = version.split('.').map(Number);
  if (!(major >= 5) || minor === undefined) return undefined;
  if (major === 6) return `2.${6 + minor}`;
  return `${major === 5 ? 2 : major - 4}.${minor}`;
}

/** By the engine of the system's definition. */
export const SYSTEM_FEATURES: Readonly<Record<string, SystemFeatures>> = {
  'cassandra': {
    title: 'Cassandra',
    features: [
      {
        name: 'write_consistency_levels_disallowed',
        since: '4.1',
        source: 'https://cassandra.apache.org/_/blog/Apache-Cassandra-4.1-Features-Guardrails-Framework.html',
      },
      {
        name: 'nodeAffinityLabels',
        program: 'cass-operator',
        since: '1.6',
        source: github('k8ssandra/cass-operator/tree/v1.6.0/operator/pkg/apis/cassandra/v1beta1'),
      },
    ],
    inAllVersions: 'ALTER KEYSPACE QUORUM system_auth UN seeds dc datacenter rack',
  },
  'clickhouse': {
    title: 'ClickHouse',
    features: [
      {
        name: 'DETACH TABLE, ATTACH TABLE ... AS REPLICATED, SYSTEM RESTORE REPLICA',
        since: '24.12',
        instead:
          'stop its writers, create a ReplicatedMergeTree table with the same columns and keys, fill that with ALTER TABLE ... ATTACH PARTITION ... FROM, and swap the names',
        source: github('ClickHouse/ClickHouse/pull/65401'),
      },
      {
        name: 'BACKUP and RESTORE',
        since: '22.8',
        instead: 'clickhouse-backup',
        source: github('ClickHouse/ClickHouse/issues/50885'),
      },
      { name: 'podDistribution ShardAntiAffinity with topologyKey', ...altinity('0.16') },
      { name: 'podDistribution ShardAntiAffinity', ...altinity('0.8') },
    ],
    inAllVersions: 'ClickHouse MergeTree insert_quorum SYSTEM SYNC REPLICA shard.id',
  },
  'clickhouse-keeper': {
    title: 'ClickHouse Keeper',
    features: [
      {
        name: 'podDistribution ShardAntiAffinity',
        ...altinity('0.24'),
        source: github('Altinity/clickhouse-operator/tree/release-0.24.0/pkg/model/chk/normalizer'),
      },
    ],
    inAllVersions: 'raft_configuration',
  },
  'cockroachdb': {
    title: 'CockroachDB',
    features: [
      {
        name: 'BACKUP and RESTORE',
        since: '20.2',
        instead: 'cockroach dump',
        source: github('cockroachdb/cockroach/pull/51627'),
      },
      {
        name: 'SHOW ALL ZONE CONFIGURATIONS',
        since: '2.1',
        source: 'https://www.cockroachlabs.com/docs/v2.1/show-zone-configurations',
      },
    ],
    inAllVersions: '--join join num_replicas',
  },
  'consul': {
    title: 'Consul',
    features: [
      {
        name: 'consul operator raft list-peers',
        aliases: ['consul snapshot'],
        since: '0.8',
        source: github('hashicorp/consul/pull/2748'),
      },
    ],
    inAllVersions: 'retry_join -bootstrap -bootstrap-expect',
  },
  'elasticsearch': {
    title: 'Elasticsearch',
    forks: { opensearch: () => '7.10.2' },
    features: [
      {
        name: 'discovery.seed_hosts',
        aliases: ['cluster.initial_master_nodes'],
        since: '7.0',
        source: 'https://www.elastic.co/guide/en/elasticsearch/reference/7.0/breaking-changes-7.0.html',
      },
      {
        name: 'node.roles',
        since: '7.9',
        written: /^\s*node\.roles\b/m,
        source: github('elastic/elasticsearch/issues/66409'),
      },
      {
        name: 'node.master',
        aliases: ['node.data'],
        until: '8.0',
        written: /^\s*node\.(?:master|data)\b/m,
        source: github('elastic/elasticsearch/pull/71163'),
      },
      {
        name: 'discovery.zen.ping.unicast.hosts',
        until: '8.0',
        source: 'https://www.elastic.co/guide/en/elasticsearch/reference/8.0/migrating-8.0.html',
      },
    ],
    inAllVersions:
      'discovery.type cluster.routing.allocation.awareness.attributes cluster.hosts is.dedicated.node node.type',
  },
  'etcd': {
    title: 'etcd',
    features: [
      {
        name: '--learner',
        aliases: ['member promote'],
        since: '3.4',
        source: github('etcd-io/etcd/blob/main/CHANGELOG/CHANGELOG-3.4.md'),
      },
      {
        name: 'etcdutl',
        since: '3.5',
        instead: 'etcdctl',
        source: github('etcd-io/etcd/blob/main/CHANGELOG/CHANGELOG-3.5.md'),
      },
    ],
    inAllVersions: 'etcdctl --initial-cluster-state initial.cluster',
  },
  'kafka': {
    title: 'Kafka',
    forks: { 'confluent-platform': kafkaOfConfluent },
    features: [
      {
        name: 'kraft.version=1',
        aliases: ['kafka-features.sh upgrade --feature'],
        since: '4.1',
        source: 'https://kafka.apache.org/43/operations/kraft/#upgrade',
      },
      {
        name: 'kafka-metadata-quorum.sh add-controller',
        aliases: ['--no-initial-controllers', 'controller.quorum.bootstrap.servers'],
        since: '3.9',
        source: github('apache/kafka/blob/3.9.0/docs/ops.html'),
      },
      {
        name: 'process.roles',
        aliases: ['controller.quorum.voters'],
        since: '2.8',
        written: /^\s*process\.roles\b|^KAFKA_(?:CFG_)?PROCESS_ROLES$/m,
        source: github('apache/kafka/blob/2.8.0/core/src/main/scala/kafka/server/KafkaConfig.scala'),
      },
      {
        name: '--topic <topic>',
        since: '2.5',
        instead: '--zookeeper <address> --entity-type topics --entity-name <topic>',
        source: github('apache/kafka/blob/2.5.0/core/src/main/scala/kafka/admin/ConfigCommand.scala'),
      },
      {
        name: 'MirrorMaker 2',
        since: '2.4',
        instead: 'the MirrorMaker of Kafka 2.4 or later',
        source: github('apache/kafka/tree/2.4.0/connect/mirror'),
      },
      {
        name: '--entity-default',
        since: '1.1',
        source: github('apache/kafka/blob/1.1.0/core/src/main/scala/kafka/server/DynamicBrokerConfig.scala'),
      },
      {
        name: 'cruiseControl',
        aliases: ['replicasChange'],
        program: 'Strimzi',
        since: '0.41',
        source: github('strimzi/strimzi-kafka-operator/blob/0.41.0/CHANGELOG.md'),
      },
    ],
    inAllVersions: `
      default.replication.factor min.insync.replicas offsets.topic.replication.factor auto.create.topics.enable
      __consumer_offsets kafka-reassign-partitions.sh --verify kafka-configs.sh --alter --entity-type --add-config
      KafkaTopic`,
  },
  'minio': { title: 'MinIO', inAllVersions: 'storage.class.standard' },
  'mongodb': {
    title: 'MongoDB',
    features: [
      {
        name: 'setDefaultRWConcern',
        since: '4.4',
        source: 'https://www.mongodb.com/docs/v4.4/reference/command/setDefaultRWConcern/',
      },
      {
        name: 'featureCompatibilityVersion',
        since: '3.4',
        source: 'https://www.mongodb.com/docs/v4.4/reference/command/setFeatureCompatibilityVersion/',
      },
    ],
    inAllVersions: `
      --replSet replSet replSetName rs.initiate rs.add rs.remove SECONDARY configdb affinity.antiAffinityTopologyKey
      replica.set.name replica.set.mode sharding.mode initial.primary.host cfg.primary.host mongos.host`,
  },
  'mysql': {
    title: 'MySQL',
    features: [
      {
        name: 'group_replication_group_name',
        since: '5.7.17',
        written: /group[-_]replication[-_]group[-_]name/,
        source: 'https://dev.mysql.com/doc/relnotes/mysql/5.7/en/news-5-7-17.html',
      },
      { name: 'replication.semiSyncEnabled', ...mariadbOperator('25.10', '25.10.0') },
      { name: 'affinity.antiAffinityEnabled', ...mariadbOperator('0.0.28') },
      { name: 'galera.recovery.enabled', ...mariadbOperator('0.0.16') },
      {
        name: 'pxc.autoRecovery',
        program: "Percona's operator",
        since: '1.7',
        source: github('percona/percona-xtradb-cluster-operator/blob/v1.7.0/pkg/apis/pxc/v1/pxc_types.go'),
      },
      {
        name: 'mysql.autoRecovery',
        program: "Percona's operator",
        since: '0.6',
        source: github('percona/percona-server-mysql-operator/tree/v0.6.0/api/v1alpha1'),
      },
    ],
    inAllVersions: `
      InnoDB mysql.clusterType affinity.antiAffinityTopologyKey replication.mode master.host force.safetobootstrap`,
  },
  'nats': {
    title: 'NATS',
    features: [
      {
        name: 'nats stream edit <stream> --replicas 3',
        since: '2.7.3',
        source: github('nats-io/nats-server/blob/v2.7.3/server/jetstream_cluster.go'),
      },
      {
        name: 'JetStream',
        aliases: ['nats account backup'],
        since: '2.2',
        written: /\bjetstream["']?\s*[:={]|(?:^|\s)--?(?:js|jetstream)\b/,
        source: github('nats-io/nats-server/blob/v2.2.0/server/jetstream_api.go'),
      },
    ],
    inAllVersions: '',
  },
  'postgresql': {
    title: 'PostgreSQL',
    features: [
      {
        name: 'ANY 1 (*)',
        since: '10',
        instead: '*',
        written: /synchronous_standby_names\W+ANY\s+\d/i,
        source: 'https://www.postgresql.org/docs/release/10.0/',
      },
      {
        name: 'synchronous_node_count',
        program: 'Patroni',
        since: '2.0',
        source: github('patroni/patroni/blob/master/docs/releases.rst'),
      },
      {
        name: 'enable_pod_antiaffinity',
        aliases: ['pod_antiaffinity_topology_key'],
        program: "Zalando's operator",
        since: '1.2',
        source: github('zalando/postgres-operator/tree/v1.2.0/pkg/apis/acid.zalan.do/v1'),
      },
      { name: 'failoverQuorum', ...cloudNativePg('1.28') },
      { name: 'postgresql.synchronous', ...cloudNativePg('1.24') },
      { name: 'enablePDB', ...cloudNativePg('1.23') },
      { name: 'primaryUpdateMethod', ...cloudNativePg('1.15') },
    ],
    // Patroni had its synchronous modes before it supported Kubernetes, and CloudNativePG its affinity before its API group
    inAllVersions: `
      fsync synchronous_commit synchronous_standby_names pg_stat_replication pg_dumpall
      synchronous_mode synchronous_mode_strict patronictl --set bootstrap.dcs
      POSTGRESQL_NUM_SYNCHRONOUS_REPLICAS num.synchronous.replicas synchronous.commit.mode replication.mode node.type
      master.host primary.host affinity.podAntiAffinityType affinity.topologyKey`,
  },
  'pulsar': {
    title: 'Pulsar',
    features: [
      {
        name: 'bookieId',
        program: 'BookKeeper',
        since: '4.12',
        source: github('apache/bookkeeper/blob/release-4.12.0/conf/bk_server.conf'),
      },
    ],
    inAllVersions:
      'useHostNameAsBookieID advertisedAddress managedLedgerDefaultAckQuorum managedLedgerDefaultEnsembleSize',
  },
  'rabbitmq': {
    title: 'RabbitMQ',
    features: [
      RABBITMQ_DEFAULT_TYPE,
      RABBITMQ_IMPORTED_TYPE,
      RABBITMQ_MIRRORING,
      {
        name: 'quorum_queue.initial_cluster_size',
        since: '4.1',
        instead: 'quorum_cluster_size in advanced.config',
        written: /^\s*quorum_queue\.initial_cluster_size\s*=/m,
        source: rabbitmq('v4.1.0/deps/rabbit/priv/schema/rabbit.schema'),
      },
      { name: '--default-queue-type', since: '3.10.8', source: rabbitmq('main/release-notes/3.10.8.md') },
      { name: 'rabbitmq-queues grow', since: '3.8', source: rabbitmq('v3.8.0/docs/rabbitmq-queues.8') },
    ],
    inAllVersions: 'rabbitmqctl cluster_status force.boot override.statefulSet.spec.template.spec',
  },
  'redis': {
    title: 'Redis',
    forks: { valkey: () => '7.2', keydb: () => '5.0' },
    features: [
      { name: 'REPLICAOF', since: '5.0', instead: 'SLAVEOF', source: github('redis/redis/blob/5.0.0/src/server.c') },
      { name: 'replicaof', since: '5.0', instead: 'slaveof', source: github('redis/redis/blob/5.0.0/src/config.c') },
      {
        name: 'min-replicas-to-write',
        since: '5.0',
        written: /(?:^\s*|--)min-replicas-to-write\s/m,
        source: github('redis/redis/blob/5.0.0/src/config.c'),
      },
      {
        name: 'redis-cli --cluster',
        aliases: ['--cluster-slave', '--cluster-use-empty-masters'],
        since: '5.0',
        source: github('redis/redis/blob/5.0.0/src/redis-cli.c'),
      },
      {
        name: 'cluster-enabled',
        since: '3.0',
        written: /(?:^\s*|--)cluster-enabled\s/m,
        source: github('redis/redis/blob/3.0.0/src/config.c'),
      },
    ],
    inAllVersions: `
      CONFIG SET INFO DUMP RESTORE NO ONE appendonly save slaveof min-slaves-to-write aof_rewrite_in_progress
      aof_rewrite_scheduled aof_last_bgrewrite_status master_link_status master_repl_offset
      aof.enabled password replication.mode master.host primary.host cluster.replicas sentinel.quorum quorum`,
  },
  'redpanda': {
    title: 'Redpanda',
    features: [
      {
        name: 'empty_seed_starts_cluster',
        since: '22.3',
        source: github('redpanda-data/redpanda/blob/v22.3.1/src/v/config/node_config.cc'),
      },
      {
        name: '--set replication.factor',
        since: '22.3',
        source: github('redpanda-data/redpanda/tree/v22.3.1/src/v/kafka/server/handlers'),
      },
      {
        name: 'rpk cluster config set',
        since: '22.1',
        source: github('redpanda-data/redpanda/tree/v22.1.1/src/go/rpk/pkg/cli/cmd/cluster/config'),
      },
    ],
    inAllVersions: 'seed_servers default_topic_replications MirrorMaker',
  },
  'vault': {
    title: 'Vault',
    forks: { openbao: () => '1.14' },
    features: [
      {
        name: 'vault operator unseal -migrate',
        since: '1.5.1',
        source: 'https://developer.hashicorp.com/vault/docs/concepts/seal#seal-migration',
      },
      { name: 'retry_join', aliases: ['"raft"', 'Raft snapshot'], since: '1.4', source: VAULT_CHANGELOG },
      { name: 'auto-unseal', since: '1.0', source: VAULT_CHANGELOG },
      { name: 'vault operator migrate', since: '0.11.2', source: VAULT_CHANGELOG },
    ],
    inAllVersions: '',
  },
  'zookeeper': {
    title: 'ZooKeeper',
    features: [
      {
        name: 'reconfigEnabled',
        aliases: ['standaloneEnabled', 'reconfig -add'],
        since: '3.5.3',
        source: 'https://zookeeper.apache.org/doc/current/zookeeperReconfig.html',
      },
    ],
    inAllVersions: 'zoo.servers',
  },
};

/** Returns the version with which the features are compared: for a fork, that of the original. */
export function originalVersion(family: string, software: string, version?: string): string | undefined {
  if (software === family) return version;
  return Object.hasOwn(SYSTEM_FEATURES, family) ? SYSTEM_FEATURES[family].forks?.[software]?.(version) : undefined;
}
