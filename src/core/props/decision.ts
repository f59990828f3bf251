/**
 * The effect of losing a system's data.
 */
export enum DataRole {
  /** The data is a copy that fills again by itself. */
  CACHE = 'cache',
  /** The data can be produced again from another system, with some effort. */
  REBUILDABLE = 'rebuildable',
  /** The data exists nowhere else (a system of record), so it needs backups. */
  RECORD = 'record',
}

/**
 * When a person responds to an alert.
 */
export enum OnCall {
  /** No team is responsible for the system. */
  NONE = 'none',
  /** During office hours. An alert can wait for a weekend. */
  OFFICE = 'office',
  /** At any time. */
  ALWAYS = 'always',
}

/**
 * A skill of the team that operates a system.
 */
export class Skill {
  /** Scheduling, node drains and volumes in Kubernetes. */
  public static readonly KUBERNETES = new Skill('kubernetes');
  /** Installing and upgrading operators, with their CRDs and webhooks. */
  public static readonly OPERATORS = new Skill('operators');
  /** Restoring backups, rehearsed regularly. */
  public static readonly RESTORES = new Skill('restores');
  /** Operating Kafka. */
  public static readonly KAFKA = new Skill('kafka');
  /** Operating PostgreSQL. */
  public static readonly POSTGRESQL = new Skill('postgresql');
  /** Operating Valkey or Redis. */
  public static readonly VALKEY = new Skill('valkey');
  /** Operating Cassandra. */
  public static readonly CASSANDRA = new Skill('cassandra');
  /** Operating Flink. */
  public static readonly FLINK = new Skill('flink');
  /** Operating Spark. */
  public static readonly SPARK = new Skill('spark');
  /** Operating Kafka Streams. */
  public static readonly KAFKA_STREAMS = new Skill('kafka-streams');
  /** Running distributed training with PyTorch, TensorFlow or JAX. */
  public static readonly TRAINING = new Skill('training');

  private constructor(
    /** Its name on the command line, such as `kubernetes`. */
    public readonly id: string,
  ) {}
}

/**
 * The facts about a team that `cdk8s-data decide` needs besides the declaration. The command answers whether the system
 * should run on Kubernetes, and with which operator. Synthesis writes the facts into a ConfigMap, and changes no other
 * object.
 */
export interface DecisionOptions {
  /**
   * The effect of losing the data. It only affects clusters.
   * @default - `RECORD` for databases, `REBUILDABLE` for Kafka, `CACHE` for Valkey
   */
  readonly data?: DataRole;
  /**
   * When a person responds to an alert.
   * @default OnCall.OFFICE
   */
  readonly onCall?: OnCall;
  /**
   * All skills of the team.
   * @default - Kubernetes, operators, restores and the system itself
   */
  readonly knows?: Skill[];
  /**
   * Whether operators may be installed in the Kubernetes cluster, which needs cluster-wide RBAC permissions.
   * @default - true if the declaration has an operator or a queue, otherwise false
   */
  readonly mayInstallOperators?: boolean;
  /**
   * Whether a provider's managed service is available and permitted.
   * @default true
   */
  readonly mayBeManaged?: boolean;
  /**
   * Whether the number of members or the size of the volumes changes often, about monthly. It doesn't affect jobs.
   * @default false
   */
  readonly grows?: boolean;
  /**
   * The name of the record, `decisions/<name>.md`: letters, digits, hyphens and dots. Workloads with the same name in
   * several namespaces need it if their decisions differ.
   * @default - the name of the workload, without its run
   */
  readonly name?: string;
}
