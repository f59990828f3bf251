import { Domain, Failure, PlacementPlan, PromisePlan, SitePlan } from '../../../core/plan';

/**
 * Spreads members over nodes and zones. `Failure.NODE` requires at most one member on each node. `Failure.ZONE` also
 * limits each zone to its share of the members, so that a member can restart in a surviving zone. Without the guarantee
 * the scheduler only prefers this placement.
 */
export function memberPlacement(promise: PromisePlan, site: SitePlan, replicas: number): PlacementPlan[] {
  const zones = site.zones.length;
  return [
    ...(replicas > 1 ? [{ over: Domain.HOST, atMost: 1, hard: promise.survives !== Failure.NONE }] : []),
    ...(replicas > 1 && zones > 1
      ? [{ over: Domain.ZONE, atMost: Math.ceil(replicas / zones), hard: promise.survives === Failure.ZONE }]
      : []),
  ];
}
