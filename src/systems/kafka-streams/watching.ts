import { FILES_PATH, WORKER } from './identity';
import { Work } from './work';
import { refuse } from '../../core/guarantees/message';
import { Rule } from '../../core/guarantees/rule';
import { agentOption, AgentSetup, ExportedMetric, gauge, jmxExporterFile, jmxExporterSettings, METRICS_PORT } from '../../core/metrics/jmx-exporter';
import { MetricsRequest } from '../../core/metrics/metrics';
import { AlertPlan, AlertSeverity, ComponentPlan, MonitoringPlan } from '../../core/plan';
import { StreamRequest } from '../../workloads/stream/stream-application';

/** The page with the runbooks. The anchor is the alert's name in lower case. */
const RUNBOOKS = 'https://github.com/cdk8s-data/cdk8s-data/blob/main/docs/kafka-streams.md';
/** The label of all series, with the namespace and the name of the processor. */
const PROCESSOR_LABEL = 'stream_processor';
const MINUTE = 60;

const CLIENT = 'kafka.streams:type=stream-metrics,client-id=*';
const THREAD = 'kafka.streams:type=stream-thread-metrics,thread-id=*';
const TASK = 'kafka.streams:type=stream-task-metrics,thread-id=*,task-id=*';
const GROUP = 'kafka.consumer:type=consumer-coordinator-metrics,client-id=*';
const PARTITION = 'kafka.consumer:type=consumer-fetch-manager-metrics,client-id=*,topic=*,partition=*';

const total = (...metric: Parameters<typeof gauge>): ExportedMetric => ({ ...gauge(...metric), type: 'COUNTER' });

const THREADS = gauge('kafka_streams_alive_threads', CLIENT, 'Stream threads that run or take part in a rebalance.', 'alive-stream-threads');
const EXPORTED = [
  THREADS,
  total('kafka_streams_failed_threads_total', CLIENT, 'Stream threads that ended with an exception.', 'failed-stream-threads'),
  total('kafka_streams_processed_records_total', THREAD, 'Records that the thread has processed.', 'process-total'),
  total('kafka_streams_commits_total', THREAD, 'Commits of the thread.', 'commit-total'),
  total('kafka_streams_dropped_records_total', TASK, 'Records that the task has skipped.', 'dropped-records-total'),
  total('kafka_streams_restored_records_total', TASK, 'Records that the task has read from changelogs to restore its stores.', 'restore-total'),
  total('kafka_streams_rebalances_total', GROUP, 'Rebalances that the consumer has completed.', 'rebalance-total'),
  gauge('kafka_streams_lag_records', PARTITION, 'Records of the partition that the consumer has not read, at its last fetch.', 'records-lag'),
];

const processorOf = ({ namespaceName, name }: StreamRequest) => `${namespaceName}/${name}`;

/** The program loads the JMX exporter's agent through a variable that every JVM reads. */
export function agentSetup({ ports, environment = {} }: ComponentPlan, request: StreamRequest): AgentSetup {
  if (ports.some(({ number }) => number === METRICS_PORT.number)) {
    refuse({ path: request.path, what: 'http.port', problem: `the exporter of metrics listens on ${METRICS_PORT.number}`, change: 'use another port, such as 8080' });
  }
  const rules = jmxExporterFile(jmxExporterSettings(EXPORTED, { [PROCESSOR_LABEL]: processorOf(request) }));
  return {
    system: 'Kafka Streams',
    environment: { JAVA_TOOL_OPTIONS: `${environment.JAVA_TOOL_OPTIONS} ${agentOption(`${FILES_PATH}/${rules.name}`)}` },
    files: [rules],
  };
}

/** Returns how the pods are scraped, and the alerts. */
export function monitoring(request: StreamRequest, metrics: MetricsRequest, work: Work): MonitoringPlan {
  const { collectorNamespace, scrape, dashboard, runbooks = RUNBOOKS } = metrics;
  if (dashboard) refuse({ path: request.path, what: 'metrics.dashboard', problem: 'there is no dashboard for Kafka Streams', change: 'remove dashboard' });
  // pods that give no metrics count as pods without threads
  const alive = `(sum(${THREADS.name}{${PROCESSOR_LABEL}="${processorOf(request)}"}) or vector(0))`;
  const declared = work.pods * work.threads;
  const alerts: Omit<AlertPlan, 'runbook'>[] = [{
    name: 'KafkaStreamsNotRunning',
    rule: Rule.AVAILABILITY_SINGLE_POINT.id,
    severity: AlertSeverity.CRITICAL,
    expression: `${alive} == 0`,
    forSeconds: 5 * MINUTE,
    summary: 'no stream thread runs, or no pod gives metrics',
  }, {
    name: 'KafkaStreamsThreadsMissing',
    rule: Rule.AVAILABILITY_PAUSE.id,
    severity: AlertSeverity.WARNING,
    numberOf: WORKER,
    expression: `${alive} < ${declared}`,
    forSeconds: 15 * MINUTE,
    summary: `{{ $value }} of ${declared} stream threads run`,
  }];
  return { port: METRICS_PORT.name, collectorNamespace, scrape, alerts: alerts.map((alert) => ({ ...alert, runbook: `${runbooks}#${alert.name.toLowerCase()}` })) };
}
