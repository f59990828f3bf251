import { KafkaStreamsOptions } from './kafka-streams-options';
import { refuse } from '../../core/guarantees/message';
import { Domain, Failure, PlacementPlan } from '../../core/plan';
import { checkWholeNumber } from '../../core/props/values';
import { StreamRequest } from '../../workloads/stream/stream-request';

/** The numbers of pods, stream threads, state stores and standby replicas of a program. */
export interface WorkDistribution {
  readonly pods: number;
  readonly threadsPerPod: number;
  readonly storeCount: number;
  readonly standbys: number;
  /** Whether the standby replicas of a task are placed in other zones than the task. */
  readonly standbysInOtherZones: boolean;
}

/** Checks threads, stores and standby replicas, also against each other. */
export function resolveWorkDistribution(
  { path, parallelism, guarantees, site }: StreamRequest,
  options: KafkaStreamsOptions,
): WorkDistribution {
  const threadsPerPod = checkWholeNumber(path, 'threadsPerPod', options.threadsPerPod ?? 1, 1);
  const storeCount = checkWholeNumber(path, 'stateStores', options.stateStores ?? 1, 0, 1);
  const pods = Math.ceil(parallelism / threadsPerPod);
  const defaultStandbys = storeCount > 0 && pods > 1 && guarantees.survives !== Failure.NONE ? 1 : 0;
  const standbys = checkWholeNumber(path, 'standbyReplicas', options.standbyReplicas ?? defaultStandbys, 0, 1);
  for (const what of ['standbyReplicas', 'volume'] as const) {
    if (storeCount === 0 && options[what]) {
      refuse({ path, what, problem: 'it has no effect with stateStores: 0', change: `remove ${what}` });
    }
  }
  if (standbys >= pods) {
    refuse({
      path,
      what: 'standbyReplicas',
      got: `${standbys} with ${pods} ${pods === 1 ? 'pod' : 'pods'}`,
      expected: `at most ${pods - 1}, because each copy of a store needs another pod`,
      change: `write standbyReplicas: ${pods - 1}, or parallelism: ${(standbys + 1) * threadsPerPod}`,
    });
  }
  return {
    pods,
    threadsPerPod,
    storeCount,
    standbys,
    standbysInOtherZones: standbys > 0 && guarantees.survives === Failure.ZONE && site.zones.length > 1,
  };
}

/**
 * Returns the limits of pods per node and zone. Kafka Streams puts the copies of a store into different pods, so one
 * pod per node puts them on different nodes. Without stores it is enough that the pods don't all run on one node. With
 * stores, the limits don't depend on the number of pods, because scaling would otherwise restart all pods during its
 * rebalance.
 */
export function workerPlacement(
  { guarantees, site }: StreamRequest,
  { pods, storeCount }: WorkDistribution,
): PlacementPlan[] {
  if (pods === 1) return [];
  const zones = site.zones.length;
  const required = guarantees.survives !== Failure.NONE;
  const zoneLimit =
    guarantees.survives === Failure.ZONE
      ? { maxPods: Math.ceil(pods / zones), required: true, even: true }
      : { maxPods: 1, required: false };
  return [
    { domain: Domain.HOST, maxPods: storeCount > 0 || !required ? 1 : Math.ceil(pods / 2), required },
    ...(zones > 1 ? [{ domain: Domain.ZONE, ...zoneLimit }] : []),
  ];
}

/** Returns how many pods remain after the failure in `survives`, in the worst case. */
export function remainingPods(request: StreamRequest, work: WorkDistribution): number {
  const lost = workerPlacement(request, work)
    .filter(({ required }) => required)
    .map(({ maxPods }) => maxPods);
  return Math.max(1, work.pods - Math.max(1, ...lost));
}
