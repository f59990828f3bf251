/*
 * The fields in which the custom resources of operators have the settings of their servers.
 * Source: the CRD of each operator.
 */

import { FieldPath } from '../../../core/changes/known-kind';
import { groupKindOf, KubeObject } from '../../../core/manifests/kube-object';
import { at, asMaps, scalarText } from '../../../core/manifests/value';
import { readFieldSources, SettingSource } from '../../../support/model/read/setting-sources';

/** Paths are below `spec`, and separated by white space. `*` stands for each item of a list. */
interface OperatorFields {
  readonly engine: string;
  /** The fields with the server's configuration: a map, a list of lines, or the text of a file. */
  readonly config?: string;
  /** The fields with variables, or with options of the JVM. */
  readonly process?: string;
  /** The fields that are one setting each. */
  readonly single?: string;
}

const STRIMZI_NODE = {
  process: 'jvmOptions template.kafkaContainer.env',
  single: 'template.pod.securityContext.runAsUser',
};
const CONFLUENT: OperatorFields = {
  engine: 'kafka',
  config: 'configOverrides.server',
  process: 'configOverrides.jvm podTemplate.envVars',
  single: 'authorization podTemplate.podSecurityContext.runAsUser',
};
const CRUNCHY: OperatorFields = { engine: 'postgresql', config: 'patroni.dynamicConfiguration config.parameters' };
const OPENSEARCH: OperatorFields = {
  engine: 'elasticsearch',
  config: 'general.additionalConfig nodePools.*.additionalConfig',
};
const OPSTREE: OperatorFields = { engine: 'redis', config: 'redisConfig.dynamicConfig' };

export const OPERATOR_FIELDS: Readonly<Record<string, OperatorFields>> = {
  'acid.zalan.do/postgresql': { engine: 'postgresql', config: 'postgresql.parameters' },
  'cassandra.datastax.com/CassandraDatacenter': { engine: 'cassandra', config: 'config' },
  'clickhouse-keeper.altinity.com/ClickHouseKeeperInstallation': {
    engine: 'clickhouse-keeper',
    config: 'configuration.settings',
  },
  'clickhouse.altinity.com/ClickHouseInstallation': {
    engine: 'clickhouse',
    config: 'configuration.settings configuration.files',
  },
  'databases.spotahome.com/RedisFailover': { engine: 'redis', config: 'redis.customConfig' },
  'elasticsearch.k8s.elastic.co/Elasticsearch': { engine: 'elasticsearch', config: 'nodeSets.*.config' },
  'k8s.mariadb.com/MariaDB': { engine: 'mysql', config: 'myCnf', process: 'env' },
  'k8ssandra.io/K8ssandraCluster': {
    engine: 'cassandra',
    config: 'cassandra.config cassandra.datacenters.*.config',
    single: 'cassandra.podSecurityContext.runAsUser cassandra.datacenters.*.podSecurityContext.runAsUser',
  },
  'kafka.strimzi.io/Kafka': {
    engine: 'kafka',
    config: 'kafka.config',
    process: 'kafka.jvmOptions kafka.template.kafkaContainer.env',
    single: 'kafka.authorization kafka.rack kafka.tieredStorage kafka.template.pod.securityContext.runAsUser',
  },
  'kafka.strimzi.io/KafkaNodePool': { engine: 'kafka', ...STRIMZI_NODE },
  'mongodbcommunity.mongodb.com/MongoDBCommunity': { engine: 'mongodb', config: 'additionalMongodConfig' },
  'mysql.oracle.com/InnoDBCluster': { engine: 'mysql', config: 'mycnf' },
  'opensearch.opster.io/OpenSearchCluster': OPENSEARCH,
  'opensearch.org/OpenSearchCluster': OPENSEARCH,
  'pgv2.percona.com/PerconaPGCluster': CRUNCHY,
  'platform.confluent.io/Kafka': CONFLUENT,
  'platform.confluent.io/KRaftController': CONFLUENT,
  'postgres-operator.crunchydata.com/PostgresCluster': CRUNCHY,
  'postgresql.cnpg.io/Cluster': {
    engine: 'postgresql',
    config: 'postgresql.parameters',
    process: 'env',
    single: `
      envFrom postgresql.shared_preload_libraries postgresql.pg_hba podSecurityContext.runAsUser securityContext.runAsUser`,
  },
  'ps.percona.com/PerconaServerMySQL': { engine: 'mysql', config: 'mysql.configuration' },
  'psmdb.percona.com/PerconaServerMongoDB': { engine: 'mongodb', config: 'replsets.*.configuration' },
  'pxc.percona.com/PerconaXtraDBCluster': { engine: 'mysql', config: 'pxc.configuration' },
  'rabbitmq.com/RabbitmqCluster': { engine: 'rabbitmq', config: 'rabbitmq.additionalConfig' },
  'redis.redis.opstreelabs.in/Redis': OPSTREE,
  'redis.redis.opstreelabs.in/RedisCluster': OPSTREE,
  'redis.redis.opstreelabs.in/RedisReplication': OPSTREE,
  'valkey.io/ValkeyCluster': { engine: 'redis', config: 'config' },
  'zookeeper.pravega.io/ZookeeperCluster': { engine: 'zookeeper', config: 'config' },
};

/** A field of a custom resource with settings. It may be absent. */
export interface SettingsField {
  readonly engine: string;
  readonly type: 'config' | 'process' | 'single';
  readonly path: FieldPath;
  readonly sources: readonly SettingSource[];
}

export function readSettingsFields(resource: KubeObject): SettingsField[] {
  const kind = groupKindOf(resource);
  if (!Object.hasOwn(OPERATOR_FIELDS, kind)) return [];
  const { engine, ...paths } = OPERATOR_FIELDS[kind];
  return (['config', 'process', 'single'] as const).flatMap((type) =>
    (paths[type]?.match(/\S+/g) ?? [])
      .flatMap((pattern) => findFields(resource.spec, ['spec'], pattern.split('.')))
      .map(({ path, value }) => {
        const [parent, name] = [path.slice(0, -1), path[path.length - 1]];
        const sources =
          type === 'single'
            ? readFieldSources(resource, parent.join('.'), parent, value === undefined ? {} : { [name]: value })
            : readFieldSources(resource, path.join('.'), path, value);
        return { engine, type, path, sources };
      }),
  );
}

/** Returns the fields that match the steps. An item of a list is named as in the differences of `check`. */
function findFields(value: unknown, path: FieldPath, steps: readonly string[]): { path: FieldPath; value: unknown }[] {
  if (steps.length === 0) return [{ path, value }];
  const [step, ...rest] = steps;
  if (step !== '*') return findFields(at(value, step), [...path, step], rest);
  return asMaps(value).flatMap((item, i) => {
    const name = scalarText(item.name ?? at(item, 'metadata', 'name')) ?? i;
    return findFields(item, [...path, `[${name}]`], rest);
  });
}
