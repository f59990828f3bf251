// The jobs of the suite training-everyday: JAX, sweeps, jobs that follow others, and schedules.
import { App, Chart, Duration } from 'cdk8s';
import { KubeObject } from '../../../harness/kubernetes/api';
import { JAX_IMAGE } from '../../../images/jax/recipe';
import { AT } from '../../../images/trainers';
import { declare, JOB, propsOf, TrainingDeclaration } from '../declared';
import { BestScore, Jax, Metrics, Network, Platform, Scrape, Sweep, TrainingJob, TrainingJobProps } from 'cdk8s-data';

export const SPOT_LABEL = 'example.com/spot',
  FABRIC_LABEL = 'example.com/fabric',
  ADAPTER = 'rdma/ib';
export const EVALUATION = 'evaluation',
  REPORT = 'report';
/**
 * The first trial always fails. The third has the rate with which the loss is known, and which is the best of these.
 */
export const RATES = ['-1', '0.001', '0.02', '0.002'];

const TRAIN = ['python3', `${AT}/train.py`];
const two = { framework: Jax.distributed({ nodes: 2 }), image: JAX_IMAGE, command: TRAIN };
/** A single pod has no risk that must be accepted. */
const one = { ...two, framework: Jax.distributed({ nodes: 1 }), elastic: true };
const fast = { environment: { STEP_SECONDS: '0' } };

export const WATCHED: TrainingDeclaration = {
  namespace: 'jax',
  ...two,
  props: { metrics: Metrics.ofSystem({ scrape: Scrape.annotations() }) },
};
export const ON_SPOT: TrainingDeclaration = {
  namespace: 'spot',
  ...two,
  inBucket: true,
  props: {
    spot: true,
    platform: Platform.onPrem({
      kubernetesVersion: '1.34',
      spotLabels: { [SPOT_LABEL]: 'true' },
      spotNotice: Duration.seconds(30),
    }),
  },
};
export const ON_FABRIC: TrainingDeclaration = {
  namespace: 'fabric',
  ...two,
  framework: Jax.distributed({ nodes: 3 }),
  command: ['sleep', '600'],
  props: { network: Network.rdma({ resource: ADAPTER, perWorker: 1, fabricLabel: FABRIC_LABEL }) },
};

export const HANGING: TrainingDeclaration = {
  namespace: 'hanging',
  ...two,
  command: [...TRAIN, '--hang=40'],
  props: { stalledAfter: Duration.seconds(45) },
};

const asleep = (props: Partial<TrainingJobProps>) => (namespace: string) =>
  declare({ namespace, ...one, command: ['sleep', '600'], props });
export const idle = asleep({ stalledAfter: Duration.seconds(10), attempts: 1 });
export const evictable = asleep({ attempts: 0, interruptions: 1, countEvictions: true });
export const overrunning = asleep({
  command: ['sleep', '{seconds}'],
  sweep: Sweep.grid({ seconds: ['600', '1'] }, { trialDeadline: Duration.seconds(15) }),
});

/** Returns a job, the evaluation that follows it, and a report that follows the evaluation. */
function chain(namespace: string, first: Partial<TrainingJobProps>): KubeObject[] {
  const chart = new Chart(new App(), 'training', { namespace });
  const props = propsOf({ namespace, ...one, ...fast });
  const training = new TrainingJob(chart, JOB, { ...props, ...first });
  const evaluation = new TrainingJob(chart, EVALUATION, {
    ...props,
    command: ['python3', `${AT}/evaluate.py`],
    attempts: 0,
    after: training,
  });
  new TrainingJob(chart, REPORT, {
    ...props,
    command: ['sh', '-c', 'cat "$AFTER_CHECKPOINT_DIR/result.json"'],
    attempts: 0,
    after: evaluation,
  });
  return chart.toJson() as KubeObject[];
}

const SWEEP = Sweep.grid({ rate: RATES }, { atOnce: 2, best: BestScore.LOWEST, trialDeadline: Duration.minutes(10) });
export const swept = (namespace: string) =>
  chain(namespace, { command: [...TRAIN, '--rate={rate}'], attempts: 1, sweep: SWEEP });
export const failing = (namespace: string) => chain(namespace, { command: ['python3', 'missing.py'] });
export const scheduled = (namespace: string) =>
  declare({ namespace, ...two, ...fast, props: { schedule: '* * * * *', deadline: Duration.minutes(10) } });

export function allObjects(): KubeObject[] {
  return [
    ...[WATCHED, ON_SPOT, ON_FABRIC, HANGING].flatMap((each) => declare(each)),
    ...[swept, failing, scheduled, idle, evictable, overrunning].flatMap((objects) => objects('any')),
  ];
}
