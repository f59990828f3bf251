import { SystemDefinition } from '../../../support/model/definition';
import { CASSANDRA } from '../../../systems/cassandra/commands/model';
import { KAFKA } from '../../../systems/kafka/commands/model';
import { CLICKHOUSE_KEEPER } from '../../../systems/others/clickhouse/keeper-model';
import { CLICKHOUSE } from '../../../systems/others/clickhouse/model';
import { COCKROACHDB } from '../../../systems/others/cockroachdb/model';
import { CONSUL } from '../../../systems/others/consul/model';
import { ELASTICSEARCH } from '../../../systems/others/elasticsearch/model';
import { ETCD } from '../../../systems/others/etcd/model';
import { MINIO } from '../../../systems/others/minio/model';
import { MONGODB } from '../../../systems/others/mongodb/model';
import { MYSQL } from '../../../systems/others/mysql/model';
import { NATS } from '../../../systems/others/nats/model';
import { PULSAR } from '../../../systems/others/pulsar/model';
import { RABBITMQ } from '../../../systems/others/rabbitmq/model';
import { REDPANDA } from '../../../systems/others/redpanda/model';
import { VAULT } from '../../../systems/others/vault/model';
import { ZOOKEEPER } from '../../../systems/others/zookeeper/model';
import { POSTGRESQL } from '../../../systems/postgresql/commands/model';
import { REDIS } from '../../../systems/valkey/commands/model';

/** The known systems. If a container has the signs of several, the first decides. */
export const SYSTEMS: readonly SystemDefinition[] = [
  POSTGRESQL,
  MYSQL,
  REDIS,
  MONGODB,
  CASSANDRA,
  ELASTICSEARCH,
  CLICKHOUSE_KEEPER,
  CLICKHOUSE,
  COCKROACHDB,
  REDPANDA,
  KAFKA,
  PULSAR,
  RABBITMQ,
  NATS,
  ZOOKEEPER,
  ETCD,
  CONSUL,
  VAULT,
  MINIO,
];
