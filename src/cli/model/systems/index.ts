import { CASSANDRA } from './cassandra';
import { CLICKHOUSE } from './clickhouse';
import { CLICKHOUSE_KEEPER } from './clickhouse-keeper';
import { COCKROACHDB } from './cockroachdb';
import { CONSUL } from './consul';
import { ELASTICSEARCH } from './elasticsearch';
import { ETCD } from './etcd';
import { KAFKA } from './kafka';
import { MINIO } from './minio';
import { MONGODB } from './mongodb';
import { MYSQL } from './mysql';
import { NATS } from './nats';
import { POSTGRESQL } from './postgresql';
import { PULSAR } from './pulsar';
import { RABBITMQ } from './rabbitmq';
import { REDIS } from './redis';
import { REDPANDA } from './redpanda';
import { VAULT } from './vault';
import { ZOOKEEPER } from './zookeeper';
import { SystemDefinition } from '../definition';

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
