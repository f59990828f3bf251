import { TrainingJobProps } from './training-props';
import { refuse } from '../../core/guarantees/message';
import { checkNamePart } from '../../core/props/values';
import { COMPONENT_LABEL, INSTANCE_LABEL, STARTER_PART } from '../../render/builtin/names';

/** The label of a run's pods with the job and the run that it continues, `mnist-r1`. */
export const CONTINUES_LABEL = 'cdk8s-data/continues';

/** @throws if the job has no folder that another run could have written */
export function checkContinues(path: string, { continues, run, checkpoints, schedule }: TrainingJobProps): void {
  if (continues === undefined) return;
  const what = 'continues';
  checkNamePart(path, what, continues, 'r1');
  if (continues === run) {
    refuse({ path, what, problem: `${run} is this run`, change: 'write another run, or remove continues' });
  }
  if (!checkpoints) {
    refuse({ path, what, problem: 'the job has no checkpoints', change: 'declare checkpoints, or remove continues' });
  }
  if (schedule !== undefined) {
    const problem = 'each start of a schedule has its own folder for checkpoints';
    refuse({ path, what, problem, change: 'remove continues' });
  }
}

/**
 * Returns the label selectors of the pods of other runs that write the same checkpoints: the run that the folder is
 * named after, and those that continue it. A pod that waits for `after` may wait for this run, and writes nothing.
 */
export function formerPodSelectors(continuedName: string, ownName: string): string[] {
  return [
    `${INSTANCE_LABEL}=${continuedName}`,
    `${CONTINUES_LABEL}=${continuedName},${INSTANCE_LABEL}!=${ownName}`,
  ].map((selector) => `${selector},${COMPONENT_LABEL}!=${STARTER_PART}`);
}
