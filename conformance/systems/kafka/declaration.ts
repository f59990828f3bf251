// The declarations for the experiments: a Kafka cluster and a test client (the witness). They use only the public API
// of the library.
import { App, Chart, Duration, JsonPatch, Size } from 'cdk8s';
import { Cpu } from 'cdk8s-plus-27';
import { addWitness } from './witness';
import { HOST } from '../../harness/cluster/network';
import { ZONE_LABEL } from '../../harness/cluster/zones';
import { KubeObject } from '../../harness/kubernetes/api';
import { declareSized, MemberSize } from '../../harness/member-size';
import { EXPORTER_IMAGE } from '../../harness/watching/exporter';
import {
  Certificates,
  KafkaAuthentication,
  KafkaCluster,
  KafkaExternalAccess,
  KafkaVersion,
  DataStorage,
  Failure,
  Metrics,
  Platform,
  PlatformOptions,
  Risk,
} from 'cdk8s-data';

export const VERSION = KafkaVersion.V4_3_1;
/** The Kafka version of the witness: the newest, regardless of the brokers. */
export const IMAGE = `docker.io/apache/kafka:${VERSION.version}`;
/** The name of all test clusters, which are in different namespaces. */
export const CLUSTER = 'events';
/** The topic to which the witness writes. */
export const TOPIC = 'facts';
export const PARTITIONS = 6;
/** A topic for experiments with topics. */
export const OTHER_TOPIC = 'notes';
/** The topic of the measurements of throughput. */
export const MEASURED_TOPIC = 'speed';
/** A topic with a single copy, which no guarantee covers, for negative controls. */
export const SINGLE_TOPIC = 'single';

/** The external address of the brokers. Their ports follow the common port. */
export const OUTSIDE_HOST = 'kafka.example.com',
  OUTSIDE_PORT = 30010;

export interface KafkaDeclaration {
  readonly namespace: string;
  readonly brokers: number;
  /** The size in place of the small one of the experiments. */
  readonly size?: MemberSize;
  /** Whether the witness may also fill and read the other topic, and write to `MEASURED_TOPIC`. */
  readonly loaded?: boolean;
  readonly zones: readonly string[];
  /** The Kubernetes version of the platform. Since 1.35 the zone is read from the pod's label. */
  readonly kubernetesVersion: string;
  /** The Kafka version of brokers and controllers. Default: `VERSION`. */
  readonly version?: KafkaVersion;
  readonly metadataVersion?: string;
  /** Additional broker settings. */
  readonly config?: Record<string, string>;
  /** Partitions and settings of the other topic. */
  readonly otherTopic?: { readonly partitions: number; readonly config?: Record<string, string> };
  /** The failure to survive. Default: a zone, which needs the same number of brokers in each zone. */
  readonly survives?: Failure;
  /**
   * The lifetime of certificates, and the interval in seconds at which members check for a new one. Default: those of
   * the library.
   */
  readonly renewal?: { readonly validFor: Duration; readonly roundSeconds?: number };
  /** The external access. */
  readonly externalAccess?: KafkaExternalAccess;
  /** Ordinals of draining brokers. */
  readonly draining?: number[];
  /** Whether the API server rejects the removal of members that were not drained. */
  readonly guarded?: boolean;
  /** Whether the API server rejects restarts while another member is down. */
  readonly guardedRollout?: boolean;
  /** The speed of rebalances in bytes per second. */
  readonly bytesPerSecond?: number;
  /** Settings of the witness's topic. */
  readonly topicConfig?: Record<string, string>;
  /** Accepted risks of the negative controls. */
  readonly acceptedRisks?: Risk[];
  /** Whether the witness writes to the topic with a single copy. */
  readonly single?: boolean;
  /**
   * Whether the witness writes to all partitions in turn. Otherwise it fills a batch for one partition before the next.
   */
  readonly allPartitions?: boolean;
  /** Whether members export metrics. */
  readonly metrics?: boolean;
  /** The platform's options for the network. */
  readonly network?: Pick<PlatformOptions, 'egress' | 'fullDnsNames'>;
}

/** Returns the synthesized manifests in the order of the file. */
export function declare(d: KafkaDeclaration): KubeObject[] {
  const app = new App();
  Platform.onPrem({ zones: [...d.zones], kubernetesVersion: d.kubernetesVersion, ...d.network }).applyTo(app);
  const chart = new Chart(app, 'kafka', { namespace: d.namespace });
  const events = declareSized(
    KafkaCluster,
    { chart, id: CLUSTER, size: d.size },
    {
      version: d.version ?? VERSION,
      metadataVersion: d.metadataVersion,
      replicas: d.brokers,
      storage: DataStorage.persistent(Size.gibibytes(2)),
      resources: { cpu: { request: Cpu.millis(100) }, memory: { limit: Size.mebibytes(768) } },
      controllerResources: { cpu: { request: Cpu.millis(100) }, memory: { limit: Size.mebibytes(768) } },
      guarantees: { survives: d.survives ?? Failure.ZONE },
      // In processes that run only for minutes, Java's optimizing compiler (C2) costs more CPU time than it saves.
      pods: {
        environment: {
          ...(!d.loaded && { KAFKA_OPTS: '-XX:TieredStopAtLevel=1' }),
          ...(d.renewal?.roundSeconds && { RENEW_ROUND_SECONDS: String(d.renewal.roundSeconds) }),
        },
      },
      certificates: d.renewal ? Certificates.selfSigned({ validFor: d.renewal.validFor }) : undefined,
      // By default a consumer group waits 3 s for more members (group.initial.rebalance.delay.ms). Here each group has
      // only one.
      config: { 'group.initial.rebalance.delay.ms': '0', ...d.config },
      draining: d.draining,
      externalAccess: d.externalAccess,
      guards: { scaleIn: d.guarded, rollout: d.guardedRollout },
      rebalance: { bytesPerSecond: d.bytesPerSecond },
      acceptedRisks: d.acceptedRisks,
      ...(d.metrics && { metrics: Metrics.jmxExporter({ image: EXPORTER_IMAGE, dashboard: true }) }),
    },
  );
  const facts = events.addTopic(d.single ? SINGLE_TOPIC : TOPIC, {
    partitions: PARTITIONS,
    config: d.topicConfig,
    ...(d.single && { replicationFactor: 1 }),
  });
  const other = events.addTopic(OTHER_TOPIC, d.otherTopic ?? { partitions: 2 });
  const report = events.addUser('report', { authentication: KafkaAuthentication.scram() });
  report.allowConsume(facts.topicName, 'report');

  const witness = addWitness(chart, events, {
    image: IMAGE,
    writesTo: facts,
    reads: facts,
    options: d.single || d.allPartitions ? ' --repeating-keys 60' : '',
    patches: [
      JsonPatch.add('/spec/template/spec/nodeSelector', { [ZONE_LABEL]: d.zones[0] }),
      // Like DNS for external clients: the host name resolves to the address of a node.
      ...(d.externalAccess
        ? [JsonPatch.add('/spec/template/spec/hostAliases', [{ ip: HOST, hostnames: [OUTSIDE_HOST] }])]
        : []),
    ],
  });
  if (d.loaded) {
    other.grantProduce(witness);
    // No stand-in has the exporter of offsets.
    other.grantConsume(witness, { group: 'load', monitored: false });
    events.addTopic(MEASURED_TOPIC, { partitions: PARTITIONS }).grantProduce(witness);
  }
  return chart.toJson();
}
