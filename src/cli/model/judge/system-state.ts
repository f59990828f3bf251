import type { PodPositions } from './placement';
import { SchedulingRules } from './scheduling-rules';
import { DisruptionBudget, DownPod, MemberPod, Pool } from '../../../support/model/system';

/** The state of a system before an event: its pods, their scheduling rules and PDBs, and the members that are down. */
export interface SystemState {
  readonly pods: readonly MemberPod[];
  readonly rules: SchedulingRules;
  /** The budgets of the manifests and of the operator. */
  readonly budgets: ReadonlyMap<Pool, readonly DisruptionBudget[]>;
  /** The members that are down before any event. They are assumed to stay down. */
  readonly unavailable: ReadonlyMap<MemberPod, DownPod>;
  /** The placement in the cluster. Without it, events are judged in the worst permitted one. */
  readonly runningPlacement?: { readonly positions: PodPositions; readonly hasZones: boolean };
}

/** Adds the members that were down before to those that an event stops. */
export function withUnavailable({ unavailable }: SystemState, down: readonly DownPod[]): readonly DownPod[] {
  if (unavailable.size === 0) return down;
  const downByPod = new Map(unavailable);
  for (const one of down) downByPod.set(one.pod, { ...one, ...unavailable.get(one.pod), hasLostData: one.hasLostData });
  return [...downByPod.values()];
}

export function podsInPools({ pods }: SystemState, pools: readonly Pool[]): MemberPod[] {
  const wanted = new Set(pools);
  return pods.filter(({ pool }) => wanted.has(pool));
}

/** Limits the pools that are tried first. If a condition has more, they are equivalent, such as racks or shards. */
const MAX_ROTATIONS = 6;

/**
 * Returns orders in which to fill a domain or a budget: pool by pool with each pool first, and one pod of each pool in
 * turn.
 */
export function podOrderings(pods: readonly MemberPod[]): MemberPod[][] {
  const starts = pods
    .flatMap((pod, i) => (i === 0 || pods[i - 1].pool !== pod.pool ? [i] : []))
    .slice(0, MAX_ROTATIONS);
  const rotations = starts.map((start) => [...pods.slice(start), ...pods.slice(0, start)]);
  return starts.length > 1 ? [...rotations, [...pods].sort((a, b) => a.ordinal - b.ordinal)] : [[...pods]];
}
