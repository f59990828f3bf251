import { majorityOf } from '../../../core/guarantees/arithmetic';
import { GroupPlan, LossEffect, Takeover } from '../../../core/plan';
import { checkWholeNumber } from '../../../core/props/values';

type Group = Omit<GroupPlan, 'name' | 'components'> & { readonly name?: string };

const FAILS_OVER = { holdsState: true, takeover: Takeover.SYSTEM, lossOfOne: LossEffect.NOTHING };
const WAITS_FOR_POD = { holdsState: true, takeover: Takeover.SAME_POD, lossOfOne: LossEffect.PAUSE };

/**
 * How a system copies its data between the pods of a StatefulSet. The library can't compare it with the real system, so
 * a wrong one gives wrong guarantees.
 */
export class Replication {
  /**
   * Each pod has all data. A majority acknowledges writes and elects the leader, as in etcd, ZooKeeper or Galera.
   * @param name the quorum's name in the reports of `cdk8s-data survives`; by default that of the StatefulSet
   */
  public static quorum(name?: string): Replication {
    return new Replication((pods) => {
      const majority = majorityOf(pods);
      return { ...FAILS_OVER, name, votes: true, copies: pods, servesWith: majority, acknowledgedBy: majority };
    });
  }

  /**
   * Each piece of data is on some of the pods, and the system fails over by itself.
   * @param count the pods that have each piece
   * @param acknowledgedBy those that have a write when the client gets its answer; 1 for asynchronous replication
   */
  public static copies(count: number, acknowledgedBy: number): Replication {
    checkWholeNumber('Replication.copies', 'count', count, 1, 3);
    checkWholeNumber('Replication.copies', 'acknowledgedBy', acknowledgedBy, 1, 2);
    // If only one copy has a write, any other that takes over lacks it.
    const electsStale = (acknowledgedBy === 1 && count > 1) || undefined;
    const group = { ...FAILS_OVER, copies: count, servesWith: acknowledgedBy, acknowledgedBy, electsStale };
    return new Replication(() => group);
  }

  /**
   * The first pod accepts the writes, and clients connect only to it. The others copy its data, and none takes over.
   * @param acknowledgedBy the pods that have a write when the client gets its answer; 1 for asynchronous replication
   */
  public static fixedPrimary(acknowledgedBy: number): Replication {
    checkWholeNumber('Replication.fixedPrimary', 'acknowledgedBy', acknowledgedBy, 1, 2);
    return new Replication(
      (pods) => ({ ...WAITS_FOR_POD, copies: pods, servesWith: acknowledgedBy, acknowledgedBy }),
      true,
    );
  }

  /** Each piece of data is on only one pod: a single server, or shards without replicas. */
  public static none(): Replication {
    return new Replication(() => ({ ...WAITS_FOR_POD, copies: 1, servesWith: 1, acknowledgedBy: 1 }));
  }

  /** The pods have no data that must be kept, and any of them can serve: a proxy, or a cache such as Memcached. */
  public static stateless(): Replication {
    const group = { holdsState: false, takeover: Takeover.NOT_NEEDED, lossOfOne: LossEffect.NOTHING, servesWith: 1 };
    return new Replication((pods) => ({ ...group, copies: pods }));
  }

  /** Whether clients connect only to the first pod. @internal */
  public readonly _hasFixedPrimary: boolean;

  private constructor(
    private readonly groupOf: (pods: number) => Group,
    hasFixedPrimary = false,
  ) {
    this._hasFixedPrimary = hasFixedPrimary;
  }

  /** Returns the group of a StatefulSet's pods. @internal */
  public _toGroup(statefulSet: string, pods: number): GroupPlan {
    const { name = statefulSet, ...group } = this.groupOf(pods);
    return { ...group, name, components: [statefulSet] };
  }
}
