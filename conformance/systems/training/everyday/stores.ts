// Jobs that use one claim for several purposes, and steps that pass their output on.
import { App, Chart, Duration, Size } from 'cdk8s';
import { EVALUATION } from './declared';
import { Jobs } from './jobs';
import { expected } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { condition } from '../../../harness/kubernetes/status';
import { Figures, seconds } from '../../../harness/record';
import { JAX_IMAGE } from '../../../images/jax/recipe';
import { AT } from '../../../images/trainers';
import { JOB, TrainingDeclaration } from '../declared';
import { TrainingWorld } from '../world';
import { Checkpoints, Jax, SharedVolume, TrainingJob } from 'cdk8s-data';

const TEAM = SharedVolume.existing(`${JOB}-checkpoints`);
/** Fails unless the cache is writable, and the data shows the same claim read-only. */
const CHECK_MOUNTS = 'touch /cache/model && test -e "$DATA_IMAGES/model" && ! touch "$DATA_IMAGES/other"';

export const ONE_CLAIM: TrainingDeclaration = {
  namespace: 'one-claim',
  framework: Jax.distributed({ nodes: 1 }),
  elastic: true,
  image: JAX_IMAGE,
  command: ['sh', '-c', `${CHECK_MOUNTS} && exec python3 ${AT}/train.py`],
  environment: { STEP_SECONDS: '0' },
  props: { cache: TEAM, data: [{ name: 'images', store: TEAM }] },
};

/** Longer than the two minutes for which the kubelet waits for the volumes of a pod. */
const MOUNT_SECONDS = 130;

export async function trainOnOneClaim(world: TrainingWorld): Promise<Figures> {
  await world.apply('r1');
  const trains = await seconds(() => world.trains(0, MOUNT_SECONDS));
  await world.done();
  return { trains };
}

/**
 * Returns three jobs without a framework, on one claim. Only the training has checkpoints, and the evaluation reads
 * both others.
 */
export function steps(namespace: string): KubeObject[] {
  const chart = new Chart(new App(), 'training', { namespace });
  const common = { run: 'r1', image: JAX_IMAGE, resources: { memory: { limit: Size.mebibytes(64) } }, attempts: 0 };
  const writing = (folder: string, script: string) => [
    'sh',
    '-ec',
    `mkdir -p "$${folder}"; cd "$${folder}"; ${script}`,
  ];
  const preparation = new TrainingJob(chart, 'preparation', {
    ...common,
    command: writing('OUTPUT_DIR', 'echo tokens > tokens'),
    output: TEAM,
  });
  const training = new TrainingJob(chart, JOB, {
    ...common,
    command: writing('CHECKPOINT_DIR', 'echo "model of $(cat "$DATA_TOKENS/tokens")" > model'),
    after: preparation,
    data: [preparation.outputAs('tokens')],
    checkpoints: Checkpoints.create(Size.gibibytes(1), { every: Duration.minutes(1), takes: Duration.seconds(1) }),
  });
  new TrainingJob(chart, EVALUATION, {
    ...common,
    command: writing('OUTPUT_DIR', 'cat "$AFTER_CHECKPOINT_DIR/model" "$DATA_TOKENS/tokens" > score'),
    after: training,
    data: [preparation.outputAs('tokens')],
    output: TEAM,
  });
  return chart.toJson() as KubeObject[];
}

export async function passOutputOn(jobs: Jobs): Promise<Figures> {
  const done = await seconds(async () => {
    await jobs.apply();
    for (const name of ['preparation', JOB, EVALUATION].map((job) => `${job}-r1-node`)) {
      expected(condition(await jobs.ended(name), 'Complete'), `${name} failed: ${await jobs.logs(name)}`);
    }
  });
  const score = await jobs.read(JOB, `../../${EVALUATION}/r1/score`);
  expected(score === 'model of tokens\ntokens\n', `the evaluation wrote ${JSON.stringify(score)}`);
  return { done };
}
