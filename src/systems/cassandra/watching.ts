import { FILES_PATH, MANAGEMENT, NODE, SETUP } from './identity';
import {
  ACTIVE_WRITES,
  APPLIED_WRITES,
  CLUSTER_LABEL,
  COMPACTIONS,
  DROPPED_WRITES,
  EXPORTED_METRICS,
  FAILED_RANGES,
  HINTS,
  LATENCY,
  LOAD,
  EXPORTED_PROPERTY_VALUES,
  REQUESTS,
  TIMEOUTS,
  UNAVAILABLE,
  UNREPAIRED_SECONDS,
  UP_MEMBERS,
} from './metrics';
import { Rule } from '../../core/guarantees/rule';
import { lastKnownQuery, manualPageUrl, THRESHOLD, WAIT, withRunbooks } from '../../core/metrics/alerts';
import {
  javaAgentOption,
  AgentSetup,
  ExportedMetric,
  jmxExporterFile,
  jmxExporterSettings,
  JMX_EXPORTER_PORT,
} from '../../core/metrics/jmx-exporter';
import { MetricsRequest } from '../../core/metrics/metrics';
import { MIN_FREE_CASSANDRA_VOLUME_RATIO } from '../../core/metrics/thresholds';
import {
  AlertPlan,
  AlertSeverity,
  ComponentPlan,
  DashboardPlan,
  MonitoringPlan,
  PanelKind,
  PanelPlan,
} from '../../core/plan';
import { certificateNotRenewedAlert } from '../../workloads/cluster/certificate-alert';
import { PlanRequest } from '../../workloads/cluster/engine';

/** The page with the runbooks. The anchor is the alert's name in lower case. */
const RUNBOOKS = manualPageUrl('runbooks/cassandra.md');

const { CRITICAL, WARNING } = AlertSeverity;
const MINUTE = 60,
  DAY = 24 * 60 * MINUTE;

const qualifiedClusterName = ({ name, namespaceName }: PlanRequest) => `${namespaceName}/${name}`;
/** Returns a function that selects a metric of this cluster in PromQL. */
const seriesSelector =
  (request: PlanRequest) =>
  ({ name }: ExportedMetric) =>
    `${name}{${CLUSTER_LABEL}="${qualifiedClusterName(request)}"}`;

/** Returns the JVM option and the file with which the members load the JMX exporter's agent. */
export function agentSetup({ environment = {} }: ComponentPlan, request: PlanRequest): AgentSetup {
  const rules = jmxExporterFile(
    jmxExporterSettings(EXPORTED_METRICS, { [CLUSTER_LABEL]: qualifiedClusterName(request) }, EXPORTED_PROPERTY_VALUES),
  );
  return {
    environment: { SERVER_OPTIONS: `${environment.SERVER_OPTIONS} ${javaAgentOption(`${FILES_PATH}/${rules.name}`)}` },
    files: [rules],
  };
}

export function monitoring(request: PlanRequest, metrics: MetricsRequest): MonitoringPlan {
  return {
    port: JMX_EXPORTER_PORT.name,
    collectorNamespace: metrics.collectorNamespace,
    scrape: metrics.scrape,
    alerts: alerts(request, metrics.runbooks ?? RUNBOOKS),
    ...(metrics.dashboard && { dashboard: dashboard(request) }),
  };
}

/** Returns the alerts of a cluster. docs/runbooks/cassandra.md has their runbooks. */
function alerts(request: PlanRequest, runbooks: string): AlertPlan[] {
  const { name, namespaceName, replicas } = request;
  const series = seriesSelector(request);
  const claims = `{namespace="${namespaceName}", persistentvolumeclaim=~"data-${name}-${NODE}-[0-9]+"}`;
  const members = `{namespace="${namespaceName}", statefulset="${name}-${NODE}"}`;
  // A new pod of kube-state-metrics starts new series.
  const podCount = (metric: string) => `max(${lastKnownQuery(`kube_statefulset_${metric}${members}`)})`;
  const alert = (
    title: string,
    rule: Rule,
    severity: AlertSeverity,
    minutes: number,
    expression: string,
    summary: string,
    threshold?: number,
  ): AlertPlan => ({
    name: `Cassandra${title}`,
    rule: rule.id,
    severity,
    expression,
    ...(threshold !== undefined && { threshold }),
    forSeconds: minutes * MINUTE,
    summary,
    runbook: `${runbooks}#cassandra${title.toLowerCase()}`,
  });
  return [
    alert(
      'Unavailable',
      Rule.REPLICATION_COPIES,
      CRITICAL,
      5,
      `sum(rate(${series(UNAVAILABLE)}[2m])) > 0 or absent(${series(UP_MEMBERS)})`,
      'requests fail because too few copies are up, or no member gives metrics',
    ),
    {
      ...alert(
        'MemberDown',
        Rule.REPLICATION_COPIES,
        WARNING,
        15,
        `min(${series(UP_MEMBERS)}) < ${replicas}`,
        `{{ $value }} of ${replicas} members are up: after three hours the others stop keeping writes for a member that is down`,
      ),
      numberOf: NODE,
    },
    alert(
      'MemberNotReady',
      Rule.DISRUPTION_BUDGET,
      WARNING,
      6 * 60,
      `${podCount('status_replicas_ready')} < ${podCount('replicas')}`,
      `a pod has not been Ready for ${WAIT}, and blocks drains of nodes`,
    ),
    alert(
      'Timeouts',
      Rule.REPLICATION_ACKNOWLEDGED_COPIES,
      WARNING,
      15,
      `sum(rate(${series(TIMEOUTS)}[5m])) > 0 or sum(rate(${series(DROPPED_WRITES)}[5m])) > 0`,
      'requests time out or copies drop writes: the members are overloaded',
    ),
    alert(
      'MemberStalled',
      Rule.STORAGE_DURABLE,
      WARNING,
      2,
      stalledMembers(request),
      '{{ $labels.pod }} completes no writes, or does not respond: its disk may hang, and the next failure stops the ring',
    ),
    alert(
      'RepairOverdue',
      Rule.REPLICATION_COPIES,
      WARNING,
      30,
      `max(${series(UNREPAIRED_SECONDS)}) > ${THRESHOLD} or max(${series(UNREPAIRED_SECONDS)}) == 0`,
      'the repair of a member is overdue, or no repairs are scheduled: after ten days deleted rows can come back',
      7 * DAY,
    ),
    alert(
      'RepairFailing',
      Rule.REPLICATION_COPIES,
      WARNING,
      2 * 24 * 60,
      `${lastKnownQuery(series(FAILED_RANGES))} > 0`,
      `the repairs of {{ $labels.pod }} have failed for ${WAIT}: after ten days deleted rows can come back`,
    ),
    alert(
      'VolumeFilling',
      Rule.STORAGE_DURABLE,
      WARNING,
      30,
      `kubelet_volume_stats_available_bytes${claims} / kubelet_volume_stats_capacity_bytes${claims} < ${THRESHOLD}`,
      '{{ $labels.persistentvolumeclaim }} has {{ $value | humanizePercentage }} free: compactions need room to rewrite tables',
      MIN_FREE_CASSANDRA_VOLUME_RATIO,
    ),
    ...withRunbooks([certificateNotRenewedAlert('Cassandra', request, [NODE, MANAGEMENT])], runbooks),
    alert(
      'JobFailed',
      Rule.GUARANTEES_CONTRADICTION,
      WARNING,
      2,
      `kube_job_failed{namespace="${namespaceName}", job_name=~"${name}-(${SETUP}|passwords)-[0-9a-f]{10}", condition="true"} == 1`,
      'the Job {{ $labels.job_name }} failed and does not try again',
    ),
  ];
}

/**
 * Returns the PromQL expression for members that have stopped answering scrapes or completing writes. A thread that
 * waits for a page of the commit log stops the whole JVM, and with it the exporter. One that waits for fsync blocks
 * only the writes. A pod that waits for its turn to join has never had metrics.
 */
function stalledMembers(request: PlanRequest): string {
  const series = seriesSelector(request);
  const notScraped = `up{pod=~"${request.name}-${NODE}-[0-9]+"} == 0`;
  const silent = `last_over_time(${series(UP_MEMBERS)}[1h]) and on (pod, instance) ${notScraped}`;
  const blocked = `${series(ACTIVE_WRITES)} > 0 and on (pod) increase(${series(APPLIED_WRITES)}[2m]) == 0`;
  return `max by (pod) (${silent}) or max by (pod) (${blocked})`;
}

function dashboard(request: PlanRequest): DashboardPlan {
  const series = seriesSelector(request);
  const stat = (
    title: string,
    description: string,
    unit: string,
    expression: string,
    limits: Partial<PanelPlan>,
  ): PanelPlan => ({ title, description, kind: PanelKind.STAT, unit, queries: [{ expression }], ...limits });
  const lines = (title: string, description: string, unit: string, expression: string, legend: string): PanelPlan => ({
    title,
    description,
    kind: PanelKind.TIME_SERIES,
    unit,
    queries: [{ expression, legend }],
  });
  const byScope = (metric: ExportedMetric) => `sum by (scope) (rate(${series(metric)}[5m]))`;
  return {
    title: `Cassandra ${qualifiedClusterName(request)}`,
    panels: [
      stat(
        'Members',
        `Members that all others see as up, of ${request.replicas}.`,
        'short',
        `min(${series(UP_MEMBERS)}) or vector(0)`,
        { goodFrom: request.replicas },
      ),
      stat(
        'Oldest repair',
        'About a day. After ten days deleted rows can come back.',
        's',
        `max(${series(UNREPAIRED_SECONDS)})`,
        {
          badFrom: 7 * DAY,
        },
      ),
      lines('Requests', 'Requests of clients per second.', 'reqps', byScope(REQUESTS), '{{scope}}'),
      lines(
        'Latency',
        'The 99th percentile of the slowest member.',
        'µs',
        `max by (scope) (${series(LATENCY)})`,
        '{{scope}}',
      ),
      lines(
        'Failed requests',
        'Requests per second that were unavailable or timed out: none.',
        'reqps',
        `${byScope(UNAVAILABLE)} + ${byScope(TIMEOUTS)}`,
        '{{scope}}',
      ),
      lines(
        'Hints',
        'Writes per second that are kept for other members: none, except during a restart.',
        'wps',
        `rate(${series(HINTS)}[5m])`,
        '{{pod}}',
      ),
      lines(
        'Pending compactions',
        'A number that keeps growing means that the disk is too slow.',
        'short',
        series(COMPACTIONS),
        '{{pod}}',
      ),
      lines('Data', 'About the same on all members.', 'bytes', series(LOAD), '{{pod}}'),
    ],
  };
}
