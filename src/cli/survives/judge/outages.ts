/*
 * The pods that an event stops at the same time.
 * Sources: https://kubernetes.io/docs/concepts/scheduling-eviction/api-eviction/
 * https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#update-strategies
 */

import { Scene } from './search';
import { ordersOf, podsIn, Subject } from './subject';
import { Budget, Down, Outage, Pod, Pool } from '../model';
import { Judgement } from '../report';

/** Returns the pods in the lost zones and on the lost nodes. */
export function crashed(
  { pods, rules }: Subject,
  { incident: { lostZones = [], lostNodes = [] }, positions }: Scene,
): Down[] {
  return pods.flatMap((pod): Down[] => {
    const inLostZone = lostZones.includes(positions.zones.get(pod) as string);
    if (!inLostZone && !lostNodes.includes(positions.nodes.get(pod) as string)) return [];
    const own = rules.of.get(pod.pool);
    const nowhereElse = own?.node !== undefined || own?.zones.every((zone) => lostZones.includes(zone));
    return [
      {
        pod,
        empty: isLocal(pod.pool),
        waits: pod.pool.bound || nowhereElse || (inLostZone && pod.pool.storage.value === 'zone'),
      },
    ];
  });
}

/** Returns the pods on the drained node. The node is replaced afterwards, so its disks are lost. */
export function drained({ pods, rules }: Subject, { incident, positions }: Scene, failed: readonly Down[]): Down[] {
  if (incident.drainedNode === undefined) return [];
  return pods
    .filter((pod) => positions.nodes.get(pod) === incident.drainedNode && !failed.some((down) => down.pod === pod))
    .map((pod) => ({
      pod,
      empty: isLocal(pod.pool),
      waits: pod.pool.bound || rules.of.get(pod.pool)?.node !== undefined,
    }));
}

function isLocal({ storage }: Pool): boolean {
  return storage.value === 'node' || storage.value === 'pod';
}

/** Returns the pods whose eviction is always refused, each with the reason. */
export function refusals({ budgets }: Subject, evicted: readonly Down[], failed: readonly Down[]): Map<Pod, Judgement> {
  const refused = new Map<Pod, Judgement>();
  const absent = failed.filter(({ waits, already }) => waits && already !== 'impaired');
  for (const down of evicted) {
    const own = budgets.get(down.pod.pool) ?? [];
    const refuse = (reason: string, change: string) =>
      refused.set(down.pod, {
        verdict: 'drain-blocked',
        reason,
        change,
        fields: [...own.map(({ field }) => field), down.pod.pool.replicasField],
      });
    const [budget] = own;
    if (own.length > 1) {
      refuse(
        `${own.length} PDBs select the same ${down.pod.pool.role}, and Kubernetes refuses to evict such a pod`,
        'change the selectors, so that each pod has one PDB',
      );
    } else if (budget?.allowed === 0) {
      refuse(
        `the PDB never allows the eviction of ${down.pod.pool.replicas === 1 ? 'the only' : 'a'} ${down.pod.pool.role}`,
        budget.change ?? 'set maxUnavailable: 1 in the PDB',
      );
    } else if (budget && absent.filter(({ pod }) => budgets.get(pod.pool)?.includes(budget)).length >= budget.allowed) {
      refuse(...usedUpBy(absent[0]));
    } else if (down.waits) {
      absent.push(down);
    }
  }
  return refused;
}

function usedUpBy({ pod, already }: Down): [reason: string, change: string] {
  const later = 'drain the node when the lost pods run again';
  if (already) return [`the PDB is used up by ${pod.name}, which is not Ready`, later];
  return [
    'the PDB is used up by a pod that cannot run elsewhere',
    pod.pool.bound ? 'require anti-affinity by kubernetes.io/hostname' : later,
  ];
}

/** Returns the sets of pods that the budgets let be down together. A budget counts each Ready pod as available. */
export function evictions({ budgets }: Subject, evicted: readonly Down[], failed: readonly Down[]): Down[][] {
  const byPod = new Map(evicted.map((down) => [down.pod, down]));
  return ordersOf([...byPod.keys()]).map((order) => {
    const used = new Map<Budget, number>();
    const take = ({ pool }: Pod) => {
      const [budget] = budgets.get(pool) ?? [];
      if (!budget || !waitsForMember(pool)) return true;
      used.set(budget, (used.get(budget) ?? 0) + 1);
      return (used.get(budget) as number) <= budget.allowed;
    };
    for (const { pod, already } of failed) if (already !== 'impaired') take(pod);
    return order.filter(take).map((pod) => byPod.get(pod) as Down);
  });
}

/** Whether a Ready pod can replace the next one. For a pod without data, an open port is enough. */
export function waitsForMember({ readiness, storage }: Pool): boolean {
  return readiness.value === 'member' || (readiness.value === 'port' && storage.value === 'none');
}

/** Returns the outages of a rolling restart. All workloads restart at the same time, but an operator restarts its pools in turn. */
export function restarts(subject: Subject, pools: readonly Pool[]): Outage[] {
  const first = (pool: Pool, pods: number) =>
    podsIn(subject, [pool])
      .filter((pod) => !subject.unavailable.has(pod))
      .slice(0, pods)
      .map((pod) => ({ pod, empty: pool.storage.value === 'pod', waits: false }));
  const together = pools.flatMap((pool) =>
    pool.restart.value === 'operator' ? [] : first(pool, waitsForMember(pool) ? pool.restart.value : pool.replicas),
  );
  const inTurn = pools.filter(({ restart }) => restart.value === 'operator').map((pool) => first(pool, 1));
  return (inTurn.length > 0 ? inTurn : [[]]).map((one) => ({ cause: 'restart', down: [...together, ...one] }));
}

/** Returns the outages by the loss of one volume. */
export function lostVolumes(subject: Subject, pools: readonly Pool[]): Outage[] {
  const stored = podsIn(subject, pools).filter(({ pool }) => pool.storage.value !== 'none');
  const first = subject.unavailable.size > 0 ? stored : stored.filter(({ ordinal }) => ordinal === 0);
  return first.length === 0
    ? [{ cause: 'crash', down: [] }]
    : first.map((pod) => ({ cause: 'crash', down: [{ pod, empty: true, waits: false }] }));
}
