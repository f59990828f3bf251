import { Runner, RUNNERS } from './abilities';
import { refuse } from '../../../core/guarantees/message';
import { ComponentPlan, RanksPlan, WorkloadPlan } from '../../../core/plan';
import { neededAbilities } from '../../../workloads/training/needs';

/** A plan that consists of a single training job. */
export interface Training {
  readonly component: ComponentPlan;
  readonly ranks: RanksPlan;
  /** How often all pods may restart. */
  readonly startOvers: number;
}

/** Checks a training job. @throws if the controller does not support its framework or one of its features; the error names the controllers that do */
export function trainingOf(path: string, runner: Runner, name: string, plan: WorkloadPlan): Training {
  const [component, ...others] = plan.components;
  // a sweep has no ranks, and is refused below with the reason
  const ranks = component?.sweep ? { strategy: 'sweep', roles: [], port: '' } : component?.ranks;
  if (!ranks || others.length > 0) {
    refuse({
      path,
      what: 'operator',
      got: `${name} for ${plan.system}`,
      expected: 'a training job',
      change: 'remove operator',
    });
  }
  const training = { component, ranks: ranks!, startOvers: startOversOf(plan, component) };
  const all = neededAbilities(component);
  const able = RUNNERS.filter(
    (one) => one.systems.includes(plan.system) && all.every(([ability]) => one.abilities[ability].can),
  ).map(named);
  const instead = able.length > 0 ? `: ${able.join(', ')}` : ', but no controller supports all options of this job';
  if (!runner.systems.includes(plan.system)) {
    refuse({
      path,
      what: 'operator',
      got: `${runner.kind} for ${plan.system}`,
      expected: `a controller that supports ${plan.system}${instead}`,
      change: changeTo(able),
    });
  }
  const missing = all.find(([ability]) => !runner.abilities[ability].can);
  if (missing) {
    const [ability, what, got] = missing;
    refuse({
      path,
      what,
      got: `${got} for a ${runner.kind}`,
      expected: `a controller that supports ${ability}${instead}; a ${runner.kind} ${runner.abilities[ability].how}`,
      change: `remove ${what}${able.length > 0 ? `, or ${changeTo(able)}` : ''}`,
    });
  }
  return training;
}

function startOversOf({ groups }: WorkloadPlan, { name, finish }: ComponentPlan): number {
  return groups.find(({ components }) => components.includes(name))?.startOvers ?? finish?.attempts ?? 0;
}

function named({ construct, kind }: Runner): string {
  return construct.includes(' ') ? construct : `${construct} (${kind})`;
}

function changeTo(able: string[]): string {
  const [first] = able.filter((one) => !one.includes('no controller'));
  if (first === undefined) return 'remove operator';
  return `write operator: ${first.split(' ')[0]}.existing({ ... })${able.length > 0 && able[0] === 'no controller' ? ', or no operator' : ''}`;
}
