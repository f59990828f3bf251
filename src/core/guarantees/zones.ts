import { countGroupMembers } from './groups';
import { Domain, Failure, GroupPlan, SitePlan, WorkloadPlan } from '../plan';

/** With fewer zones, neither a majority nor two of three copies survive the loss of one zone. */
const MIN_ZONES = 3;

/** The call that declares the zones, for each platform. */
const ZONES_EXAMPLE_BY_PLATFORM: Readonly<Record<string, string>> = {
  'aks': "Platform.aks({ region: ..., zones: ['1', '2', '3'] })",
  'eks': "Platform.eks({ region: ..., zones: ['a', 'b', 'c'] })",
  'gke': "Platform.gke({ region: ..., zones: ['a', 'b', 'c'] })",
  'on-prem': "Platform.onPrem({ zones: ['zone-1', 'zone-2', 'zone-3'] })",
  'openshift': "Platform.openShift({ zones: ['zone-1', 'zone-2', 'zone-3'] })",
};

/** Returns a hint how to declare the zones of a platform. Without a platform the hint shows two alternatives. */
export function suggestDeclaringZones({ platform }: SitePlan): string {
  return Object.hasOwn(ZONES_EXAMPLE_BY_PLATFORM, platform)
    ? `write ${ZONES_EXAMPLE_BY_PLATFORM[platform]}`
    : `write ${ZONES_EXAMPLE_BY_PLATFORM.aks}.applyTo(app) or ${ZONES_EXAMPLE_BY_PLATFORM['on-prem']}.applyTo(app) before the first chart`;
}

/** Returns a hint for a loss that the zones cause: too few zones, or an uneven number of members. */
export function suggestZoneFix(plan: WorkloadPlan, group: GroupPlan): string | undefined {
  if (plan.promise.survives !== Failure.ZONE) {
    return undefined;
  }
  const zones = plan.site.zones.length;
  if (zones < MIN_ZONES) {
    return `declare at least ${MIN_ZONES} zones in the platform instead of ${zones}`;
  }
  const members = countGroupMembers(plan, group);
  if (group.spreadOver !== Domain.ZONE || members % zones === 0) {
    return undefined;
  }
  return `set replicas to ${Math.ceil(members / zones) * zones}, so that all zones hold the same number`;
}
