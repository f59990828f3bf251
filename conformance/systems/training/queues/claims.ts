// The claims of the experiments with queues.
import { Claim, claim, DERIVED } from '../../../harness/claim';
import { Rule } from 'cdk8s-data';

const queues = claim('training-queues');
const preempted = (experiment: string, job: string) =>
  queues(
    experiment,
    'continues from the last checkpoint',
    [Rule.CHECKPOINT_DURABLE, Rule.GANG_ALL_OR_NOTHING],
    `${job} waits for quota without pods, trains, and is preempted: it uses no attempt, and has the same final loss. A second apply changes nothing in any of these states`,
  );
const derived = (experiment: string, text: string) => queues(experiment, DERIVED, [], text);

export const QUEUED_TRAINING_CLAIMS: readonly Claim[] = [
  derived(
    'install',
    'Kueue, Kubeflow Trainer, JobSet and the training operator are installed with the manifests of their releases, and Kueue with the configuration of the construct',
  ),
  preempted('job-preempted', 'a Job in a queue with one flavor'),
  preempted('jobset-preempted', 'a JobSet in a queue with two flavors'),
  preempted('trainjob-preempted', 'a TrainJob'),
  derived('pytorchjob-admitted', 'a second apply does not change an admitted PyTorchJob'),
  derived('tfjob-admitted', 'a second apply does not change an admitted TFJob'),
  derived('job-conflict', 'control: without `flavors`, a second apply of an admitted Job conflicts with Kueue'),
  derived('jobset-conflict', 'control: without `flavors`, a second apply of an admitted JobSet conflicts with Kueue'),
  derived(
    'pytorchjob-conflict',
    'control: without `flavors`, a second apply of an admitted PyTorchJob conflicts with Kueue',
  ),
  preempted('flux-preempted', 'a TrainJob that Flux creates with its namespace'),
  derived('flux-next-run', 'Flux creates the next run of a TrainJob, and prunes the former one with its runtime'),
  derived('flux-no-runtime', "control: with only one Kustomization, Flux can't create a TrainJob"),
  derived('flux-stage', 'with `--custom-apply-stage-kinds`, one Kustomization creates a TrainJob'),
  derived('flux-unknown-flavors', 'without `flavors`, Flux still applies the chart of an admitted Job'),
  derived(
    'flux-immutable',
    "control: without `flavors` and the annotation, Flux can't apply the chart of an admitted Job",
  ),
];
