import { RuleDefinition } from './rule-definition';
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
  check: (plan) =>
    plan.guarantees.keepsAcknowledgedWrites
      ? plan.groups.flatMap((group) => {
          const { acknowledgedBy, copies } = group;
          if (!group.holdsState || acknowledgedBy === undefined) {
            return [];
          }
          if (acknowledgedBy > copies) {
            return [
              {
                problem: `a write waits for ${acknowledgedBy} copies, but the ${describeGroupPods(plan, group)} keep only ${copies}`,
              },
            ];
          }
          const lost = maxCopiesLost(plan, group, plan.guarantees.survives);
          if (acknowledgedBy > lost) {
            return [];
          }
          return [
            {
              problem:
                `a lost ${lost === 0 ? 'pod' : plan.guarantees.survives} can destroy acknowledged writes, ` +
                `because only ${acknowledgedBy} ${describeGroupPods(plan, group, acknowledgedBy === 1 ? 'pod has' : 'pods have')} them`,
              inProps: fixesOfHint(group.moreBy),
            },
          ];
        })
      : [],
};
