import { TrainingRequest } from './framework';
import { TrainingJobProps } from './training-props';
import { refuse } from '../../core/guarantees/message';
import { ComponentPlan } from '../../core/plan';

/** A prop that needs a script before the trainer. */
interface Scripted {
  readonly what: string;
  /** The work of the script: `checks the progress`. */
  readonly does: string;
  /** The fix that keeps the entry point. */
  readonly otherwise: string;
}

/**
 * Returns a component that starts the entry point of its image, if the job has `args`. Kubernetes can't start another program before an entry point
 * that it only reads from the image, so none of the library's scripts runs.
 * @throws if the job needs one of them
 */
export function withEntryPoint(
  request: TrainingRequest,
  component: ComponentPlan,
  props: TrainingJobProps,
): ComponentPlan {
  const { path, args } = request;
  if (args === undefined) return component;
  const scripted = findScripted(request, component, props);
  if (scripted) {
    refuse({
      path,
      what: scripted.what,
      problem: `it needs a script that ${scripted.does}, and none can run before the entry point of the image`,
      change: `write the entry point and its arguments in command instead of args, or ${scripted.otherwise}`,
    });
  }
  const { command: _, copiedVariables: __, ranks, finish, ...rest } = component;
  return {
    ...rest,
    entryPointArgs: args,
    ranks: ranks && { ...ranks, startSeconds: undefined },
    finish: finish && { ...finish, zeroWhenStopped: false },
  };
}

function findScripted(
  { oneTemplate }: TrainingRequest,
  { command = [], finish, ranks, replicas, sweep }: ComponentPlan,
  { startDeadline }: TrainingJobProps,
): Scripted | undefined {
  if (command.length > 0) {
    return { what: 'framework', does: `starts ${command[0]}`, otherwise: 'use another framework' };
  }
  if (ranks && ranks.roles.length > 1 && oneTemplate) {
    const otherwise = 'write operator: JobSetController.existing({ ... })';
    return { what: 'framework', does: 'sets the variables of each role', otherwise };
  }
  if (finish?.stall) return { what: 'stalledAfter', does: 'records the progress', otherwise: 'remove stalledAfter' };
  if (startDeadline !== undefined && ranks && replicas > 1 && !finish?.schedule) {
    return { what: 'startDeadline', does: 'waits for the other pods', otherwise: 'remove startDeadline' };
  }
  if (sweep?.ranking) return { what: 'sweep.best', does: 'ranks the trials', otherwise: 'remove best' };
  if (sweep?.trialSeconds !== undefined) {
    return { what: 'sweep.trialDeadline', does: 'stops the trial', otherwise: 'remove trialDeadline' };
  }
  if (sweep && Object.keys(sweep.trials[0].environment).length > 0) {
    const otherwise = `write Sweep.numbered(${sweep.trials.length}) and choose the parameters by TRIAL_INDEX`;
    return { what: 'sweep', does: 'sets the parameters of each trial', otherwise };
  }
  return undefined;
}
