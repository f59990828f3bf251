import { podsThatLostData, interruptionOutcome } from './outcomes';
import { majorityOf, maxCopiesInDomains } from '../../../core/guarantees/arithmetic';
import { formatCount } from '../../../core/guarantees/words';
import { DownPod, Outage, ServingCondition, MemberPod, Pool, totalReplicas } from '../system';
import { DecidingField } from '../verdict';
import { isOrAre, plural, commonRole, describeShare } from '../words';

export interface ReplicatedDataOptions {
  /** The unit of replication: `partition`. */
  readonly unit: string;
  readonly copies: number;
  /** The copies that must be available for a write. The default is 1. */
  readonly requiredCopies?: number | 'majority';
  /** The copies that have each acknowledged write. The default is all. */
  readonly acknowledgedBy?: number | 'majority';
  /** The domains over which the system spreads the copies. By default any members may hold them. */
  readonly racks?: 'zone' | 'pool';
  /** The change that adds copies. */
  readonly change: string;
  readonly fields?: readonly DecidingField[];
}

/**
 * Returns the condition for data that is split into units, such as partitions, each with copies on some of the members.
 * The unit with the most copies on the failed members decides the verdict.
 */
export function replicatedDataCondition(pools: readonly Pool[], options: ReplicatedDataOptions): ServingCondition {
  const [size, role] = [totalReplicas(pools), commonRole(pools)];
  const total = Math.max(1, Math.min(options.copies, size));
  const [needs, acknowledgedBy] = [options.requiredCopies ?? 1, options.acknowledgedBy ?? total].map((n) =>
    n === 'majority' ? majorityOf(total) : Math.min(n, total),
  );
  const lacksMembers = size < 3 && !options.change.startsWith('run ');
  const change = lacksMembers ? `run 3 ${plural(role)}; ${options.change}` : options.change;
  const piece = `${/^[aeiou]/.test(options.unit) ? 'an' : 'a'} ${options.unit}`;
  const describeLoss = (gone: number) => {
    if (size === 1) return `the data of the only ${role} is gone`;
    if (gone === total) return `${total === 1 ? 'the only copy' : 'every copy'} of ${piece} is gone`;
    return `a write is acknowledged by ${formatCount(acknowledgedBy, 'copy', 'copies')} of ${piece}, and ${gone} ${isOrAre(gone)} gone`;
  };
  return {
    pools,
    copies: total,
    fields: options.fields ?? [],
    judge(outage) {
      const { down } = outage;
      const copiesOn = (pods: readonly DownPod[]) =>
        Math.min(total, pods.length, maxCopiesInAffectedRacks(total, pods, findRacks(pools, options, outage)));
      const gone = copiesOn(podsThatLostData(down));
      if (gone >= acknowledgedBy) {
        const reason = describeLoss(gone);
        return { verdict: 'loses-data', reason, change };
      }
      const interrupts = (pods: readonly DownPod[]) => total - copiesOn(pods) < needs;
      const left = total - copiesOn(down);
      if (!interrupts(down)) {
        return { verdict: 'serves', reason: `each ${options.unit} keeps ${describeShare(left, total, 'copy')}` };
      }
      const problem =
        size === 1
          ? `the only ${role} is down`
          : `${describeShare(total - left, total, 'copy')} of ${piece} ${isOrAre(total - left)} down${left > 0 ? `, and writes need ${needs}` : ''}`;
      return interruptionOutcome(down, interrupts, problem, change);
    },
  };
}

interface Racks {
  readonly size: number;
  rackOf(pod: MemberPod): unknown;
}

function findRacks(pools: readonly Pool[], { racks }: ReplicatedDataOptions, { zones }: Outage): Racks | undefined {
  if (racks === 'pool') return { size: pools.length, rackOf: ({ pool }) => pool };
  if (racks === undefined || zones === undefined) return undefined;
  const inUse = new Set([...zones].filter(([{ pool }]) => pools.includes(pool)).map(([, zone]) => zone));
  // members without a node are assumed to wait for one further zone
  const waitsForZone = [...zones.keys()].filter(({ pool }) => pools.includes(pool)).length < totalReplicas(pools);
  return { size: inUse.size + Number(waitsForZone), rackOf: (pod) => zones.get(pod) };
}

function maxCopiesInAffectedRacks(total: number, down: readonly DownPod[], racks: Racks | undefined): number {
  return racks ? maxCopiesInDomains(total, racks.size, new Set(down.map(({ pod }) => racks.rackOf(pod))).size) : total;
}
