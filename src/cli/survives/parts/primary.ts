import { among, emptied, interruption } from './outcomes';
import { majorityOf, toleratedBy } from '../../../core/guarantees/arithmetic';
import { count } from '../../../core/guarantees/words';
import { Down, Outcome, Part, Pool, sizeOf } from '../model';
import { DecidingField } from '../report';
import { be, plural, roleOf, share } from '../words';

interface Replication {
  /** The replicas that confirm a write before it is acknowledged. The default is none. */
  readonly synchronous?: number;
  /** The replicas without which the primary accepts no writes. The default is none. */
  readonly required?: number;
  readonly fields?: readonly DecidingField[];
}

interface FixedPrimary extends Replication {
  /** Whether replicas delete their data to follow a primary that starts empty. */
  readonly followsEmpty?: boolean;
  /** The reason why a crash loses writes that are not on the disk yet, and the change. */
  readonly unwritten?: Omit<Outcome, 'verdict'>;
  /** The change that adds a failover. */
  readonly change: string;
  /** The advice for a crash, if that failover would lose writes. */
  readonly afterCrash?: string;
  /** The advice for a crash in which the primary loses its data, if that failover would lose writes. */
  readonly afterDataLoss?: string;
}

/** A primary that no replica replaces: the first pod of the first pool. All other pods are replicas. */
export function fixedPrimary(pools: readonly Pool[], options: FixedPrimary): Part {
  const { synchronous = 0, required = 0, afterCrash = options.change, afterDataLoss = options.change } = options;
  const replicas = sizeOf(pools) - 1;
  const primaryIn = (down: readonly Down[]) => down.find(({ pod }) => pod.pool === pools[0] && pod.ordinal === 0);
  const interrupts = (down: readonly Down[]) => primaryIn(down) !== undefined || replicas - down.length < required;

  function withoutData(down: readonly Down[], change: string): Outcome {
    if (replicas === 0) return { verdict: 'loses-data', reason: 'the data of the only instance is gone', change };
    if (options.followsEmpty) {
      return { verdict: 'loses-data', reason: 'the primary starts empty, and the replicas copy it', change };
    }
    if (emptied(down).length > synchronous) {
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
    fields: options.fields ?? [],
    judge({ down, cause }) {
      const primary = primaryIn(down);
      if (primary?.empty) return withoutData(down, cause === 'crash' ? afterDataLoss : options.change);
      if (primary && cause === 'crash' && options.unwritten) return { verdict: 'loses-data', ...options.unwritten };
      if (!interrupts(down)) return { verdict: 'serves', reason: 'the primary keeps running' };
      if (!primary) return interruption(down, interrupts, lacksReplicas(required), `run ${required + 1} replicas`);
      return interruption(
        down,
        interrupts,
        replicas === 0 ? 'the only instance is down' : 'no replica takes over while the primary is down',
        cause === 'crash' ? afterCrash : options.change,
      );
    },
  };
}

export interface Failover extends Replication {
  /** The pods that elect a primary, and how many of them it needs; by default a majority. Without them, the decision is made outside. */
  readonly voters?: { readonly pools: readonly Pool[]; readonly needs?: number };
  /** The number of primaries among the members. They elect a replacement by majority, and any member may be the replica of any of them. */
  readonly shards?: number;
  /** Whether a replica is promoted only if it is sure to have all acknowledged writes. Otherwise the change that ensures it. */
  readonly checked?: true | { readonly change: string };
  /** The change that makes the operator switch over in a rolling restart, if it restarts the primary in place. */
  readonly restartsInPlace?: Pick<Outcome, 'change' | 'fields'>;
  /** The change that makes replication synchronous. */
  readonly change: string;
}

/** A primary that a replica replaces. Any member may be the primary, so it is assumed to be among those that fail. */
export function failover(members: readonly Pool[], options: Failover): Part {
  const { synchronous = 0, required = 0, shards = 1, voters, checked = true } = options;
  const [all, role] = [sizeOf(members), roleOf(members)];
  const size = Math.floor(all / shards);
  const refuses = checked === true && synchronous > 0;
  const more = `run ${Math.max(size + 1, 3)} ${plural(role)}${shards > 1 ? ' for each shard' : ''}`;

  /** Returns why no member accepts writes, and the change. */
  function obstacle(down: readonly Down[]): [string, string] | undefined {
    const lost = among(down, members).length;
    if (lost >= size) {
      return [shards > 1 ? 'all members of a shard are down' : `${share(lost, size, role)} ${be(lost)} down`, more];
    }
    if (shards > 1 && lost > toleratedBy(shards)) {
      return [
        `no replica can be elected: ${share(Math.min(lost, shards), shards, 'primary')} ${be(lost)} down`,
        'run 3 shards or more',
      ];
    }
    if (voters && lost > 0) {
      const [total, voter] = [sizeOf(voters.pools), roleOf(voters.pools) === role ? 'voter' : roleOf(voters.pools)];
      const left = total - among(down, voters.pools).length;
      if (left < Math.max(voters.needs ?? 0, majorityOf(total))) {
        return [
          `no replica can be elected: ${share(total - left, total, voter)} ${be(total - left)} down`,
          `run ${Math.max(total + 1, 3)} ${plural(voter)}`,
        ];
      }
    }
    return undefined;
  }

  return {
    pools: [...new Set([...members, ...(voters?.pools ?? [])])],
    copies: size,
    fields: options.fields ?? [],
    judge({ down, cause }) {
      const lost = among(down, members);
      const empty = emptied(lost).length;
      if (empty >= size) {
        return {
          verdict: 'loses-data',
          reason: `the data of ${shards > 1 ? 'all members of a shard' : share(size, size, role)} is gone`,
          change: more,
        };
      }
      const unsure = (some: readonly Down[]) => cause === 'crash' && among(some, members).length > synchronous;
      const mayPromote = shards > 1 ? lost.length < all : obstacle(down) === undefined;
      if (unsure(down) && synchronous === 0 && (mayPromote || empty > 0)) {
        return {
          verdict: 'loses-data',
          reason: 'an asynchronous replica replaces the primary, and lacks its last writes',
          change: options.change,
        };
      }
      if (unsure(down) && (empty > synchronous || (mayPromote && checked !== true))) {
        const reason = `the primary fails with its synchronous ${synchronous === 1 ? 'replica' : 'replicas'}, and the one that is promoted lacks the last writes`;
        return { verdict: 'loses-data', reason, change: checked === true ? options.change : checked.change };
      }
      const problem = (some: readonly Down[]): [string, string] | undefined => {
        const left = size - among(some, members).length;
        return (
          obstacle(some) ??
          (left - 1 < required ? [lacksReplicas(required), `run ${required + 2} ${plural(role)}`] : undefined) ??
          (unsure(some) || (refuses && among(some, members).length > synchronous) ? [NO_CANDIDATE, more] : undefined)
        );
      };
      const found = problem(down);
      if (found) {
        const [reason, change] = found;
        // more members alone would replace the outage by a failover that loses writes
        return interruption(
          down,
          (some) => problem(some) !== undefined,
          reason,
          cause === 'crash' && synchronous === 0 ? options.change : change,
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

function lacksReplicas(required: number): string {
  return `writes need ${count(required, 'replica')}, and fewer are left`;
}
