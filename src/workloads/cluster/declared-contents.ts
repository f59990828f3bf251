import { IConstruct } from 'constructs';
import { memoize } from '../../core/manifests/lookups';
import { Credentials } from '../../core/plan';

/** A declared database of PostgreSQL, or a keyspace of Cassandra. */
export interface DatabaseFacts {
  /** Its name in the system. */
  readonly name: string;
  /** The declared extensions. */
  readonly extensions: string[];
}

/** A declared topic of Kafka. */
export interface TopicFacts {
  /** Its name in Kafka. */
  readonly name: string;
  /** The number of partitions. */
  readonly partitions: number;
  /** The number of copies of each partition. */
  readonly replicationFactor: number;
  /** The declared settings, such as `retention.ms`. */
  readonly config: Record<string, string>;
}

/** A user that the program or one of its grants declares. */
export interface UserFacts {
  /** The name under which it is declared. */
  readonly name: string;
  /** How it logs in. */
  readonly credentials: Credentials;
}

interface DeclaredContents {
  readonly databases: DatabaseFacts[];
  readonly topics: TopicFacts[];
  readonly users: UserFacts[];
}

/** Returns the lists to which a declared or existing cluster adds its contents, for `WorkloadFacts`. */
export const declaredContents = memoize<DeclaredContents, IConstruct>(() => ({ databases: [], topics: [], users: [] }));
