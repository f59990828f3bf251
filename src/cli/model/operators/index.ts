import { OperatorDefinition } from '../../../support/model/definition';
import { CASSANDRA_OPERATORS } from '../../../systems/cassandra/commands/k8ssandra/model';
import { CONFLUENT } from '../../../systems/kafka/commands/confluent/model';
import { STRIMZI } from '../../../systems/kafka/commands/strimzi/model';
import { ALTINITY } from '../../../systems/others/clickhouse/altinity';
import { ECK } from '../../../systems/others/elasticsearch/eck';
import { OPENSEARCH_OPERATOR } from '../../../systems/others/elasticsearch/opensearch-operator';
import { ETCD_OPERATOR } from '../../../systems/others/etcd/operator';
import { MONGODB_COMMUNITY } from '../../../systems/others/mongodb/operator';
import { MARIADB_OPERATOR } from '../../../systems/others/mysql/mariadb-operator';
import { MYSQL_OPERATOR } from '../../../systems/others/mysql/operator';
import { PERCONA } from '../../../systems/others/percona';
import { RABBITMQ_OPERATOR } from '../../../systems/others/rabbitmq/operator';
import { ZOOKEEPER_OPERATOR } from '../../../systems/others/zookeeper/operator';
import { CLOUDNATIVE_PG } from '../../../systems/postgresql/commands/cloudnative-pg/model';
import { CRUNCHY } from '../../../systems/postgresql/commands/crunchy';
import { ZALANDO } from '../../../systems/postgresql/commands/zalando';
import { OPSTREE } from '../../../systems/valkey/commands/opstree';
import { SPOTAHOME } from '../../../systems/valkey/commands/spotahome';
import { VALKEY_OPERATOR } from '../../../systems/valkey/commands/valkey-operator';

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
