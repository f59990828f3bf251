// The systems of the suites `status-accidents-*`.
import { AccidentTarget } from './accidents';
import { CASSANDRA_ACCIDENTS } from '../../systems/cassandra/accidents';
import { KAFKA_ACCIDENTS } from '../../systems/kafka/accidents';
import { POSTGRESQL_ACCIDENTS } from '../../systems/postgresql/accidents';
import { CLOUDNATIVE_PG_ACCIDENTS } from '../../systems/postgresql/cloudnative-pg/accidents';
import { VALKEY_ACCIDENTS } from '../../systems/valkey/accidents';

export const ACCIDENT_TARGETS: readonly AccidentTarget[] = [
  KAFKA_ACCIDENTS,
  POSTGRESQL_ACCIDENTS,
  CLOUDNATIVE_PG_ACCIDENTS,
  VALKEY_ACCIDENTS,
  CASSANDRA_ACCIDENTS,
];
