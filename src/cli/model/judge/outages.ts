/*
 * The pods that an event stops at the same time.
 * Sources: https://kubernetes.io/docs/concepts/scheduling-eviction/api-eviction/
 * https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#update-strategies
 */

import { FailureScenario } from './search';
import { podOrderings, podsInPools, SystemState } from './system-state';
import { DisruptionBudget, DownPod, Outage, MemberPod, Pool } from '../../../support/model/system';
import { Judgement } from '../../../support/model/verdict';

/** Returns the pods in the lost zones and on the lost nodes. */
export function crashedPods(
  { pods, rules }: SystemState,
  { incident: { lostZones = [], lostNodes = [] }, positions }: FailureScenario,
): DownPod[] {
  return pods.flatMap((pod): DownPod[] => {
    const inLostZone = lostZones.includes(positions.zones.get(pod) as string);
    if (!inLostZone && !lostNodes.includes(positions.nodes.get(pod) as string)) return [];
    const poolRules = rules.byPool.get(pod.pool);
    const nowhereElse =
      poolRules?.pinnedNode !== undefined || poolRules?.zones.every((zone) => lostZones.includes(zone));
    return [
      {
        pod,
        hasLostData: hasLocalStorage(pod.pool),
        staysDown: pod.pool.isBoundToNode || nowhereElse || (inLostZone && pod.pool.storage.value === 'zone'),
      },
    ];
  });
}

/** Returns the pods on the drained node. The node is replaced afterwards, so its disks are lost. */
export function drainedPods(
  { pods, rules }: SystemState,
  { incident, positions }: FailureScenario,
  failed: readonly DownPod[],
): DownPod[] {
  if (incident.drainedNode === undefined) return [];
  return pods
    .filter((pod) => positions.nodes.get(pod) === incident.drainedNode && !failed.some((down) => down.pod === pod))
    .map((pod) => ({
      pod,
      hasLostData: hasLocalStorage(pod.pool),
      staysDown: pod.pool.isBoundToNode || rules.byPool.get(pod.pool)?.pinnedNode !== undefined,
    }));
}

function hasLocalStorage({ storage }: Pool): boolean {
  return storage.value === 'node' || storage.value === 'pod';
}

/** Returns the pods whose eviction is always refused, each with the reason. */
export function refusedEvictions(
  { budgets }: SystemState,
  evicted: readonly DownPod[],
  failed: readonly DownPod[],
): Map<MemberPod, Judgement> {
  const refused = new Map<MemberPod, Judgement>();
  const absent = failed.filter(({ staysDown, alreadyDown }) => staysDown && alreadyDown !== 'impaired');
  for (const down of evicted) {
    const podBudgets = budgets.get(down.pod.pool) ?? [];
    const refuse = (reason: string, change: string) =>
      refused.set(down.pod, {
        verdict: 'drain-blocked',
        reason,
        change,
        fields: [...podBudgets.map(({ field }) => field), down.pod.pool.replicasField],
      });
    const [budget] = podBudgets;
    if (podBudgets.length > 1) {
      refuse(
        `${podBudgets.length} PDBs select the same ${down.pod.pool.role}, and Kubernetes refuses to evict such a pod`,
        'change the selectors, so that each pod has one PDB',
      );
    } else if (budget?.allowedEvictions === 0) {
      refuse(
        `the PDB never allows the eviction of ${down.pod.pool.replicas === 1 ? 'the only' : 'a'} ${down.pod.pool.role}`,
        budget.change ?? 'set maxUnavailable: 1 in the PDB',
      );
    } else if (
      budget &&
      absent.filter(({ pod }) => budgets.get(pod.pool)?.includes(budget)).length >= budget.allowedEvictions
    ) {
      refuse(...describeExhaustedBudget(absent[0]));
    } else if (down.staysDown) {
      absent.push(down);
    }
  }
  return refused;
}

function describeExhaustedBudget({ pod, alreadyDown }: DownPod): [reason: string, change: string] {
  const later = 'drain the node when the lost pods run again';
  if (alreadyDown) return [`the PDB is used up by ${pod.name}, which is not Ready`, later];
  return [
    'the PDB is used up by a pod that cannot run elsewhere',
    pod.pool.isBoundToNode ? 'require anti-affinity by kubernetes.io/hostname' : later,
  ];
}

/** Returns the sets of pods that the budgets let be down together. A budget counts each Ready pod as available. */
export function permittedEvictions(
  { budgets }: SystemState,
  evicted: readonly DownPod[],
  failed: readonly DownPod[],
): DownPod[][] {
  const byPod = new Map(evicted.map((down) => [down.pod, down]));
  return podOrderings([...byPod.keys()]).map((order) => {
    const used = new Map<DisruptionBudget, number>();
    const tryEvict = ({ pool }: MemberPod) => {
      const [budget] = budgets.get(pool) ?? [];
      if (!budget || !hasReliableReadiness(pool)) return true;
      used.set(budget, (used.get(budget) ?? 0) + 1);
      return (used.get(budget) as number) <= budget.allowedEvictions;
    };
    for (const { pod, alreadyDown } of failed) if (alreadyDown !== 'impaired') tryEvict(pod);
    return order.filter(tryEvict).map((pod) => byPod.get(pod) as DownPod);
  });
}

/**
 * Whether a Ready pod is fully functional, so that the next pod may stop. For a pod without data, an open port is
 * enough.
 */
export function hasReliableReadiness({ readiness, storage }: Pool): boolean {
  return readiness.value === 'member' || (readiness.value === 'port' && storage.value === 'none');
}

/**
 * Returns the outages of a rolling restart. All workloads restart at the same time, but an operator restarts its pools
 * in turn.
 */
export function restartOutages(state: SystemState, pools: readonly Pool[]): Outage[] {
  const stopFirstPods = (pool: Pool, pods: number) =>
    podsInPools(state, [pool])
      .filter((pod) => !state.unavailable.has(pod))
      .slice(0, pods)
      .map((pod) => ({ pod, hasLostData: pool.storage.value === 'pod', staysDown: false }));
  const simultaneous = pools.flatMap((pool) =>
    pool.restartBatchSize.value === 'operator'
      ? []
      : stopFirstPods(pool, hasReliableReadiness(pool) ? pool.restartBatchSize.value : pool.replicas),
  );
  const sequential = pools
    .filter(({ restartBatchSize }) => restartBatchSize.value === 'operator')
    .map((pool) => stopFirstPods(pool, 1));
  return (sequential.length > 0 ? sequential : [[]]).map((one) => ({
    cause: 'restart',
    down: [...simultaneous, ...one],
  }));
}

/** Returns the outages by the loss of one volume. */
export function volumeLossOutages(state: SystemState, pools: readonly Pool[]): Outage[] {
  const podsWithData = podsInPools(state, pools).filter(({ pool }) => pool.storage.value !== 'none');
  const candidates = state.unavailable.size > 0 ? podsWithData : podsWithData.filter(({ ordinal }) => ordinal === 0);
  return candidates.length === 0
    ? [{ cause: 'crash', down: [] }]
    : candidates.map((pod) => ({ cause: 'crash', down: [{ pod, hasLostData: true, staysDown: false }] }));
}
