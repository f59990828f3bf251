import { RuleViolation, RuleDefinition } from './rule-definition';
import { Failure, GroupPlan, WorkloadPlan } from '../../plan';
import { evenShare, majorityOf, toleratedFailures } from '../arithmetic';
import { componentsOf, redundantGroups, countGroupMembers } from '../groups';
import { maxCopiesLost, failureDomain, hardPlacementLimit } from '../loss';
import { formatCount, describeLostDomain, suggestLowerSurvives, describeGroupPods } from '../words';

export const QUORUM_MAJORITY: RuleDefinition = {
  id: 'quorum/majority',
  proves:
    'A voting group needs exactly a majority of its voters to serve, and the failure in `survives` leaves that majority. ' +
    'Two zones are never enough.',
  source:
    'Raft, section 5: https://raft.github.io/raft.pdf; ' +
    'etcd, FAQ, failure tolerance: https://etcd.io/docs/latest/faq/; ' +
    'Kafka, KRaft, Controllers: https://kafka.apache.org/42/operations/kraft/',
  check: (plan) => [...validateQuorumIsMajority(plan), ...validateMajoritySurvives(plan)],
};

function validateQuorumIsMajority(plan: WorkloadPlan): RuleViolation[] {
  return plan.groups
    .filter((group) => group.votes && group.servesWith !== majorityOf(group.copies))
    .map((group) => ({
      problem:
        `the ${describeGroupPods(plan, group)} decide with ${group.servesWith} of ${formatCount(group.copies, 'vote')}, ` +
        `so ${group.servesWith < majorityOf(group.copies) ? 'two halves can decide differently' : 'they tolerate fewer failures than they could'}`,
      change: `require the majority, servesWith: ${majorityOf(group.copies)}`,
    }));
}

function validateMajoritySurvives(plan: WorkloadPlan): RuleViolation[] {
  const survives = plan.promise.survives;
  // With fewer than two known zones placement/domains reports the problem.
  if (survives === Failure.NONE || (survives === Failure.ZONE && plan.site.zones.length < 2)) {
    return [];
  }
  return redundantGroups(plan)
    .filter((group) => group.votes)
    .filter((group) => maxCopiesLost(plan, group, survives) > toleratedFailures(group.copies))
    .map((group) => ({
      problem:
        `the loss of ${describeLostDomain(survives)} may leave ${group.copies - maxCopiesLost(plan, group, survives)} of ${group.copies} voting ${describeGroupPods(plan, group)}, ` +
        `but a majority needs ${majorityOf(group.copies)}`,
      change: suggestSmallestFix(plan, group),
    }));
}

function suggestSmallestFix(plan: WorkloadPlan, group: GroupPlan): string {
  const zones = plan.site.zones.length;
  if (plan.promise.survives === Failure.ZONE && zones === 2) {
    return (
      'add a third zone, because one of two zones always holds half of the voters or more; ' +
      `or ${suggestLowerSurvives(plan.promise)}`
    );
  }
  if (group.copies < countGroupMembers(plan, group)) {
    return `configure the system to spread the ${group.copies} voters of each piece over ${failureDomain(plan.promise.survives)}s, or ${suggestLowerSurvives(plan.promise)}`;
  }
  const domains = plan.promise.survives === Failure.ZONE ? zones : group.copies;
  if (evenShare(group.copies, domains) <= toleratedFailures(group.copies)) {
    const components = componentsOf(plan, group);
    const domain = failureDomain(plan.promise.survives)!;
    const caps = components
      .map((component) => `${component.name} ${hardPlacementLimit(component, domain) ?? 'none'}`)
      .join(', ');
    return components.length > 1
      ? `put all voters into one component, so that one limit applies to all of them (current limits: ${caps})`
      : `allow at most ${evenShare(group.copies, domains)} of them on ${describeLostDomain(plan.promise.survives)} (current limits: ${caps})`;
  }
  let voters = group.copies + 1;
  while (
    voters % 2 === 0 ||
    evenShare(voters, plan.promise.survives === Failure.ZONE ? zones : voters) > toleratedFailures(voters)
  ) {
    voters++;
  }
  return `${group.moreBy ?? `use ${voters} voters`}, or ${suggestLowerSurvives(plan.promise)}`;
}
