import { eachGroup, each, RuleDefinition } from './rule-definition';
import { fixesOfHint } from '../fix';
import { countGroupMembers, redundantGroups, replicatesData } from '../groups';
import { maxCopiesLost } from '../loss';
import { describeGroupPods, describeLostDomain, formatCount } from '../words';

export const REPLICATION_COPIES: RuleDefinition = {
  id: 'replication/copies',
  proves:
    'After the failure in `survives`, each group without voting still has as many copies of each piece of data as it needs to serve.',
  source:
    'Kafka, Design, Replication: https://kafka.apache.org/42/design/design/ (of n copies, n - min.insync.replicas may be lost and writes go on); ' +
    'Cassandra, NetworkTopologyStrategy.java: https://github.com/apache/cassandra/blob/trunk/src/java/org/apache/cassandra/locator/NetworkTopologyStrategy.java ' +
    '(with fewer racks than copies "the difference is to be filled by the first encountered nodes")',
  checks: [
    eachGroup({
      isMet: (group, plan) => group.copies <= countGroupMembers(plan, group),
      problem: (group, plan) =>
        `${group.copies} copies of the data need ${group.copies} ${describeGroupPods(plan, group)}, not ${countGroupMembers(plan, group)}`,
      inProps: ({ moreBy }) => fixesOfHint(moreBy),
    }),
    each(redundantGroups, {
      appliesTo: (group) => replicatesData(group) && !group.votes,
      isMet: (group, plan) => group.copies - maxCopiesLost(plan, group) >= group.servesWith,
      problem: (group, plan) =>
        `the loss of ${describeLostDomain(plan.guarantees.survives)} may leave ${group.copies - maxCopiesLost(plan, group)} of ${formatCount(group.copies, 'copy', 'copies')} of the data, ` +
        `but the ${describeGroupPods(plan, group)} need ${group.servesWith} to serve`,
    }),
  ],
};
