import { CassandraEngine } from '../systems/cassandra/cassandra-engine';
import { CassandraOptions } from '../systems/cassandra/cassandra-options';
import { KafkaEngine } from '../systems/kafka/kafka-engine';
import { KafkaOptions } from '../systems/kafka/kafka-options';
import { PostgresEngine } from '../systems/postgresql/postgres-engine';
import { PostgresOptions } from '../systems/postgresql/postgres-options';
import { ValkeyEngine } from '../systems/valkey/valkey-engine';
import { ValkeyOptions } from '../systems/valkey/valkey-options';
import { IDataEngine } from '../workloads/cluster/engine';

/**
 * The engines of this library. Custom engines implement `IDataEngine` and are used in the same way.
 */
export class DataEngine {
  /** Apache Kafka in KRaft mode, 4.2 and later. `replicas` is the number of brokers. */
  public static kafka(options: KafkaOptions): IDataEngine {
    return new KafkaEngine(options);
  }

  /**
   * PostgreSQL 15 and later. `replicas` is the number of instances. `PostgresCluster` adds databases, users and grants.
   */
  public static postgresql(options: PostgresOptions): IDataEngine {
    return new PostgresEngine(options);
  }

  /**
   * Valkey 8.1 and later, with the user `default` only. It needs `keepsAcknowledgedWrites: false`. `ValkeyCluster` adds
   * users and grants.
   */
  public static valkey(options: ValkeyOptions): IDataEngine {
    return new ValkeyEngine(options);
  }

  /**
   * Apache Cassandra 5, with a superuser only. `replicas` is the number of members. `CassandraCluster` adds keyspaces,
   * users and grants.
   */
  public static cassandra(options: CassandraOptions): IDataEngine {
    return new CassandraEngine(options);
  }

  private constructor() {}
}
