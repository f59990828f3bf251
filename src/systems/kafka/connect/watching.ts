import { WORKER } from './identity';
import { MIRROR_SOURCE_CLASS } from './mirror/mirror-maker';
import { WorkersRequest } from './workers-request';
import { Rule } from '../../../core/guarantees/rule';
import { Alert, manualPageUrl, MINUTE, withRunbooks } from '../../../core/metrics/alerts';
import {
  javaAgentOption,
  AgentSetup,
  gauge,
  jmxExporterFile,
  jmxExporterSettings,
  JMX_EXPORTER_PORT,
} from '../../../core/metrics/jmx-exporter';
import { MetricsRequest } from '../../../core/metrics/metrics';
import { warnOfMissingDashboard } from '../../../core/metrics/panels';
import { AlertSeverity, FilePlan, MonitoringPlan } from '../../../core/plan';
import { jobFailedAlert } from '../../../workloads/cluster/task-alerts';

const RUNBOOKS = manualPageUrl('runbooks/kafka-connect.md');
/** The label of all series, with the namespace and the name of the workers. */
const WORKERS_LABEL = 'kafka_connect';

const WORKER_BEAN = 'kafka.connect:type=connect-worker-metrics';
const CONNECTOR_BEAN = `${WORKER_BEAN},connector=*`;
const CONNECTORS = gauge(
  'kafka_connect_worker_connectors',
  WORKER_BEAN,
  'Connectors that the worker runs.',
  'connector-count',
);
const FAILED_TASKS = gauge(
  'kafka_connect_failed_tasks',
  CONNECTOR_BEAN,
  'Failed tasks of the connector on this worker.',
  'connector-failed-task-count',
);
const counter = (...metric: Parameters<typeof gauge>) => ({ ...gauge(...metric), type: 'COUNTER' as const });
/** A mirror's consumer fetches twice a second, also from quiet topics. Its task does not fail if the source is gone. */
const FETCHES = counter(
  'kafka_connect_mirror_fetches_total',
  'kafka.consumer:type=consumer-fetch-manager-metrics,client-id=*',
  'Answers of the source to a mirror.',
  'fetch-total',
);
const EXPORTED_METRICS = [
  FETCHES,
  CONNECTORS,
  FAILED_TASKS,
  gauge(
    'kafka_connect_running_tasks',
    CONNECTOR_BEAN,
    'Running tasks of the connector on this worker.',
    'connector-running-task-count',
  ),
  counter(
    'kafka_connect_written_records_total',
    'kafka.connect:type=source-task-metrics,connector=*,task=*',
    'Records that the task has written to Kafka.',
    'source-record-write-total',
  ),
  counter(
    'kafka_connect_read_records_total',
    'kafka.connect:type=sink-task-metrics,connector=*,task=*',
    'Records that the task has read from Kafka.',
    'sink-record-read-total',
  ),
];

/** A series that exists while a string attribute of a connector's MBean has a certain value. */
interface TextMetric {
  readonly name: string;
  /** The attribute with the value to match, such as `status: failed`. */
  readonly text: string;
  readonly help: string;
}

const FAILED_CONNECTOR = {
  name: 'kafka_connect_failed_connector',
  text: 'status: failed',
  help: '1 if the connector itself has failed.',
};
const RUNNING_CONNECTOR = {
  name: 'kafka_connect_running_connector',
  text: 'status: running',
  help: '1 if the connector itself runs.',
};
const MIRROR_CONNECTOR = {
  name: 'kafka_connect_mirror_connector',
  text: `connector-class: ${MIRROR_SOURCE_CLASS}`,
  help: '1 if the connector copies the records of a mirror.',
};

const workersLabelValue = ({ namespaceName, name }: WorkersRequest) => `${namespaceName}/${name}`;

function exporterRules(request: WorkersRequest): FilePlan {
  const { objectNames, rules } = jmxExporterSettings(
    EXPORTED_METRICS,
    { [WORKERS_LABEL]: workersLabelValue(request) },
    { 'client-id': ['.+replication-consumer.*'] },
  );
  const { name, content } = jmxExporterFile({
    objectNames: [...objectNames, 'kafka.connect:type=connector-metrics,connector=*'],
    rules,
  });
  const textRules = [FAILED_CONNECTOR, RUNNING_CONNECTOR, MIRROR_CONNECTOR].flatMap((metric) =>
    textRule(request, metric),
  );
  return { name, content: `${content}${textRules.join('\n')}\n` };
}

/**
 * Returns the YAML lines of the exporter's rule for a string attribute. The rule has a constant value, and must not be
 * cached.
 */
function textRule(request: WorkersRequest, { name, text, help }: TextMetric): string[] {
  return [
    `- pattern: '^kafka\\.connect<type=connector-metrics, connector=(.+)><>${text}'`,
    `  name: ${name}`,
    '  type: GAUGE',
    `  help: "${help}"`,
    '  value: 1',
    `  labels: { ${WORKERS_LABEL}: "${workersLabelValue(request)}", connector: "$1" }`,
  ];
}

/**
 * Returns the Java option and the rules with which a worker loads the JMX exporter. start.sh passes the option only to
 * the worker, so that tools in the same container don't load the agent.
 */
export function agentSetup(request: WorkersRequest, filesPath: string): AgentSetup {
  const rules = exporterRules(request);
  return { environment: { WORKER_OPTS: javaAgentOption(`${filesPath}/${rules.name}`) }, files: [rules] };
}

/** Returns how the workers are scraped, and the alerts. */
export function monitoring(request: WorkersRequest, metrics: MetricsRequest): MonitoringPlan {
  const { collectorNamespace, scrape, runbooks = RUNBOOKS } = metrics;
  warnOfMissingDashboard(request.path, metrics, 'Kafka Connect');
  // Strimzi applies the connectors without a Job.
  const jobAlerts = request.onStrimzi ? [] : [jobFailedAlert('KafkaConnect', request)];
  return {
    port: JMX_EXPORTER_PORT.name,
    collectorNamespace,
    scrape,
    exporterRules: exporterRules(request).content,
    alerts: withRunbooks([...alerts(request), ...jobAlerts], runbooks),
  };
}

function alerts(request: WorkersRequest): Alert[] {
  const series = (name: string) => `${name}{${WORKERS_LABEL}="${workersLabelValue(request)}"}`;
  // A restart hides a failure for a moment.
  const failedRecently = (name: string) => `max by (connector) (max_over_time(${series(name)}[5m])) > 0`;
  return [
    {
      name: 'KafkaConnectorFailed',
      rule: Rule.AVAILABILITY_PAUSE.id,
      severity: AlertSeverity.CRITICAL,
      expression: `${failedRecently(FAILED_TASKS.name)} or ${failedRecently(FAILED_CONNECTOR.name)}`,
      forSeconds: 15 * MINUTE,
      summary: 'The connector {{ $labels.connector }} or one of its tasks fails, and restarts do not help.',
    },
    {
      name: 'KafkaMirrorStalled',
      rule: Rule.RECOVERY_PROVIDED.id,
      severity: AlertSeverity.CRITICAL,
      expression: `sum by (client_id) (rate(${series(FETCHES.name)}[5m])) == 0`,
      forSeconds: 5 * MINUTE,
      summary: 'The mirror {{ $labels.client_id }} gets no answer from its source, or can not write to its target.',
    },
    {
      name: 'KafkaMirrorWithoutTasks',
      rule: Rule.RECOVERY_PROVIDED.id,
      severity: AlertSeverity.CRITICAL,
      // A worker has the series of failed tasks for each connector of which it has any task.
      expression: `max by (connector) (${series(MIRROR_CONNECTOR.name)} and ${series(RUNNING_CONNECTOR.name)}) unless on (connector) ${series(FAILED_TASKS.name)}`,
      forSeconds: 10 * MINUTE,
      summary:
        'The mirror {{ $labels.connector }} copies nothing, because it has found none of its topics at the source.',
    },
    {
      name: 'KafkaConnectWorkersMissing',
      rule: Rule.AVAILABILITY_SINGLE_POINT.id,
      severity: AlertSeverity.WARNING,
      numberOf: WORKER,
      expression: `count(${series(CONNECTORS.name)}) < ${request.replicas}`,
      forSeconds: 15 * MINUTE,
      summary: `{{ $value }} of ${request.replicas} workers run.`,
    },
    {
      name: 'KafkaConnectNotRunning',
      rule: Rule.AVAILABILITY_SINGLE_POINT.id,
      severity: AlertSeverity.CRITICAL,
      expression: `absent(${series(CONNECTORS.name)})`,
      forSeconds: 5 * MINUTE,
      summary: 'No worker runs, or none is scraped.',
    },
  ];
}
