import { RuleDefinition } from './rule-definition';
import { Failure, GroupPlan, WorkloadPlan } from '../../plan';
import { groupsOfSeveral, livesOnCopies, membersOf } from '../groups';
import { copiesLost } from '../loss';
import { count, failureInWords, lowerSurvives, morePods, podsOf } from '../words';
import { mendZones } from '../zones';

export const REPLICATION_COPIES: RuleDefinition = {
  id: 'replication/copies',
  proves:
    'After the failure in `survives`, each group without voting still has as many copies of each piece of data as it needs to serve.',
  source:
    'Kafka, Design, Replication: https://kafka.apache.org/42/design/design/ (of n copies, n - min.insync.replicas may be lost and writes go on); ' +
    'Cassandra, NetworkTopologyStrategy.java: https://github.com/apache/cassandra/blob/trunk/src/java/org/apache/cassandra/locator/NetworkTopologyStrategy.java ' +
    '(with fewer racks than copies "the difference is to be filled by the first encountered nodes")',
  check: (plan) => [...tooFewMembers(plan), ...tooFewCopies(plan)],
};

function tooFewMembers(plan: WorkloadPlan) {
  return plan.groups
    .filter((group) => group.copies > membersOf(plan, group))
    .map((group) => ({
      problem: `${group.copies} copies of the data need ${group.copies} ${podsOf(plan, group)}, not ${membersOf(plan, group)}`,
      change: `${morePods(plan, group, group.copies)}, or keep ${count(membersOf(plan, group), 'copy', 'copies')}`,
    }));
}

function tooFewCopies(plan: WorkloadPlan) {
  const survives = plan.promise.survives;
  return groupsOfSeveral(plan)
    .filter((group) => livesOnCopies(group) && !group.votes)
    .filter((group) => remaining(plan, group) < group.servesWith)
    .map((group) => {
      const lost = copiesLost(plan, group, survives);
      return {
        problem:
          `the loss of ${failureInWords(survives)} may leave ${group.copies - lost} of ${count(group.copies, 'copy', 'copies')} of the data, ` +
          `but the ${podsOf(plan, group)} need ${group.servesWith} to serve`,
        change: [mendZones(plan, group), smallestChange(plan, group)]
          .filter((change) => change !== undefined)
          .join(', or '),
      };
    });
}

function remaining(plan: WorkloadPlan, group: GroupPlan): number {
  return group.copies - copiesLost(plan, group, plan.promise.survives);
}

function smallestChange(plan: WorkloadPlan, group: GroupPlan): string {
  const members = membersOf(plan, group);
  for (let copies = group.copies + 1; copies <= members; copies++) {
    const more = { ...group, copies };
    if (remaining(plan, more) >= group.servesWith) {
      return `keep ${copies} copies`;
    }
  }
  if (remaining(plan, group) >= 1 && group.acknowledgedBy === undefined) {
    return `configure them to serve with ${remaining(plan, group)}`;
  }
  if (plan.promise.survives === Failure.ZONE) {
    const zones = group.copies - group.servesWith > 0 ? Math.ceil(group.copies / (group.copies - group.servesWith)) : 3;
    return plan.site.zones.length < zones
      ? `spread them over ${zones} zones instead of ${plan.site.zones.length}, or ${lowerSurvives(plan.promise)}`
      : `allow fewer members per zone, or add members and copies, or ${lowerSurvives(plan.promise)}`;
  }
  return `add members and copies until ${group.servesWith} are left, or ${lowerSurvives(plan.promise)}`;
}
