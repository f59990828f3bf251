import { Domain, Failure, PlacementPlan, GuaranteeFacts, SitePlan } from '../../../core/plan';

/**
 * Spreads members over nodes and zones. `Failure.NODE` requires at most one member on each node. `Failure.ZONE` also
 * limits each zone to its share of the members, so that a member can restart in a surviving zone. Without the guarantee
 * the scheduler only prefers this placement.
 */
export function memberPlacement(guarantees: GuaranteeFacts, site: SitePlan, replicas: number): PlacementPlan[] {
  const zones = site.zones.length;
  return [
    ...(replicas > 1 ? [{ domain: Domain.HOST, maxPods: 1, required: guarantees.survives !== Failure.NONE }] : []),
    ...(replicas > 1 && zones > 1
      ? [{ domain: Domain.ZONE, maxPods: Math.ceil(replicas / zones), required: guarantees.survives === Failure.ZONE }]
      : []),
  ];
}
