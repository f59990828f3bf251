import { TrainingRequest } from './framework';
import { TrainingJobProps } from './training-props';
import { refuse } from '../guarantees/message';
import { ComponentPlan, DoneWhen, StallPlan } from '../plan';
import { wholeSeconds } from '../props/values';

/** Returns the component with the limits for trainers that hang, and for nodes that are reclaimed again and again. */
export function withWasteLimits(request: TrainingRequest, component: ComponentPlan, props: TrainingJobProps): ComponentPlan {
  const { stalledAfter, countEvictions } = props;
  if (stalledAfter === undefined && !countEvictions) return component;
  const seconds = stalledAfter === undefined ? undefined : wholeSeconds(request.path, 'stalledAfter', stalledAfter, 'Duration.minutes(30)');
  return {
    ...component,
    finish: {
      doneWhen: DoneWhen.ALL,
      ...component.finish,
      ...seconds === undefined ? {} : { stall: stallOf(request, component, seconds) },
      ...countEvictions ? { countsEvictions: true, uncountedExitCodes: [] } : {},
    },
  };
}

function stallOf({ path, shell, farewell: { stopSeconds } }: TrainingRequest, { ranks, alive }: ComponentPlan, seconds: number): StallPlan {
  const what = 'stalledAfter';
  if (shell === false) refuse({ path, what, problem: 'it needs a shell, because a script checks the progress', change: 'add sh to the image and remove shell' });
  if (alive) refuse({ path, what, problem: 'the framework has its own liveness probe', change: 'remove stalledAfter' });
  if (seconds <= stopSeconds) {
    refuse({
      path,
      what,
      got: `${seconds} s`,
      expected: `more than the ${stopSeconds} s of a checkpoint, which would otherwise stop the trainer`,
      change: `write stalledAfter: Duration.minutes(${Math.max(30, Math.ceil(2 * stopSeconds / 60))})`,
    });
  }
  // Some roles, such as parameter servers, never make a step.
  return { seconds, fromStart: (ranks?.roles.length ?? 1) === 1 };
}
