import { Credentials } from './endpoint';

/** A resource that is declared inside the system, such as a Kafka topic or a database. */
export interface ContentPlan {
  /** Its name in the system. */
  readonly name: string;
  /**
   * Number of pieces it is divided into, such as the partitions of a topic.
   * @default - one piece
   */
  readonly pieces?: number;
  /**
   * Number of copies of each piece.
   * @default - the system's default
   */
  readonly copies?: number;
  /**
   * Its settings, by their names in the system.
   * @default - the system's defaults
   */
  readonly settings?: Record<string, string>;
  /** The name of the principal that owns it. */
  readonly owner?: string;
  /** Names of the extensions that are installed in it. */
  readonly extensions?: string[];
  /**
   * The schemas of these extensions, by the extensions' names.
   * @default - the system's default
   */
  readonly extensionSchemas?: Record<string, string>;
  /** Whether its work is paused, if it does work, as a connector does. */
  readonly suspended?: boolean;
  /**
   * Whether it keeps its data when it is removed from the program. Only Kafka's operators can delete it.
   * @default - true if the cluster retains its volumes
   */
  readonly retain?: boolean;
}

/** A permission inside the system, such as a Kafka ACL. */
export interface RightPlan {
  /** The resource type, by its name in the system: `TOPIC`. */
  readonly resource: string;
  /** The resource name, or a prefix of resource names. */
  readonly name: string;
  /** Whether `name` is a prefix. */
  readonly prefixed: boolean;
  /** The allowed operations, by their names in the system: `READ`. At least one, sorted by name. */
  readonly operations: string[];
}

/** A user of the system. */
export interface PrincipalPlan {
  /** The name under which it was declared. */
  readonly name: string;
  /** How the user authenticates. */
  readonly credentials: Credentials;
  /**
   * The name of an existing Secret that contains the password under the key `password`.
   * @default - the renderer creates the Secret
   */
  readonly passwordSecret?: string;
  /** Names of the principals whose permissions it has too. Such groups have no credentials. */
  readonly memberOf?: string[];
  /** Whether it may read the system's log of changes, such as the WAL, and so all data. */
  readonly replicates?: boolean;
  /**
   * The most connections that it may have at a time.
   * @default - no limit
   */
  readonly connectionLimit?: number;
  /** The databases to which it connects through a pooler. */
  readonly pooledDatabases?: string[];
  /** The user's permissions inside the system. */
  readonly rights: RightPlan[];
}
