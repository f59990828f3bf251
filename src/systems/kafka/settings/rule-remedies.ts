import { KafkaOptions } from '../kafka-options';
import { UNCLEAN_ELECTION_KEY } from './replication';
import { Rule } from '../../../core/guarantees/rule';
import { suggestZoneFix } from '../../../core/guarantees/zones';
import { WorkloadPlan } from '../../../core/plan';

/**
 * Returns the fixes for violated rules in the props of a Kafka cluster, by the rule's id.
 * @param weakened the settings in `config` that lower the replication
 */
export function ruleRemedies(
  plan: WorkloadPlan,
  { combined, plaintext }: KafkaOptions,
  weakened: string[],
): Record<string, string> {
  const removeWeakened = weakened.length > 0 && `remove ${weakened.map((key) => `config['${key}']`).join(' and ')}`;
  const partitions = plan.groups.find(({ votes }) => !votes)!;
  const noSpareCopy = partitions.copies <= partitions.servesWith;
  const hints: [Rule, string | false | undefined][] = [
    [Rule.REPLICATION_COPIES, removeWeakened || suggestZoneFix(plan, partitions)],
    [Rule.REPLICATION_ACKNOWLEDGED_COPIES, removeWeakened],
    [Rule.DISRUPTION_BUDGET, noSpareCopy && removeWeakened],
    [Rule.AVAILABILITY_SINGLE_POINT, noSpareCopy && removeWeakened],
    [
      Rule.ELECTION_CLEAN,
      partitions.electsStale && `remove config['${UNCLEAN_ELECTION_KEY}'], or set keepsAcknowledgedWrites: false`,
    ],
    [Rule.QUORUM_DEDICATED, combined && 'remove combined, or lower the guarantee to survives: Failure.NONE'],
    [Rule.SECURITY_ENCRYPTED, plaintext && 'remove plaintext'],
    [Rule.SECURITY_AUTHENTICATED, plaintext && 'remove plaintext'],
  ];
  return Object.fromEntries(hints.flatMap(([rule, hint]) => (hint ? [[rule.id, hint]] : [])));
}
