// The alerts of Spark with simulated series. There is one value every 30 s; each alert fires in one moment, and not in
// a similar one.
import { Duration } from 'cdk8s';
import { declareDistinct, declareTotals, NAMESPACE, RUN } from './declaration';
import { KubeObject } from '../../../harness/kubernetes/api';
import { Figures } from '../../../harness/record';
import { Firing, Moment, rulesIn, tryAlerts } from '../../../harness/watching/promtool';
import { Metrics } from 'cdk8s-data';

export function watched(): Record<'run' | 'schedule' | 'stream', KubeObject[]> {
  const metrics = Metrics.ofSystem();
  return {
    run: declareTotals({ run: RUN, metrics }),
    schedule: declareTotals({ schedule: '* * * * *', deadline: Duration.minutes(1), metrics }),
    stream: declareDistinct({ metrics }),
  };
}

type Series = Record<string, string>;

const ALWAYS = '1x140',
  NEVER = '0x140',
  RISING = '0+10x140',
  HUNG = '0+10x19 200x120';
const JOB = 'report-jar-driver',
  DRIVER = `${JOB}-abcde`,
  SCHEDULED = 'report-driver-29712345-abcde',
  STREAM = 'distinct-driver-0';

const series = (metric: string, labels: string, values: string): Series => ({
  [`${metric}{namespace="${NAMESPACE}", ${labels}}`]: values,
});
const ofDriver = (metric: string, pod: string, values: string) =>
  series(`metrics_spark_driver_${metric}`, `pod="${pod}"`, values);
const work = (pod: string, tasks: string, jobs = ALWAYS): Series => ({
  ...ofDriver('appStatus_tasks_completedTasks_Count', pod, tasks),
  ...ofDriver('DAGScheduler_job_activeJobs_Value', pod, jobs),
});
const pending = (pod: string) => series('kube_pod_status_phase', `pod="${pod}", phase="Pending"`, ALWAYS);
const failed = (job: string) => series('kube_job_failed', `job_name="${job}", condition="true"`, ALWAYS);
const cronJob = (metric: string, values: string) => series(`kube_cronjob_${metric}`, 'cronjob="report-driver"', values);
const query = (milliseconds: string, name = 'distinct', pod = STREAM) =>
  ofDriver(`spark_streaming_${name}_latency_Value`, pod, milliseconds);
const restarts = (values: string) => series('kube_pod_container_status_restarts_total', `pod="${STREAM}"`, values);

const moment = (what: string, given: Series, at: string, ...firing: Firing[]): Moment => ({
  what,
  series: given,
  at,
  firing,
});
const stalled = (pod: string): Firing => ({
  alert: 'SparkStalled',
  labels: { pod },
  summary: `${pod} has completed no task in 30 minutes`,
});
const runFailed = (job: string): Firing => ({
  alert: 'SparkRunFailed',
  labels: { job_name: job },
  summary: `the Job ${job} has failed`,
});

const OF_RUN = [
  moment('tasks complete', work(DRIVER, RISING), '60m'),
  moment('a task takes 20 minutes', work(DRIVER, HUNG), '30m'),
  moment('no task completes', work(DRIVER, HUNG), '45m', stalled(DRIVER)),
  moment('the run has ended', work(DRIVER, '0+10x19 stale', '1x19 stale'), '60m'),
  moment(
    'other runs have failed, hang or are pending',
    { ...failed('report-jar2-driver'), ...work(SCHEDULED, HUNG), ...pending(`${JOB}-b-driver-abcde`) },
    '60m',
  ),
  moment('the run has failed', failed(JOB), '10m', runFailed(JOB)),
  moment('the driver waits for a node', pending(DRIVER), '20m'),
  moment('the driver stays pending', pending(DRIVER), '35m', {
    alert: 'SparkDriverPending',
    labels: { pod: DRIVER },
    summary: `the driver ${DRIVER} has been pending for 30 minutes`,
  }),
];

const MISSED = { alert: 'SparkScheduleMissed', summary: 'no run has succeeded in 3720 s' };
const CREATED = { ...cronJob('created', NEVER), ...cronJob('spec_suspend', NEVER) };
const RUN_JOB = 'report-driver-29712345';
const FAILED_RUN = {
  ...CREATED,
  ...failed(RUN_JOB),
  ...series('kube_job_created', `job_name="${RUN_JOB}"`, '120x140'),
};

const OF_SCHEDULE = [
  moment('the first run has failed', FAILED_RUN, '10m', runFailed(RUN_JOB)),
  moment(
    'the last run has failed',
    { ...FAILED_RUN, ...cronJob('status_last_successful_time', '60x140') },
    '10m',
    runFailed(RUN_JOB),
  ),
  moment(
    'a run has failed, and later ones succeed',
    { ...FAILED_RUN, ...cronJob('status_last_successful_time', '0+30x140') },
    '70m',
  ),
  moment(
    'a run hangs, and blocks the later ones',
    { ...CREATED, ...work(SCHEDULED, HUNG), ...cronJob('status_last_successful_time', '60x140') },
    '70m',
    MISSED,
    stalled(SCHEDULED),
  ),
  moment('no run has ever succeeded', CREATED, '70m', MISSED),
  moment('the schedule is suspended', { ...CREATED, ...cronJob('spec_suspend', ALWAYS) }, '70m'),
];

const QUICK = query('900x140');
const RESTARTING = { alert: 'SparkStreamRestarting', summary: 'the driver restarted 4 times in 30 minutes' };
/** The operator's pod, which has another ID after each restart. */
const REPLACED = Object.fromEntries(
  [0, 1, 2, 3, 4].flatMap((at) =>
    Object.entries(
      series('kube_pod_created', `pod="distinct-driver", uid="${at}"`, `_x${10 * at + 1} ${300 * at}x9 stale`),
    ),
  ),
);

const OF_STREAM = [
  moment(
    'two queries run',
    { ...QUICK, ...query('900x140', 'other'), ...work(STREAM, RISING), ...restarts(NEVER) },
    '60m',
  ),
  moment('the stream has no input', { ...QUICK, ...work(STREAM, HUNG, '1x19 0x120') }, '60m'),
  moment('a micro-batch hangs', { ...QUICK, ...work(STREAM, HUNG) }, '45m', stalled(STREAM)),
  moment('the driver restarts once', { ...query('900x19 stale _x10 900x100'), ...restarts('0x19 1x120') }, '22m'),
  moment(
    'the query has ended',
    { ...query('900x19 stale'), ...query('900x140', 'distinct', 'other-driver-0') },
    '22m',
    { alert: 'SparkStreamNotRunning', summary: 'no query has run for 10 minutes' },
  ),
  moment('the container restarts again and again', { ...QUICK, ...restarts('0x9 1x9 2x9 3x9 4x9') }, '22m', RESTARTING),
  moment(
    'the operator replaces the pod again and again',
    { ...query('900x140', 'distinct', 'distinct-driver'), ...REPLACED },
    '22m',
    RESTARTING,
  ),
  moment('a backlog takes 20 minutes', query('90000x39 900x100'), '35m'),
  moment('one of two queries stays slow', { ...QUICK, ...query('90000x140', 'other') }, '35m', {
    alert: 'SparkStreamSlow',
    summary: 'a micro-batch takes 90 s, expected one every 5 s',
  }),
];

export function alertsFire(): Promise<Figures> {
  const { run, schedule, stream } = watched();
  return tryAlerts([rulesIn(run), OF_RUN], [rulesIn(schedule), OF_SCHEDULE], [rulesIn(stream), OF_STREAM]);
}
