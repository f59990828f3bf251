import { evenShare, maxCopiesInDomains } from './arithmetic';
import { componentsOf, countGroupMembers } from './groups';
import { ComponentPlan, Domain, Failure, GroupPlan, WorkloadPlan } from '../plan';

/** Returns the largest number of the component's pods that hard placements allow in one domain. */
export function hardPlacementLimit(component: ComponentPlan, over: Domain): number | undefined {
  const caps = (component.placement ?? []).filter((p) => p.required && p.domain === over).map((p) => p.maxPods);
  return caps.length > 0 ? Math.min(...caps) : undefined;
}

/**
 * Returns the largest number of the group's members in one domain. It is the sum of the components' limits, because
 * each component is placed separately. Components without a hard limit count as evenly distributed, because
 * placement/domains reports them and other rules should not report them again.
 */
function maxMembersPerDomain(plan: WorkloadPlan, group: GroupPlan, over: Domain): number {
  return componentsOf(plan, group).reduce((sum, component) => {
    const even = over === Domain.ZONE ? evenShare(component.replicas, Math.max(1, plan.site.zones.length)) : 1;
    return sum + Math.min(component.replicas, hardPlacementLimit(component, over) ?? even);
  }, 0);
}

/** Returns the failure domain that is lost. */
function failureDomain(failure: Failure): Domain | undefined {
  switch (failure) {
    case Failure.NODE:
      return Domain.HOST;
    case Failure.ZONE:
      return Domain.ZONE;
    case Failure.NONE:
      return undefined;
  }
}

/**
 * Returns how many copies of one piece the failure in `survives` can destroy in the worst case.
 *
 * It can't be more than the members in the domain. If the system spreads copies over domains, each domain in use holds
 * one copy before any domain holds a second one. The system chooses where the remaining copies go, and may put all of
 * them into one domain (Cassandra counts the repeated racks in total, and not per rack). So the worst case is copies -
 * (domains - 1), and not ceil(copies / domains).
 */
export function maxCopiesLost(plan: WorkloadPlan, group: GroupPlan): number {
  const domain = failureDomain(plan.guarantees.survives);
  if (domain === undefined) {
    return 0;
  }
  const membersInDomain = maxMembersPerDomain(plan, group, domain);
  const worst = Math.min(group.copies, membersInDomain);
  if (group.spreadOver !== domain || membersInDomain < 1) {
    return worst;
  }
  const domainsInUse = Math.ceil(countGroupMembers(plan, group) / membersInDomain);
  return Math.min(worst, maxCopiesInDomains(group.copies, domainsInUse));
}
