import { Finding, RuleDefinition } from './rule-definition';
import { Failure, GroupPlan, WorkloadPlan } from '../../plan';
import { evenShare, majorityOf, toleratedBy } from '../arithmetic';
import { componentsOf, groupsOfSeveral, membersOf } from '../groups';
import { copiesLost, domainOf, hardCap } from '../loss';
import { count, failureInWords, lowerSurvives, podsOf } from '../words';

export const QUORUM_MAJORITY: RuleDefinition = {
  id: 'quorum/majority',
  proves:
    'A voting group needs exactly a majority of its voters to serve, and the failure in `survives` leaves that majority. ' +
    'Two zones are never enough.',
  source:
    'Raft, section 5: https://raft.github.io/raft.pdf; ' +
    'etcd, FAQ, failure tolerance: https://etcd.io/docs/latest/faq/; ' +
    'Kafka, KRaft, Controllers: https://kafka.apache.org/42/operations/kraft/',
  check: (plan) => [...noMajority(plan), ...majorityLost(plan)],
};

function noMajority(plan: WorkloadPlan): Finding[] {
  return plan.groups
    .filter((group) => group.votes && group.servesWith !== majorityOf(group.copies))
    .map((group) => ({
      problem:
        `the ${podsOf(plan, group)} decide with ${group.servesWith} of ${count(group.copies, 'vote')}, ` +
        `so ${group.servesWith < majorityOf(group.copies) ? 'two halves can decide differently' : 'they tolerate fewer failures than they could'}`,
      change: `require the majority, servesWith: ${majorityOf(group.copies)}`,
    }));
}

function majorityLost(plan: WorkloadPlan): Finding[] {
  const survives = plan.promise.survives;
  // With fewer than two known zones placement/domains reports the problem.
  if (survives === Failure.NONE || (survives === Failure.ZONE && plan.site.zones.length < 2)) {
    return [];
  }
  return groupsOfSeveral(plan)
    .filter((group) => group.votes)
    .filter((group) => copiesLost(plan, group, survives) > toleratedBy(group.copies))
    .map((group) => ({
      problem:
        `the loss of ${failureInWords(survives)} may leave ${group.copies - copiesLost(plan, group, survives)} of ${group.copies} voting ${podsOf(plan, group)}, ` +
        `but a majority needs ${majorityOf(group.copies)}`,
      change: smallestChange(plan, group),
    }));
}

function smallestChange(plan: WorkloadPlan, group: GroupPlan): string {
  const zones = plan.site.zones.length;
  if (plan.promise.survives === Failure.ZONE && zones === 2) {
    return (
      'add a third zone, because one of two zones always holds half of the voters or more; ' +
      `or ${lowerSurvives(plan.promise)}`
    );
  }
  if (group.copies < membersOf(plan, group)) {
    return `configure the system to spread the ${group.copies} voters of each piece over ${domainOf(plan.promise.survives)}s, or ${lowerSurvives(plan.promise)}`;
  }
  const domains = plan.promise.survives === Failure.ZONE ? zones : group.copies;
  if (evenShare(group.copies, domains) <= toleratedBy(group.copies)) {
    const components = componentsOf(plan, group);
    const domain = domainOf(plan.promise.survives)!;
    const caps = components.map((component) => `${component.name} ${hardCap(component, domain) ?? 'none'}`).join(', ');
    return components.length > 1
      ? `put all voters into one component, so that one limit applies to all of them (current limits: ${caps})`
      : `allow at most ${evenShare(group.copies, domains)} of them on ${failureInWords(plan.promise.survives)} (current limits: ${caps})`;
  }
  let voters = group.copies + 1;
  while (
    voters % 2 === 0 ||
    evenShare(voters, plan.promise.survives === Failure.ZONE ? zones : voters) > toleratedBy(voters)
  ) {
    voters++;
  }
  return `${group.moreBy ?? `use ${voters} voters`}, or ${lowerSurvives(plan.promise)}`;
}
