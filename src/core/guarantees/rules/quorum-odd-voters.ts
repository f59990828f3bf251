import { eachGroup, RuleDefinition } from './rule-definition';
import { Failure } from '../../plan';
import { fixesOfHint } from '../fix';
import { describeGroupPods } from '../words';

export const QUORUM_ODD_VOTERS: RuleDefinition = {
  id: 'quorum/odd-voters',
  proves:
    'If the workload must survive a failure or serve during maintenance, the number of voters is odd. One more voter would raise the majority, but not the number of failures that the group tolerates.',
  source: 'etcd, FAQ, "Why an odd number of cluster members?": https://etcd.io/docs/latest/faq/',
  appliesTo: ({ guarantees }) => guarantees.survives !== Failure.NONE || guarantees.servesDuringMaintenance,
  checks: [
    eachGroup({
      isMet: ({ votes, copies }) => !votes || copies % 2 !== 0,
      problem: (group, plan) =>
        `${group.copies} voting ${describeGroupPods(plan, group)} tolerate no more failures than ${group.copies - 1}, so their number must be odd`,
      inProps: ({ moreBy }) => fixesOfHint(moreBy),
    }),
  ],
};
