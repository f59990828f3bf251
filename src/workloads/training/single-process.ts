import { ITrainingFramework, TrainingRequest } from './framework';
import { gangPlan } from './gang';
import { TrainingJobProps } from './training-props';
import { SuccessPolicy, WorkloadPlan } from '../../core/plan';

/** The name of the system in the plan of a job without a framework. */
export const SINGLE_PROCESS = 'single-process';
/** Nothing connects to the process, but a PyTorchJob needs a port. This is its default. */
const PORT = 23456;

/**
 * Whether the job only prepares or evaluates data, and may start again from its beginning. One with accelerators but no
 * output is a training.
 */
function isDataProcessingStep({ checkpoints, accelerators, output }: TrainingJobProps): boolean {
  return checkpoints === undefined && (accelerators === undefined || output !== undefined);
}

/**
 * One pod with one process. It gets no variable such as LOCAL_RANK, from which libraries conclude that the training is
 * distributed.
 */
export class SingleProcess implements ITrainingFramework {
  constructor(private readonly props: TrainingJobProps) {}

  public _plan(request: TrainingRequest): WorkloadPlan {
    const plan = gangPlan(request, {
      system: SINGLE_PROCESS,
      component: 'node',
      port: PORT,
      ranks: { strategy: 'single', roles: [{ name: 'node', replicas: 1 }], port: 'process' },
      successPolicy: SuccessPolicy.ALL,
    });
    // The rules demand checkpoints only of groups with progress.
    return isDataProcessingStep(this.props)
      ? { ...plan, groups: plan.groups.map(({ progress: _, ...group }) => group) }
      : plan;
  }
}
