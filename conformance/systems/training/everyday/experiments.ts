// The experiments of the suite training-everyday. Each returns its measurements, or throws an error.
import { ADAPTER, EVALUATION, FABRIC_LABEL, RATES, REPORT, SPOT_LABEL } from './declared';
import { hasEnded, Jobs } from './jobs';
import { expected } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { condition } from '../../../harness/kubernetes/status';
import { Figures, seconds } from '../../../harness/record';
import { JOB, LOSS, STEPS } from '../declared';
import { interrupt } from '../experiments';
import { PATIENCE_SECONDS, Result, TrainingWorld } from '../world';

const jobOf = (name: string) => `${name}-r1-node`;
const isKnownLoss = (loss: number) => Math.abs(loss - LOSS) < 1e-12;

async function patchNode({ api }: TrainingWorld, node: string, patch: object, subresource = ''): Promise<void> {
  const { status } = await api.request(
    'PATCH',
    `/api/v1/nodes/${node}${subresource}`,
    patch,
    'application/merge-patch+json',
  );
  if (status !== 200) {
    throw new Error(`patching ${node}: got status ${status}, expected 200`);
  }
}

async function nodeNames({ api }: TrainingWorld): Promise<string[]> {
  return (await api.list({ apiVersion: 'v1', kind: 'Node' })).map(({ metadata }) => metadata.name);
}

/**
 * Scrapes the first pod at its annotated port before and after a checkpoint. The job's alerts must use no other gauge
 * of the trainer.
 */
export async function progress(world: TrainingWorld, run: string): Promise<Figures> {
  await world.apply(run);
  await world.checkpoint();
  const pod = await world.running('node-0');
  const scrape = async (): Promise<Record<string, number>> => {
    const text = await (
      await fetch(`http://${pod.status.podIP}:${pod.metadata.annotations!['prometheus.io/port']}/metrics`)
    ).text();
    return Object.fromEntries(
      [...text.matchAll(/^(training_\w+) (\S+)$/gm)].map(([, name, value]) => [name, Number(value)]),
    );
  };
  const before = await scrape();
  let after = before;
  for (
    let tries = 0;
    after.training_checkpoint_step === before.training_checkpoint_step && tries < PATIENCE_SECONDS;
    tries++
  ) {
    await new Promise((go) => setTimeout(go, 500));
    after = await scrape();
  }
  expected(
    after.training_step > before.training_step &&
      after.training_checkpoint_step > before.training_checkpoint_step &&
      after.training_loss > 0,
    `the gauges did not advance: ${JSON.stringify([before, after])}`,
  );
  const rules = await world.api.get('v1', 'ConfigMap', `${JOB}-${run}-alerts`, world.namespace);
  const read = [...new Set(JSON.stringify(rules!.data).match(/training_\w+/g))];
  expected(
    read.length > 0 && read.every((name) => name in after),
    `the alerts read ${read}, but the trainer serves ${Object.keys(after)}`,
  );
  return { gauges: Object.keys(after).length };
}

/** Takes away one of two spot nodes as a termination handler does: it cordons the node, and evicts the pod. */
export async function reclaim(world: TrainingWorld, run: string): Promise<Figures> {
  const spot = (await nodeNames(world)).slice(1);
  for (const node of spot) {
    await patchNode(world, node, { metadata: { labels: { [SPOT_LABEL]: 'true' } } });
  }
  let reclaimed: string | undefined, stopped: number | undefined;
  try {
    const figures = await interrupt(world, run, async () => {
      const pod = await world.running('node-1');
      reclaimed = pod.spec.nodeName;
      await patchNode(world, reclaimed!, { spec: { unschedulable: true } });
      expected((await world.api.evict(pod)).status === 201, 'the pod was not evicted');
      await world.api.until(
        'the first pod has stopped',
        world.selection,
        (all) => all.some(({ status }) => status.phase === 'Failed'),
        PATIENCE_SECONDS,
      );
      stopped = (await world.said()).find(({ event }) => event === 'stopped')?.step;
    });
    expected(
      figures.begun === stopped,
      `the job stopped after step ${stopped}, but continued from step ${figures.begun}`,
    );
    expected(figures.failedPods === 0, `got ${figures.failedPods} failed pods, expected none`);
    const used = (await world.pods())
      .filter(({ status }) => status.phase === 'Succeeded')
      .map(({ spec }) => spec.nodeName);
    expected(
      used.length === 2 && used.every((node) => spot.includes(node) && node !== reclaimed),
      `the job ended on ${used}, expected the remaining spot node`,
    );
    return figures;
  } finally {
    if (reclaimed) {
      await patchNode(world, reclaimed, { spec: { unschedulable: false } });
    }
  }
}

/**
 * Makes each node a separate fabric with room for one pod. The other pods must wait until their nodes join the fabric
 * of the first.
 */
export async function placeTogether(world: TrainingWorld, run: string): Promise<Figures> {
  const nodes = await nodeNames(world);
  for (const node of nodes) {
    await patchNode(world, node, { metadata: { labels: { [FABRIC_LABEL]: node } } });
    await patchNode(
      world,
      node,
      { status: { capacity: { [ADAPTER]: '1' }, allocatable: { [ADAPTER]: '1' } } },
      '/status',
    );
  }
  await world.apply(run);
  const all = (what: string, holds: (pod: KubeObject) => unknown) =>
    world.api.until(what, world.selection, (pods) => pods.filter(holds).length === nodes.length, PATIENCE_SECONDS);
  await all(
    'each pod has a node, or waits for the fabric',
    ({ spec, status }) => spec.nodeName ?? /pod affinity/.test(JSON.stringify(status.conditions)),
  );
  const fabrics = (await world.pods()).flatMap(({ spec }) => spec.nodeName ?? []);
  expected(fabrics.length === 1, `the pods run in ${fabrics.length} fabrics`);
  for (const node of nodes) {
    await patchNode(world, node, { metadata: { labels: { [FABRIC_LABEL]: fabrics[0] } } });
  }
  await all('all pods have a node', ({ spec }) => spec.nodeName);
  return { fabrics: fabrics.length };
}

/** Runs the sweep whose first trial always fails. */
export async function sweep(jobs: Jobs): Promise<Figures> {
  let job!: KubeObject,
    mostActive = 0;
  const done = await seconds(async () => {
    await jobs.apply();
    await jobs.until('the sweep has ended', (all) => {
      job = all.find(({ metadata }) => metadata.name === jobOf(JOB))!;
      mostActive = Math.max(mostActive, job?.status.active ?? 0);
      return job !== undefined && hasEnded(job);
    });
  });
  const { completedIndexes, failedIndexes, failed } = job.status;
  expected(
    completedIndexes === '1-3' && failedIndexes === '0',
    `the completed trials are ${completedIndexes ?? 'none'}, expected 1-3`,
  );
  expected(
    failed === 2 && mostActive === 2,
    `got ${failed} failed pods and ${mostActive} at a time, expected 2 of each`,
  );
  const ranking = (await jobs.read(JOB, 'ranking'))
    .trim()
    .split('\n')
    .map((line) => line.split(' '));
  const order = [2, 3, 1].map((index) => `trial-${index} TRIAL_RATE=${RATES[index]}`);
  expected(
    ranking.map(([, ...trial]) => trial.join(' ')).join() === order.join() && isKnownLoss(Number(ranking[0][0])),
    `the ranking is ${ranking.join('; ')}`,
  );
  return { done, failedPods: failed };
}

/** Checks the evaluation and the report that follow a sweep. Then removes the evaluation's CronJob, as pruning does. */
export async function follow(jobs: Jobs): Promise<Figures> {
  await jobs.apply();
  const evaluation = await jobs.ended(jobOf(EVALUATION));
  const training = (await jobs.list('batch/v1', 'Job')).find(({ metadata }) => metadata.name === jobOf(JOB))!;
  const end: string | undefined = training.status.conditions?.find(
    ({ type }: { type: string }) => type === 'Failed',
  )?.lastTransitionTime;
  const startedAfter = (Date.parse(evaluation.status.startTime) - Date.parse(end ?? '')) / 1000;
  expected(startedAfter >= 0, 'the evaluation started before the sweep had ended');
  expected(condition(evaluation, 'Complete'), `the evaluation failed: ${await jobs.logs(jobOf(EVALUATION))}`);
  const { loss } = JSON.parse(await jobs.read(EVALUATION, 'result.json')) as Result;
  expected(isKnownLoss(loss), `the evaluation got the loss ${loss}, expected ${LOSS} of the best trial`);
  expected(
    condition(await jobs.ended(jobOf(REPORT)), 'Complete'),
    `the report failed: ${await jobs.logs(jobOf(REPORT))}`,
  );
  await jobs.local.api.delete(
    jobs.objects.find(({ kind, metadata }) => kind === 'CronJob' && metadata.name === jobOf(EVALUATION))!,
  );
  await jobs.until('the evaluation is deleted', (all) =>
    all.every(({ metadata }) => metadata.name !== jobOf(EVALUATION)),
  );
  return { startedAfter };
}

/** Starts a job that fails. The Jobs that wait for it, directly or not, must fail without creating another one. */
export async function followFailure(jobs: Jobs): Promise<Figures> {
  const secondsToFail = await seconds(async () => {
    await jobs.apply();
    await jobs.ended(`${REPORT}-r1-wait`);
  });
  const all = await jobs.list('batch/v1', 'Job');
  expected(
    all.length === 3 && all.every((job) => condition(job, 'Failed') && job.status.failed === 1),
    `the Jobs are ${JSON.stringify(all.map(({ metadata, status }) => [metadata.name, status]))}`,
  );
  return { secondsToFail };
}

/** Waits for two starts of a schedule. Each must train from the beginning. */
export async function repeat(jobs: Jobs): Promise<Figures> {
  await jobs.apply();
  const starts = (await jobs.until('two starts have ended', (all) => all.filter(hasEnded).length >= 2)).filter(
    hasEnded,
  );
  for (const {
    metadata: { name },
    status,
  } of starts) {
    const logs = (await jobs.logs(name)).join('\n');
    expected(status.succeeded === 2, `${name} failed: ${logs}`);
    expected(!/"start": [1-9]/.test(logs), `${name} continued from a checkpoint of another start`);
  }
  for (const {
    metadata: { name },
  } of starts) {
    const { loss, steps, world } = JSON.parse(await jobs.read(JOB, `${name}/result.json`)) as Result;
    expected(
      isKnownLoss(loss) && steps === STEPS && world === 2,
      `${name} got the loss ${loss} after ${steps} steps with ${world} processes`,
    );
  }
  return { starts: starts.length };
}
