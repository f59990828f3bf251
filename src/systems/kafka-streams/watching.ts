import { FILES_PATH, WORKER } from './identity';
import { WorkDistribution } from './work';
import { refuse } from '../../core/guarantees/message';
import { Rule } from '../../core/guarantees/rule';
import { manualPageUrl } from '../../core/metrics/alerts';
import {
  javaAgentOption,
  AgentSetup,
  ExportedMetric,
  gauge,
  jmxExporterFile,
  jmxExporterSettings,
  JMX_EXPORTER_PORT,
} from '../../core/metrics/jmx-exporter';
import { MetricsRequest } from '../../core/metrics/metrics';
import { warnOfMissingDashboard } from '../../core/metrics/panels';
import { AlertSeverity, ComponentPlan, MonitoringPlan } from '../../core/plan';
import { crashLoopingAlert, laggingAlert, StreamAlert, stuckPodsQuery } from '../../workloads/stream/alerts';
import { StreamRequest } from '../../workloads/stream/stream-request';

/** The page with the runbooks. The anchor is the alert's name in lower case. */
const RUNBOOKS = manualPageUrl('runbooks/kafka-streams.md');
/** The label of all series, with the namespace and the name of the processor. */
const PROCESSOR_LABEL = 'stream_processor';
const MINUTE = 60;

const CLIENT_BEAN = 'kafka.streams:type=stream-metrics,client-id=*';
const THREAD_BEAN = 'kafka.streams:type=stream-thread-metrics,thread-id=*';
const TASK_BEAN = 'kafka.streams:type=stream-task-metrics,thread-id=*,task-id=*';
const NODE_BEAN = 'kafka.streams:type=stream-processor-node-metrics,thread-id=*,task-id=*,processor-node-id=*';
const GROUP_BEAN = 'kafka.consumer:type=consumer-coordinator-metrics,client-id=*';
const PARTITION_BEAN = 'kafka.consumer:type=consumer-fetch-manager-metrics,client-id=*,topic=*,partition=*';

const counter = (...metric: Parameters<typeof gauge>): ExportedMetric => ({ ...gauge(...metric), type: 'COUNTER' });

const ALIVE_THREADS = gauge(
  'kafka_streams_alive_threads',
  CLIENT_BEAN,
  'Stream threads that run or take part in a rebalance.',
  'alive-stream-threads',
);
const FAILED_THREADS = counter(
  'kafka_streams_failed_threads_total',
  CLIENT_BEAN,
  'Stream threads that ended with an exception.',
  'failed-stream-threads',
);
const PROCESSED_RECORDS = counter(
  'kafka_streams_processed_records_total',
  THREAD_BEAN,
  'Records that the thread has processed.',
  'process-total',
);
const LAG_RECORDS = gauge(
  'kafka_streams_lag_records',
  PARTITION_BEAN,
  'Records of the partition that the consumer has not read, at its last fetch.',
  'records-lag',
);
const RECORD_AGE = gauge(
  'kafka_streams_record_age_milliseconds',
  NODE_BEAN,
  'Average age of the records that have recently reached the node.',
  'record-e2e-latency-avg',
);
const EXPORTED_METRICS = [
  ALIVE_THREADS,
  FAILED_THREADS,
  PROCESSED_RECORDS,
  counter('kafka_streams_commits_total', THREAD_BEAN, 'Commits of the thread.', 'commit-total'),
  counter(
    'kafka_streams_dropped_records_total',
    TASK_BEAN,
    'Records that the task has skipped.',
    'dropped-records-total',
  ),
  counter(
    'kafka_streams_restored_records_total',
    TASK_BEAN,
    'Records that the task has read from changelogs, with metrics.recording.level DEBUG.',
    'restore-total',
  ),
  counter(
    'kafka_streams_rebalances_total',
    GROUP_BEAN,
    'Rebalances that the consumer has completed.',
    'rebalance-total',
  ),
  LAG_RECORDS,
  RECORD_AGE,
];

const processorLabelValue = ({ namespaceName, name }: StreamRequest) => `${namespaceName}/${name}`;
const series = ({ name }: ExportedMetric, request: StreamRequest, labels = '') =>
  `${name}{${PROCESSOR_LABEL}="${processorLabelValue(request)}"${labels}}`;

/** Returns the rules of the JMX exporter, and adds its agent to JAVA_TOOL_OPTIONS, which every JVM reads. */
export function agentSetup({ ports, environment = {} }: ComponentPlan, request: StreamRequest): AgentSetup {
  if (ports.some(({ containerPort }) => containerPort === JMX_EXPORTER_PORT.containerPort)) {
    refuse({
      path: request.path,
      what: 'http.port',
      problem: `the exporter of metrics listens on ${JMX_EXPORTER_PORT.containerPort}`,
      change: 'use another port, such as 8080',
    });
  }
  const rules = jmxExporterFile(
    jmxExporterSettings(EXPORTED_METRICS, { [PROCESSOR_LABEL]: processorLabelValue(request) }),
  );
  return {
    environment: {
      JAVA_TOOL_OPTIONS: `${environment.JAVA_TOOL_OPTIONS} ${javaAgentOption(`${FILES_PATH}/${rules.name}`)}`,
    },
    files: [rules],
  };
}

/** Returns how the pods are scraped, and the alerts. */
export function monitoring(request: StreamRequest, metrics: MetricsRequest, work: WorkDistribution): MonitoringPlan {
  const { collectorNamespace, scrape, runbooks = RUNBOOKS } = metrics;
  warnOfMissingDashboard(request.path, metrics, 'Kafka Streams');
  // pods that give no metrics count as pods without threads
  const aliveThreads = `(sum(${series(ALIVE_THREADS, request)}) or vector(0))`;
  const declaredThreads = work.pods * work.threadsPerPod;
  const alerts: StreamAlert[] = [
    {
      name: 'KafkaStreamsNotRunning',
      rule: Rule.AVAILABILITY_SINGLE_POINT.id,
      severity: AlertSeverity.CRITICAL,
      expression: `${aliveThreads} == 0`,
      forSeconds: 5 * MINUTE,
      summary: 'no stream thread runs, or no pod gives metrics',
    },
    {
      name: 'KafkaStreamsThreadsMissing',
      rule: Rule.AVAILABILITY_PAUSE.id,
      severity: AlertSeverity.WARNING,
      numberOf: WORKER,
      expression: `${aliveThreads} < ${declaredThreads}`,
      forSeconds: 15 * MINUTE,
      summary: `{{ $value }} of ${declaredThreads} stream threads run`,
    },
    streamsCrashLoopAlert(request),
    ...lagAlerts(request),
  ];
  return {
    port: JMX_EXPORTER_PORT.name,
    collectorNamespace,
    scrape,
    alerts: alerts.map((alert) => ({ ...alert, runbook: `${runbooks}#${alert.name.toLowerCase()}` })),
  };
}

/**
 * Returns the alert for pods or stream threads that keep failing. Restarts are read from kube-state-metrics, because a
 * program can exit between two scrapes. Failed threads count too, because a program may replace them itself.
 */
function streamsCrashLoopAlert(request: StreamRequest): StreamAlert {
  const containerRestarts = `kube_pod_container_status_restarts_total{namespace="${request.namespaceName}", pod=~"${request.name}-${WORKER}-[0-9]+", container="${WORKER}"}`;
  // a failed thread changes its counter twice if the program then restarts
  const restarts = (range: string) =>
    `sum(max by (pod) (changes(${containerRestarts}[${range}]) or changes(${series(FAILED_THREADS, request)}[${range}]) / 2))`;
  const restoring = `count(max_over_time(${series(LAG_RECORDS, request)}[5m]) > 0 unless on (pod) rate(${series(PROCESSED_RECORDS, request)}[5m]) > 0)`;
  return crashLoopingAlert(restarts, restoring);
}

function lagAlerts(request: StreamRequest): StreamAlert[] {
  const { maxLagSeconds } = request;
  if (maxLagSeconds === undefined) return [];
  // The first and the last nodes of a task report an age. The lowest is that of its input, because results may wait for
  // the end of a window.
  const age = `max(min by (pod, task_id) (${series(RECORD_AGE, request)})) / 1000`;
  // a pod that only fills standby replicas delays no record
  const unread = series(LAG_RECORDS, request, ', client_id!~".*-(restore|global)-consumer"');
  return [
    laggingAlert(maxLagSeconds, [
      `${age} > ${maxLagSeconds}`,
      stuckPodsQuery(maxLagSeconds, unread, series(PROCESSED_RECORDS, request)),
    ]),
  ];
}
