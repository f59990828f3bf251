import { Duration, Size } from 'cdk8s';
import { ContainerResources } from 'cdk8s-plus-27';
import { KafkaStreamsVersion } from './kafka-streams-version';

/**
 * The volume of each pod for its state stores.
 */
export interface KafkaStreamsVolumeOptions {
  /**
   * The size: 1 GiB or more. It must hold the active and standby tasks of a pod, also after it took over those of a
   * lost pod.
   */
  readonly size: Size;
  /**
   * Name of the StorageClass.
   * @default - the StorageClass of the platform
   */
  readonly storageClass?: string;
}

/**
 * The HTTP server of a program.
 */
export interface KafkaStreamsHttpOptions {
  /**
   * The port. The pods of the processor may connect to it, and `application.server` names it, for interactive queries.
   */
  readonly port: number;
  /**
   * A path that responds with a status from 200 to 399 only in the state RUNNING, such as `/ready`. A rolling update
   * waits for it. A drain evicts no pod while several are not Ready, as in a rebalance.
   * @default - none: a rolling update waits 30 s after each pod has started
   */
  readonly readinessPath?: string;
  /**
   * A path that responds with a status from 200 to 399 unless the state is ERROR or NOT_RUNNING. The container is
   * restarted after two minutes without such a response. The path must also respond while state is restored.
   * @default - none: the container is restarted only if its process ends
   */
  readonly livenessPath?: string;
}

/**
 * Options of a Kafka Streams application.
 */
export interface KafkaStreamsOptions {
  /** The version of the library kafka-streams in the program. */
  readonly version: KafkaStreamsVersion;
  /** The image with Java and the program. It needs no shell. The root file system is read-only, apart from /tmp. */
  readonly image: string;
  /**
   * The command and its arguments. `$(NAME)` stands for the value of that variable.
   * @default - the command of the image
   */
  readonly command?: string[];
  /**
   * `application.id`: the consumer group, and the prefix of the internal topics and transactional IDs. It must never
   * change, because the state and the offsets are found by it. Set it to take over a program that already runs.
   * @default - the processor's name
   */
  readonly applicationId?: string;
  /**
   * Any text. Change it together with a program that has other stores, sub-topologies or topics. The restarted pods
   * then join as new members, so that Kafka Streams creates the new internal topics and assigns the new tasks. Without
   * that, each pod gets its previous tasks again.
   * @default - none
   */
  readonly topologyVersion?: string;
  /**
   * Number of stream threads in each pod. The number of pods is the parallelism divided by it, rounded up. Threads
   * beyond the number of tasks are idle, and joined topics share their tasks.
   * @default 1
   */
  readonly threadsPerPod?: number;
  /**
   * Number of state stores of the program: one for each aggregation or table, and three for each windowed store, which
   * has several segments. A join of streams has two windowed stores. Synthesis estimates the memory of RocksDB from it.
   * With 0 the pods have no volumes and no standby replicas.
   * @default 1
   */
  readonly stateStores?: number;
  /**
   * Number of further copies of each state store, which other pods keep up to date so that they can take over without
   * restoring it.
   * @default - 1; 0 with `Failure.NONE` or without state stores
   */
  readonly standbyReplicas?: number;
  /**
   * The volume of each pod. It is deleted with a removed pod, because the state is also in Kafka.
   * @default - 10 GiB; none without state stores
   */
  readonly volume?: KafkaStreamsVolumeOptions;
  /**
   * How long the tasks of a stopped pod wait for it, before other pods take them over. It should be longer than a
   * restart, so that restarts move no state. It is also the pause after a pod is lost or removed. The grace period of a
   * pod and the transaction timeout are 30 s longer.
   * @default Duration.minutes(2)
   */
  readonly sessionTimeout?: Duration;
  /**
   * The HTTP server of the program, for probes and interactive queries.
   * @default - none
   */
  readonly http?: KafkaStreamsHttpOptions;
  /**
   * CPU and memory of each pod.
   * @default - one core for each thread; 4 GiB, or 1 GiB without state stores
   */
  readonly resources?: ContainerResources;
  /**
   * The Java heap. RocksDB uses memory outside of it.
   * @default - half of the memory
   */
  readonly heap?: Size;
  /**
   * Additional options of Java, each without spaces: `-Dlog4j2.level=warn`.
   * @default - none
   */
  readonly jvmOptions?: string[];
  /**
   * The numeric user and group ID of the process, never 0.
   * @default 1000
   */
  readonly user?: number;
  /**
   * Additional settings of Kafka Streams and its clients. Settings that the library derives are refused, also with a
   * prefix such as `consumer.`. For a Kafka cluster that is not declared in this program, write `bootstrap.servers` and
   * the security settings here.
   * @see https://kafka.apache.org/43/streams/developer-guide/config-streams/
   * @default - none
   */
  readonly config?: Record<string, string>;
  /**
   * The image of the init container that finds the zone, with bash and a wget that verifies certificates. Only used
   * with `Failure.ZONE`.
   * @default - docker.io/library/bash:5.2.37
   */
  readonly scriptImage?: string;
  /**
   * The image of the init container that refuses a start with state but without offsets. It needs bash, and the tools
   * of Kafka 4.2 or later in /opt/kafka. Only used with state stores.
   * @default - docker.io/apache/kafka:4.3.1
   */
  readonly kafkaImage?: string;
}
