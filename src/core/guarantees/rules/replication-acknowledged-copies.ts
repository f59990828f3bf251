import { RuleDefinition } from './rule-definition';
import { GroupPlan, WorkloadPlan } from '../../plan';
import { countGroupMembers } from '../groups';
import { maxCopiesLost } from '../loss';
import { formatCount, describeLostDomain, suggestLowerSurvives, suggestMorePods, describeGroupPods } from '../words';
import { suggestZoneFix } from '../zones';

export const REPLICATION_ACKNOWLEDGED_COPIES: RuleDefinition = {
  id: 'replication/acknowledged-copies',
  proves:
    'With `keepsAcknowledgedWrites`, more copies hold an acknowledged write than the failure in `survives` can destroy.',
  source:
    'Kafka, Design, Replication: https://kafka.apache.org/42/design/design/ ' +
    '("with this ISR model and f+1 replicas, a Kafka topic can tolerate f failures without losing committed messages"); ' +
    'PostgreSQL, Synchronous Replication: https://www.postgresql.org/docs/current/warm-standby.html#SYNCHRONOUS-REPLICATION',
  check: (plan) =>
    plan.promise.keepsAcknowledgedWrites
      ? plan.groups.flatMap((group) => {
          const { acknowledgedBy, copies } = group;
          if (!group.holdsState || acknowledgedBy === undefined) {
            return [];
          }
          if (acknowledgedBy > copies) {
            return [
              {
                problem: `a write waits for ${acknowledgedBy} copies, but the ${describeGroupPods(plan, group)} keep only ${copies}`,
                change: `make writes wait for ${formatCount(copies, 'copy', 'copies')}, or keep ${acknowledgedBy} copies`,
              },
            ];
          }
          const lost = maxCopiesLost(plan, group, plan.promise.survives);
          if (acknowledgedBy > lost) {
            return [];
          }
          return [
            {
              problem:
                `a write is acknowledged when it is on ${acknowledgedBy} ${describeGroupPods(plan, group, acknowledgedBy === 1 ? 'pod' : 'pods')}, ` +
                `so the loss of ${lost === 0 ? 'a pod' : describeLostDomain(plan.promise.survives)} can destroy it`,
              change: `${suggestFix(plan, group, lost)}, or ${lost === 0 ? '' : `${suggestLowerSurvives(plan.promise)}, or `}set keepsAcknowledgedWrites: false`,
            },
          ];
        })
      : [],
};

/**
 * Returns a hint how to keep acknowledged writes when `lost` copies are destroyed. With 2n + 1 copies, n + 1 can
 * acknowledge a write while n are lost.
 */
function suggestFix(plan: WorkloadPlan, group: GroupPlan, lost: number): string {
  const acknowledge = `make writes wait for ${formatCount(lost + 1, 'copy', 'copies')}`;
  const needed = 2 * lost + 1;
  const zoneFix = suggestZoneFix(plan, group);
  if (zoneFix !== undefined) return zoneFix;
  if (countGroupMembers(plan, group) < needed) {
    return group.moreBy ?? `${suggestMorePods(plan, group, needed)} with a copy on each, and ${acknowledge}`;
  }
  return lost + 1 <= group.copies ? acknowledge : `keep ${needed} copies and ${acknowledge}`;
}
