import { mostCopiesIn } from '../../core/guarantees/arithmetic';
import { constant } from '../../core/guarantees/words';
import { ConflictPlan, Failure, PromisePlan } from '../../core/plan';

/**
 * Derives the replication settings from the guarantees.
 */
export interface Replication {
  /** Number of copies of each partition. */
  readonly factor: number;
  /** Number of copies that must hold a write before it is acknowledged. */
  readonly minInSync: number;
  /** Whether a copy that lacks acknowledged writes may become the leader. */
  readonly unclean: boolean;
}

/**
 * Three copies, two of which must be in sync: if one is lost or restarts, the other two still accept writes. If the replication factor
 * equalled the in-sync minimum, each restart would stop writes. Fewer than three brokers can't give these guarantees,
 * so they get as many copies as possible.
 */
export function derivedReplication(replicas: number): Replication {
  const factor = Math.min(3, replicas);
  return { factor, minInSync: factor === 3 ? 2 : 1, unclean: false };
}

const FACTORS = [
  'default.replication.factor',
  'offsets.topic.replication.factor',
  'transaction.state.log.replication.factor',
  'share.coordinator.state.topic.replication.factor',
];
export const MIN_IN_SYNC = 'min.insync.replicas';
const MINIMA = [MIN_IN_SYNC, 'transaction.state.log.min.isr', 'share.coordinator.state.topic.min.isr'];
export const UNCLEAN = 'unclean.leader.election.enable';

/** Returns the settings for a replication. */
export function replicationSettings(replication: Replication): Record<string, string> {
  const settings: Record<string, string> = {};
  for (const key of FACTORS) settings[key] = String(replication.factor);
  for (const key of MINIMA) settings[key] = String(replication.minInSync);
  settings[UNCLEAN] = String(replication.unclean);
  return settings;
}

/** Kafka also accepts capital letters. */
function isTrue(value?: string): boolean {
  return value?.trim().toLowerCase() === 'true';
}

/** Returns the replication with explicit settings. The weakest setting applies to the whole cluster. */
export function declaredReplication(derived: Replication, config: Record<string, string>): Replication {
  const numbers = (keys: string[]) =>
    keys
      .filter((k) => k in config)
      .map((k) => Number(config[k]))
      .filter(Number.isFinite);
  return {
    factor: Math.min(derived.factor, ...numbers(FACTORS)),
    minInSync: Math.min(derived.minInSync, ...numbers(MINIMA)),
    unclean: config[UNCLEAN] === undefined ? derived.unclean : isTrue(config[UNCLEAN]),
  };
}

/** Returns the names of explicit settings that give fewer copies, or fewer copies in sync, than the derived ones. */
export function weakenedSettings(derived: Replication, config: Record<string, string>): string[] {
  const below = (keys: string[], least: number) => keys.filter((key) => Number(config[key]) < least);
  return [...below(FACTORS, derived.factor), ...below(MINIMA, derived.minInSync)];
}

/** Pairs of settings: the number of copies, and the number of copies in sync that writes need. */
const PIECES: [factor: string, minimum: string][] = [
  [FACTORS[0], MINIMA[0]],
  [FACTORS[1], MINIMA[0]], // the offsets topic has no separate minimum
  [FACTORS[2], MINIMA[1]],
  [FACTORS[3], MINIMA[2]],
];

/** The context of the settings. */
interface Surroundings {
  /** The number of known zones. */
  readonly zones?: number;
  /** Settings that apply if the given ones don't define a value: for a topic, those of the cluster. */
  readonly inherited?: Record<string, string>;
}

/**
 * Returns the most copies that the failure in `survives` can destroy. Kafka places one copy in each zone before it places a second one in any zone,
 * so with more copies than zones all remaining copies may be in one zone.
 */
function copiesTaken(copies: number, promise: PromisePlan, replicas: number, zones: number): number {
  return promise.survives === Failure.ZONE && zones > 1 ? mostCopiesIn(copies, Math.min(zones, replicas)) : 1;
}

function factorsUpTo(most: number): number[] {
  return Array.from({ length: most }, (_, i) => i + 1);
}

/** Returns explicit settings that contradict a guarantee. */
export function replicationConflicts(
  derived: Replication,
  promise: PromisePlan,
  replicas: number,
  config: Record<string, string>,
  { zones = 0, inherited = {} }: Surroundings = {},
): ConflictPlan[] {
  const conflicts: ConflictPlan[] = [];
  const promised = promise.survives !== Failure.NONE ? `survives: ${constant('Failure', promise.survives)}` : undefined;
  const conflict = (key: string, expected: string, guarantee: string) => {
    if (conflicts.some(({ setting }) => setting === `config['${key}']`)) return;
    conflicts.push({ setting: `config['${key}']`, got: config[key], expected, guarantee });
  };
  for (const key of FACTORS.filter((k) => k in config)) {
    const value = Number(config[key]);
    if (!Number.isInteger(value) || value < 1 || value > replicas) {
      conflict(key, `a whole number from 1 to ${replicas}, the number of brokers`, 'replicas');
    } else if (promised && value < derived.factor) {
      conflict(key, `${derived.factor} or more`, promised);
    }
  }
  for (const key of MINIMA.filter((k) => k in config)) {
    const value = Number(config[key]);
    if (!Number.isInteger(value) || value < 1) {
      conflict(key, 'a whole number of 1 or more', 'replicas');
    } else if (promise.keepsAcknowledgedWrites && promised && value < derived.minInSync) {
      conflict(key, `${derived.minInSync} or more`, 'keepsAcknowledgedWrites');
    }
  }
  for (const [factor, minimum] of PIECES.filter((keys) => promised && keys.some((k) => k in config))) {
    const copies = Number(config[factor] ?? inherited[factor] ?? derived.factor);
    const needs = Number(config[minimum] ?? inherited[minimum] ?? derived.minInSync);
    const takenOf = (of: number) => copiesTaken(of, promise, replicas, zones);
    const taken = takenOf(copies);
    // A setting is reported only if it is set here and another value of it solves the problem. Otherwise the cause is a value that it depends on,
    // which is reported where it is set, or by the rules on the plan.
    if (copies - taken < needs) {
      const more =
        factor in config ? factorsUpTo(replicas).find((of) => of > copies && of - takenOf(of) >= needs) : undefined;
      if (minimum in config && copies > taken) {
        conflict(
          minimum,
          taken === 1
            ? `less than ${copies}, the replication factor, because otherwise one lost copy stops every write`
            : `at most ${copies - taken}, because one zone may hold ${taken} of ${copies} copies`,
          promised!,
        );
      } else if (more !== undefined) {
        conflict(factor, `${more} or more, because ${minimum} is ${needs}`, promised!);
      }
    } else if (promise.keepsAcknowledgedWrites && taken >= needs) {
      const fewer =
        factor in config
          ? factorsUpTo(copies - 1)
              .reverse()
              .find((of) => takenOf(of) < needs && of - takenOf(of) >= needs)
          : undefined;
      if (fewer !== undefined) {
        conflict(
          factor,
          `at most ${fewer} while ${minimum} is ${needs}, because one zone may hold ${taken} of ${copies} copies, including all that acknowledged a write`,
          'keepsAcknowledgedWrites',
        );
      } else if (minimum in config && taken + 1 <= copies - taken) {
        conflict(
          minimum,
          `${taken + 1} or more, because one zone may hold ${taken} of ${copies} copies`,
          'keepsAcknowledgedWrites',
        );
      }
    }
  }
  if (isTrue(config[UNCLEAN]) && promise.keepsAcknowledgedWrites) {
    conflict(UNCLEAN, "'false'", 'keepsAcknowledgedWrites');
  }
  return conflicts;
}
