import { RuleDefinition } from './rule-definition';
import { GroupPlan, WorkloadPlan } from '../../plan';
import { fixesOfHint } from '../fix';
import { redundantGroups, replicatesData, countGroupMembers } from '../groups';
import { maxCopiesLost } from '../loss';
import { formatCount, describeLostDomain, describeGroupPods } from '../words';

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
      inProps: fixesOfHint(group.moreBy),
    }));
}

function validateRemainingCopies(plan: WorkloadPlan) {
  const survives = plan.guarantees.survives;
  return redundantGroups(plan)
    .filter((group) => replicatesData(group) && !group.votes)
    .filter((group) => copiesAfterFailure(plan, group) < group.servesWith)
    .map((group) => {
      const lost = maxCopiesLost(plan, group, survives);
      return {
        problem:
          `the loss of ${describeLostDomain(survives)} may leave ${group.copies - lost} of ${formatCount(group.copies, 'copy', 'copies')} of the data, ` +
          `but the ${describeGroupPods(plan, group)} need ${group.servesWith} to serve`,
      };
    });
}

function copiesAfterFailure(plan: WorkloadPlan, group: GroupPlan): number {
  return group.copies - maxCopiesLost(plan, group, plan.guarantees.survives);
}
