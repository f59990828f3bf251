import { eachGroup, each, RuleDefinition } from './rule-definition';
import { Failure } from '../../plan';
import { majorityOf, toleratedFailures } from '../arithmetic';
import { fixesOfHint } from '../fix';
import { redundantGroups } from '../groups';
import { maxCopiesLost } from '../loss';
import { describeGroupPods, describeLostDomain, formatCount } from '../words';

export const QUORUM_MAJORITY: RuleDefinition = {
  id: 'quorum/majority',
  proves:
    'A voting group needs exactly a majority of its voters to serve, and the failure in `survives` leaves that majority. ' +
    'Two zones are never enough.',
  source:
    'Raft, section 5: https://raft.github.io/raft.pdf; ' +
    'etcd, FAQ, failure tolerance: https://etcd.io/docs/latest/faq/; ' +
    'Kafka, KRaft, Controllers: https://kafka.apache.org/42/operations/kraft/',
  checks: [
    eachGroup({
      isMet: ({ votes, servesWith, copies }) => !votes || servesWith === majorityOf(copies),
      problem: (group, plan) =>
        `the ${describeGroupPods(plan, group)} decide with ${group.servesWith} of ${formatCount(group.copies, 'vote')}, ` +
        `so ${group.servesWith < majorityOf(group.copies) ? 'two halves can decide differently' : 'they tolerate fewer failures than they could'}`,
    }),
    each((plan) => redundantGroups(plan).filter(({ votes }) => votes), {
      // With fewer than two known zones placement/domains reports the problem.
      appliesTo: (_, { guarantees, site }) => guarantees.survives !== Failure.ZONE || site.zones.length >= 2,
      isMet: (group, plan) => maxCopiesLost(plan, group) <= toleratedFailures(group.copies),
      problem: (group, plan) =>
        `the loss of ${describeLostDomain(plan.guarantees.survives)} may leave ${group.copies - maxCopiesLost(plan, group)} of ${group.copies} voting ${describeGroupPods(plan, group)}, ` +
        `but a majority needs ${majorityOf(group.copies)}` +
        (plan.guarantees.survives === Failure.ZONE && plan.site.zones.length === 2
          ? ', and one of two zones always holds half of the voters or more'
          : ''),
      inProps: ({ moreBy }) => fixesOfHint(moreBy),
    }),
  ],
};
