import { newestOnlyTask, TaskContext } from './tasks';
import { refuse } from '../../../core/guarantees/message';
import { Duty, RebalancePlan, TaskPlan } from '../../../core/plan';
import { checkWholeNumber } from '../../../core/props/values';
import { drainingOrdinals } from '../../../workloads/cluster/members/draining';
import { KafkaRebalanceOptions } from '../kafka-options';
import { script } from '../scripts';
import { derivedReplication } from '../settings/replication';

/**
 * Kafka, Basic operations, "Limiting bandwidth usage during data migration":
 * https://kafka.apache.org/43/operations/basic-kafka-operations/
 */
const DEFAULT_BYTES_PER_SECOND = 50_000_000;
/** Cruise Control, Configurations, num.concurrent.partition.movements.per.broker. */
const DEFAULT_PARTITIONS_AT_ONCE = 5;
const MAX_PARTITIONS_AT_ONCE = 100;

/** Returns the speed of a rebalance. */
export function resolveRebalanceSpeed(path: string, options: KafkaRebalanceOptions = {}): RebalancePlan {
  const { bytesPerSecond = DEFAULT_BYTES_PER_SECOND, partitionsAtOnce = DEFAULT_PARTITIONS_AT_ONCE } = options;
  checkWholeNumber(path, 'rebalance.bytesPerSecond', bytesPerSecond, 1000);
  checkWholeNumber(path, 'rebalance.partitionsAtOnce', partitionsAtOnce, 1);
  if (partitionsAtOnce > MAX_PARTITIONS_AT_ONCE) {
    refuse({
      path,
      what: 'rebalance.partitionsAtOnce',
      got: String(partitionsAtOnce),
      expected: `at most ${MAX_PARTITIONS_AT_ONCE}`,
      change: `write ${DEFAULT_PARTITIONS_AT_ONCE}, or remove it`,
    });
  }
  return {
    bytesPerSecond,
    piecesAtOnce: partitionsAtOnce,
    ...(options.bytesPerSecond === undefined && { bytesPerSecondIsDefault: true }),
  };
}

/** Returns the Job that moves partitions. Its name depends on the brokers that hold partitions, and on the speed. */
export function rebalanceTask(
  context: TaskContext,
  replicas: number,
  draining: number[],
  { bytesPerSecond, piecesAtOnce }: RebalancePlan,
): TaskPlan {
  const ids = Array.from({ length: replicas }, (_, ordinal) => ordinal);
  const rebalance = newestOnlyTask(
    context,
    'rebalance',
    Duty.REBALANCE,
    {
      BROKERS: ids.filter((id) => !draining.includes(id)).join(' '),
      ...(draining.length > 0 && { DRAINING: draining.join(' ') }),
      ...(piecesAtOnce !== DEFAULT_PARTITIONS_AT_ONCE && { MOVES: String(piecesAtOnce) }),
      ...(bytesPerSecond !== DEFAULT_BYTES_PER_SECOND && { THROTTLE: String(bytesPerSecond) }),
    },
    [script('rebalance.awk')],
  );
  return { ...rebalance, takesLong: true };
}

/** Checks the ordinals of draining brokers, and returns them in ascending order. */
export function resolveDrainingBrokers(path: string, replicas: number, ordinals: readonly number[] = []): number[] {
  const draining = drainingOrdinals(path, 'brokers', replicas, ordinals);
  if (draining.length === 0) return draining;
  const remainingBrokers = replicas - draining.length;
  const { factor, minInSync } = derivedReplication(replicas);
  const replicationAfter = remainingBrokers < 1 ? undefined : derivedReplication(remainingBrokers);
  if (replicationAfter?.factor !== factor || replicationAfter.minInSync !== minInSync) {
    refuse({
      path,
      what: 'draining',
      problem: `without [${ordinals.join(', ')}], ${remainingBrokers} of ${replicas} brokers would be left, but the copies of each partition need ${factor}`,
      change: 'drain fewer brokers, or create a smaller cluster and move to it',
    });
  }
  return draining;
}
