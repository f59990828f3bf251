import { ALTINITY } from './altinity';
import { CASSANDRA_OPERATORS } from './cassandra';
import { CLOUDNATIVE_PG } from './cloudnative-pg';
import { CONFLUENT } from './confluent';
import { CRUNCHY } from './crunchy';
import { ECK } from './eck';
import { ETCD_OPERATOR } from './etcd';
import { MARIADB_OPERATOR } from './mariadb';
import { MONGODB_COMMUNITY } from './mongodb-community';
import { MYSQL_OPERATOR } from './mysql';
import { OPENSEARCH_OPERATOR } from './opensearch';
import { OPSTREE } from './opstree';
import { PERCONA } from './percona';
import { RABBITMQ_OPERATOR } from './rabbitmq';
import { SPOTAHOME } from './spotahome';
import { STRIMZI } from './strimzi';
import { VALKEY_OPERATOR } from './valkey';
import { ZALANDO } from './zalando';
import { ZOOKEEPER_OPERATOR } from './zookeeper';
import { OperatorDefinition } from '../definition';

export const OPERATORS: readonly OperatorDefinition[] = [
  CLOUDNATIVE_PG,
  ZALANDO,
  CRUNCHY,
  PERCONA,
  MYSQL_OPERATOR,
  MARIADB_OPERATOR,
  MONGODB_COMMUNITY,
  OPSTREE,
  SPOTAHOME,
  VALKEY_OPERATOR,
  CASSANDRA_OPERATORS,
  ECK,
  OPENSEARCH_OPERATOR,
  ALTINITY,
  STRIMZI,
  CONFLUENT,
  RABBITMQ_OPERATOR,
  ZOOKEEPER_OPERATOR,
  ETCD_OPERATOR,
];
