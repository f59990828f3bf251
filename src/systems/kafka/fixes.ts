import { KafkaOptions } from './kafka-options';
import { UNCLEAN } from './replication';
import { Rule } from '../../core/guarantees/rule';
import { mendZones } from '../../core/guarantees/zones';
import { WorkloadPlan } from '../../core/plan';

/**
 * Returns the fixes for violated rules in the props of a Kafka cluster, by the rule's id.
 * @param weakened the settings in `config` that lower the replication
 */
export function fixes(
  plan: WorkloadPlan,
  { combined, plaintext }: KafkaOptions,
  weakened: string[],
): Record<string, string> {
  const restore = weakened.length > 0 && `remove ${weakened.map((key) => `config['${key}']`).join(' and ')}`;
  const partitions = plan.groups.find(({ votes }) => !votes)!;
  const noSpareCopy = partitions.copies <= partitions.servesWith;
  const hints: [Rule, string | false | undefined][] = [
    [Rule.REPLICATION_COPIES, restore || mendZones(plan, partitions)],
    [Rule.REPLICATION_ACKNOWLEDGED_COPIES, restore],
    [Rule.DISRUPTION_BUDGET, noSpareCopy && restore],
    [Rule.AVAILABILITY_SINGLE_POINT, noSpareCopy && restore],
    [
      Rule.ELECTION_CLEAN,
      partitions.electsStale && `remove config['${UNCLEAN}'], or set keepsAcknowledgedWrites: false`,
    ],
    [Rule.QUORUM_DEDICATED, combined && 'remove combined, or lower the guarantee to survives: Failure.NONE'],
    [Rule.SECURITY_ENCRYPTED, plaintext && 'remove plaintext'],
    [Rule.SECURITY_AUTHENTICATED, plaintext && 'remove plaintext'],
  ];
  return Object.fromEntries(hints.flatMap(([rule, hint]) => (hint ? [[rule.id, hint]] : [])));
}
