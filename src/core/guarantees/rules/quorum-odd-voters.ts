import { RuleDefinition } from './rule-definition';
import { Failure } from '../../plan';
import { fixesOfHint } from '../fix';
import { describeGroupPods } from '../words';

export const QUORUM_ODD_VOTERS: RuleDefinition = {
  id: 'quorum/odd-voters',
  proves:
    'If the workload must survive a failure or serve during maintenance, the number of voters is odd. One more voter would raise the majority, but not the number of failures that the group tolerates.',
  source: 'etcd, FAQ, "Why an odd number of cluster members?": https://etcd.io/docs/latest/faq/',
  check: (plan) =>
    plan.guarantees.survives === Failure.NONE && !plan.guarantees.servesDuringMaintenance
      ? []
      : plan.groups
          .filter((group) => group.votes && group.copies % 2 === 0)
          .map((group) => ({
            problem: `${group.copies} voting ${describeGroupPods(plan, group)} tolerate no more failures than ${group.copies - 1}, so their number must be odd`,
            inProps: fixesOfHint(group.moreBy),
          })),
};
