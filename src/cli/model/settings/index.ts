import { SettingsTable } from '../../../support/settings/table';
import { CASSANDRA_SETTINGS } from '../../../systems/cassandra/commands/settings';
import { KAFKA_SETTINGS } from '../../../systems/kafka/commands/settings';
import { CLICKHOUSE_KEEPER_SETTINGS, CLICKHOUSE_SETTINGS } from '../../../systems/others/clickhouse/settings';
import { COCKROACHDB_SETTINGS } from '../../../systems/others/cockroachdb/settings';
import { CONSUL_SETTINGS } from '../../../systems/others/consul/settings';
import { ELASTICSEARCH_SETTINGS } from '../../../systems/others/elasticsearch/settings';
import { ETCD_SETTINGS } from '../../../systems/others/etcd/settings';
import { MINIO_SETTINGS } from '../../../systems/others/minio/settings';
import { MONGODB_SETTINGS } from '../../../systems/others/mongodb/settings';
import { MYSQL_SETTINGS } from '../../../systems/others/mysql/settings';
import { NATS_SETTINGS } from '../../../systems/others/nats/settings';
import { PULSAR_SETTINGS } from '../../../systems/others/pulsar/settings';
import { RABBITMQ_SETTINGS } from '../../../systems/others/rabbitmq/settings';
import { REDPANDA_SETTINGS } from '../../../systems/others/redpanda/settings';
import { VAULT_SETTINGS } from '../../../systems/others/vault/settings';
import { ZOOKEEPER_SETTINGS } from '../../../systems/others/zookeeper/settings';
import { POSTGRESQL_SETTINGS } from '../../../systems/postgresql/commands/settings';
import { REDIS_SETTINGS } from '../../../systems/valkey/commands/settings';

/** The table of each system in ../systems, by its `engine`. */
export const SETTINGS_TABLES: Readonly<Record<string, SettingsTable>> = {
  'cassandra': CASSANDRA_SETTINGS,
  'clickhouse': CLICKHOUSE_SETTINGS,
  'clickhouse-keeper': CLICKHOUSE_KEEPER_SETTINGS,
  'cockroachdb': COCKROACHDB_SETTINGS,
  'consul': CONSUL_SETTINGS,
  'elasticsearch': ELASTICSEARCH_SETTINGS,
  'etcd': ETCD_SETTINGS,
  'kafka': KAFKA_SETTINGS,
  'minio': MINIO_SETTINGS,
  'mongodb': MONGODB_SETTINGS,
  'mysql': MYSQL_SETTINGS,
  'nats': NATS_SETTINGS,
  'postgresql': POSTGRESQL_SETTINGS,
  'pulsar': PULSAR_SETTINGS,
  'rabbitmq': RABBITMQ_SETTINGS,
  'redis': REDIS_SETTINGS,
  'redpanda': REDPANDA_SETTINGS,
  'vault': VAULT_SETTINGS,
  'zookeeper': ZOOKEEPER_SETTINGS,
};
