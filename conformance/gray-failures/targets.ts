// The systems of the suites.
import { Target } from './target';
import { CASSANDRA_TARGET } from '../systems/cassandra/gray-failures';
import { KAFKA_TARGET } from '../systems/kafka/gray-failures';
import { CLOUDNATIVE_PG_TARGET } from '../systems/postgresql/cloudnative-pg/gray-failures';
import { POSTGRESQL_TARGET } from '../systems/postgresql/gray-failures';
import { VALKEY_TARGET } from '../systems/valkey/gray-failures';

export const TARGETS: readonly Target[] = [
  KAFKA_TARGET,
  POSTGRESQL_TARGET,
  CLOUDNATIVE_PG_TARGET,
  VALKEY_TARGET,
  CASSANDRA_TARGET,
];
