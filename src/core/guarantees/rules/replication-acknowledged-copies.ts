import { each, RuleDefinition } from './rule-definition';
import { fixesOfHint } from '../fix';
import { maxCopiesLost } from '../loss';
import { describeGroupPods } from '../words';

export const REPLICATION_ACKNOWLEDGED_COPIES: RuleDefinition = {
  id: 'replication/acknowledged-copies',
  proves:
    'With `keepsAcknowledgedWrites`, more copies hold an acknowledged write than the failure in `survives` can destroy.',
  source:
    'Kafka, Design, Replication: https://kafka.apache.org/42/design/design/ ' +
    '("with this ISR model and f+1 replicas, a Kafka topic can tolerate f failures without losing committed messages"); ' +
    'PostgreSQL, Synchronous Replication: https://www.postgresql.org/docs/current/warm-standby.html#SYNCHRONOUS-REPLICATION',
  appliesTo: ({ guarantees }) => guarantees.keepsAcknowledgedWrites,
  checks: [
    each(
      ({ groups }) => groups.filter(({ holdsState, acknowledgedBy }) => holdsState && acknowledgedBy !== undefined),
      {
        isMet: ({ acknowledgedBy, copies }) => acknowledgedBy! <= copies,
        problem: (group, plan) =>
          `a write waits for ${group.acknowledgedBy} copies, but the ${describeGroupPods(plan, group)} keep only ${group.copies}`,
      },
      {
        isMet: (group, plan) => group.acknowledgedBy! > maxCopiesLost(plan, group),
        problem: (group, plan) =>
          `a lost ${maxCopiesLost(plan, group) === 0 ? 'pod' : plan.guarantees.survives} can destroy acknowledged writes, ` +
          `because only ${group.acknowledgedBy} ${describeGroupPods(plan, group, group.acknowledgedBy === 1 ? 'pod has' : 'pods have')} them`,
        inProps: ({ moreBy }) => fixesOfHint(moreBy),
      },
    ),
  ],
};
