import { Size } from 'cdk8s';
import { ContainerResources } from 'cdk8s-plus-27';
import { KafkaAuthentication } from './kafka-authentication';
import { KafkaExternalAccess } from './kafka-external-access';
import { KafkaVersion } from './kafka-version';
import { DataStorage } from '../../workloads/cluster/data-storage';

/**
 * The speed of a rebalance, which moves partitions between brokers.
 */
export interface KafkaRebalanceOptions {
  /**
   * The bandwidth of each broker for moving partitions, in bytes per second, for incoming and outgoing data: at least 1
   * kB. If clients write more than this to a broker, its new copies never catch up.
   * @default - 50 MB, the example in Kafka's documentation, which is less than half of what a gigabit network or a
   * standard cloud volume (125 MB/s) supports. Strimzi has no limit, and Confluent's operator has its own
   */
  readonly bytesPerSecond?: number;
  /**
   * The number of partitions that a broker receives at the same time: 1 to 100. More are moved at once only if that
   * takes less than a second.
   * @default 5, the default of Cruise Control (num.concurrent.partition.movements.per.broker)
   */
  readonly partitionsAtOnce?: number;
}

/**
 * Options of Kafka.
 */
export interface KafkaOptions {
  /** The Kafka version of the binaries. */
  readonly version: KafkaVersion;
  /**
   * The version of the cluster's metadata, such as `4.2`. A Job raises it, and the features of a release, when all
   * brokers and controllers support it. It is never lowered. For an upgrade that can be reverted, set it to the old
   * version before you raise `version`. Then raise it in a later commit. It must be at least 3.9, the oldest version
   * with which controllers can join the quorum automatically.
   * @default - the minor of `version`
   * @throws if the binaries don't support it
   */
  readonly metadataVersion?: string;
  /**
   * Number of controllers, the members of the metadata quorum: n of them tolerate floor((n - 1) / 2) failures.
   * @default - 3, or 1 with `survives: Failure.NONE`
   */
  readonly controllers?: number;
  /**
   * Make the brokers also the controllers. Unless `survives` is `Failure.NONE`, you must accept the risk
   * `Rule.QUORUM_DEDICATED`: Kafka's documentation does not recommend it for production, because a broker under load
   * slows down the quorum.
   * @default false
   */
  readonly combined?: boolean;
  /**
   * The storage of each controller. It must be persistent.
   * @default - volumes of 10 GiB, or of the brokers' size if that is smaller, with the brokers' storage class; Kafka's
   * documentation calls 5 GB typical
   */
  readonly controllerStorage?: DataStorage;
  /**
   * CPU and memory of each controller.
   * @default - 500m and 2 GiB; in `development()`, 50m and 768 MiB
   */
  readonly controllerResources?: ContainerResources;
  /**
   * The JVM heap of each broker.
   * @default - half of the memory, at most 6 GiB; the rest is used for the page cache
   */
  readonly heap?: Size;
  /**
   * Additional settings of brokers and controllers. Settings that Kafka can change at run time are applied to the whole
   * cluster by a Job. All others are in the `server.properties` of each member, and a change restarts the members one
   * by one (docs/kafka/changes.md lists both). Settings for addresses, identities and security can't be set. A value
   * that contradicts a guarantee is an error. So is a secret: write `${env:NAME}`, and declare the variable in
   * `pods.secretVariables`. With the Kafka versions that this library knows, invalid values and unknown names under
   * Kafka's own prefixes are errors, too. Other unknown names are accepted, because plugins have their own settings.
   * @default - none
   * @throws if a name or value is not valid
   */
  readonly config?: Record<string, string>;
  /**
   * Ordinals of brokers that are being drained, so that a later commit can reduce `replicas`. They get no new
   * partitions, and their partitions move to the others. These must be the highest ordinals, because Kubernetes removes
   * members from the end.
   * @default - none
   */
  readonly draining?: number[];
  /**
   * The speed of rebalances, when brokers are added or drained. With Strimzi it becomes the template of a
   * KafkaRebalance.
   * @default - 50 MB per second, five partitions at once
   */
  readonly rebalance?: KafkaRebalanceOptions;
  /**
   * The container image, with tag or digest. Without an operator it must be `apache/kafka` or built from it;
   * `kafka-native` and the images of Bitnami and Confluent are refused.
   * @default - docker.io/apache/kafka:<version>
   */
  readonly image?: string;
  /**
   * The cluster ID: 22 characters of URL-safe base64. Set it to take over the disks of an existing cluster.
   * @default - derived from namespace and name
   */
  readonly clusterId?: string;
  /**
   * Disable encryption and authentication for clients and between members.
   * You must accept the risks `Rule.SECURITY_ENCRYPTED` and `Rule.SECURITY_AUTHENTICATED`. Users and grants are not
   * available.
   * @default false
   */
  readonly plaintext?: boolean;
  /**
   * Access for clients outside of the Kubernetes cluster, encrypted and with a user's credentials. It can't be combined
   * with `plaintext`.
   * @default - none
   */
  readonly externalAccess?: KafkaExternalAccess;
  /**
   * Listeners beside those of the grants and of `externalAccess`, such as one without TLS for old clients. Only with
   * Strimzi. A change restarts the brokers.
   * @default - none
   */
  readonly addedListeners?: KafkaListenerOptions[];
  /**
   * Subjects of the certificates in existing Secrets, by `broker`, `controller` and `admin`, in
   * Kafka's notation: `CN=events-broker,O=orders`. Only with `Certificates.secrets()`.
   * @default - CN=<name>-<component>,O=<namespace>
   */
  readonly memberSubjects?: Record<string, string>;
}

/**
 * A further listener of the brokers. Without `externalAccess`, only the peers of `KafkaCluster.admitToListener()` reach
 * it.
 */
export interface KafkaListenerOptions {
  /** Up to 11 lower-case letters and digits, other than the names of the cluster's own ports, such as `external`. */
  readonly name: string;
  /** The port, from 9096. Strimzi uses 9404 and 9999. */
  readonly port: number;
  /**
   * How clients inside of the Kubernetes cluster authenticate. `externalAccess` has its own option.
   * @default - `KafkaAuthentication.certificate()`, or `KafkaAuthentication.scram()` without TLS
   */
  readonly authentication?: KafkaAuthentication;
  /**
   * Whether connections are encrypted. Without TLS you must accept the risk `Rule.SECURITY_ENCRYPTED`.
   * @default true
   */
  readonly tls?: boolean;
  /**
   * Whether clients connect without a login. **They are super users**, so you must accept the risk
   * `Rule.SECURITY_AUTHENTICATED`.
   * @default false
   */
  readonly anonymous?: boolean;
  /**
   * Access from outside of the Kubernetes cluster, always with TLS and a login.
   * @default - the listener has a port of the cluster's Service
   */
  readonly externalAccess?: KafkaExternalAccess;
}
