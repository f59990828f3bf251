import { readSchedulingRules, SelectPodSets } from './scheduling-rules';
import { SystemState } from './system-state';
import { statelessCondition } from '../../../support/model/conditions/stateless';
import { RunningPod } from '../../../support/model/live';
import {
  DisruptionBudget,
  SystemDesign,
  DownPod,
  ServingCondition,
  MemberPod,
  Pool,
  totalReplicas,
  System,
  PodSet,
} from '../../../support/model/system';
import { Judgement } from '../../../support/model/verdict';
import { hasKnownZones, runningPositions } from '../read/running';

/** Larger systems are not judged, because the search for the worst placement places each pod several times. */
const MAX_JUDGED_PODS = 1000;

/** The other objects of a system's namespace, as far as they affect it. */
export interface Surroundings {
  readonly select: SelectPodSets;
  readonly budgets: ReadonlyMap<PodSet, DisruptionBudget[]>;
}

/** Returns a system in which all members work, in any permitted placement. */
export function healthyState(
  { pools }: System,
  { select, budgets }: Surroundings,
  pods: readonly MemberPod[] = declaredPods(pools),
): SystemState {
  const budgetsByPool = new Map(pools.map((pool) => [pool, [...pool.budgets, ...(budgets.get(pool) ?? [])]]));
  return { pods, rules: readSchedulingRules(pools, select), budgets: budgetsByPool, unavailable: new Map() };
}

/** Returns a system as it runs. `impaired`: the names of Ready members that don't work. */
export function runningState(
  healthy: SystemState,
  pods: readonly RunningPod[],
  impaired: ReadonlySet<string> = new Set(),
): SystemState {
  const down = pods
    .filter(({ name, isReady }) => !isReady || impaired.has(name))
    .map((pod): DownPod => ({
      pod,
      hasLostData: false,
      staysDown: true,
      alreadyDown: pod.isReady ? 'impaired' : 'not-ready',
    }));
  return {
    ...healthy,
    unavailable: new Map(down.map((one) => [one.pod, one])),
    runningPlacement: { positions: runningPositions(pods), hasZones: hasKnownZones(pods) },
  };
}

function declaredPods(pools: readonly Pool[]): MemberPod[] {
  return pools.flatMap((pool) =>
    Array.from({ length: pool.replicas }, (_, ordinal) => ({
      name: `${podPrefix(pool, pools)}-${ordinal}`,
      pool,
      ordinal,
    })),
  );
}

/**
 * Returns a unique prefix for the names of a pool's pods, because a Deployment may have the same name as a StatefulSet.
 */
function podPrefix(pool: Pool, pools: readonly Pool[]): string {
  const first = pools.findIndex(({ name }) => name === pool.name);
  return pools[first] === pool ? pool.name : `${pool.name}-${pools.indexOf(pool)}`;
}

/**
 * Returns the conditions of a system, and one for each pool that it doesn't need, because such pods can still block a
 * drain.
 */
export function conditionsToJudge(system: System): SystemDesign['conditions'] {
  const needed = new Set(allConditions(system).flatMap((condition) => condition.pools));
  const others = system.pools.filter((pool) => !needed.has(pool) && pool.replicas > 0);
  return [...system.conditions, ...others.map((pool) => statelessCondition([pool], 0))];
}

function allConditions({ conditions }: System): ServingCondition[] {
  return conditions.flatMap((condition) =>
    'cases' in condition ? condition.cases.map((one) => one.condition) : [condition],
  );
}

/** Returns the reason why a system can't be judged at all. */
export function findReasonNotToJudge(system: System): Judgement | undefined {
  const { pools } = system;
  const fields = pools.map(({ replicasField }) => replicasField);
  if (pools.some(({ replicas }) => Number.isNaN(replicas))) {
    return { verdict: 'unknown', reason: 'the number of pods is not a whole number', change: 'write a number', fields };
  }
  if (totalReplicas(pools) > MAX_JUDGED_PODS) {
    return {
      verdict: 'unknown',
      reason: `the system has more than ${MAX_JUDGED_PODS} pods`,
      change: 'judge it with fewer replicas',
      fields,
    };
  }
  const needed = allConditions(system);
  if (needed.length > 0 && needed.every((condition) => totalReplicas(condition.pools) > 0)) return undefined;
  return {
    verdict: 'unknown',
    reason: 'the input defines no pods that hold its data',
    change: 'add the manifests of all its members to the input',
    fields,
  };
}
