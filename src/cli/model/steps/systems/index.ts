import { SystemSteps } from '../../../../support/model/procedure';
import { CASSANDRA_STEPS } from '../../../../systems/cassandra/commands/steps';
import { KAFKA_STEPS } from '../../../../systems/kafka/commands/steps';
import { CLICKHOUSE_KEEPER_STEPS } from '../../../../systems/others/clickhouse/keeper-steps';
import { CLICKHOUSE_STEPS } from '../../../../systems/others/clickhouse/steps';
import { COCKROACHDB_STEPS } from '../../../../systems/others/cockroachdb/steps';
import { CONSUL_STEPS } from '../../../../systems/others/consul/steps';
import { ELASTICSEARCH_STEPS } from '../../../../systems/others/elasticsearch/steps';
import { ETCD_STEPS } from '../../../../systems/others/etcd/steps';
import { MINIO_STEPS } from '../../../../systems/others/minio/steps';
import { MONGODB_STEPS } from '../../../../systems/others/mongodb/steps';
import { MYSQL_STEPS } from '../../../../systems/others/mysql/steps';
import { NATS_STEPS } from '../../../../systems/others/nats/steps';
import { PULSAR_STEPS } from '../../../../systems/others/pulsar/steps';
import { RABBITMQ_STEPS } from '../../../../systems/others/rabbitmq/steps';
import { REDPANDA_STEPS } from '../../../../systems/others/redpanda/steps';
import { VAULT_STEPS } from '../../../../systems/others/vault/steps';
import { ZOOKEEPER_STEPS } from '../../../../systems/others/zookeeper/steps';
import { POSTGRESQL_STEPS } from '../../../../systems/postgresql/commands/steps';
import { REDIS_STEPS } from '../../../../systems/valkey/commands/steps';

/** The procedures of each system, by the engine of its definition. */
export const SYSTEM_STEPS: Readonly<Record<string, SystemSteps>> = {
  'cassandra': CASSANDRA_STEPS,
  'clickhouse': CLICKHOUSE_STEPS,
  'clickhouse-keeper': CLICKHOUSE_KEEPER_STEPS,
  'cockroachdb': COCKROACHDB_STEPS,
  'consul': CONSUL_STEPS,
  'elasticsearch': ELASTICSEARCH_STEPS,
  'etcd': ETCD_STEPS,
  'kafka': KAFKA_STEPS,
  'minio': MINIO_STEPS,
  'mongodb': MONGODB_STEPS,
  'mysql': MYSQL_STEPS,
  'nats': NATS_STEPS,
  'postgresql': POSTGRESQL_STEPS,
  'pulsar': PULSAR_STEPS,
  'rabbitmq': RABBITMQ_STEPS,
  'redis': REDIS_STEPS,
  'redpanda': REDPANDA_STEPS,
  'vault': VAULT_STEPS,
  'zookeeper': ZOOKEEPER_STEPS,
};
