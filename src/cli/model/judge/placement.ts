import { TopologyLevel, DomainLimit, PoolRules, SchedulingRules } from './scheduling-rules';
import { MemberPod, Pool } from '../../../support/model/system';
import { Placement } from '../report';

/** The node and the zone of each pod. */
export interface PodPositions {
  readonly nodes: ReadonlyMap<MemberPod, string>;
  readonly zones: ReadonlyMap<MemberPod, string>;
}

/** A zone, or a node in it, to fill with pods. */
export interface PlacementTarget {
  readonly zone: string;
  readonly node?: string;
}

/** A placement that is built pod by pod within the rules. */
export class PlacementBuilder implements PodPositions {
  public readonly nodes = new Map<MemberPod, string>();
  public readonly zones = new Map<MemberPod, string>();
  private readonly counts: Record<TopologyLevel, Map<string, Map<Pool, number>>> = { node: new Map(), zone: new Map() };
  private readonly zoneOfNode = new Map<string, string>();
  private lastNodeNumber = 0;

  constructor(
    private readonly rules: SchedulingRules,
    private readonly targets: readonly PlacementTarget[],
  ) {
    for (const { node, zone } of targets) if (node !== undefined) this.zoneOfNode.set(node, zone);
  }

  /** Places a pod in the first target that the rules permit. Returns whether there is one. */
  public tryPlaceInTarget(pod: MemberPod): boolean {
    const { zones, pinnedNode: pinned } = this.rulesOf(pod);
    const target = this.targets.find(
      ({ zone, node }) =>
        zones.includes(zone) &&
        this.fits(pod, 'zone', zone) &&
        (node === undefined || ((pinned ?? node) === node && this.fits(pod, 'node', node))),
    );
    if (target) this.place(pod, target);
    return target !== undefined;
  }

  /** Places the other pods, each on another node, and outside of the targets if the rules permit it. */
  public placeRemaining(pods: readonly MemberPod[]): this {
    for (const pod of pods.filter((one) => !this.nodes.has(one))) {
      const { zones, limits } = this.rulesOf(pod);
      const spreads = limits.filter(({ over, countedPodSets }) => over === 'zone' && countedPodSets.has(pod.pool));
      const cost = (zone: string) => [
        Number(!this.fits(pod, 'zone', zone)),
        spreads.reduce((sum, limit) => sum + this.countPods(limit, zone), 0),
        Number(this.targets.some((target) => target.zone === zone)),
        this.counts.zone.get(zone)?.get(pod.pool) ?? 0,
      ];
      const costs = zones.map((zone) => ({ zone, cost: cost(zone) }));
      const { zone } = costs.reduce((best, next) =>
        (next.cost.map((n, i) => n - best.cost[i]).find((n) => n !== 0) ?? 0) < 0 ? next : best,
      );
      this.place(pod, { zone });
    }
    return this;
  }

  private rulesOf({ pool }: MemberPod): PoolRules {
    return this.rules.byPool.get(pool) as PoolRules;
  }

  private countPods({ over, countedPodSets }: DomainLimit, domain: string): number {
    let sum = 0;
    for (const [pool, pods] of this.counts[over].get(domain) ?? []) if (countedPodSets.has(pool)) sum += pods;
    return sum;
  }

  private fits(pod: MemberPod, over: TopologyLevel, domain: string): boolean {
    return this.rulesOf(pod).limits.every(
      (limit) => limit.over !== over || this.countPods(limit, domain) < limit.maxPods,
    );
  }

  private place(pod: MemberPod, target: PlacementTarget): void {
    const node = target.node ?? this.rulesOf(pod).pinnedNode ?? this.unusedNode();
    const zone = this.zoneOfNode.get(node) ?? target.zone;
    this.zoneOfNode.set(node, zone);
    this.nodes.set(pod, node);
    this.zones.set(pod, zone);
    for (const [counts, domain] of [
      [this.counts.node, node],
      [this.counts.zone, zone],
    ] as const) {
      const pools = counts.get(domain) ?? new Map<Pool, number>();
      counts.set(domain, pools.set(pod.pool, (pools.get(pod.pool) ?? 0) + 1));
    }
  }

  private unusedNode(): string {
    do this.lastNodeNumber++;
    while (this.zoneOfNode.has(`node-${this.lastNodeNumber}`));
    return `node-${this.lastNodeNumber}`;
  }
}

export function toPlacement({ nodes, zones }: PodPositions, allZones: readonly string[]): Placement {
  const nodesByZone = new Map([...allZones, ...zones.values()].map((zone) => [zone, new Map<string, MemberPod[]>()]));
  for (const [pod, node] of nodes) {
    const inZone = nodesByZone.get(zones.get(pod) as string);
    inZone?.set(node, [...(inZone.get(node) ?? []), pod]);
  }
  const member = ({ name, pool }: MemberPod) => ({ name, group: pool.name, role: pool.role });
  const node = ([name, pods]: [string, MemberPod[]]) => ({ name, members: pods.map(member) });
  return { zones: [...nodesByZone].map(([name, inZone]) => ({ name, nodes: [...inZone].map(node) })) };
}

export function toPositions(placement: Placement, pods: readonly MemberPod[]): PodPositions {
  const byName = new Map(pods.map((pod) => [pod.name, pod]));
  const [nodes, zones] = [new Map<MemberPod, string>(), new Map<MemberPod, string>()];
  for (const zone of placement.zones) {
    for (const node of zone.nodes) {
      for (const pod of node.members.flatMap(({ name }) => byName.get(name) ?? [])) {
        nodes.set(pod, node.name);
        zones.set(pod, zone.name);
      }
    }
  }
  return { nodes, zones };
}
