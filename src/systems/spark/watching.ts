import { DRIVER, UI_PORT_NAME } from './identity';
import { refuse } from '../../core/guarantees/message';
import { Rule } from '../../core/guarantees/rule';
import { manualPageUrl, THRESHOLD, WAIT } from '../../core/metrics/alerts';
import { failedJobsCondition, failedCronJobCondition, missedScheduleCondition } from '../../core/metrics/job-outcomes';
import { MetricsRequest } from '../../core/metrics/metrics';
import { warnOfMissingDashboard } from '../../core/metrics/panels';
import { AlertPlan, AlertSeverity, MonitoringPlan } from '../../core/plan';
import { starterName } from '../../render/builtin/names';
import { BatchRequest } from '../../workloads/batch/batch-application';
import { crashLoopingAlert, laggingAlert, stuckPodsQuery } from '../../workloads/stream/alerts';
import { StreamRequest } from '../../workloads/stream/stream-request';

/*
 * The metrics and alerts of Spark. The alerts read the driver's PrometheusServlet
 * (https://spark.apache.org/docs/latest/monitoring.html#metrics) and kube-state-metrics. docs/runbooks/spark.md describes
 * what to do for each.
 */

const RUNBOOKS = manualPageUrl('runbooks/spark.md');
/** Since Spark 4.0, another servlet has the path /metrics. */
const METRICS_PATH = '/metrics/prometheus';
const MINUTE = 60;
const HALF_AN_HOUR = 30 * MINUTE;
/**
 * Drained nodes cause fewer restarts in half an hour. Kubernetes restarts a container that always fails at least every
 * five minutes.
 */
const RESTART_THRESHOLD = 4;
/** Kubernetes shortens the name of a Job to this length in the names of its pods. */
const MAX_POD_PREFIX_LENGTH = 58;
/** A CronJob ends the names of its Jobs with the time in minutes. */
const TIME_SUFFIX_LENGTH = '29712345-'.length;
const { CRITICAL, WARNING } = AlertSeverity;

/** The settings with which the driver serves its metrics. */
export const METRICS_SETTINGS: Record<string, string> = {
  'spark.metrics.appStatusSource.enabled': 'true',
  'spark.metrics.conf.driver.sink.prometheusServlet.class': 'org.apache.spark.metrics.sink.PrometheusServlet',
  'spark.metrics.conf.driver.sink.prometheusServlet.path': METRICS_PATH,
  // by default the names contain the ID of the application, which changes with each start
  'spark.metrics.namespace': 'spark',
  'spark.sql.streaming.metricsEnabled': 'true',
  'spark.ui.enabled': 'true',
  // the metrics share their port with the web UI, which has no authentication
  'spark.ui.killEnabled': 'false',
};

type Alert = Omit<AlertPlan, 'rule' | 'runbook'>;

/** Returns the monitoring of a batch job, if it has `metrics`. */
export function batchMonitoring(request: BatchRequest): MonitoringPlan | undefined {
  const { path, name, namespaceName, schedule, metrics } = request;
  if (!metrics) return undefined;
  const hasOperator = request.operatorName !== undefined;
  // The operator adds the time to the name of a scheduled run.
  const pods = hasOperator ? `${name}${schedule ? '-[0-9]+' : ''}-${DRIVER}` : driverPodPattern(request);
  const driverMatchers = `namespace="${namespaceName}", pod=~"${pods}"`;
  return monitoring(path, metrics, [
    ...(hasOperator ? [driverFailedAlert(driverMatchers)] : jobOutcomeAlerts(request)),
    {
      name: 'SparkDriverPending',
      severity: WARNING,
      expression: `max by (pod) (kube_pod_status_phase{${driverMatchers}, phase="Pending"}) == 1`,
      forSeconds: HALF_AN_HOUR,
      summary: `the driver {{ $labels.pod }} has been pending for ${WAIT}`,
    },
    stalledAlert(driverMatchers),
  ]);
}

/** Returns a regular expression for the names of the drivers' pods on built-in objects. */
function driverPodPattern({ name, schedule }: BatchRequest): string {
  const prefix = `${name}-${DRIVER}-`;
  const shortened = prefix.length + (schedule ? TIME_SUFFIX_LENGTH : 0) > MAX_POD_PREFIX_LENGTH;
  return shortened
    ? `${prefix.slice(0, MAX_POD_PREFIX_LENGTH)}[a-z0-9]+`
    : `${prefix}${schedule ? '[0-9]+-' : ''}[a-z0-9]{5}`;
}

/**
 * Returns the alert for a failed run on the operator. The operator creates no Job. It deletes a failed driver before
 * the next attempt, and keeps that of the last one.
 */
function driverFailedAlert(driverMatchers: string): Alert {
  return {
    name: 'SparkRunFailed',
    severity: CRITICAL,
    expression: `max by (pod) (kube_pod_status_phase{${driverMatchers}, phase="Failed"}) == 1 and on (pod) topk(1, kube_pod_created{${driverMatchers}})`,
    forSeconds: 5 * MINUTE,
    summary: 'the driver {{ $labels.pod }} has failed',
  };
}

function jobOutcomeAlerts({ name, namespaceName, schedule, after, deadlineSeconds }: BatchRequest): Alert[] {
  const job = `${name}-${DRIVER}`,
    common = { severity: CRITICAL, forSeconds: 5 * MINUTE };
  const failed = { ...common, name: 'SparkRunFailed', summary: 'the Job {{ $labels.job_name }} has failed' };
  if (!schedule) {
    return [
      { ...failed, expression: failedJobsCondition(namespaceName, after ? `${job}|${starterName({ name })}` : job) },
    ];
  }
  const { expression, seconds } = missedScheduleCondition(namespaceName, job, schedule, deadlineSeconds);
  return [
    { ...failed, expression: failedCronJobCondition(namespaceName, job) },
    { ...common, name: 'SparkScheduleMissed', expression, summary: `no run has succeeded in ${seconds} s` },
  ];
}

/** Returns the monitoring of a stream processor, if it has `metrics`. */
export function streamMonitoring(request: StreamRequest): MonitoringPlan | undefined {
  const { path, name, namespaceName, checkpointSeconds = 0, metrics } = request;
  if (!metrics) return undefined;
  // the pod of the operator has no ordinal
  const driverMatchers = `namespace="${namespaceName}", pod=~"${name}-${DRIVER}(-0)?"`;
  // Each active query has this gauge, with the milliseconds of its last micro-batch.
  const latency = `max(${queryGaugeSeries('latency', driverMatchers)})`;
  return monitoring(path, metrics, [
    {
      name: 'SparkStreamNotRunning',
      severity: CRITICAL,
      expression: `absent(${latency})`,
      forSeconds: 10 * MINUTE,
      summary: `no query has run for ${WAIT}`,
    },
    {
      name: 'SparkStreamRestarting',
      severity: CRITICAL,
      // Kubernetes restarts the container, and the operator replaces the pod
      expression:
        `max(changes(kube_pod_container_status_restarts_total{${driverMatchers}}[30m])) >= ${THRESHOLD} ` +
        `or changes(max(kube_pod_created{${driverMatchers}})[30m:1m]) >= ${THRESHOLD}`,
      threshold: RESTART_THRESHOLD,
      forSeconds: 0,
      summary: 'the driver restarted {{ $value }} times in 30 minutes',
    },
    {
      name: 'SparkStreamSlow',
      severity: WARNING,
      expression: `${latency} / 1000 > ${THRESHOLD}`,
      threshold: Math.max(MINUTE, 2 * checkpointSeconds),
      forSeconds: HALF_AN_HOUR,
      summary: `a micro-batch takes {{ $value }} s, expected one every ${checkpointSeconds} s`,
    },
    stalledAlert(driverMatchers),
    driverCrashLoopAlert(request, driverMatchers),
    ...lagAlerts(request, driverMatchers),
  ]);
}

/** Returns the name of a gauge that each active query has. Spark puts the query's name into it. */
const queryGauge = (gauge: string, query = '.+') => `metrics_spark_driver_spark_streaming_${query}_${gauge}_Value`;
const queryGaugeSeries = (gauge: string, driverMatchers: string) =>
  `{__name__=~"${queryGauge(gauge)}", ${driverMatchers}}`;

function driverCrashLoopAlert({ name, namespaceName }: StreamRequest, driverMatchers: string): Alert {
  // Kubernetes restarts the container, and the operator replaces the pod. A new pod of the StatefulSet is a release or
  // an eviction.
  const podCreationTime = `max(kube_pod_created{namespace="${namespaceName}", pod="${name}-${DRIVER}"})`;
  const restarts = (range: string) =>
    `max(changes(kube_pod_container_status_restarts_total{${driverMatchers}}[${range}]) or changes(${podCreationTime}[${range}:1m]))`;
  // the latency of a query is 0 until it has completed its first micro-batch
  return crashLoopingAlert(restarts, `(min(${queryGaugeSeries('latency', driverMatchers)}) or vector(0)) == 0`);
}

/**
 * Returns the alert for `maxLag`, if that is declared. Spark exports no lag. A micro-batch without a limit reads all
 * waiting records, so its duration is the time that they wait. With a limit, only the watermark shows a backlog. It
 * stands still without input, and is 0 in queries that have none.
 */
function lagAlerts({ path, maxLagSeconds, checkpointSeconds = 0 }: StreamRequest, driverMatchers: string): Alert[] {
  if (maxLagSeconds === undefined) return [];
  if (maxLagSeconds <= 2 * checkpointSeconds) {
    refuse({
      path,
      what: 'maxLag',
      got: `${maxLagSeconds} s`,
      expected: `more than ${2 * checkpointSeconds} s, because a record can wait for two intervals of checkpointEvery`,
      change: `write maxLag: Duration.seconds(${5 * checkpointSeconds}), or a shorter checkpointEvery`,
    });
  }
  const byQuery = (gauge: string) =>
    `label_replace(${queryGaugeSeries(gauge, driverMatchers)}, "query", "$1", "__name__", "${queryGauge(gauge, '(.+)')}")`;
  const watermark = `min(${byQuery('eventTime_watermark')} > 0 and ${byQuery('processingRate_total')} > 0)`;
  const series = (metric: string) => `metrics_spark_driver_${metric}{${driverMatchers}}`;
  return [
    laggingAlert(maxLagSeconds, [
      `max(${queryGaugeSeries('latency', driverMatchers)}) / 1000 > ${maxLagSeconds}`,
      `time() - ${watermark} / 1000 > ${maxLagSeconds}`,
      stuckPodsQuery(
        maxLagSeconds,
        series('DAGScheduler_job_activeJobs_Value'),
        series('appStatus_jobs_succeededJobs_Count'),
      ),
    ]),
  ];
}

/**
 * Returns the alert for a driver that has an active job but completes no task. The range is longer than two scrapes. A
 * stream without input has no active job.
 */
function stalledAlert(driverMatchers: string): Alert {
  const series = (metric: string) => `metrics_spark_driver_${metric}{${driverMatchers}}`;
  return {
    name: 'SparkStalled',
    severity: WARNING,
    expression:
      `max by (pod) (changes(${series('appStatus_tasks_completedTasks_Count')}[150s])) == 0 ` +
      `and max by (pod) (${series('DAGScheduler_job_activeJobs_Value')}) > 0`,
    forSeconds: HALF_AN_HOUR,
    summary: `{{ $labels.pod }} has completed no task in ${WAIT}`,
  };
}

function monitoring(path: string, metrics: MetricsRequest, alerts: Alert[]): MonitoringPlan {
  const { image, collectorNamespace, scrape, runbooks = RUNBOOKS } = metrics;
  if (image !== undefined) {
    refuse({
      path,
      what: 'metrics',
      problem: 'Spark needs no exporter, because it exports its metrics itself',
      change: 'write metrics: Metrics.ofSystem()',
    });
  }
  warnOfMissingDashboard(path, metrics, 'Spark');
  return {
    port: UI_PORT_NAME,
    // without the slash, Spark answers with a redirect
    path: `${METRICS_PATH}/`,
    collectorNamespace,
    scrape,
    alerts: alerts.map((alert) => ({
      ...alert,
      rule: Rule.AVAILABILITY_PAUSE.id,
      runbook: `${runbooks}#${alert.name.toLowerCase()}`,
    })),
  };
}
