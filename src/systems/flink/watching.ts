import { LEADER, WORKER } from './identity';
import { METRICS_PORT_NAME } from './ports';
import { PROCESSOR_LABEL } from './settings';
import { refuse } from '../../core/guarantees/message';
import { Rule } from '../../core/guarantees/rule';
import { manualPageUrl, THRESHOLD } from '../../core/metrics/alerts';
import { MetricsRequest } from '../../core/metrics/metrics';
import { warnOfMissingDashboard } from '../../core/metrics/panels';
import { AlertPlan, AlertSeverity, ComponentPlan, MonitoringPlan } from '../../core/plan';
import { laggingAlert } from '../../workloads/stream/alerts';
import { StreamRequest } from '../../workloads/stream/stream-request';

/**
 * The alerts of a processor. They use the metrics of Flink's Prometheus reporter:
 * https://nightlies.apache.org/flink/flink-docs-stable/docs/ops/metrics/. docs/runbooks/flink.md describes what to do for
 * each alert.
 */

const RUNBOOKS = manualPageUrl('runbooks/flink.md');
const MINUTE = 60;
/** A restart from a checkpoint takes more than a minute if images are pulled and much state is read. */
const LONGER_THAN_A_RESTART = 5 * MINUTE;
/** A pod that was evicted from a drained node runs again by then. */
const LONGER_THAN_MAINTENANCE = 15 * MINUTE;
/** The number of checkpoints that are missing in a row. A single one can fail because a worker restarts. */
const MISSED_CHECKPOINTS = 5;
const HALF_AN_HOUR = 30 * MINUTE;
/**
 * Drained nodes cause fewer restarts in half an hour. A job that fails every three minutes restarts seven times, with
 * the longest pause in between.
 */
const RESTART_THRESHOLD = 5;
const FAILED_CHECKPOINT_THRESHOLD = 3;

export function monitoring(
  request: StreamRequest,
  metrics: MetricsRequest,
  components: ComponentPlan[],
): MonitoringPlan {
  const { path } = request;
  if (metrics.image !== undefined) {
    refuse({
      path,
      what: 'metrics',
      problem: 'Flink needs no exporter, because it exports its metrics itself',
      change: 'write metrics: Metrics.ofSystem()',
    });
  }
  warnOfMissingDashboard(path, metrics, 'Flink');
  return {
    port: METRICS_PORT_NAME,
    collectorNamespace: metrics.collectorNamespace,
    scrape: metrics.scrape,
    alerts: alerts(request, components, metrics.runbooks),
  };
}

function alerts(request: StreamRequest, components: ComponentPlan[], runbooks = RUNBOOKS): AlertPlan[] {
  const { namespaceName, name, checkpointSeconds, maxLagSeconds } = request;
  const series = (metric: string) => `flink_jobmanager_${metric}{${PROCESSOR_LABEL}="${namespaceName}/${name}"}`;
  const replicas = (component: string) => components.find((each) => each.name === component)!.replicas;
  const alert = (definition: Omit<AlertPlan, 'rule' | 'runbook'>, rule: Rule): AlertPlan => ({
    ...definition,
    rule: rule.id,
    runbook: `${runbooks}#${definition.name.toLowerCase()}`,
  });
  const completed = series('job_numberOfCompletedCheckpoints');
  const windowSeconds = Math.max(10 * MINUTE, MISSED_CHECKPOINTS * (checkpointSeconds ?? 0));
  return [
    alert(
      {
        name: 'FlinkJobNotRunning',
        severity: AlertSeverity.CRITICAL,
        // no metrics at all count as a job that does not run
        expression: `(max(${series('job_runningTime')}) or vector(0)) <= 0`,
        forSeconds: LONGER_THAN_A_RESTART,
        summary: 'the job does not run',
      },
      Rule.AVAILABILITY_SINGLE_POINT,
    ),
    alert(
      {
        name: 'FlinkJobRestarting',
        severity: AlertSeverity.WARNING,
        // FlinkJobNotRunning does not notice such a job, because it runs between its failures.
        // A restarted leader counts restarts from 0, but the job's running time is reset in both cases.
        expression: [
          `increase(${series('job_numRestarts')}[${HALF_AN_HOUR}s])`,
          `resets(${series('job_runningTime')}[${HALF_AN_HOUR}s])`,
        ]
          .map((restarts) => `sum(${restarts}) >= ${THRESHOLD}`)
          .join(' or '),
        threshold: RESTART_THRESHOLD,
        forSeconds: MINUTE,
        summary: `the job restarted at least ${THRESHOLD} times in half an hour`,
      },
      Rule.AVAILABILITY_PAUSE,
    ),
    ...(checkpointSeconds === undefined
      ? []
      : [
          alert(
            {
              name: 'FlinkCheckpointsMissing',
              severity: AlertSeverity.CRITICAL,
              // Each leader counts from its own start. A job that is younger than the range has missed nothing yet.
              expression: `max(increase(${completed}[${THRESHOLD}s])) == 0 and on () ${completed} offset ${THRESHOLD}s`,
              threshold: windowSeconds,
              forSeconds: 2 * MINUTE,
              summary: `no checkpoint in ${THRESHOLD}: a failure loses all work since the last one`,
            },
            Rule.CHECKPOINT_DURABLE,
          ),
          alert(
            {
              name: 'FlinkCheckpointsFailing',
              severity: AlertSeverity.WARNING,
              expression: `sum(increase(${series('job_numberOfFailedCheckpoints')}[${Math.max(HALF_AN_HOUR, windowSeconds)}s])) >= ${THRESHOLD}`,
              threshold: FAILED_CHECKPOINT_THRESHOLD,
              forSeconds: MINUTE,
              summary: `at least ${THRESHOLD} checkpoints failed in ${Math.max(HALF_AN_HOUR, windowSeconds)} s`,
            },
            Rule.CHECKPOINT_DURABLE,
          ),
        ]),
    ...(replicas(LEADER) < 2
      ? []
      : [
          alert(
            {
              name: 'FlinkStandbyMissing',
              severity: AlertSeverity.WARNING,
              expression: `(count(${series('Status_JVM_Memory_Heap_Used')}) or vector(0)) < ${replicas(LEADER)}`,
              forSeconds: LONGER_THAN_MAINTENANCE,
              summary: `{{ $value }} JobManagers run, expected ${replicas(LEADER)}: without a standby, the next failure of a JobManager stops the job until its pod restarts`,
            },
            Rule.AVAILABILITY_SINGLE_POINT,
          ),
        ]),
    alert(
      {
        name: 'FlinkWorkersMissing',
        severity: AlertSeverity.WARNING,
        numberOf: WORKER,
        expression: `(max(${series('numRegisteredTaskManagers')}) or vector(0)) < ${replicas(WORKER)}`,
        forSeconds: LONGER_THAN_MAINTENANCE,
        summary: `{{ $value }} TaskManagers are connected to the JobManager, expected ${replicas(WORKER)}`,
      },
      Rule.AVAILABILITY_PAUSE,
    ),
    alert(
      {
        name: 'FlinkWatermarkStalled',
        severity: AlertSeverity.WARNING,
        expression: stalledOperatorsExpression(`${namespaceName}/${name}`),
        forSeconds: 20 * MINUTE,
        summary: 'records arrive, but the watermark stands still, so no window closes',
      },
      Rule.AVAILABILITY_PAUSE,
    ),
    ...(maxLagSeconds === undefined
      ? []
      : [
          alert(
            laggingAlert(maxLagSeconds, [`${lagSecondsExpression(`${namespaceName}/${name}`)} > ${maxLagSeconds}`]),
            Rule.AVAILABILITY_PAUSE,
          ),
        ]),
  ];
}

/**
 * Returns the age of the oldest record that a source has last emitted. The age grows while a source is blocked. An idle
 * source keeps its last value, so it is omitted (InternalSourceReaderMetricGroup).
 */
function lagSecondsExpression(processor: string): string {
  const series = (metric: string) => operatorSeries(processor, metric);
  return `max(${series('currentEmitEventTimeLag')} unless ${series('sourceIdleTime')} > ${1000 * MINUTE}) / 1000`;
}

/**
 * Counts the operators that get records, but no later watermark. A watermark is the smallest long until the first one
 * arrives, and the largest after the last. Many operators never get one, so such an operator counts only if it can
 * drop late records, and if the job has a watermark elsewhere.
 */
function stalledOperatorsExpression(processor: string): string {
  const series = (metric: string) => operatorSeries(processor, metric);
  const watermark = series('currentInputWatermark');
  const anyWatermark = ['currentOutputWatermark', 'split_watermark_currentWatermark']
    .map((metric) => `abs(${series(metric)}) < 9e18`)
    .join(' or ');
  return (
    `count(changes(${watermark}[10m]) == 0 and increase(${series('numRecordsIn')}[10m]) > 0 ` +
    `and (abs(${watermark}) < 9e18 or (${watermark} < -9e18 and ${series('numLateRecordsDropped')} and on () (${anyWatermark}))))`
  );
}

function operatorSeries(processor: string, metric: string): string {
  return `flink_taskmanager_job_task_operator_${metric}{${PROCESSOR_LABEL}="${processor}"}`;
}
