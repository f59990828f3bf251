import { ControllerProfile, CONTROLLER_PROFILES } from './abilities';
import { refuse } from '../../../core/guarantees/message';
import { ComponentPlan, RanksPlan, WorkloadPlan } from '../../../core/plan';
import { neededAbilities } from '../../../workloads/training/needs';

/** A plan that consists of a single training job. */
export interface Training {
  readonly component: ComponentPlan;
  readonly ranks: RanksPlan;
  /** How often all pods may restart. */
  readonly maxRestarts: number;
}

/**
 * Checks a training job. @throws if the controller does not support its framework or one of its features; the error
 * names the controllers that do
 */
export function resolveTraining(
  path: string,
  controller: ControllerProfile,
  operatorName: string,
  plan: WorkloadPlan,
): Training {
  const [component, ...others] = plan.components;
  // a sweep has no ranks, and is refused below with the reason
  const ranks = component?.sweep ? { strategy: 'sweep', roles: [], port: '' } : component?.ranks;
  if (!ranks || others.length > 0) {
    refuse({
      path,
      what: 'operator',
      got: `${operatorName} for ${plan.system}`,
      expected: 'a training job',
      change: 'remove operator',
    });
  }
  const training = { component, ranks: ranks!, maxRestarts: maxRestartsOf(plan, component) };
  const needed = neededAbilities(component);
  const capableControllers = CONTROLLER_PROFILES.filter(
    (one) => one.frameworks.includes(plan.system) && needed.every(([ability]) => one.abilities[ability].isSupported),
  ).map(describeController);
  const alternatives =
    capableControllers.length > 0
      ? `: ${capableControllers.join(', ')}`
      : ', but no controller supports all options of this job';
  if (!controller.frameworks.includes(plan.system)) {
    refuse({
      path,
      what: 'operator',
      got: `${controller.kind} for ${plan.system}`,
      expected: `a controller that supports ${plan.system}${alternatives}`,
      change: suggestController(capableControllers),
    });
  }
  const missing = needed.find(([ability]) => !controller.abilities[ability].isSupported);
  if (missing) {
    const [ability, what, got] = missing;
    refuse({
      path,
      what,
      got: `${got} for a ${controller.kind}`,
      expected: `a controller that supports ${ability}${alternatives}; a ${controller.kind} ${controller.abilities[ability].explanation}`,
      change: `remove ${what}${capableControllers.length > 0 ? `, or ${suggestController(capableControllers)}` : ''}`,
    });
  }
  return training;
}

function maxRestartsOf({ groups }: WorkloadPlan, { name, job }: ComponentPlan): number {
  return groups.find(({ components }) => components.includes(name))?.maxRestarts ?? job?.backoffLimit ?? 0;
}

function describeController({ constructName, kind }: ControllerProfile): string {
  return constructName.includes(' ') ? constructName : `${constructName} (${kind})`;
}

function suggestController(capableControllers: string[]): string {
  const [first] = capableControllers.filter((one) => !one.includes('no controller'));
  if (first === undefined) return 'remove operator';
  return `write operator: ${first.split(' ')[0]}.existing({ ... })${capableControllers.length > 0 && capableControllers[0] === 'no controller' ? ', or no operator' : ''}`;
}
