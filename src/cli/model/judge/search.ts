import { PlacementBuilder, PodPositions, PlacementTarget } from './placement';
import { PoolRules } from './scheduling-rules';
import { podOrderings, podsInPools, SystemState } from './system-state';
import { memoize } from '../../../core/manifests/lookups';
import { MemberPod, Pool } from '../../../support/model/system';
import { Incident } from '../report';

/** An incident in a placement. */
export interface FailureScenario {
  readonly incident: Incident;
  readonly positions: PodPositions;
}

/**
 * Fewer lost pods can be worse than more: a replica that lacks the last writes is only promoted if it survives.
 * So the search tries each number of pods up to this one, and the largest that the rules permit.
 */
const MAX_PARTIAL_FILL_PODS = 5;

/**
 * Caches the placements by target and pools. A lost node and a drained one share them, and so do conditions with the
 * same pools.
 */
const placementCache = memoize((_: SystemState) => new Map<string, PodPositions[]>());

/** Returns the permitted placements in which an incident is worst for the pools. */
export function worstCaseScenarios(state: SystemState, pools: readonly Pool[], incident: Incident): FailureScenario[] {
  const { lostZones = [], lostNodes = [], drainedNode } = incident;
  const nodes = [...lostNodes, ...(drainedNode === undefined ? [] : [drainedNode])];
  const nodeZones = nodes.length === 0 ? [''] : candidateZones(state, pools, lostZones);
  const zones = [...new Set([...nodeZones, ...state.rules.zones.filter((zone) => !lostZones.includes(zone))])];
  return nodeZones.flatMap((nodeZone) =>
    [false, ...(nodes.length > 1 ? [true] : [])].flatMap((inDifferentZones) => {
      const targets = [
        ...lostZones.map((zone) => ({ zone })),
        ...nodes.map((node, i) => ({ node, zone: inDifferentZones ? zones[i % zones.length] : nodeZone })),
      ];
      const key = JSON.stringify([targets, pools.map((pool) => [...state.rules.byPool.keys()].indexOf(pool))]);
      const placements =
        placementCache(state).get(key) ??
        podOrderings(podsInPools(state, pools).filter((pod) => !state.unavailable.has(pod))).flatMap((order) =>
          fillTargets(state, targets, order),
        );
      placementCache(state).set(key, placements);
      return placements.map((positions) => ({ incident, positions }));
    }),
  );
}

/** Returns the zones to try for the nodes of an incident. */
function candidateZones(state: SystemState, pools: readonly Pool[], lostZones: readonly string[]): string[] {
  const others = representativeZones(state, pools).filter((zone) => !lostZones.includes(zone));
  if (others.length > 0) return others;
  return [state.rules.zones.find((zone) => !lostZones.includes(zone)) ?? lostZones[0]];
}

/**
 * Returns placements with one pod in the targets, two pods and so on, and the placement with as many as the rules
 * permit.
 */
function fillTargets(
  { rules, pods }: SystemState,
  targets: readonly PlacementTarget[],
  order: readonly MemberPod[],
): PodPositions[] {
  const fullest = new PlacementBuilder(rules, targets);
  const podsInTargets = order.filter((pod) => fullest.tryPlaceInTarget(pod));
  const partial = podsInTargets
    .slice(0, Math.min(MAX_PARTIAL_FILL_PODS, Math.max(0, podsInTargets.length - 1)))
    .map((_, last) => {
      const builder = new PlacementBuilder(rules, targets);
      for (const pod of podsInTargets.slice(0, last + 1)) builder.tryPlaceInTarget(pod);
      return builder;
    });
  return [...partial, fullest].map((builder) => builder.placeRemaining(pods));
}

/**
 * Returns one zone for each group of zones that the same pools may use. If all pools may use all zones, that is a
 * single zone.
 */
export function representativeZones({ rules }: SystemState, pools: readonly Pool[]): readonly string[] {
  const poolMask = (zone: string) => pools.map((pool) => Number(rules.byPool.get(pool)?.zones.includes(zone))).join('');
  const zoneByMask = new Map([...rules.zones].reverse().map((zone) => [poolMask(zone), zone]));
  return [...zoneByMask]
    .filter(([used]) => used.includes('1'))
    .map(([, zone]) => zone)
    .sort();
}

/** Returns the nodes that pools are pinned to, and one arbitrary node for the other pools. */
export function representativeNodes({ rules }: SystemState, pools: readonly Pool[]): string[] {
  return [...new Set(pools.map((pool) => rules.byPool.get(pool)?.pinnedNode ?? 'node-1'))];
}

/** Returns a permitted placement with as many pods as possible on the first node, and then in its zone. */
export function mostCrowdedPositions({ rules, pods }: SystemState): PodPositions {
  const {
    zones: [zone],
    pinnedNode = 'node-1',
  } = rules.byPool.get(pods[0].pool) as PoolRules;
  const builder = new PlacementBuilder(rules, [{ zone, node: pinnedNode }, { zone }]);
  for (const pod of pods) builder.tryPlaceInTarget(pod);
  return builder.placeRemaining(pods);
}
