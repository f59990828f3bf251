// The experiments with the limits for trainers that hang and for evictions. Each returns its measurements, or throws an
// error.
import { hasEnded, Jobs } from './jobs';
import { expected } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { Figures, seconds } from '../../../harness/record';
import { JOB } from '../declared';
import { PATIENCE_SECONDS, TrainingWorld } from '../world';

const NAME = `${JOB}-r1-node`;
/**
 * Longer than stalledAfter, the probes, the grace period, the delay before replacements and the start of JAX together.
 */
const RESTART_SECONDS = 240;

function reasonOf({ status }: KubeObject): string | undefined {
  return status.conditions?.find(({ type }: { type: string }) => type === 'Failed')?.reason;
}

async function exitCodes(jobs: Jobs): Promise<string> {
  return (await jobs.list('v1', 'Pod'))
    .map(({ status }) => status.containerStatuses[0].state.terminated?.exitCode)
    .sort()
    .join();
}

/**
 * One process stops in the middle of the training without exiting, and the other waits for it. Both must restart from
 * the last checkpoint.
 */
export async function hang(world: TrainingWorld, run: string): Promise<Figures> {
  await world.apply(run);
  await world.shows(/"hanging"/);
  const since = Date.now(),
    checkpoint = await world.checkpoint();
  const begun = await world.trains(since, RESTART_SECONDS),
    resumed = (Date.now() - since) / 1000;
  expected(
    begun >= checkpoint,
    `the job continued from step ${begun}, although there was a checkpoint of step ${checkpoint}`,
  );
  await world.done();
  const { failed } = (await world.jobNow()).status;
  expected(failed === 2, `got ${failed} failed pods, expected 2, which is one attempt`);
  return { resumed, begun, failedPods: failed };
}

/** Runs a command that never makes progress, and that SIGTERM ends with 143. The job has one more attempt. */
export async function neverProgress(jobs: Jobs): Promise<Figures> {
  await jobs.apply();
  let job!: KubeObject;
  const secondsToFail = await seconds(async () => (job = await jobs.ended(NAME)));
  const codes = await exitCodes(jobs);
  expected(
    reasonOf(job) === 'BackoffLimitExceeded' && codes === '110,110',
    `the Job ended with ${reasonOf(job)}, and its pods with ${codes}`,
  );
  return { secondsToFail };
}

/** Runs two trials, of which the first never ends. It must fail at its deadline without another attempt. */
export async function overrun(jobs: Jobs): Promise<Figures> {
  await jobs.apply();
  const {
      status: { completedIndexes, failedIndexes, failed },
    } = await jobs.ended(NAME),
    codes = await exitCodes(jobs);
  expected(
    completedIndexes === '1' && failedIndexes === '0' && codes === '0,124',
    `trial ${failedIndexes} failed, ${completedIndexes} completed, and the pods ended with ${codes}`,
  );
  return { failedPods: failed };
}

/**
 * Evicts each pod of a job that allows one interruption. It must restart after the first eviction, and fail after the
 * second.
 */
export async function evictTwice(jobs: Jobs): Promise<Figures> {
  const { api } = jobs.local,
    evicted: string[] = [];
  const isNew = ({ metadata, status }: KubeObject) => status.phase === 'Running' && !evicted.includes(metadata.name);
  await jobs.apply();
  while (evicted.length < 2) {
    await api.until(
      'a new pod runs',
      { apiVersion: 'v1', kind: 'Pod', namespace: jobs.namespace },
      (all) => all.some(isNew),
      PATIENCE_SECONDS,
    );
    const pod = (await jobs.list('v1', 'Pod')).find(isNew)!;
    expected((await api.evict({ ...pod, apiVersion: 'v1', kind: 'Pod' })).status === 201, 'the pod was not evicted');
    evicted.push(pod.metadata.name);
  }
  await jobs.until('the pod has stopped', ([{ status }]) => !status.active);
  const [job] = await jobs.until('the job has ended or restarted', ([one]) => hasEnded(one) || one.status.active > 0);
  expected(reasonOf(job) === 'BackoffLimitExceeded', 'the job restarted after the second eviction');
  return { failedPods: job.status.failed };
}
