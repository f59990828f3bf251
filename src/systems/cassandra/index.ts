export * from './backup-options';
export * from './cassandra-cluster';
export * from './cassandra-keyspace';
export * from './cassandra-options';
export * from './cassandra-user';
export { CassandraVersion } from './cassandra-version';
