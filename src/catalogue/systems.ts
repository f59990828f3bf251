import { KubeObject, labelOf } from '../core/manifests/kube-object';
import { COMPONENT_LABEL, NAME_LABEL } from '../render/builtin/names';
import { ConstructSupport, SystemSupport } from '../support/system-support';
import { CASSANDRA_SUPPORT } from '../systems/cassandra/commands';
import { FLINK_SUPPORT } from '../systems/flink/commands';
import { KAFKA_SUPPORT } from '../systems/kafka/commands';
import { KAFKA_STREAMS_SUPPORT } from '../systems/kafka-streams/commands';
import { CLICKHOUSE_KEEPER_SUPPORT, CLICKHOUSE_SUPPORT } from '../systems/others/clickhouse';
import { COCKROACHDB_SUPPORT } from '../systems/others/cockroachdb';
import { CONSUL_SUPPORT } from '../systems/others/consul';
import { ELASTICSEARCH_SUPPORT } from '../systems/others/elasticsearch';
import { ETCD_SUPPORT } from '../systems/others/etcd';
import { MINIO_SUPPORT } from '../systems/others/minio';
import { MONGODB_SUPPORT } from '../systems/others/mongodb';
import { MYSQL_SUPPORT } from '../systems/others/mysql';
import { NATS_SUPPORT } from '../systems/others/nats';
import { PERCONA_SUPPORT } from '../systems/others/percona';
import { PULSAR_SUPPORT } from '../systems/others/pulsar';
import { RABBITMQ_SUPPORT } from '../systems/others/rabbitmq';
import { REDPANDA_SUPPORT } from '../systems/others/redpanda';
import { VAULT_SUPPORT } from '../systems/others/vault';
import { ZOOKEEPER_SUPPORT } from '../systems/others/zookeeper';
import { POSTGRESQL_SUPPORT } from '../systems/postgresql/commands';
import { SPARK_SUPPORT } from '../systems/spark/commands';
import { TRAINING_SUPPORT } from '../systems/training/commands';
import { VALKEY_SUPPORT } from '../systems/valkey/commands';

/** All systems that the commands know. If a container has the signs of several, the first decides. */
export const SUPPORTED_SYSTEMS: readonly SystemSupport[] = [
  POSTGRESQL_SUPPORT,
  PERCONA_SUPPORT,
  MYSQL_SUPPORT,
  VALKEY_SUPPORT,
  MONGODB_SUPPORT,
  CASSANDRA_SUPPORT,
  ELASTICSEARCH_SUPPORT,
  CLICKHOUSE_KEEPER_SUPPORT,
  CLICKHOUSE_SUPPORT,
  COCKROACHDB_SUPPORT,
  REDPANDA_SUPPORT,
  KAFKA_SUPPORT,
  PULSAR_SUPPORT,
  RABBITMQ_SUPPORT,
  NATS_SUPPORT,
  ZOOKEEPER_SUPPORT,
  ETCD_SUPPORT,
  CONSUL_SUPPORT,
  VAULT_SUPPORT,
  MINIO_SUPPORT,
  FLINK_SUPPORT,
  KAFKA_STREAMS_SUPPORT,
  SPARK_SUPPORT,
  TRAINING_SUPPORT,
];

/** The models of the systems that have servers. */
export const SYSTEMS = SUPPORTED_SYSTEMS.flatMap(({ server }) => server?.model ?? []);
export const OPERATORS = SUPPORTED_SYSTEMS.flatMap(({ operators = [] }) => operators);

export const SERVERS = byName(({ server }) => server && { [server.model.engine]: server });
export const SOFTWARE = byName(({ software }) => software);
export const RESOURCES = byName(({ resources }) => resources);
export const CONSTRUCTS = byName(({ constructs }) => constructs);

/** Returns undefined for a user's own engine or operator. */
export function findConstructOf(object: KubeObject): ConstructSupport | undefined {
  return CONSTRUCTS.get(labelOf(object, NAME_LABEL) ?? '');
}

/** Whether a Job or a pod is a component that lasts as long as its construct, such as Flink's JobManagers. */
export function isLastingJob(object: KubeObject): boolean {
  return findConstructOf(object)?.components?.[labelOf(object, COMPONENT_LABEL) ?? ''] === 'Job';
}

/** Returns the name of a system for the output. */
export function systemTitle(system: string): string {
  return CONSTRUCTS.get(system)?.title ?? system;
}

function byName<T>(pick: (system: SystemSupport) => Record<string, T> | undefined): ReadonlyMap<string, T> {
  return new Map(SUPPORTED_SYSTEMS.flatMap((system) => Object.entries(pick(system) ?? {})));
}
