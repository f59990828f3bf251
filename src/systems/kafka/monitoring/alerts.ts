import {
  ACTIVE_CONTROLLERS,
  BROKER_APPLY_ERRORS,
  BROKER_LAG,
  BROKER_LOAD_ERRORS,
  BROKER_STATE,
  CERTIFICATE_END,
  CERTIFICATE_START,
  CLUSTER_LABEL,
  CONTROLLER_ERRORS,
  CONTROLLER_LAG,
  FENCED_BROKERS,
  FOLLOWER_FETCHES,
  OFFLINE_LOG_DIRECTORIES,
  OFFLINE_PARTITIONS,
  QUORUM_LEADER,
  UNCLEAN_ELECTIONS,
  UNDER_MIN_ISR,
  UNDER_REPLICATED,
} from './metrics';
import { Rule } from '../../../core/guarantees/rule';
import { manualPageUrl, THRESHOLD } from '../../../core/metrics/alerts';
import { ExportedMetric } from '../../../core/metrics/jmx-exporter';
import { MIN_FREE_VOLUME_RATIO } from '../../../core/metrics/thresholds';
import { AlertPlan, AlertSeverity } from '../../../core/plan';
import { overdueRenewalsQuery } from '../../../workloads/cluster/certificate-alert';
import { BROKER } from '../identity';

/**
 * The alerts of a Kafka cluster. docs/reference/kafka-alerts.md is generated from them; docs/runbooks/kafka.md contains
 * the runbooks.
 *
 * Each alert monitors the condition of a rule on the running cluster. Alerts about the whole cluster fire once and not
 * for each member.
 */

/** The cluster that the expressions select. */
export interface MonitoredCluster {
  readonly name: string;
  readonly namespaceName: string;
  /** The prefix of the claims' names, before the component's name. */
  readonly claimPrefix: string;
  /** The brokers and the controllers, with their numbers of pods. */
  readonly components: readonly {
    readonly component: string;
    readonly replicas: number;
    readonly persistent: boolean;
  }[];
}

export interface AlertDefinition {
  readonly name: string;
  readonly rule: Rule;
  readonly severity: AlertSeverity;
  readonly forSeconds: number;
  readonly threshold?: number;
  readonly summary: string;
  /** The reason for the threshold and the duration, or its source. */
  readonly why: string;
  expression(cluster: MonitoredCluster): string;
}

const { CRITICAL, WARNING } = AlertSeverity;
const MINUTE = 60;

/** Two scrapes at the longest interval that Scrape allows. */
const TWO_SCRAPES = 2 * MINUTE;
/** Longer than a member is down during maintenance: a grace period of 600 s and the start. */
const LONGER_THAN_MAINTENANCE = 15 * MINUTE;
/** Metadata records are written twice a second even without changes (metadata.max.idle.interval.ms, 500). */
const MAX_METADATA_LAG_MS = 10_000;
/** A follower that is behind for so long leaves the ISR (replica.lag.time.max.ms). */
const STALLED_MS = 30_000;
/** The value of BrokerState between the log recovery and the shutdown. */
const BROKER_STATE_RUNNING = 3;

/** Returns the PromQL selector for the series of a metric in the cluster. */
export function clusterSeries(
  { name }: Pick<ExportedMetric, 'name'>,
  cluster: Pick<MonitoredCluster, 'name' | 'namespaceName'>,
  ...matchers: string[]
): string {
  return `${name}{${[`${CLUSTER_LABEL}="${clusterLabelValue(cluster)}"`, ...matchers].join(', ')}}`;
}

export function clusterLabelValue({ name, namespaceName }: { name: string; namespaceName: string }): string {
  return `${namespaceName}/${name}`;
}

/**
 * Returns the PromQL for the free share of each member's volume, 0 to 1. This is a metric of the kubelet and not of
 * Kafka.
 */
export function freeSpaceRatio(cluster: MonitoredCluster): string {
  const components = cluster.components
    .filter(({ persistent }) => persistent)
    .map(({ component }) => component)
    .join('|');
  const claims = `{namespace="${cluster.namespaceName}", persistentvolumeclaim=~"${cluster.claimPrefix}(${components})-[0-9]+"}`;
  return `kubelet_volume_stats_available_bytes${claims} / kubelet_volume_stats_capacity_bytes${claims}`;
}

/**
 * Returns the PromQL for the brokers that still send heartbeats, but no longer respond to scrapes. It excludes brokers
 * that were removed.
 */
function silentBrokers(cluster: MonitoredCluster): string {
  const state = clusterSeries(BROKER_STATE, cluster);
  const brokerCount = cluster.components.find(({ component }) => component === BROKER)?.replicas ?? 0;
  return [
    `(max by (${CLUSTER_LABEL}, pod) (last_over_time(${state}[1h])) unless on (pod) ${state})`,
    `on () max(${clusterSeries(FENCED_BROKERS, cluster)}) == 0`,
    `on () count(${state}) < ${brokerCount}`,
  ].join(' and ');
}

export const ALERTS: readonly AlertDefinition[] = [
  {
    name: 'KafkaActiveController',
    rule: Rule.QUORUM_MAJORITY,
    severity: CRITICAL,
    forSeconds: TWO_SCRAPES,
    summary: "{{ $value }} active controllers are seen, expected 1: topics, leaders and brokers can't change",
    why:
      'Kafka, Monitoring: exactly one is normal. An election takes seconds (controller.quorum.fetch.timeout.ms 2000, controller.quorum.election.timeout.ms ' +
      '1000), and meanwhile both the old and the new controller may be visible. Two minutes are two scrapes. Missing metrics count as none',
    expression: (cluster) => `(sum(${clusterSeries(ACTIVE_CONTROLLERS, cluster)}) or vector(0)) != 1`,
  },
  {
    name: 'KafkaLeaderUnknown',
    rule: Rule.QUORUM_MAJORITY,
    severity: WARNING,
    forSeconds: TWO_SCRAPES,
    summary: '{{ $labels.pod }} has no leader of the metadata quorum',
    why:
      'Kafka, Monitoring: -1 means unknown. A member finds no leader after its start, or it was the leader and lost its majority. A follower that is cut off keeps the last known leader (KIP-996, ' +
      'pre-vote; KafkaRaftClient), and KafkaMetadataLag reports it. ' +
      'Two minutes are two scrapes, and an election takes seconds',
    expression: (cluster) => `${clusterSeries(QUORUM_LEADER, cluster)} == -1`,
  },
  {
    name: 'KafkaOfflinePartitions',
    rule: Rule.REPLICATION_COPIES,
    severity: CRITICAL,
    forSeconds: MINUTE,
    summary: '{{ $value }} partitions have no leader: clients cannot read or write them',
    why: 'During maintenance, or after a single failure, every partition has a leader. One minute lets a running election complete',
    expression: (cluster) => `max(${clusterSeries(OFFLINE_PARTITIONS, cluster)}) > 0`,
  },
  {
    name: 'KafkaUnderMinIsr',
    rule: Rule.REPLICATION_COPIES,
    severity: CRITICAL,
    forSeconds: MINUTE,
    summary:
      '{{ $value }} partitions have fewer copies in sync than min.insync.replicas: writes with acks=all are refused',
    why:
      'Kafka, Monitoring: normally 0. Maintenance does not cause it, because the preStop hook delays the stop of a member that is needed. One minute lets a broker that was only slow ' +
      'for 30 s (replica.lag.time.max.ms) catch up',
    expression: (cluster) => `sum(${clusterSeries(UNDER_MIN_ISR, cluster)}) > 0`,
  },
  {
    name: 'KafkaBrokerIsolated',
    rule: Rule.REPLICATION_COPIES,
    severity: CRITICAL,
    forSeconds: MINUTE,
    summary: 'no follower reaches {{ $labels.pod }}: the partitions that it leads refuse writes until it is stopped',
    why:
      'A follower fetches at least twice a second (replica.fetch.wait.max.ms, 500), so 150 s without a fetch are not a slow follower. They contain two scrapes. ' +
      'No broker is fenced, so the followers are running',
    expression: (cluster) =>
      [
        `${clusterSeries(UNDER_MIN_ISR, cluster)} > 0`,
        `increase(${clusterSeries(FOLLOWER_FETCHES, cluster)}[150s]) == 0`,
        `on () max(${clusterSeries(FENCED_BROKERS, cluster)}) == 0`,
      ].join(' and '),
  },
  {
    name: 'KafkaBrokerStalled',
    rule: Rule.REPLICATION_COPIES,
    severity: CRITICAL,
    forSeconds: TWO_SCRAPES,
    summary:
      '{{ $labels.pod }} runs, but applies no metadata or gives no metrics: its volume hangs, or it is cut off from the controllers',
    why:
      'A broker writes each metadata record to its volume before it applies it, normally twice a second. After 30 s a follower would leave the ISR (replica.lag.time.max.ms). ' +
      'The alert ignores brokers that recover their logs or shut down, and a quorum that commits nothing. ' +
      'A hung volume can also block the exporter, so for an hour the alert names a broker without metrics if none is fenced',
    expression: (cluster) => {
      const behind = `${clusterSeries(BROKER_LAG, cluster)} > ${STALLED_MS} and ${clusterSeries(BROKER_STATE, cluster)} == ${BROKER_STATE_RUNNING}`;
      const quorumWorks = `min(${clusterSeries(CONTROLLER_LAG, cluster)}) < ${MAX_METADATA_LAG_MS}`;
      return `((${behind}) or (${silentBrokers(cluster)})) and on () ${quorumWorks}`;
    },
  },
  {
    name: 'KafkaUnderReplicated',
    rule: Rule.REPLICATION_ACKNOWLEDGED_COPIES,
    severity: WARNING,
    forSeconds: LONGER_THAN_MAINTENANCE,
    summary: '{{ $value }} partitions are under-replicated: the next failure may refuse writes',
    why: 'Kafka, Monitoring: normally 0. A restarting member is out of sync during its shutdown (at most 600 s of grace) and its start. 15 minutes are longer than that',
    expression: (cluster) => `sum(${clusterSeries(UNDER_REPLICATED, cluster)}) > 0`,
  },
  {
    name: 'KafkaBrokersFenced',
    rule: Rule.DISRUPTION_BUDGET,
    severity: WARNING,
    forSeconds: LONGER_THAN_MAINTENANCE,
    summary:
      '{{ $value }} brokers are fenced: they are registered, but do not serve, and the PDB allows no further eviction',
    why: 'A broker is fenced while it restarts, for less than 15 minutes. A broker that was removed from the declaration stays fenced until the Job that moves partitions has unregistered it',
    expression: (cluster) => `max(${clusterSeries(FENCED_BROKERS, cluster)}) > 0`,
  },
  {
    name: 'KafkaMembersSilent',
    rule: Rule.AVAILABILITY_SINGLE_POINT,
    severity: WARNING,
    forSeconds: LONGER_THAN_MAINTENANCE,
    summary: 'only {{ $value }} members export metrics: the others are down, or are not scraped',
    why: 'Every broker and controller exports this metric. 15 minutes are longer than a member is down during maintenance',
    expression: (cluster) =>
      `(count(${clusterSeries(QUORUM_LEADER, cluster)}) or vector(0)) < ${cluster.components.reduce((sum, { replicas }) => sum + replicas, 0)}`,
  },
  {
    name: 'KafkaUncleanElection',
    rule: Rule.ELECTION_CLEAN,
    severity: CRITICAL,
    forSeconds: 0,
    summary: 'unclean leader election: a replica that was not in sync became leader: acknowledged messages are lost',
    why: 'Kafka, Monitoring: normally 0. Every such election counts, and the alert lasts for an hour so that it is noticed',
    expression: (cluster) => `sum(increase(${clusterSeries(UNCLEAN_ELECTIONS, cluster)}[1h])) > 0`,
  },
  {
    name: 'KafkaLogDirectoryOffline',
    rule: Rule.STORAGE_DURABLE,
    severity: CRITICAL,
    forSeconds: 0,
    summary: 'a log directory of {{ $labels.pod }} failed: its replicas are offline until the disk is repaired',
    why: 'Kafka, Monitoring: normally 0, and a failed directory comes back only after a restart',
    expression: (cluster) => `${clusterSeries(OFFLINE_LOG_DIRECTORIES, cluster)} > 0`,
  },
  {
    name: 'KafkaVolumeFillingUp',
    rule: Rule.STORAGE_DURABLE,
    severity: WARNING,
    forSeconds: LONGER_THAN_MAINTENANCE,
    summary: 'only {{ $value | humanizePercentage }} of {{ $labels.persistentvolumeclaim }} are free',
    why: "15 %, as in kubernetes-mixin (storage_alerts; without its forecast) and in Strimzi's example rules: time to enlarge the PVC or shorten retention",
    expression: (cluster) => `${freeSpaceRatio(cluster)} < ${THRESHOLD}`,
    threshold: MIN_FREE_VOLUME_RATIO,
  },
  {
    name: 'KafkaVolumeFull',
    rule: Rule.STORAGE_DURABLE,
    severity: CRITICAL,
    forSeconds: MINUTE,
    summary:
      'only {{ $value | humanizePercentage }} of {{ $labels.persistentvolumeclaim }} are free: a member whose disk is full stops, and with an operator its restart can delete data',
    why: '3 % for a minute, as in kubernetes-mixin (storage_alerts)',
    expression: (cluster) => `${freeSpaceRatio(cluster)} < ${THRESHOLD}`,
    threshold: 0.03,
  },
  {
    name: 'KafkaMetadataLag',
    rule: Rule.QUORUM_MAJORITY,
    severity: WARNING,
    forSeconds: 5 * MINUTE,
    summary:
      '{{ $labels.pod }} is {{ $value }} ms behind in metadata: it is cut off from the quorum or too slow, and acts on an old view',
    why:
      'The active controller writes a record twice a second (metadata.max.idle.interval.ms, 500), so the lag is normally below a second. 10 s are longer than a broker may be ' +
      'silent before it is fenced (broker.session.timeout.ms, 9000). A start that reads the whole log again takes less than five minutes',
    expression: (cluster) =>
      [CONTROLLER_LAG, BROKER_LAG]
        .map((metric) => `${clusterSeries(metric, cluster)} > 1000 * ${THRESHOLD}`)
        .join(' or '),
    threshold: MAX_METADATA_LAG_MS / 1000,
  },
  {
    name: 'KafkaMetadataErrors',
    rule: Rule.QUORUM_MAJORITY,
    severity: CRITICAL,
    forSeconds: 0,
    summary:
      '{{ $labels.pod }} could not read or carry out metadata ({{ $value }} errors since its start): what it does may differ from what the quorum decided',
    why: 'KIP-859: normally 0. Only a restart resets the count and lets the member read the missed metadata again',
    expression: (cluster) =>
      [CONTROLLER_ERRORS, BROKER_LOAD_ERRORS, BROKER_APPLY_ERRORS]
        .map((metric) => `${clusterSeries(metric, cluster)} > 0`)
        .join(' or '),
  },
  {
    name: 'KafkaCertificateEnds',
    rule: Rule.SECURITY_ENCRYPTED,
    severity: WARNING,
    forSeconds: TWO_SCRAPES,
    summary:
      'the certificate of {{ $labels.pod }} ends in {{ $value | humanizeDuration }}: then the member loses the others',
    why:
      'A member restarts in the last thirty days of its certificate, if its Secret contains a new one and the other members can take over. It tries this four times a day. ' +
      'The alert fires after nine days without success, three weeks before the end. If it lasts less than twelve weeks, it fires in the last quarter',
    expression: (cluster) => {
      const [start, end] = [CERTIFICATE_START, CERTIFICATE_END].map((name) => clusterSeries({ name }, cluster));
      return `${end} - time() < clamp_max((${end} - ${start}) / 4, ${21 * 24 * 60 * MINUTE})`;
    },
  },
  {
    name: 'KafkaCertificateNotRenewed',
    rule: Rule.SECURITY_ENCRYPTED,
    severity: WARNING,
    forSeconds: TWO_SCRAPES,
    summary: 'cert-manager should have renewed the certificate {{ $labels.name }} {{ $value | humanizeDuration }} ago',
    why:
      'cert-manager repeats a failed renewal after an hour (https://cert-manager.io/docs/faq/): two hours are two failures. Requires the metrics of cert-manager,  ' +
      'which Prometheus must collect (prometheus.podmonitor.enabled in its Helm chart)',
    expression: ({ name, namespaceName }) => overdueRenewalsQuery(namespaceName, `${name}-.+`),
  },
  {
    name: 'KafkaJobFailed',
    rule: Rule.GUARANTEES_CONTRADICTION,
    severity: WARNING,
    forSeconds: TWO_SCRAPES,
    summary:
      'the Job {{ $labels.job_name }} failed and does not try again: read its log, delete it, and apply the manifests once more',
    why: 'Kubernetes does not run a failed Job again, and another apply does not change it. Requires kube-state-metrics, which kube-prometheus-stack contains',
    expression: ({ name, namespaceName }) =>
      `kube_job_failed{namespace="${namespaceName}", job_name=~"${name}-[a-z]+-[0-9a-f]{10}", condition="true"} == 1`,
  },
];

/** The page with the runbooks. The anchor is the alert's name in lower case. */
const RUNBOOKS = manualPageUrl('runbooks/kafka.md');

/**
 * Returns the alerts of a cluster. Alerts that don't apply are omitted, such as those for volumes in a cluster without
 * claims.
 */
export function alerts(cluster: MonitoredCluster, runbooks = RUNBOOKS): AlertPlan[] {
  const hasClaims = cluster.components.some(({ persistent }) => persistent);
  return ALERTS.filter(({ expression }) => hasClaims || !expression(cluster).includes('kubelet_')).map((alert) => ({
    name: alert.name,
    rule: alert.rule.id,
    severity: alert.severity,
    expression: alert.expression(cluster),
    ...(alert.threshold !== undefined && { threshold: alert.threshold }),
    forSeconds: alert.forSeconds,
    summary: alert.summary,
    runbook: `${runbooks}#${alert.name.toLowerCase()}`,
  }));
}
