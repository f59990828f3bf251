import { DownPod, Outcome, Pool } from '../system';

/**
 * Returns the outcome of an outage that interrupts the service: `pauses` if the pods that can be rescheduled restore
 * it, and otherwise `stops-until-repaired`. `interrupts` returns whether the service stops without the given pods.
 */
export function interruptionOutcome(
  down: readonly DownPod[],
  interrupts: (down: readonly DownPod[]) => boolean,
  problem: string,
  change: string,
): Outcome {
  const waiting = down.filter(({ staysDown }) => staysDown);
  if (waiting.length === 0 || !interrupts(waiting)) {
    return { verdict: 'pauses', reason: problem, change, lacksCopies: true };
  }
  if (waiting.some(({ alreadyDown }) => alreadyDown)) {
    return { verdict: 'stops-until-repaired', reason: problem, change };
  }
  const disks = waiting.length === 1 ? 'its disk stays' : 'their disks stay';
  const waitReason = waiting.every(({ pod, hasLostData }) => pod.pool.storage.value === 'zone' && !hasLostData)
    ? `${disks} in the lost zone`
    : 'no other node is permitted';
  return { verdict: 'stops-until-repaired', reason: `${problem}; ${waitReason}`, change, lacksCopies: true };
}

export function podsThatLostData(down: readonly DownPod[]): DownPod[] {
  return down.filter(({ hasLostData }) => hasLostData);
}

export function downInPools(down: readonly DownPod[], pools: readonly Pool[]): DownPod[] {
  return down.filter(({ pod }) => pools.includes(pod.pool));
}
