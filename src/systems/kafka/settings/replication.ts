import { maxCopiesInDomains } from '../../../core/guarantees/arithmetic';
import { formatEnumConstant } from '../../../core/guarantees/words';
import { ConflictPlan, Failure, GuaranteeFacts } from '../../../core/plan';

/** How the partitions of a cluster are replicated. */
export interface Replication {
  /** Number of copies of each partition. */
  readonly factor: number;
  /** Number of copies that must hold a write before it is acknowledged. */
  readonly minInSync: number;
  /** Whether a copy that lacks acknowledged writes may become the leader. */
  readonly uncleanElection: boolean;
}

/**
 * Returns the default replication for a number of brokers: three copies, two of which must be in sync. If one is lost
 * or restarts, the other two still accept writes. If the replication factor equalled the in-sync minimum, each restart
 * would stop writes. Fewer than three brokers can't give these guarantees, so they get as many copies as possible.
 */
export function derivedReplication(replicas: number): Replication {
  const factor = Math.min(3, replicas);
  return { factor, minInSync: factor === 3 ? 2 : 1, uncleanElection: false };
}

const FACTOR_KEYS = [
  'default.replication.factor',
  'offsets.topic.replication.factor',
  'transaction.state.log.replication.factor',
  'share.coordinator.state.topic.replication.factor',
];
export const MIN_IN_SYNC_KEY = 'min.insync.replicas';
const MIN_ISR_KEYS = [MIN_IN_SYNC_KEY, 'transaction.state.log.min.isr', 'share.coordinator.state.topic.min.isr'];
export const UNCLEAN_ELECTION_KEY = 'unclean.leader.election.enable';

/** Returns the broker settings that apply a replication to new topics and to Kafka's internal topics. */
export function replicationSettings(replication: Replication): Record<string, string> {
  const settings: Record<string, string> = {};
  for (const key of FACTOR_KEYS) settings[key] = String(replication.factor);
  for (const key of MIN_ISR_KEYS) settings[key] = String(replication.minInSync);
  settings[UNCLEAN_ELECTION_KEY] = String(replication.uncleanElection);
  return settings;
}

/** Whether Kafka reads a value as true. It ignores the case. */
function isTrue(value?: string): boolean {
  return value?.trim().toLowerCase() === 'true';
}

/** Returns the replication with explicit settings. The weakest setting applies to the whole cluster. */
export function declaredReplication(derived: Replication, config: Record<string, string>): Replication {
  const readNumbers = (keys: string[]) =>
    keys
      .filter((k) => k in config)
      .map((k) => Number(config[k]))
      .filter(Number.isFinite);
  return {
    factor: Math.min(derived.factor, ...readNumbers(FACTOR_KEYS)),
    minInSync: Math.min(derived.minInSync, ...readNumbers(MIN_ISR_KEYS)),
    uncleanElection:
      config[UNCLEAN_ELECTION_KEY] === undefined ? derived.uncleanElection : isTrue(config[UNCLEAN_ELECTION_KEY]),
  };
}

/** Returns the names of explicit settings that give fewer copies, or fewer copies in sync, than the derived ones. */
export function weakenedSettings(derived: Replication, config: Record<string, string>): string[] {
  const keysBelow = (keys: string[], min: number) => keys.filter((key) => Number(config[key]) < min);
  return [...keysBelow(FACTOR_KEYS, derived.factor), ...keysBelow(MIN_ISR_KEYS, derived.minInSync)];
}

/** Pairs of settings: the number of copies, and the number of copies in sync that writes need. */
const FACTOR_AND_MIN_ISR_KEYS: [factor: string, minimum: string][] = [
  [FACTOR_KEYS[0], MIN_ISR_KEYS[0]],
  [FACTOR_KEYS[1], MIN_ISR_KEYS[0]], // the offsets topic has no separate minimum
  [FACTOR_KEYS[2], MIN_ISR_KEYS[1]],
  [FACTOR_KEYS[3], MIN_ISR_KEYS[2]],
];

/** The facts besides `config` on which the conflicts of replication settings depend. */
interface ReplicationContext {
  /** The number of known zones. */
  readonly zones?: number;
  /** Settings that apply if the given ones don't define a value: for a topic, those of the cluster. */
  readonly inherited?: Record<string, string>;
}

/**
 * Returns the most copies that the failure in `survives` can destroy. Kafka places one copy in each zone before it
 * places a second one in any zone, so with more copies than zones all remaining copies may be in one zone.
 */
function maxCopiesLost(copies: number, guarantees: GuaranteeFacts, replicas: number, zones: number): number {
  return guarantees.survives === Failure.ZONE && zones > 1 ? maxCopiesInDomains(copies, Math.min(zones, replicas)) : 1;
}

function factorsUpTo(max: number): number[] {
  return Array.from({ length: max }, (_, i) => i + 1);
}

function describeMaxInSync(maxInSync: number, copies: number, lost: number): string {
  if (lost > 1) return `at most ${maxInSync}, because one zone may hold ${lost} of ${copies} copies`;
  return maxInSync < copies
    ? `less than ${copies}, the replication factor, because otherwise one lost copy stops every write`
    : `at most ${maxInSync}, because otherwise one lost copy stops every write`;
}

/** Returns explicit settings that contradict a guarantee. */
export function replicationConflicts(
  derived: Replication,
  guarantees: GuaranteeFacts,
  replicas: number,
  config: Record<string, string>,
  { zones = 0, inherited = {} }: ReplicationContext = {},
): ConflictPlan[] {
  const conflicts: ConflictPlan[] = [];
  const survivesGuarantee =
    guarantees.survives !== Failure.NONE
      ? `survives: ${formatEnumConstant('Failure', guarantees.survives)}`
      : undefined;
  const addConflict = (key: string, expected: string, guarantee: string) => {
    if (conflicts.some(({ setting }) => setting === `config['${key}']`)) return;
    conflicts.push({ setting: `config['${key}']`, got: config[key], expected, guarantee });
  };
  for (const key of FACTOR_KEYS.filter((k) => k in config)) {
    const value = Number(config[key]);
    if (!Number.isInteger(value) || value < 1 || value > replicas) {
      addConflict(key, `a whole number from 1 to ${replicas}, the number of brokers`, 'replicas');
    } else if (survivesGuarantee && value < derived.factor) {
      addConflict(key, `${derived.factor} or more`, survivesGuarantee);
    }
  }
  for (const key of MIN_ISR_KEYS.filter((k) => k in config)) {
    const value = Number(config[key]);
    if (!Number.isInteger(value) || value < 1) {
      addConflict(key, 'a whole number of 1 or more', 'replicas');
    } else if (guarantees.keepsAcknowledgedWrites && survivesGuarantee && value < derived.minInSync) {
      addConflict(key, `${derived.minInSync} or more`, 'keepsAcknowledgedWrites');
    }
  }
  for (const [factorKey, minIsrKey] of FACTOR_AND_MIN_ISR_KEYS.filter(
    (keys) => survivesGuarantee && keys.some((k) => k in config),
  )) {
    const copies = Number(config[factorKey] ?? inherited[factorKey] ?? derived.factor);
    const minInSync = Number(config[minIsrKey] ?? inherited[minIsrKey] ?? derived.minInSync);
    const lostWithFactor = (candidate: number) => maxCopiesLost(candidate, guarantees, replicas, zones);
    const lost = lostWithFactor(copies);
    // A setting is reported only if it is set here and another value of it solves the problem. Otherwise the cause is a
    // value that it depends on, which is reported where it is set, or by the rules on the plan.
    if (copies - lost < minInSync) {
      const higherFactor =
        factorKey in config
          ? factorsUpTo(replicas).find(
              (candidate) => candidate > copies && candidate - lostWithFactor(candidate) >= minInSync,
            )
          : undefined;
      if (minIsrKey in config && copies > lost) {
        // A minimum below the derived one would contradict keepsAcknowledgedWrites.
        const maxInSync = Math.max(copies - lost, guarantees.keepsAcknowledgedWrites ? derived.minInSync : 1);
        if (minInSync > maxInSync) {
          addConflict(minIsrKey, describeMaxInSync(maxInSync, copies, lost), survivesGuarantee!);
        }
      } else if (higherFactor !== undefined) {
        addConflict(factorKey, `${higherFactor} or more, because ${minIsrKey} is ${minInSync}`, survivesGuarantee!);
      }
    } else if (guarantees.keepsAcknowledgedWrites && lost >= minInSync) {
      const lowerFactor =
        factorKey in config
          ? factorsUpTo(copies - 1)
              .reverse()
              .find(
                (candidate) =>
                  lostWithFactor(candidate) < minInSync && candidate - lostWithFactor(candidate) >= minInSync,
              )
          : undefined;
      if (lowerFactor !== undefined) {
        addConflict(
          factorKey,
          `at most ${lowerFactor} while ${minIsrKey} is ${minInSync}, because one zone may hold ${lost} of ${copies} copies, including all that acknowledged a write`,
          'keepsAcknowledgedWrites',
        );
      } else if (minIsrKey in config && lost + 1 <= copies - lost) {
        addConflict(
          minIsrKey,
          `${lost + 1} or more, because one zone may hold ${lost} of ${copies} copies`,
          'keepsAcknowledgedWrites',
        );
      }
    }
  }
  if (isTrue(config[UNCLEAN_ELECTION_KEY]) && guarantees.keepsAcknowledgedWrites) {
    addConflict(UNCLEAN_ELECTION_KEY, "'false'", 'keepsAcknowledgedWrites');
  }
  return conflicts;
}
