import { RuleDefinition } from './rule-definition';
import { Failure, GroupPlan, WorkloadPlan } from '../../plan';
import { redundantGroups, replicatesData, countGroupMembers } from '../groups';
import { maxCopiesLost } from '../loss';
import { formatCount, describeLostDomain, suggestLowerSurvives, suggestMorePods, describeGroupPods } from '../words';
import { suggestZoneFix } from '../zones';

export const REPLICATION_COPIES: RuleDefinition = {
  id: 'replication/copies',
  proves:
    'After the failure in `survives`, each group without voting still has as many copies of each piece of data as it needs to serve.',
  source:
    'Kafka, Design, Replication: https://kafka.apache.org/42/design/design/ (of n copies, n - min.insync.replicas may be lost and writes go on); ' +
    'Cassandra, NetworkTopologyStrategy.java: https://github.com/apache/cassandra/blob/trunk/src/java/org/apache/cassandra/locator/NetworkTopologyStrategy.java ' +
    '(with fewer racks than copies "the difference is to be filled by the first encountered nodes")',
  check: (plan) => [...validateMemberCount(plan), ...validateRemainingCopies(plan)],
};

function validateMemberCount(plan: WorkloadPlan) {
  return plan.groups
    .filter((group) => group.copies > countGroupMembers(plan, group))
    .map((group) => ({
      problem: `${group.copies} copies of the data need ${group.copies} ${describeGroupPods(plan, group)}, not ${countGroupMembers(plan, group)}`,
      change: `${suggestMorePods(plan, group, group.copies)}, or keep ${formatCount(countGroupMembers(plan, group), 'copy', 'copies')}`,
    }));
}

function validateRemainingCopies(plan: WorkloadPlan) {
  const survives = plan.promise.survives;
  return redundantGroups(plan)
    .filter((group) => replicatesData(group) && !group.votes)
    .filter((group) => copiesAfterFailure(plan, group) < group.servesWith)
    .map((group) => {
      const lost = maxCopiesLost(plan, group, survives);
      return {
        problem:
          `the loss of ${describeLostDomain(survives)} may leave ${group.copies - lost} of ${formatCount(group.copies, 'copy', 'copies')} of the data, ` +
          `but the ${describeGroupPods(plan, group)} need ${group.servesWith} to serve`,
        change: [suggestZoneFix(plan, group), suggestSmallestFix(plan, group)]
          .filter((change) => change !== undefined)
          .join(', or '),
      };
    });
}

function copiesAfterFailure(plan: WorkloadPlan, group: GroupPlan): number {
  return group.copies - maxCopiesLost(plan, group, plan.promise.survives);
}

function suggestSmallestFix(plan: WorkloadPlan, group: GroupPlan): string {
  const members = countGroupMembers(plan, group);
  for (let copies = group.copies + 1; copies <= members; copies++) {
    const more = { ...group, copies };
    if (copiesAfterFailure(plan, more) >= group.servesWith) {
      return `keep ${copies} copies`;
    }
  }
  if (copiesAfterFailure(plan, group) >= 1 && group.acknowledgedBy === undefined) {
    return `configure them to serve with ${copiesAfterFailure(plan, group)}`;
  }
  if (plan.promise.survives === Failure.ZONE) {
    const zones = group.copies - group.servesWith > 0 ? Math.ceil(group.copies / (group.copies - group.servesWith)) : 3;
    return plan.site.zones.length < zones
      ? `spread them over ${zones} zones instead of ${plan.site.zones.length}, or ${suggestLowerSurvives(plan.promise)}`
      : `allow fewer members per zone, or add members and copies, or ${suggestLowerSurvives(plan.promise)}`;
  }
  return `add members and copies until ${group.servesWith} are left, or ${suggestLowerSurvives(plan.promise)}`;
}
