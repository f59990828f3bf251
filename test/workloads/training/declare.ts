import { App, Chart, Duration, Size, Testing } from 'cdk8s';
import { Checkpoints, Jax, Platform, Risk, Rule, TrainingJob, TrainingJobProps } from '../../../src';

export const TIMES = { every: Duration.minutes(10), takes: Duration.seconds(20) };

/** The props of a job with several nodes. */
export const gang = (nodes: number): Partial<TrainingJobProps> =>
  ({ framework: Jax.distributed({ nodes }), acceptedRisks: [Risk.accept(Rule.GANG_ALL_OR_NOTHING, 'nothing else runs here')] });

export const research = (app = new App(), namespace = 'research') => new Chart(app, namespace, { namespace });

/** Declares a job, by default with one node. */
export function declare(change: Partial<TrainingJobProps> = {}, chart = research(), id = 'words'): TrainingJob {
  return new TrainingJob(chart, id, {
    run: 'r1',
    framework: Jax.distributed({ nodes: 1 }),
    image: 'words:1',
    command: ['python', 'train.py'],
    resources: { memory: { limit: Size.gibibytes(1) } },
    checkpoints: Checkpoints.claim('kept', TIMES),
    platform: Platform.onPrem({ kubernetesVersion: '1.34' }),
    ...change,
  });
}

/** Returns the object of a kind, by default the first one, from the chart of a job. */
export function objectOf(job: TrainingJob, kind: string, name?: string) {
  return Testing.synth(Chart.of(job)).find((object) => object.kind === kind && (name === undefined || object.metadata.name === name));
}

interface Template {
  readonly spec: { readonly containers: { readonly env: { readonly name: string; readonly value?: string }[] }[] };
}

export function variablesOf({ spec }: Template): Record<string, string | undefined> {
  return Object.fromEntries(spec.containers[0].env.map(({ name, value }) => [name, value]));
}
