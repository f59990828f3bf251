import { Duration } from 'cdk8s';
import { SERVER } from './identity';
import { majorityOf } from '../../core/guarantees/arithmetic';
import { refuse } from '../../core/guarantees/message';
import { GroupPlan, LossEffect, Takeover } from '../../core/plan';
import { checkWholeSeconds } from '../../core/props/values';
import { PlanRequest } from '../../workloads/cluster/engine';

/** The proxy watches this many pods (scripts/proxy.sh). */
export const MAX_REPLICAS = 7;

/** Also the default of `failoverAfter`, and that of Valkey's `busy-reply-threshold`. */
const MIN_FAILOVER_SECONDS = 5;
/**
 * Replicas drop their connection to a primary that is silent for 60 s (`repl-timeout`), and its last ping may be 10 s
 * old.
 */
const MAX_FAILOVER_SECONDS = 50;

/** Returns the time for which a primary may be silent or busy. */
export function resolveFailoverSeconds(path: string, failoverAfter?: Duration): number {
  if (failoverAfter === undefined) return MIN_FAILOVER_SECONDS;
  const seconds = checkWholeSeconds(path, 'failoverAfter', failoverAfter, 'Duration.seconds(15)');
  if (seconds >= MIN_FAILOVER_SECONDS && seconds <= MAX_FAILOVER_SECONDS) return seconds;
  const isTooShort = seconds < MIN_FAILOVER_SECONDS;
  const because = isTooShort
    ? 'a slow DNS query would cause a failover'
    : 'replicas disconnect from a primary that is silent for longer';
  return refuse({
    path,
    what: 'failoverAfter',
    got: `${seconds} s`,
    expected: `${MIN_FAILOVER_SECONDS} to ${MAX_FAILOVER_SECONDS} s, because ${because}`,
    change: isTooShort
      ? 'remove failoverAfter'
      : `write failoverAfter: Duration.seconds(${MAX_FAILOVER_SECONDS}), and split longer scripts`,
  });
}

/**
 * Returns the number of replicas that a primary needs to accept writes. Together with the primary they are a majority,
 * so the minority side of a network partition has too few.
 */
export function minReplicasToWrite(replicas: number): number {
  return majorityOf(replicas) - 1;
}

/**
 * Returns the time for which a silent replica still counts for `min-replicas-to-write`. The primary counts in whole
 * seconds, and only once a second. So it refuses writes at most 2 s later, before the Sentinels can promote a replica.
 */
export function maxLagSeconds(failoverSeconds: number): number {
  return failoverSeconds - 2;
}

/** Refuses sizes and guarantees that Valkey with Sentinel can't provide. */
export function checkReplication({ path, replicas, guarantees }: PlanRequest, failoverSeconds: number): void {
  if (replicas > MAX_REPLICAS) {
    refuse({
      path,
      what: 'replicas',
      got: String(replicas),
      expected: `at most ${MAX_REPLICAS}, because each holds all data and only one accepts writes`,
      change: `write replicas: ${MAX_REPLICAS}`,
    });
  }
  if (replicas % 2 === 0) {
    refuse({
      path,
      what: 'replicas',
      got: String(replicas),
      expected: `an odd number, because each pod runs a Sentinel, and ${replicas} Sentinels tolerate no more failures than ${replicas - 1}`,
      change: `write replicas: ${replicas + 1}`,
    });
  }
  if (!guarantees.keepsAcknowledgedWrites) return;
  const members = Math.max(3, replicas),
    needed = minReplicasToWrite(members),
    lag = maxLagSeconds(failoverSeconds);
  refuse({
    path,
    what: 'guarantees.keepsAcknowledgedWrites',
    problem:
      'Valkey acknowledges a write before a replica or a disk has it, so a failure can lose it. ' +
      `With replicas: ${members}, the primary refuses writes unless ${needed} of its replicas answered in the last ${lag} s ` +
      `(min-replicas-to-write ${needed}, min-replicas-max-lag ${lag}), which limits the loss to the writes of ${failoverSeconds} s`,
    change: `write keepsAcknowledgedWrites: false${replicas === members ? '' : ` and replicas: ${members}`}`,
  });
}

/** Returns the servers as a group for the rules. All pods hold all data, and their Sentinels elect the primary. */
export function replicationGroup(replicas: number): GroupPlan {
  const common = {
    name: 'servers',
    components: [SERVER],
    copies: replicas,
    servesWith: majorityOf(replicas),
    acknowledgedBy: 1,
    holdsState: true,
  };
  return replicas === 1
    ? { ...common, takeover: Takeover.SAME_POD, lossOfOne: LossEffect.PAUSE }
    : { ...common, votes: true, takeover: Takeover.AGENT, lossOfOne: LossEffect.NOTHING, electsStale: true };
}
