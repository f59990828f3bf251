// The alerts of training jobs with simulated series. There is one value every 30 s; each alert fires in one moment, and
// not in a similar one.
import { Duration } from 'cdk8s';
import { WATCHED } from './declared';
import { KubeObject } from '../../../harness/kubernetes/api';
import { Figures } from '../../../harness/record';
import { Firing, Moment, Rules, rulesIn, tryAlerts } from '../../../harness/watching/promtool';
import { declare, JOB } from '../declared';
import { Accelerator, Checkpoints, Jax, Metrics, Network, Sweep } from 'cdk8s-data';

/** A gang of two pods, a sweep and a schedule, with GPUs and a checkpoint every 10 minutes. */
export function watchedJobs(): Record<'gang' | 'sweep' | 'schedule', KubeObject[]> {
  const props = {
    accelerators: Accelerator.nvidia({ perWorker: 2 }),
    network: Network.tcp(),
    checkpoints: Checkpoints.claim('kept', { every: Duration.minutes(10), takes: Duration.seconds(20) }),
    metrics: Metrics.ofSystem({ dashboard: true }),
  };
  return {
    gang: declare(WATCHED, 'r1', props),
    sweep: declare(WATCHED, 'r1', {
      ...props,
      framework: Jax.distributed({ nodes: 1 }),
      sweep: Sweep.numbered(2),
      acceptedRisks: [],
    }),
    schedule: declare(WATCHED, 'r1', { ...props, schedule: '* * * * *', deadline: Duration.minutes(1) }),
  };
}

type Series = Record<string, string>;

const { namespace } = WATCHED;
const [FIRST, SECOND] = [0, 1].map((index) => `${JOB}-r1-node-${index}-abcde`);
const ALWAYS = '1x140',
  NEVER = '0x140',
  RISING = '0+10x140';
/** A new checkpoint every 10 minutes. */
const SAVING = Array.from({ length: 7 }, (_, at) => `${at * 200}x19`).join(' ');

const trainer = (pod: string, step: string, saved: string): Series => ({
  [`training_step{namespace="${namespace}", pod="${pod}"}`]: step,
  [`training_checkpoint_step{namespace="${namespace}", pod="${pod}"}`]: saved,
});
const phases = (pod: string, running: string, pending = NEVER): Series => ({
  [`kube_pod_status_phase{namespace="${namespace}", pod="${pod}", phase="Running"}`]: running,
  [`kube_pod_status_phase{namespace="${namespace}", pod="${pod}", phase="Pending"}`]: pending,
});
const gpus = (pod: string, percent: number[], renamed = true): Series =>
  Object.fromEntries(
    percent.map((value, gpu) => [
      `DCGM_FI_DEV_GPU_UTIL{gpu="${gpu}", ${renamed ? `namespace="gpu-operator", pod="exporter", exported_namespace="${namespace}", exported_pod` : `namespace="${namespace}", pod`}="${pod}"}`,
      `${value}x140`,
    ]),
  );
const NAME = `${JOB}-r1-node`;
const failed = (job: string): Series => ({
  [`kube_job_failed{namespace="${namespace}", job_name="${job}", condition="true"}`]: ALWAYS,
});
const cronJob = (metric: string, values: string): Series => ({
  [`kube_cronjob_${metric}{namespace="${namespace}", cronjob="${NAME}"}`]: values,
});
const RUNNING = { ...phases(FIRST, ALWAYS), ...phases(SECOND, ALWAYS) };
/** Only the first process writes checkpoints. */
const HEALTHY = {
  ...RUNNING,
  ...trainer(FIRST, RISING, SAVING),
  ...trainer(SECOND, RISING, NEVER),
  ...gpus(FIRST, [90, 40]),
  ...gpus(SECOND, [90, 90]),
};
const HUNG = '0+10x19 200x120';

const moment = (what: string, series: Series, at: string, ...firing: Firing[]): Moment => ({
  what,
  series,
  at,
  firing,
});
const idle = {
  alert: 'TrainingAcceleratorsIdle',
  labels: { pod: SECOND },
  summary: `a GPU of ${SECOND} was less than 5 % busy for 30 minutes`,
};
const STALE = 'no checkpoint in 20 minutes and 20 seconds',
  EVERY = 'expected one every 600 s';

const OF_GANG = [
  moment('a healthy job', HEALTHY, '60m'),
  moment(
    'a job that has ended',
    { ...phases(FIRST, '1x19 0x120'), ...trainer(FIRST, '0+10x19 stale', '0x19 stale') },
    '60m',
  ),
  moment(
    'another run hangs',
    { ...HEALTHY, ...gpus(`${JOB}-r1-b-node-0-abcde`, [0]), ...gpus(`${JOB}-r10-node-0-abcde`, [0]) },
    '60m',
  ),
  moment('ranks pause for 20 minutes', { ...RUNNING, ...trainer(FIRST, HUNG, '0x19 200x120') }, '30m'),
  moment('ranks hang', { ...RUNNING, ...trainer(FIRST, HUNG, '0x19 200x120') }, '45m', {
    alert: 'TrainingStalled',
    summary: 'no step in 30 minutes',
  }),
  moment('one checkpoint is missing', { ...HEALTHY, ...trainer(FIRST, RISING, NEVER) }, '15m'),
  moment('no checkpoint is written', { ...HEALTHY, ...trainer(FIRST, RISING, NEVER) }, '25m', {
    alert: 'TrainingCheckpointStale',
    summary: `${STALE}, ${EVERY}`,
  }),
  moment('the trainer starts slowly', RUNNING, '25m'),
  moment('the trainer reports nothing', RUNNING, '35m', {
    alert: 'TrainingProgressMissing',
    summary: 'the pods run, but none reports training_step',
  }),
  moment('all pods are pending for a while', phases(FIRST, NEVER, ALWAYS), '50m'),
  moment('all pods stay pending', phases(FIRST, NEVER, ALWAYS), '65m', {
    alert: 'TrainingNotStarting',
    summary: 'pods have been pending for 1 hour, and none runs',
  }),
  moment('another run has failed', failed(`${JOB}-r10-node`), '10m'),
  moment('the job has failed', failed(NAME), '10m', {
    alert: 'TrainingFailed',
    labels: { job_name: NAME },
    summary: `the Job ${NAME} has failed`,
  }),
  moment('the first pod uploads the result', { ...phases(FIRST, ALWAYS), ...phases(SECOND, NEVER) }, '60m'),
  moment('one pod is pending', { ...phases(FIRST, ALWAYS), ...phases(SECOND, NEVER, ALWAYS) }, '20m', {
    alert: 'TrainingGangIncomplete',
    summary: '1 of 2 pods run, and hold their nodes while the others are pending',
  }),
  moment('GPUs are idle for 20 minutes', { ...HEALTHY, ...gpus(SECOND, [0, 3]) }, '20m'),
  moment('one of two GPUs is idle', { ...HEALTHY, ...gpus(SECOND, [100, 3]) }, '35m', idle),
  moment('GPUs are idle, and Prometheus honors the labels of the exporter', gpus(SECOND, [0, 3], false), '35m', idle),
];

const MISSED = { alert: 'TrainingScheduleMissed', summary: 'no start has succeeded in 3720 s' };
const CREATED = { ...cronJob('created', NEVER), ...cronJob('spec_suspend', NEVER) };

const START = `${NAME}-1`;
const FAILED_START = {
  ...CREATED,
  ...failed(START),
  [`kube_job_created{namespace="${namespace}", job_name="${START}"}`]: '120x140',
};

const OF_SCHEDULE = [
  moment('the last start has failed', { ...FAILED_START, ...cronJob('status_last_successful_time', '60x140') }, '10m', {
    alert: 'TrainingFailed',
    labels: { job_name: START },
    summary: `the Job ${START} has failed`,
  }),
  moment(
    'a start has failed, and later ones succeed',
    { ...FAILED_START, ...cronJob('status_last_successful_time', '0+30x140') },
    '70m',
  ),
  moment(
    'starts have stopped succeeding',
    { ...CREATED, ...cronJob('status_last_successful_time', '60x140') },
    '70m',
    MISSED,
  ),
  moment('no start has ever succeeded', CREATED, '70m', MISSED),
  moment('the schedule is suspended', { ...CREATED, ...cronJob('spec_suspend', ALWAYS) }, '70m'),
];

const OF_SWEEP = [
  moment('one of two trials reports nothing', { ...RUNNING, ...trainer(FIRST, RISING, SAVING) }, '35m', {
    alert: 'TrainingProgressMissing',
    labels: { pod: SECOND },
    summary: `${SECOND} runs, but does not report training_step`,
  }),
  moment(
    'one trial runs, and one is pending',
    { ...phases(FIRST, ALWAYS), ...phases(SECOND, NEVER, ALWAYS), ...trainer(FIRST, RISING, SAVING) },
    '60m',
  ),
  moment(
    'one of two trials hangs',
    { ...RUNNING, ...trainer(FIRST, RISING, SAVING), ...trainer(SECOND, HUNG, NEVER) },
    '45m',
    { alert: 'TrainingStalled', labels: { pod: SECOND }, summary: `no step in 30 minutes in ${SECOND}` },
    { alert: 'TrainingCheckpointStale', labels: { pod: SECOND }, summary: `${STALE} in ${SECOND}, ${EVERY}` },
  ),
];

/** Returns the queries of a dashboard as rules, so that promtool parses them. */
function queriesOf(objects: KubeObject[]): Rules {
  const [json] = Object.values<string>(objects.find(({ metadata }) => metadata.labels?.grafana_dashboard)!.data);
  const { panels } = JSON.parse(json) as { panels: { targets: { expr: string }[] }[] };
  return {
    groups: [
      {
        name: 'panels',
        rules: panels.map(({ targets: [{ expr }] }, at) => ({
          alert: `Panel${at}`,
          expr,
          labels: {},
          annotations: {},
        })),
      },
    ],
  };
}

export async function alertsFire(): Promise<Figures> {
  const { gang, sweep, schedule } = watchedJobs();
  for (const objects of [gang, sweep, schedule]) await tryAlerts([queriesOf(objects), []]);
  return tryAlerts([rulesIn(gang), OF_GANG], [rulesIn(sweep), OF_SWEEP], [rulesIn(schedule), OF_SCHEDULE]);
}
