// The experiments with a training job. Each returns its measurements, or throws an error.
import { Duration } from 'cdk8s';
import { PATIENCE_SECONDS, TrainingWorld } from './world';
import { whileFrozen } from '../../harness/cluster/frozen';
import { Broken, expected } from '../../harness/guarantees/broken';
import { KubeObject } from '../../harness/kubernetes/api';
import { condition } from '../../harness/kubernetes/status';
import { whileStoreHangs } from '../../harness/object-store';
import { Figures, seconds } from '../../harness/record';
import { PYTORCH_IMAGE } from '../../images/pytorch/recipe';
import { PyTorch, TrainingJobProps } from 'cdk8s-data';

/** Returns the number of failed pods. Only the status of a built-in Job contains it. */
function failedPods(job: KubeObject): Figures {
  return job.kind === 'Job' ? { failedPods: job.status.failed ?? 0 } : {};
}

/** Runs a job without a failure. */
export async function train(world: TrainingWorld, run: string): Promise<Figures> {
  let trains = 0;
  const done = await seconds(async () => {
    trains = await seconds(async () => {
      await world.apply(run);
      expected((await world.trains(0)) === 0, 'a new run did not start at step 0');
    });
    const { begun } = await world.done();
    expected(begun === 0, `a run without a failure: got a restart at step ${begun}, expected none`);
  });
  return { trains, done, ...failedPods(await world.jobNow()) };
}

/**
 * Starts a broken job, and waits for the symptom in its pods or events. Throws if it does not train within `patience`
 * seconds after that.
 */
export async function beginBroken(world: TrainingWorld, run: string, symptom: RegExp, patience: number): Promise<void> {
  await world.apply(run);
  await world.shows(symptom);
  await world.trains(0, patience);
}

/**
 * Waits for a checkpoint, and then calls `happens`, which interrupts all workers. They must continue from that
 * checkpoint or from a newer one.
 */
export async function interrupt(world: TrainingWorld, run: string, happens: () => Promise<unknown>): Promise<Figures> {
  await world.apply(run);
  const checkpoint = await world.checkpoint();
  const since = Date.now();
  await happens();
  const resumed = await world.trains(since);
  const after = (Date.now() - since) / 1000;
  expected(
    resumed >= checkpoint,
    `the job continued from step ${resumed}, although there was a checkpoint of step ${checkpoint}`,
  );
  const { begun } = await world.done();
  expected(
    begun >= resumed,
    `the result is from a start at step ${begun}, although the job had continued from step ${resumed}`,
  );
  return { resumed: after, begun, ...failedPods(await world.jobNow()) };
}

/** Freezes a worker until the job trains again. */
export function freezeWorker(world: TrainingWorld, run: string, name: string): Promise<Figures> {
  return interrupt(world, run, async () => {
    const pod = await world.running(name);
    await whileFrozen(world.local, pod, pod.spec.containers[0].name, () => world.trains(Date.now()));
  });
}

/** Freezes the store until the pods that wait for it have been stopped. */
export function hangStore(world: TrainingWorld, run: string): Promise<Figures> {
  const { api, local, namespace } = world;
  const allHaveFailed = (pods: KubeObject[]) => pods.filter(({ status }) => status.phase === 'Failed').length >= 3;
  return interrupt(world, run, () =>
    whileStoreHangs(local, namespace, () =>
      api.until('all pods fail', world.selection, allHaveFailed, PATIENCE_SECONDS),
    ),
  );
}

/**
 * Kills a worker that computes for a chief. The chief must continue without a restart, and a replacement with the same
 * name joins the others.
 */
export async function outlive(world: TrainingWorld, run: string, killed: string): Promise<Figures> {
  const done = await seconds(async () => {
    await world.apply(run);
    await world.checkpoint();
    await world.kill(killed);
    const { begun } = await world.done();
    expected(begun === 0, `after ${killed} was killed, the chief restarted at step ${begun}`);
  });
  return { done, ...failedPods(await world.jobNow()) };
}

/**
 * Simulates the sudden loss of a pod's node. When Kubernetes has marked the node as lost, it gets the taint
 * `out-of-service`, which Kubernetes expects from an administrator.
 */
export async function loseNode(world: TrainingWorld, run: string, name: string): Promise<Figures> {
  const { local, api } = world;
  const left: (() => unknown)[] = [];
  let takenForLost = 0;
  const taint = (node: string, suffix: string) => {
    const { code, err } = api.run('taint', 'nodes', node, `node.kubernetes.io/out-of-service${suffix}`);
    expected(code === 0, err);
  };
  try {
    const figures = await interrupt(world, run, async () => {
      const node = (await world.running(name)).spec.nodeName,
        zone = local.zoneOfNode(node);
      left.push(() => local.regainZone(zone));
      takenForLost = await seconds(() => local.loseZone(zone));
      taint(node, '=nodeshutdown:NoExecute');
      left.push(() => taint(node, '-'));
    });
    return { takenForLost, ...figures };
  } finally {
    for (const undo of left.reverse()) {
      await undo();
    }
  }
}

/** Suspends a job, and resumes it. The job must write a checkpoint before its pods end, and continue from it. */
export async function suspend(world: TrainingWorld, run: string): Promise<Figures> {
  let gone = 0,
    last = 0;
  const figures = await interrupt(world, run, async () => {
    const before = await world.checkpoint();
    gone = await seconds(async () => {
      await world.apply(run, { suspended: true });
      await world.api.until('all pods are gone', world.selection, (all) => all.length === 0, PATIENCE_SECONDS);
    });
    expected(condition(await world.jobNow(), 'Suspended'), 'the suspended job does not have the condition Suspended');
    last = world.checkpoints().at(-1)!;
    expected(last > before, `the job was suspended after the checkpoint of step ${before}, and wrote no newer one`);
    await world.apply(run);
  });
  expected(
    figures.begun! >= last,
    `the job continued from step ${figures.begun}, although its last checkpoint was of step ${last}`,
  );
  expected(
    (figures.failedPods ?? 0) === 0,
    `after the suspension: got ${figures.failedPods} failed pods, expected none`,
  );
  return { gone, ...figures };
}

/** Evicts a pod, as a node drain does. All workers stop after the same step, and no failure is counted. */
export async function evict(world: TrainingWorld, run: string, name: string): Promise<Figures> {
  const figures = await interrupt(world, run, async () => {
    const { status } = await world.api.evict(await world.running(name));
    expected(status === 201, `eviction: got status ${status}, expected 201`);
  });
  expected(figures.failedPods === 0, `after the eviction: got ${figures.failedPods} failed pods, expected none`);
  return figures;
}

/** Starts a job whose pods only wait, and applies it again when all three run. */
export async function applyTwice(world: TrainingWorld, run: string): Promise<Figures> {
  await world.apply(run, { image: PYTORCH_IMAGE, command: ['sleep', '3600'] });
  const allRun = (pods: KubeObject[]) => pods.filter(({ status }) => status.phase === 'Running').length === 3;
  await world.api.until('all pods run', world.selection, allRun, PATIENCE_SECONDS);
  return { unchangedObjects: await world.applyAgain() };
}

/** Applies the same run with another image. The API server rejects it, and the existing job stays unchanged. */
export async function change(world: TrainingWorld, run: string): Promise<Figures> {
  const before = await world.jobNow();
  const refused: unknown = await world.apply(run, { image: 'registry.example.com/other:1' }).then(
    () => undefined,
    (error) => error,
  );
  expected(
    refused instanceof Error && /immutable/.test(refused.message),
    `the same run with another image: got ${refused ?? 'no error'}, expected an error because the field is immutable`,
  );
  const after = await world.jobNow();
  expected(
    JSON.stringify(after.spec) === JSON.stringify(before.spec),
    'the job has changed, although its other image was rejected',
  );
  return { refused: 1 };
}

/**
 * Applies the same run with another image to an operator that accepts it. The pods keep their image, and complete the
 * run.
 */
export async function accept(world: TrainingWorld, run: string): Promise<Figures> {
  await world.apply(run);
  await world.trains(0);
  const before = (await world.pods()).map(({ metadata }) => metadata.uid).sort();
  await world.apply(run, { image: 'registry.example.com/other:1' });
  await world.done();
  const after = (await world.pods()).map(({ metadata }) => metadata.uid).sort();
  // The operator deletes pods that still run when the first one is done.
  expected(
    after.length > 0 && after.every((uid) => before.includes(uid)),
    'the pods were replaced after the image of the run was changed, expected the same pods',
  );
  return { accepted: 1 };
}

/** Adds a GPU to the capacity of a node, as a device plugin would. */
async function addDevice({ api }: TrainingWorld, node: string): Promise<void> {
  const { status } = await api.request(
    'PATCH',
    `/api/v1/nodes/${node}/status`,
    { status: { capacity: { 'nvidia.com/gpu': '1' }, allocatable: { 'nvidia.com/gpu': '1' } } },
    'application/merge-patch+json',
  );
  if (status !== 200) {
    throw new Error(`adding a GPU to ${node}: got status ${status}, expected 200`);
  }
}

/** Starts a job that must fail for a reason, and must not keep pods that run or are pending. */
async function fail(
  world: TrainingWorld,
  run: string,
  changes: Partial<TrainingJobProps>,
  reason: RegExp,
): Promise<Figures> {
  const secondsToFail = await seconds(async () => {
    await world.apply(run, changes);
    const { apiVersion, kind } = world.job;
    await world.api.until(
      'the job fails',
      { apiVersion, kind, namespace: world.namespace },
      (all) => all.some((job) => condition(job, 'Failed')),
      PATIENCE_SECONDS,
    );
    await world.api.until(
      'no pod runs',
      world.selection,
      (all) => all.every(({ status }) => status.phase === 'Failed'),
      PATIENCE_SECONDS,
    );
  });
  const conditions = JSON.stringify((await world.jobNow()).status.conditions);
  expected(reason.test(conditions), `the job failed with ${conditions}, expected ${reason}`);
  return { secondsToFail };
}

/** Starts a run whose script is missing, and deletes the failed job. */
export async function failToStart(world: TrainingWorld, run: string): Promise<Figures> {
  const figures = await fail(world, run, { command: ['python3', 'missing.py'] }, /exit code 2 /);
  const gone = await seconds(async () => {
    const { code, err } = world.api.run('delete', 'job', world.job.metadata.name, `--namespace=${world.namespace}`);
    expected(code === 0, err);
    await world.api.until('all pods are gone', world.selection, (all) => all.length === 0, PATIENCE_SECONDS);
  });
  return { ...figures, gone };
}

/** Starts a job whose pods hang until its deadline. */
export function hang(world: TrainingWorld, run: string): Promise<Figures> {
  return fail(world, run, { command: ['sleep', '3600'], deadline: Duration.seconds(45) }, /deadline/);
}

/**
 * Declares more pods than there are GPUs, so that some wait for the others until the start deadline. Then the job
 * fails.
 */
export async function giveUp(world: TrainingWorld, run: string, reason: RegExp): Promise<Figures> {
  const nodes = await world.api.list({ apiVersion: 'v1', kind: 'Node' });
  await addDevice(world, nodes[1].metadata.name);
  return fail(
    world,
    run,
    { framework: PyTorch.distributed({ nodes: nodes.length + 1 }), startDeadline: Duration.seconds(5) },
    reason,
  );
}

/**
 * Gives a GPU to all nodes except one. The running pods must wait for the pending one, and train when the last node has
 * a GPU, too.
 */
export async function waitForRoom(world: TrainingWorld, run: string, patience: number): Promise<Figures> {
  const nodes = (await world.api.list({ apiVersion: 'v1', kind: 'Node' })).map((node) => node.metadata.name);
  for (const node of nodes.slice(1)) {
    await addDevice(world, node);
  }
  await world.apply(run);
  await world.api.until(
    'one pod is pending, and the others run',
    world.selection,
    (all) =>
      all.filter(({ status }) => status.phase === 'Running').length === nodes.length - 1 &&
      all.some(({ status }) => status.phase === 'Pending'),
    PATIENCE_SECONDS,
  );
  const waited: unknown = await world.trains(0, patience).then(
    (step) => step,
    (error) => error,
  );
  expected(
    waited instanceof Broken && /Insufficient nvidia.com\/gpu/.test(waited.message),
    `a job with a pending pod: got ${waited}, expected a timeout with the reason from the scheduler`,
  );
  await addDevice(world, nodes[0]);
  const trains = await seconds(() => world.trains(0));
  await world.done();
  return { trains };
}
