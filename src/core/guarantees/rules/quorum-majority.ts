import { RuleViolation, RuleDefinition } from './rule-definition';
import { Failure, WorkloadPlan } from '../../plan';
import { majorityOf, toleratedFailures } from '../arithmetic';
import { fixesOfHint } from '../fix';
import { redundantGroups } from '../groups';
import { maxCopiesLost } from '../loss';
import { formatCount, describeLostDomain, describeGroupPods } from '../words';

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
    }));
}

function validateMajoritySurvives(plan: WorkloadPlan): RuleViolation[] {
  const survives = plan.guarantees.survives;
  // With fewer than two known zones placement/domains reports the problem.
  if (survives === Failure.NONE || (survives === Failure.ZONE && plan.site.zones.length < 2)) {
    return [];
  }
  const hasTwoZones = survives === Failure.ZONE && plan.site.zones.length === 2;
  return redundantGroups(plan)
    .filter((group) => group.votes)
    .filter((group) => maxCopiesLost(plan, group, survives) > toleratedFailures(group.copies))
    .map((group) => ({
      problem:
        `the loss of ${describeLostDomain(survives)} may leave ${group.copies - maxCopiesLost(plan, group, survives)} of ${group.copies} voting ${describeGroupPods(plan, group)}, ` +
        `but a majority needs ${majorityOf(group.copies)}` +
        (hasTwoZones ? ', and one of two zones always holds half of the voters or more' : ''),
      inProps: fixesOfHint(group.moreBy),
    }));
}
