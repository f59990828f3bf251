import { Size } from 'cdk8s';
import { ContainerResources } from 'cdk8s-plus-27';
import { SparkVersion } from './spark-version';
import { PodOptions } from '../../core/plan';
import { IStore } from '../../core/store';
import { TrainingFiles } from '../../workloads/files/training-files';

/**
 * How the memory of a pod is divided. The heap gets the rest.
 */
export interface SparkMemoryOptions {
  /**
   * Memory beside the heap, as a multiple of the heap: more than 0. It is at least 384 MiB. Raise it if pods are killed
   * with `OOMKilled`.
   * @default - as in Spark: 0.1 for a jar, and 0.4 for Python, whose processes use this memory
   */
  readonly overheadFactor?: number;
  /**
   * Memory of each executor that Spark manages outside of the heap (`spark.memory.offHeap.size`).
   * @default - none
   */
  readonly offHeap?: Size;
}

/**
 * The volume of each executor for shuffle data and spills.
 */
export interface SparkLocalDiskOptions {
  /** The size of the volume: 1 GiB or more. */
  readonly size: Size;
  /**
   * Name of the StorageClass.
   * @default - the StorageClass of the platform
   */
  readonly storageClass?: string;
}

/**
 * Options of all Spark applications.
 */
export interface SparkOptions {
  /** The version of Spark in the image. */
  readonly version: SparkVersion;
  /**
   * The image with Spark and the program: the official image (`docker.io/apache/spark`) with the program added, and
   * with the jars for the object stores and for Kafka if the program uses them. The file system is read-only, except
   * for the working directory `/tmp`. Another base image needs the official `/opt/entrypoint.sh` and `/opt/decom.sh`,
   * and bash, tini, ps, find, timeout and GNU wget.
   */
  readonly image: string;
  /**
   * Arguments of the program. `$(NAME)` stands for the value of that variable, which must not be from a Secret.
   * @default - none
   */
  readonly arguments?: string[];
  /**
   * The number of tasks that an executor runs at the same time: 1 or more. They share its memory.
   * @default 1
   */
  readonly coresPerExecutor?: number;
  /**
   * CPU and memory of the driver. The memory is that of the whole pod: 896 MiB or more.
   * @default - one core, 2 GiB
   */
  readonly driverResources?: ContainerResources;
  /**
   * CPU, memory and disk of each executor. The memory is that of the whole pod: 896 MiB or more. `ephemeralStorage` is
   * the space on the node's disk for shuffle data and spills. An executor that uses more is evicted.
   * @default - `coresPerExecutor` cores, 4 GiB of memory, no limit for the disk
   */
  readonly executorResources?: ContainerResources;
  /**
   * How the memory of the pods is divided.
   * @default - Spark's defaults
   */
  readonly memory?: SparkMemoryOptions;
  /**
   * Gives each executor a volume for shuffle data and spills, which is created and deleted with its pod.
   * @default - the executors use the disks of their nodes
   */
  readonly localDisk?: SparkLocalDiskOptions;
  /**
   * Whether the executors run on interruptible nodes (spot nodes). The driver avoids nodes with the platform's
   * `spotLabels`, and Karpenter's spot nodes.
   * @default false
   */
  readonly spot?: boolean;
  /**
   * Labels, node selectors, tolerations and other additions to the executors only, on top of `pods` of the job or
   * processor.
   * @default - none
   */
  readonly executorPods?: PodOptions;
  /**
   * The store for event logs, which Spark's history server reads. In an object store the folder must exist.
   * @default - no event logs: the web UI ends with the driver
   */
  readonly eventLogs?: IStore;
  /**
   * Additional settings of Spark. Settings that the library derives are rejected, and so are settings that contain
   * secrets. With `spark.kubernetes.executor.deleteOnTermination` set to `false`, ended executors keep their logs.
   * @see https://spark.apache.org/docs/latest/configuration.html
   * @default - none
   */
  readonly config?: Record<string, string>;
}

/**
 * A program in a jar.
 */
export interface SparkJarOptions extends SparkOptions {
  /** The path of the jar in the image: `local:///app/sessions.jar`. */
  readonly jar: string;
  /** The full name of the class with the program's `main` method. */
  readonly entryClass: string;
}

/**
 * A program in Python.
 */
export interface SparkPythonOptions extends SparkOptions {
  /** The path of the program in the image, `local:///app/report.py`, or among `files`, `report.py`. */
  readonly file: string;
  /**
   * Code and configuration that need no new image, up to 1 MiB: `[TrainingFiles.fromDirectory('job')]`. All pods get a
   * copy in `/tmp/workdir`, which becomes their working directory and their `PYTHONPATH`. A single run needs a new
   * `run` for other files. A batch job fails if its driver leaves new files there, because no store keeps them.
   * @default - none
   */
  readonly files?: TrainingFiles[];
  /**
   * A shell script that each pod runs before it starts Spark: `'pip install -r requirements.txt'`. It runs in an init
   * container with the same image, working directory and shared volumes. Outside of these, it can write only below
   * `/tmp`, which is `HOME`.
   * @default - none
   */
  readonly setup?: string;
}
