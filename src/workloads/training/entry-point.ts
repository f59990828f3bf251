import { TrainingRequest } from './framework';
import { TrainingJobProps } from './training-props';
import { refuse } from '../../core/guarantees/message';
import { ComponentPlan } from '../../core/plan';

/** A prop that needs a script before the trainer. */
interface ScriptNeed {
  readonly what: string;
  /** The work of the script: `checks the progress`. */
  readonly purpose: string;
  /** The fix that keeps the entry point. */
  readonly alternative: string;
}

/** Whether the library's scripts can run in the trainer's container. */
export function canRunScripts({ command, shell }: TrainingJobProps): boolean {
  return command !== undefined && shell !== false;
}

/** Refuses a prop that needs a script in the trainer's container, if none can run there. */
export function checkScriptsCanRun(
  path: string,
  props: TrainingJobProps,
  { what, purpose, alternative }: ScriptNeed,
): void {
  if (canRunScripts(props)) return;
  const [obstacle, change] =
    props.command === undefined
      ? ['before the entry point of the image', 'write the entry point and its arguments in command instead of args']
      : ['without a shell', 'add sh to the image and remove shell'];
  refuse({
    path,
    what,
    problem: `it needs a script that ${purpose}, and none can run ${obstacle}`,
    change: `${change}, or ${alternative}`,
  });
}

/**
 * Returns a component that starts the entry point of its image, if the job has `args`. Kubernetes can't start another
 * program before an entry point that it only reads from the image, so none of the library's scripts runs.
 * @throws if the job needs one of them
 */
export function withEntryPoint(
  request: TrainingRequest,
  component: ComponentPlan,
  props: TrainingJobProps,
): ComponentPlan {
  const { path, args } = request;
  if (args === undefined) return withAppendedArgs(component, props.args?.length ?? 0);
  const scriptNeed = findScriptNeed(request, component, props);
  if (scriptNeed) checkScriptsCanRun(path, props, scriptNeed);
  const { command: _, copiedVariables: __, ranks, job, ...rest } = component;
  return {
    ...rest,
    args,
    ranks: ranks && { ...ranks, startSeconds: undefined },
    job: job && { ...job, zeroWhenStopped: false },
  };
}

/** Moves the last words of the command back into the arguments. */
function withAppendedArgs(component: ComponentPlan, count: number): ComponentPlan {
  const { command = [] } = component;
  if (count === 0) return { ...component, userWords: command.length };
  const [words, args] = [command.slice(0, -count), command.slice(-count)];
  return { ...component, command: words, userWords: words.length, args };
}

function findScriptNeed(
  { oneTemplate }: TrainingRequest,
  { job, ranks, replicas, sweep }: ComponentPlan,
  { startDeadline }: TrainingJobProps,
): ScriptNeed | undefined {
  if (ranks && ranks.roles.length > 1 && oneTemplate) {
    const alternative = 'write operator: JobSetController.existing({ ... })';
    return { what: 'framework', purpose: 'sets the variables of each role', alternative };
  }
  if (job?.stall) {
    return { what: 'stalledAfter', purpose: 'records the progress', alternative: 'remove stalledAfter' };
  }
  if (startDeadline !== undefined && ranks && replicas > 1 && !job?.schedule) {
    return { what: 'startDeadline', purpose: 'waits for the other pods', alternative: 'remove startDeadline' };
  }
  if (sweep?.ranking) return { what: 'sweep.best', purpose: 'ranks the trials', alternative: 'remove best' };
  if (sweep?.trialSeconds !== undefined) {
    return { what: 'sweep.trialDeadline', purpose: 'stops the trial', alternative: 'remove trialDeadline' };
  }
  if (sweep && Object.keys(sweep.trials[0].environment).length > 0) {
    const alternative = `write Sweep.numbered(${sweep.trials.length}) and choose the parameters by TRIAL_INDEX`;
    return { what: 'sweep', purpose: 'sets the parameters of each trial', alternative };
  }
  return undefined;
}
