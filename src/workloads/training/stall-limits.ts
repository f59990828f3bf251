import { TrainingRequest } from './framework';
import { TrainingJobProps } from './training-props';
import { refuse, warn } from '../../core/guarantees/message';
import { ComponentPlan, SuccessPolicy, StallPlan } from '../../core/plan';
import { checkWholeSeconds } from '../../core/props/values';

/** The time for which the nodes of an elastic job wait for each other by default. */
const RENDEZVOUS_SECONDS = 1800;

/** Returns the component with the limits for trainers that hang, and for nodes that are reclaimed again and again. */
export function withStallAndEvictionLimits(
  request: TrainingRequest,
  component: ComponentPlan,
  props: TrainingJobProps,
): ComponentPlan {
  const { stalledAfter, countEvictions } = props;
  if (stalledAfter === undefined && !countEvictions) return component;
  const seconds =
    stalledAfter === undefined
      ? undefined
      : checkWholeSeconds(request.path, 'stalledAfter', stalledAfter, 'Duration.minutes(30)');
  return {
    ...component,
    job: {
      successPolicy: SuccessPolicy.ALL,
      ...component.job,
      ...(seconds !== undefined && { stall: stallPlan(request, component, seconds) }),
      ...(countEvictions && { countsEvictions: true, uncountedExitCodes: [] }),
    },
  };
}

function stallPlan(request: TrainingRequest, { ranks }: ComponentPlan, seconds: number): StallPlan {
  const {
    path,
    shell,
    deadlineSeconds = Infinity,
    termination: { stopSeconds },
  } = request;
  const what = 'stalledAfter';
  if (shell === false) {
    refuse({
      path,
      what,
      problem: 'it needs a shell, because a script checks the progress',
      change: 'add sh to the image and remove shell',
    });
  }
  if (seconds <= stopSeconds) {
    refuse({
      path,
      what,
      got: `${seconds} s`,
      expected: `more than the ${stopSeconds} s of a checkpoint, which would otherwise stop the trainer`,
      change: `write stalledAfter: Duration.minutes(${Math.max(30, Math.ceil((2 * stopSeconds) / 60))})`,
    });
  }
  if (seconds >= deadlineSeconds) {
    warn('training/stall-limit-unreached', {
      path,
      what,
      problem: `the deadline of ${deadlineSeconds} s always ends the job first`,
      change: 'write a shorter time',
    });
  }
  if (ranks?.elastic && seconds < RENDEZVOUS_SECONDS) {
    warn('training/stall-limit-too-short', {
      path,
      what,
      problem: 'it also stops the remaining nodes while they wait for a replacement to reach minNodes',
      change: 'write Duration.minutes(30) or more',
    });
  }
  // Some roles, such as parameter servers, never make a step.
  return { seconds, fromStart: (ranks?.roles.length ?? 1) === 1 };
}

/** The operators whose pods start their command without waiting for each other. */
const OPERATORS_WITHOUT_START_DEADLINE = ['training-operator', 'volcano'];

/** Refuses a declared `startDeadline` if the pods of the job can't enforce it. */
export function checkStartDeadline(
  path: string,
  { replicas }: ComponentPlan,
  { startDeadline, schedule, shell, operator }: TrainingJobProps,
): void {
  if (startDeadline === undefined || schedule !== undefined || replicas === 1) return;
  const what = 'startDeadline';
  if (operator && OPERATORS_WITHOUT_START_DEADLINE.includes(operator.operatorName)) {
    const problem = `it has no effect with ${operator.operatorName}, whose pods don't wait for each other`;
    refuse({ path, what, problem, change: 'remove startDeadline' });
  }
  if (shell === false) {
    const problem = 'it needs a script that waits for the other pods, and none can run with shell: false';
    refuse({ path, what, problem, change: 'remove startDeadline, or use an image with sh and remove shell' });
  }
}
