// The clusters that are measured. They have the library's defaults, apart from their small sizes.
import { CassandraDeclaration } from '../systems/cassandra/declaration';
import { FlinkDeclaration } from '../systems/flink/declaration';
import { PAIR } from '../systems/flink/worlds';
import { KafkaDeclaration } from '../systems/kafka/declaration';
import { THREE } from '../systems/kafka/worlds';
import { Declaration } from '../systems/postgresql/cloudnative-pg/declaration';
import { PostgresDeclaration } from '../systems/postgresql/declaration';
import { ValkeyDeclaration } from '../systems/valkey/declaration';
import { ValkeyVersion } from 'cdk8s-data';

export const KAFKA: KafkaDeclaration = { ...THREE, namespace: 'performance-kafka' };
export const POSTGRESQL: PostgresDeclaration = { namespace: 'performance-postgresql', name: 'shop', witness: true };
export const CLOUDNATIVE_PG: Declaration = { namespace: 'performance-cnpg' };
/** Of the images that are built here, only that of Valkey 8 has valkey-benchmark. */
export const VALKEY: ValkeyDeclaration = {
  namespace: 'performance-valkey',
  replicas: 3,
  volumes: true,
  clientVersion: ValkeyVersion.V8,
};
export const CASSANDRA: CassandraDeclaration = { namespace: 'performance-cassandra', replicas: 3 };
export const FLINK: FlinkDeclaration = { ...PAIR, namespace: 'performance-flink' };
