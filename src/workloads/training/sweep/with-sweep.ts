import { BestScore, Sweep } from './sweep';
import { refuse } from '../../../core/guarantees/message';
import { refuseUnlessAccepted } from '../../../core/guarantees/named-violations';
import { Rule } from '../../../core/guarantees/rule';
import { ComponentPlan, SuccessPolicy, RankingPlan } from '../../../core/plan';
import { TrainingRequest } from '../framework';
import { WRITTEN_FOLDER_VARIABLES } from '../stored-results';

const trialVariableName = (parameter: string) => `TRIAL_${parameter.toUpperCase()}`;
/** Matches `{parameter}`, except after a dollar sign, where the braces belong to a shell or to the trainer. */
const placeholderPattern = (parameter: string) => new RegExp(`(?<!\\$)\\{${parameter}\\}`, 'g');

/** Returns a component of one pod as a sweep, in which each trial is such a pod. */
export function withSweep(
  { path, shell, queue, args }: TrainingRequest,
  component: ComponentPlan,
  sweep: Sweep,
): ComponentPlan {
  const declared = sweep._toRequest();
  const { trials, atOnce = trials.length, maxFailed, best, trialSeconds } = declared;
  if (queue && declared.atOnce === undefined) {
    refuse({
      path,
      what: 'sweep',
      problem: `the queue would start the sweep only when it has quota for all ${trials.length} trials together`,
      change: 'write atOnce in the options of the sweep',
    });
  }
  const { ranks, environment = {}, ...rest } = component;
  const isPerTrial = ([name]: [string, string]) => WRITTEN_FOLDER_VARIABLES.includes(name);
  const variables = Object.entries(environment);
  if (component.replicas > 1 || ranks?.elastic) {
    refuse({
      path,
      what: 'sweep',
      problem: `each trial is one pod, but the framework ${ranks?.elastic ? 'is elastic' : `has ${component.replicas}`}`,
      change: `declare the framework with one node${ranks?.elastic ? ' and without elastic' : ''}, or a TrainingJob for each trial`,
    });
  }
  if (shell === false && args === undefined) {
    refuse({
      path,
      what: 'shell',
      problem: 'a sweep needs a shell, because a script sets the parameters of each trial',
      change: 'add sh to the image and remove shell',
    });
  }
  const names = Object.keys(trials[0] ?? {}).sort();
  const conflictingName = names.map(trialVariableName).find((name) => component.pod?.environment?.[name] !== undefined);
  if (conflictingName !== undefined) {
    refuse({
      path,
      what: 'pods.environment',
      problem: `${conflictingName} is a parameter of the sweep`,
      change: `remove ${conflictingName}`,
    });
  }
  checkPlaceholders(path, component.command ?? [], names);
  const [variableWithPlaceholder, parameter] =
    Object.entries(component.pod?.environment ?? {}).flatMap(([variable, value]) =>
      names.filter((name) => placeholderPattern(name).test(value)).map((name) => [variable, name]),
    )[0] ?? [];
  if (variableWithPlaceholder !== undefined) {
    refuseUnlessAccepted(Rule.DATA_INTEGRITY, `pods.environment.${variableWithPlaceholder}`, {
      path,
      what: `pods.environment.${variableWithPlaceholder}`,
      problem: `all trials get the text {${parameter}}, because only the command has placeholders`,
      change: `write $(${trialVariableName(parameter)}) instead`,
    });
  }
  // each trial is the first and only node of its framework
  const singleNodeVariables = Object.entries({ ...ranks?.environment, ...ranks?.roles[0].environment }).map(
    ([name, value]) => [name, value.replace(/\{index\}/g, '0').replace(/\{host:0\}/g, 'localhost')],
  );
  return {
    ...rest,
    replicas: Math.min(atOnce, trials.length),
    command: component.command?.map((word) =>
      names.reduce((text, name) => text.replace(placeholderPattern(name), () => `$(${trialVariableName(name)})`), word),
    ),
    environment: Object.fromEntries([...variables.filter((each) => !isPerTrial(each)), ...singleNodeVariables]),
    indexedEnvironment: {
      TRIAL_INDEX: '{index}',
      ...Object.fromEntries(variables.filter(isPerTrial).map(([name, folder]) => [name, `${folder}/trial-{index}`])),
    },
    job: { ...component.job, successPolicy: SuccessPolicy.ALL },
    sweep: {
      trials: trials.map((trial) => ({
        environment: Object.fromEntries(names.map((name) => [trialVariableName(name), trial[name]])),
      })),
      maxFailed,
      trialSeconds,
      ...(best !== undefined && {
        ranking: rankingPlan(path, best, environment.RUN_CHECKPOINT_STORE ?? environment.CHECKPOINT_DIR),
      }),
    },
  };
}

/**
 * Refuses a placeholder that is no parameter of the sweep. An argument such as `--lr={rate}` would otherwise reach all
 * trials unchanged.
 */
function checkPlaceholders(path: string, command: string[], names: string[]): void {
  for (const word of command) {
    // Other braces may belong to the trainer, as in a pattern for file names.
    const [, name] = /^(?:[-+\w.]+=)?\{([a-z]\w*)\}$/i.exec(word) ?? [];
    if (name === undefined || names.includes(name)) continue;
    refuse({
      path,
      what: 'command',
      got: word,
      expected: `a parameter of the sweep: ${names.join(', ') || 'it has none'}`,
      change: `add ${name} to the sweep, or correct the name`,
    });
  }
}

function rankingPlan(path: string, best: BestScore, folder?: string): RankingPlan {
  if (!folder?.startsWith('/')) {
    refuse({
      path,
      what: 'sweep.best',
      problem: `the ranking is a file beside the checkpoints, but ${folder === undefined ? 'the job has none' : 'they are in an object store'}`,
      change:
        "write checkpoints: Checkpoints.claim('<claim>', { ... }), or remove best and compare the metric training_loss",
    });
  }
  return { folder: folder!, highestFirst: best === BestScore.HIGHEST };
}
