import { Duration } from 'cdk8s';
import { SERVER } from './identity';
import { majorityOf } from '../../core/guarantees/arithmetic';
import { refuse } from '../../core/guarantees/message';
import { GroupPlan, LossEffect, Takeover } from '../../core/plan';
import { wholeSeconds } from '../../core/props/values';
import { PlanRequest } from '../../workloads/cluster/engine';

/** The proxy watches this many pods (scripts/proxy.sh). */
export const MOST_REPLICAS = 7;

/** A replica counts for `min-replicas-to-write` until it has been silent for longer than this. */
export const MAX_LAG_SECONDS = 10;
/** The lag is counted in whole seconds and checked once a second. The rest is for a busy server. */
const LOSS_SECONDS = 15;

/** The default of `failoverAfter`, and that of Valkey's `busy-reply-threshold`. */
const FAILOVER_SECONDS = 5;
/** Replicas drop their connection to a primary that is silent for 60 s (`repl-timeout`), and its last ping may be 10 s old. */
const MOST_FAILOVER_SECONDS = 50;

/** Returns the time for which a primary may be silent or busy. */
export function failoverSecondsOf(path: string, failoverAfter?: Duration): number {
  if (failoverAfter === undefined) return FAILOVER_SECONDS;
  const seconds = wholeSeconds(path, 'failoverAfter', failoverAfter, 'Duration.seconds(15)');
  if (seconds >= FAILOVER_SECONDS && seconds <= MOST_FAILOVER_SECONDS) return seconds;
  const short = seconds < FAILOVER_SECONDS;
  const because = short
    ? 'a slow DNS query would cause a failover'
    : 'replicas disconnect from a primary that is silent for longer';
  return refuse({
    path,
    what: 'failoverAfter',
    got: `${seconds} s`,
    expected: `${FAILOVER_SECONDS} to ${MOST_FAILOVER_SECONDS} s, because ${because}`,
    change: short
      ? 'remove failoverAfter'
      : `write failoverAfter: Duration.seconds(${MOST_FAILOVER_SECONDS}), and split longer scripts`,
  });
}

/** The replicas that a primary needs to accept writes. With it they are a majority, so the smaller part of a divided network has too few. */
export function replicasToWrite(replicas: number): number {
  return majorityOf(replicas) - 1;
}

/** Refuses sizes and guarantees that Valkey with Sentinel can't provide. */
export function checkReplication({ path, replicas, promise }: PlanRequest): void {
  if (replicas > MOST_REPLICAS) {
    refuse({
      path,
      what: 'replicas',
      got: String(replicas),
      expected: `at most ${MOST_REPLICAS}, because each holds all data and only one accepts writes`,
      change: 'write replicas: 5',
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
  if (!promise.keepsAcknowledgedWrites) return;
  const members = Math.max(3, replicas),
    needed = replicasToWrite(members);
  refuse({
    path,
    what: 'guarantees.keepsAcknowledgedWrites',
    problem:
      'Valkey acknowledges a write before a replica or a disk has it, so a failure can lose it. ' +
      `With replicas: ${members}, the primary refuses writes unless ${needed} of its replicas answered in the last ${MAX_LAG_SECONDS} s ` +
      `(min-replicas-to-write ${needed}, min-replicas-max-lag ${MAX_LAG_SECONDS}), which limits the loss to the writes of ${LOSS_SECONDS} s`,
    change: `write keepsAcknowledgedWrites: false${replicas === members ? '' : ` and replicas: ${members}`}`,
  });
}

/** All pods hold all data, and their Sentinels elect the primary. */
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
