import { ContainerResources } from 'cdk8s-plus-27';
import { ConnectPlugin } from './plugins';
import { Risk } from '../../../core/guarantees/risk';
import { Metrics } from '../../../core/metrics/metrics';
import { Delivery, Failure, PodOptions } from '../../../core/plan';
import { Platform } from '../../../core/platform/platform';
import { IKafkaCluster } from '../kafka-interface';

/**
 * The guarantees of Kafka Connect. Connectors pause while their tasks move to another worker, also during updates and
 * node drains.
 */
export interface KafkaConnectGuarantees {
  /**
   * The largest failure after which other workers continue the tasks. `NODE` needs two workers, and `ZONE` also two
   * zones. It says nothing about the systems that connectors read or write.
   * @default - that of the Kafka cluster
   */
  readonly survives?: Failure;
  /**
   * How often a record of a source connector appears in Kafka, after failures. With `EXACTLY_ONCE` the workers write
   * records and positions in one transaction, and readers need `isolation.level=read_committed`. Sink connectors may
   * repeat records with both values.
   * @default Delivery.EXACTLY_ONCE
   */
  readonly delivery?: Delivery;
}

/**
 * Properties of a `KafkaConnect`.
 */
export interface KafkaConnectProps {
  /**
   * The cluster that the connectors write to and read from, and in which the workers store their state. It may be
   * declared or existing. If Strimzi runs it, Strimzi runs the workers too.
   */
  readonly kafka: IKafkaCluster;
  /** Number of workers: a whole number of 1 or more. */
  readonly replicas: number;
  /**
   * The guarantees. The library derives settings and placement from them, and checks them at synthesis.
   * @default - survives what the Kafka cluster survives; source connectors deliver exactly once
   */
  readonly guarantees?: KafkaConnectGuarantees;
  /**
   * An image with plugins in `/opt/kafka/plugins`. It must be built from `apache/kafka`, or with Strimzi from Strimzi's
   * Kafka image.
   * @default - the official image, or Strimzi's, in the version of the Kafka cluster
   */
  readonly image?: string;
  /**
   * Plugins that each new pod downloads. Not with Strimzi.
   * @default - none, but `addCapture()` adds Debezium unless `image` is set
   */
  readonly plugins?: ConnectPlugin[];
  /**
   * Settings of the workers, such as `offset.flush.interval.ms`. Those for addresses, identity and security are
   * refused. Converters apply to all captures and connectors that name none.
   * @default - keys and values are JSON without schemas; the tasks of a lost worker move at once
   */
  readonly config?: Record<string, string>;
  /**
   * CPU and memory of each worker, at least 512 MiB. The heap gets half of the memory.
   * @default - 500m CPU and 2 GiB
   */
  readonly resources?: ContainerResources;
  /**
   * The exporter of the workers' metrics, `Metrics.ofSystem()`. It also adds scraping, alerts and network access for
   * Prometheus.
   * @default - none: no metrics and no alerts
   */
  readonly metrics?: Metrics;
  /**
   * Rules that may be violated, each with a reason. The manifests contain them.
   * @default - none
   */
  readonly acceptedRisks?: Risk[];
  /**
   * The platform: its zones and Kubernetes version.
   * @default - the platform that is applied to an enclosing construct, otherwise Kubernetes 1.27 without known zones
   */
  readonly platform?: Platform;
  /**
   * Labels, node selectors, tolerations, sidecars and other additions to all pods.
   * @default - the `pods` of the platform, with which these are merged
   */
  readonly pods?: PodOptions;
  /**
   * Registry, with an optional path, that replaces the one of the default image: `registry.example.com/mirror`.
   * @default - the `imageRegistry` of the platform, otherwise docker.io
   */
  readonly imageRegistry?: string;
  /**
   * The first part of all object names, and the name of the workers' user, group and topics. If you change it, all
   * connectors start without their positions. On an existing cluster, the group and the topics begin with
   * `<namespace>.<connectName>`.
   * @default - the construct's ID
   */
  readonly connectName?: string;
}
