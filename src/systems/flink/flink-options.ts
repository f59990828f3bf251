import { Size } from 'cdk8s';
import { ContainerResources } from 'cdk8s-plus-27';
import { FlinkVersion } from './flink-version';
import { TrainingFiles } from '../../workloads/files/training-files';

/**
 * How TaskManagers store the state that they work with.
 */
export enum FlinkStateBackend {
  /** In RocksDB, on disk and in managed memory. The disk limits the size of the state. Checkpoints are incremental. */
  ROCKSDB = 'rocksdb',
  /** As objects on the heap. This is faster, but the heap limits the size of the state. */
  HASHMAP = 'hashmap',
}

/**
 * The least severe messages that Flink and the program log.
 */
export enum FlinkLogLevel {
  /** All messages. */
  TRACE = 'TRACE',
  /** Details for debugging. */
  DEBUG = 'DEBUG',
  /** Normal events, such as each checkpoint. */
  INFO = 'INFO',
  /** Warnings and errors. */
  WARN = 'WARN',
  /** Only errors. */
  ERROR = 'ERROR',
}

/**
 * How the memory of a TaskManager is divided. The heap of the tasks gets the rest.
 */
export interface FlinkMemoryOptions {
  /**
   * The fraction of Flink's memory (the total without metaspace and overhead of the JVM) for RocksDB, sorting and
   * Python: from 0 to less than 1.
   * @default - 0.4, as in Flink; 0 with `FlinkStateBackend.HASHMAP`, except for Python and for SQL with windows.
   * Windows of the Table API in a jar need a fraction too
   */
  readonly managedFraction?: number;
  /**
   * The fraction of Flink's memory for network buffers: from 0 to less than 1. They get at least 64 MiB. Many shuffles
   * at a high parallelism need more.
   * @default - 0.1, as in Flink
   */
  readonly networkFraction?: number;
  /**
   * Memory for loaded classes: 64 MiB or more. Programs with many dependencies need more than the default. If it is too
   * small, the program fails with `OutOfMemoryError: Metaspace`.
   * @default - Size.mebibytes(256), as in Flink
   */
  readonly metaspace?: Size;
  /**
   * Memory that the program itself uses outside of the heap.
   * @default - none
   */
  readonly taskOffHeap?: Size;
}

/**
 * The volume of each TaskManager for local recovery.
 */
export interface FlinkLocalRecoveryOptions {
  /** The size of the volume: more than twice the state of a TaskManager. */
  readonly size: Size;
  /**
   * Name of the StorageClass.
   * @default - the StorageClass of the platform
   */
  readonly storageClass?: string;
}

/**
 * A jar that JobManagers and TaskManagers download when their pod starts.
 */
export interface FlinkJarDownload {
  /**
   * The HTTP or HTTPS address of a file that ends in `.jar`. The manifests contain it, so it must not contain a
   * password.
   */
  readonly url: string;
  /** The SHA-256 checksum of the file, as `sha256sum` prints it. A pod doesn't start with another file. */
  readonly sha256: string;
}

/**
 * Options of all Flink applications.
 */
export interface FlinkOptions {
  /** The version of Flink in the image. */
  readonly version: FlinkVersion;
  /**
   * The image with Flink and the program: the official image (`docker.io/library/flink`) with the program added, or
   * unchanged for SQL. It needs bash and curl, and wget for `jars`, which the official image contains.
   */
  readonly image: string;
  /**
   * Connectors, formats and functions that each new pod downloads, as if they were in `/opt/flink/lib`. `FlinkJars` has
   * those for Kafka and PostgreSQL. Not with the operator.
   * @default - none
   */
  readonly jars?: FlinkJarDownload[];
  /**
   * Arguments of the program. `$(NAME)` stands for the value of that variable, which must not be from a Secret.
   * @default - none
   */
  readonly arguments?: string[];
  /**
   * Number of task slots of each TaskManager: 1 to 128. Each slot runs one parallel instance of the program. The slots
   * share the TaskManager's memory.
   * @default 1
   */
  readonly slotsPerWorker?: number;
  /**
   * Number of TaskManagers. Those that the parallelism does not need are standbys. They replace a lost TaskManager
   * immediately, before its pod runs again.
   * @default - as many as the parallelism needs
   */
  readonly workers?: number;
  /**
   * The highest parallelism that the state ever allows: 1 to 32768. It is the number of key groups into which Flink
   * divides the state. It can't be changed once there is state, because Flink can't read state that was written with a
   * different number. A number with many divisors distributes the state evenly.
   * @see https://nightlies.apache.org/flink/flink-docs-stable/docs/dev/datastream/execution/parallel/#setting-the-maximum-parallelism
   * @default 720
   */
  readonly maxParallelism?: number;
  /**
   * How TaskManagers store the state that they work with.
   * @default - FlinkStateBackend.ROCKSDB with `state`, otherwise FlinkStateBackend.HASHMAP
   */
  readonly stateBackend?: FlinkStateBackend;
  /**
   * Whether the run drops the state of operators that its program no longer has. Remove it with the next release,
   * because it also drops the state of an operator whose `uid` changes by mistake.
   * @default false - a job with such state does not start
   */
  readonly ignoreUnclaimedState?: boolean;
  /**
   * Whether the job skips the records that Kafka has deleted before it has read them. Remove it when the job runs
   * again, because it also hides each later loss. Deleted records are detected with Kafka's Java client 2.6 or later.
   * @default false - the job fails at each start, and keeps its state
   */
  readonly ignoreDeletedRecords?: boolean;
  /**
   * CPU and memory of each JobManager.
   * @default - half a core, 2 GiB
   */
  readonly leaderResources?: ContainerResources;
  /**
   * CPU, memory and disk of each TaskManager. `ephemeralStorage` is the disk space for the state in RocksDB. The node
   * must have this much free space, and a TaskManager that uses more is evicted. It can't be combined with
   * `localRecovery`, which adds a volume for the state.
   * @default - one core for each slot, 4 GiB of memory, no limit for the disk
   */
  readonly workerResources?: ContainerResources;
  /**
   * How the memory of a TaskManager is divided.
   * @default - Flink's defaults
   */
  readonly memory?: FlinkMemoryOptions;
  /**
   * Adds a volume to each TaskManager, from which it recovers its state after a restart, instead of reading it from the
   * store. TaskManagers are then updated one after the other.
   * @default - none: restarted TaskManagers read all state from the store
   */
  readonly localRecovery?: FlinkLocalRecoveryOptions;
  /**
   * The level of Log4j's root logger in JobManagers and TaskManagers. With `state` and without an operator, a change
   * needs a higher `release`.
   * @default FlinkLogLevel.INFO
   */
  readonly logLevel?: FlinkLogLevel;
  /**
   * Additional settings of Flink. Settings that the library derives are rejected, also under their older names, and so
   * are settings that contradict a guarantee or contain secrets.
   * @see https://nightlies.apache.org/flink/flink-docs-stable/docs/deployment/config/
   * @default - none
   */
  readonly config?: Record<string, string>;
}

/**
 * A program in a jar.
 */
export interface FlinkJarOptions extends FlinkOptions {
  /** The path of the jar in the image: `local:///opt/flink/usrlib/fraud.jar`. */
  readonly jar: string;
  /**
   * The full name of the class with the program's `main` method.
   * @default - the class in the jar's manifest
   */
  readonly entryClass?: string;
}

/**
 * A program in Python.
 */
export interface FlinkPythonOptions extends FlinkOptions {
  /** The path of the program in the image, `/opt/flink/usrlib/fraud.py`, or among `files`, `fraud.py`. */
  readonly script: string;
  /**
   * Code and configuration that need no new image, up to 1 MiB: `[TrainingFiles.fromDirectory('job')]`. All pods get a
   * copy in `/tmp/workdir`, which becomes their working directory and their `PYTHONPATH`. A processor with a
   * `release` needs a higher one for other files.
   * @default - none
   */
  readonly files?: TrainingFiles[];
  /**
   * A shell script that each pod runs before it starts Flink: `'pip install -r requirements.txt'`. It runs in an init
   * container with the same image and working directory, and can write only below `/tmp`, which is `HOME`.
   * @default - none
   */
  readonly setup?: string;
  /**
   * The Python interpreter that runs the program. It needs the package `apache-flink` in the version of Flink.
   * @default 'python3'
   */
  readonly python?: string;
}

/**
 * A program in Flink SQL.
 */
export interface FlinkSqlOptions extends FlinkOptions {
  /**
   * The statements, each with a semicolon at its end: definitions of tables, views and functions, and then one `INSERT`
   * or one `EXECUTE STATEMENT SET`. They are part of the manifests, so write a secret in an option as `${env:NAME}`,
   * with that variable in `pods.secretVariables`.
   *
   * Each topic, store and PostgreSQL database in `reads` and `writes` is a table without columns that has the options
   * for the connection. A table inherits them with `LIKE` and the name in backticks: `<cluster>/<topic>`,
   * `<cluster>/<database>`, or the address of a store, such as `s3://<bucket>/<path>`. The JDBC catalog and the
   * connector `postgres-cdc` need a password in their own options.
   */
  readonly statements: string;
}
