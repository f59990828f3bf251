import { downInPools, podsThatLostData, interruptionOutcome } from './outcomes';
import { majorityOf, toleratedFailures } from '../../../core/guarantees/arithmetic';
import { formatCount } from '../../../core/guarantees/words';
import { DownPod, Outcome, ServingCondition, Pool, totalReplicas } from '../system';
import { DecidingField } from '../verdict';
import { isOrAre, plural, commonRole, describeShare } from '../words';

interface ReplicationOptions {
  /** The replicas that confirm a write before it is acknowledged. The default is none. */
  readonly synchronousReplicas?: number;
  /** The replicas without which the primary accepts no writes. The default is none. */
  readonly requiredReplicas?: number;
  readonly fields?: readonly DecidingField[];
}

interface FixedPrimaryOptions extends ReplicationOptions {
  /** Whether replicas delete their data to follow a primary that starts empty. */
  readonly replicasCopyEmptyPrimary?: boolean;
  /** The reason why a crash loses writes that are not on the disk yet, and the change. */
  readonly unflushedLoss?: Omit<Outcome, 'verdict'>;
  /** The change that adds a failover. */
  readonly change: string;
  /** The advice for a crash, if that failover would lose writes. */
  readonly adviceAfterCrash?: string;
  /** The advice for a crash in which the primary loses its data, if that failover would lose writes. */
  readonly adviceAfterDataLoss?: string;
}

/**
 * Returns the condition for a primary that no replica replaces: the first pod of the first pool. All other pods are
 * replicas.
 */
export function fixedPrimaryCondition(pools: readonly Pool[], options: FixedPrimaryOptions): ServingCondition {
  const {
    synchronousReplicas = 0,
    requiredReplicas = 0,
    adviceAfterCrash = options.change,
    adviceAfterDataLoss = options.change,
  } = options;
  const replicas = totalReplicas(pools) - 1;
  const findPrimary = (down: readonly DownPod[]) => down.find(({ pod }) => pod.pool === pools[0] && pod.ordinal === 0);
  const interrupts = (down: readonly DownPod[]) =>
    findPrimary(down) !== undefined || replicas - down.length < requiredReplicas;

  function judgeEmptyPrimary(down: readonly DownPod[], change: string): Outcome {
    if (replicas === 0) return { verdict: 'loses-data', reason: 'the data of the only instance is gone', change };
    if (options.replicasCopyEmptyPrimary) {
      return { verdict: 'loses-data', reason: 'the primary starts empty, and the replicas copy it', change };
    }
    if (podsThatLostData(down).length > synchronousReplicas) {
      return {
        verdict: 'loses-data',
        reason: 'the primary starts empty, and no replica is sure to have its last writes',
        change,
      };
    }
    return {
      verdict: 'stops-until-repaired',
      reason: 'the primary starts empty; a person must promote the replica that has all writes',
      change,
    };
  }

  return {
    pools,
    copies: replicas + 1,
    standsAlone: true,
    fields: options.fields ?? [],
    judge({ down, cause }) {
      const primary = findPrimary(down);
      if (primary?.hasLostData) {
        return judgeEmptyPrimary(down, cause === 'crash' ? adviceAfterDataLoss : options.change);
      }
      if (primary && cause === 'crash' && options.unflushedLoss) {
        return { verdict: 'loses-data', ...options.unflushedLoss };
      }
      if (!interrupts(down)) return { verdict: 'serves', reason: 'the primary keeps running' };
      if (!primary) {
        return interruptionOutcome(
          down,
          interrupts,
          describeMissingReplicas(requiredReplicas),
          `run ${requiredReplicas + 1} replicas`,
        );
      }
      return interruptionOutcome(
        down,
        interrupts,
        replicas === 0 ? 'the only instance is down' : 'no replica takes over while the primary is down',
        cause === 'crash' ? adviceAfterCrash : options.change,
      );
    },
  };
}

export interface FailoverOptions extends ReplicationOptions {
  /**
   * The pods that elect a primary, and how many of them an election needs; by default a majority. Without voters,
   * something outside of the system promotes a replica, such as an operator.
   */
  readonly voters?: { readonly pools: readonly Pool[]; readonly needs?: number };
  /**
   * The number of primaries among the members. They elect a replacement by majority, and any member may be the replica
   * of any of them.
   */
  readonly shards?: number;
  /**
   * Whether a replica is promoted only if it is sure to have all acknowledged writes. Otherwise the change that ensures
   * it.
   */
  readonly safePromotion?: true | { readonly change: string };
  /** The change that makes the operator switch over in a rolling restart, if it restarts the primary in place. */
  readonly restartsInPlace?: Pick<Outcome, 'change' | 'fields'>;
  /** The change that lets writes continue without a member, if more members would not. */
  readonly adviceForMissingReplicas?: string;
  /** The change that makes replication synchronous. */
  readonly change: string;
}

/**
 * Returns the condition for a primary with automatic failover. Any member may be the primary, so it is assumed to be
 * among those that fail.
 */
export function failoverCondition(members: readonly Pool[], options: FailoverOptions): ServingCondition {
  const { synchronousReplicas = 0, requiredReplicas = 0, shards = 1, voters, safePromotion = true } = options;
  const [memberCount, role] = [totalReplicas(members), commonRole(members)];
  const shardSize = Math.floor(memberCount / shards);
  const refusesStaleReplica = safePromotion === true && synchronousReplicas > 0;
  const addMembersAdvice = `run ${Math.max(shardSize + 1, 3)} ${plural(role)}${shards > 1 ? ' for each shard' : ''}`;

  /** Returns why no member accepts writes, and the change. */
  function findElectionObstacle(down: readonly DownPod[]): [string, string] | undefined {
    const lost = downInPools(down, members).length;
    if (lost >= shardSize) {
      return [
        shards > 1
          ? 'all members of a shard are down'
          : `${describeShare(lost, shardSize, role)} ${isOrAre(lost)} down`,
        addMembersAdvice,
      ];
    }
    if (shards > 1 && lost > toleratedFailures(shards)) {
      return [
        `no replica can be elected: ${describeShare(Math.min(lost, shards), shards, 'primary')} ${isOrAre(lost)} down`,
        'run 3 shards or more',
      ];
    }
    if (voters && lost > 0) {
      const [total, voter] = [
        totalReplicas(voters.pools),
        commonRole(voters.pools) === role ? 'voter' : commonRole(voters.pools),
      ];
      const left = total - downInPools(down, voters.pools).length;
      if (left < Math.max(voters.needs ?? 0, majorityOf(total))) {
        return [
          `no replica can be elected: ${describeShare(total - left, total, voter)} ${isOrAre(total - left)} down`,
          `run ${Math.max(total + 1, 3)} ${plural(voter)}`,
        ];
      }
    }
    return undefined;
  }

  return {
    pools: [...new Set([...members, ...(voters?.pools ?? [])])],
    copies: shardSize,
    fields: options.fields ?? [],
    judge({ down, cause }) {
      const lost = downInPools(down, members);
      const empty = podsThatLostData(lost).length;
      if (empty >= shardSize) {
        return {
          verdict: 'loses-data',
          reason: `the data of ${shards > 1 ? 'all members of a shard' : describeShare(shardSize, shardSize, role)} is gone`,
          change: addMembersAdvice,
        };
      }
      const mayLackWrites = (pods: readonly DownPod[]) =>
        cause === 'crash' && downInPools(pods, members).length > synchronousReplicas;
      const mayPromote = shards > 1 ? lost.length < memberCount : findElectionObstacle(down) === undefined;
      if (mayLackWrites(down) && synchronousReplicas === 0 && (mayPromote || empty > 0)) {
        return {
          verdict: 'loses-data',
          reason: 'an asynchronous replica replaces the primary, and lacks its last writes',
          change: options.change,
          // a synchronous replica only helps if it can't fail with the primary
          lacksCopies: safePromotion !== true,
        };
      }
      if (mayLackWrites(down) && (empty > synchronousReplicas || (mayPromote && safePromotion !== true))) {
        const reason = `the primary fails with its synchronous ${synchronousReplicas === 1 ? 'replica' : 'replicas'}, and the one that is promoted lacks the last writes`;
        return {
          verdict: 'loses-data',
          reason,
          change: safePromotion === true ? options.change : safePromotion.change,
        };
      }
      const findWriteProblem = (pods: readonly DownPod[]): [string, string] | undefined => {
        const left = shardSize - downInPools(pods, members).length;
        return (
          findElectionObstacle(pods) ??
          (left - 1 < requiredReplicas
            ? [
                describeMissingReplicas(requiredReplicas),
                options.adviceForMissingReplicas ?? `run ${requiredReplicas + 2} ${plural(role)}`,
              ]
            : undefined) ??
          (mayLackWrites(pods) || (refusesStaleReplica && downInPools(pods, members).length > synchronousReplicas)
            ? [NO_CANDIDATE, addMembersAdvice]
            : undefined)
        );
      };
      const writeProblem = findWriteProblem(down);
      if (writeProblem) {
        const [reason, change] = writeProblem;
        // more members alone would replace the outage by a failover that loses writes
        return interruptionOutcome(
          down,
          (pods) => findWriteProblem(pods) !== undefined,
          reason,
          cause === 'crash' && synchronousReplicas === 0 ? options.change : change,
        );
      }
      if (cause === 'restart' && options.restartsInPlace) {
        return { verdict: 'pauses', reason: 'the operator restarts the primary in place', ...options.restartsInPlace };
      }
      return {
        verdict: 'serves',
        reason:
          lost.length === 0
            ? 'the primary keeps running'
            : `a ${cause === 'crash' ? 'synchronous ' : ''}replica replaces the primary`,
      };
    },
  };
}

const NO_CANDIDATE = 'the primary is down with its synchronous replicas, and no other is promoted';

function describeMissingReplicas(required: number): string {
  return `writes need ${formatCount(required, 'replica')}, and fewer are left`;
}
