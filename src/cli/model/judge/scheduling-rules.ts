/*
 * The required scheduling rules of a system's pods. Preferred rules are ignored, because they guarantee nothing.
 * Sources: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
 * https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/
 */

import { permittedLabelValues } from '../../../core/manifests/node-selection';
import { at, Fields, isMap, asMap, asMaps, scalarText } from '../../../core/manifests/value';
import { isZoneKey, selectorMatches } from '../../../support/model/read/selectors';
import { Pool, totalReplicas, PodSet } from '../../../support/model/system';
import { DecidingField } from '../../../support/model/verdict';
import { decidingField } from '../../../support/model/words';

export type TopologyLevel = 'node' | 'zone';

/** A pod may only be placed in a domain with fewer than `maxPods` pods of the counted pools. */
export interface DomainLimit {
  readonly over: TopologyLevel;
  readonly maxPods: number;
  readonly countedPodSets: Set<PodSet>;
  readonly field: DecidingField;
}

export interface PoolRules {
  readonly zones: readonly string[];
  /** The only node that the pods may use. */
  readonly pinnedNode?: string;
  readonly limits: DomainLimit[];
}

export interface SchedulingRules {
  readonly zones: readonly string[];
  readonly byPool: ReadonlyMap<Pool, PoolRules>;
}

/** Returns all pod sets in the namespace that a selector matches, also those of other systems. */
export type SelectPodSets = (selector: unknown) => readonly PodSet[];

export const DEFAULT_ZONE_COUNT = 3;
const REQUIRED_TERMS_KEY = 'requiredDuringSchedulingIgnoredDuringExecution';
const HOSTNAME = 'kubernetes.io/hostname';

/**
 * Returns the scheduling rules of the pools. Zones that the manifests don't name get the names in `preferredZones`, or
 * numbers.
 */
export function readSchedulingRules(
  pools: readonly Pool[],
  select: SelectPodSets,
  preferredZones: readonly string[] = [],
): SchedulingRules {
  const pinned = new Map(pools.map((pool) => [pool, permittedLabelValues(pool.scheduling.spec, isZoneKey)]));
  const zones = [...new Set([...pinned.values()].flatMap((names) => names ?? []))].sort();
  const needed = Math.max(0, ...pools.filter((pool) => pinned.get(pool) === undefined).map(zonesNeeded));
  const numbered = Array.from({ length: needed }, (_, i) => `zone-${i + 1}`);
  const customNames = preferredZones.filter((name) => !numbered.includes(name));
  for (const name of [...customNames, ...numbered.filter((one) => preferredZones.includes(one)), ...numbered]) {
    if (zones.length < needed && !zones.includes(name)) zones.push(name);
  }
  zones.sort();
  const byPool = new Map(
    pools.map((pool): [Pool, PoolRules] => {
      const permitted = pinned.get(pool) ?? zones;
      const nodes = permittedNodes(pool.scheduling.spec);
      return [
        pool,
        {
          zones: permitted,
          pinnedNode: nodes?.length === 1 ? nodes[0] : undefined,
          limits: spreadLimits(pool, permitted.length, select),
        },
      ];
    }),
  );
  for (const over of ['node', 'zone'] as const) addAntiAffinity(over, byPool);
  return { zones, byPool };
}

/**
 * Returns the number of zones that the cluster is assumed to have: at least one for each pod, if the pool's pods
 * exclude each other by zone.
 */
function zonesNeeded(pool: Pool): number {
  const zoneTerms = antiAffinityTerms(pool).filter(
    (term) => domainOf(term) === 'zone' && selectorMatches(effectiveSelector(term, pool), pool.labels),
  );
  return Math.max(DEFAULT_ZONE_COUNT, zoneTerms.length > 0 ? pool.replicas : 0);
}

/** Returns the nodes that the spec of a pod names, or undefined if it names none. */
export function permittedNodes(spec: Fields): string[] | undefined {
  return typeof spec.nodeName === 'string' ? [spec.nodeName] : permittedLabelValues(spec, (key) => key === HOSTNAME);
}

function antiAffinityTerms(pool: Pool): Fields[] {
  return asMaps(at(pool.scheduling.spec, 'affinity', 'podAntiAffinity', REQUIRED_TERMS_KEY));
}

/**
 * Returns whether an anti-affinity term separates pods by zone or by node. Pods in different regions are in different
 * zones, and pods in different domains of any other kind are on different nodes.
 */
function domainOf({ topologyKey }: Fields): TopologyLevel {
  return isZoneKey(topologyKey) || scalarText(topologyKey)?.endsWith('/region') ? 'zone' : 'node';
}

function effectiveSelector({ labelSelector, matchLabelKeys }: Fields, { labels }: Pool): Fields | undefined {
  if (!isMap(labelSelector)) return undefined;
  const matchedLabels = Object.entries(labels).filter(
    ([key]) => Array.isArray(matchLabelKeys) && matchLabelKeys.includes(key),
  );
  return {
    ...labelSelector,
    matchLabels: { ...asMap(labelSelector.matchLabels), ...Object.fromEntries(matchedLabels) },
  };
}

/**
 * Adds the limits of required anti-affinity to the rules. A term restricts both the pool that has it and the pools that
 * it selects.
 */
function addAntiAffinity(over: TopologyLevel, rules: ReadonlyMap<Pool, PoolRules>): void {
  const limits = new Map<Pool, DomainLimit>();
  const exclude = (pool: Pool, other: Pool, field: DecidingField) => {
    limits.set(pool, limits.get(pool) ?? { over, maxPods: 1, countedPodSets: new Set(), field });
    limits.get(pool)?.countedPodSets.add(other);
  };
  for (const pool of rules.keys()) {
    const namespace = at(pool.source, 'metadata', 'namespace');
    for (const term of antiAffinityTerms(pool).filter((one) => domainOf(one) === over)) {
      const listed: unknown[] = Array.isArray(term.namespaces) ? term.namespaces : [];
      const elsewhere = namespace !== undefined && listed.length > 0 && !listed.includes(namespace);
      if (elsewhere && term.namespaceSelector === undefined) continue;
      const [selector, field] = [
        effectiveSelector(term, pool),
        decidingField(
          pool.source,
          `${pool.scheduling.path}.affinity`,
          `required anti-affinity by ${scalarText(term.topologyKey)}`,
        ),
      ];
      for (const other of [...rules.keys()].filter(({ labels }) => selectorMatches(selector, labels))) {
        exclude(pool, other, field);
        exclude(other, pool, field);
      }
    }
  }
  for (const [pool, limit] of limits) rules.get(pool)?.limits.push(limit);
}

function spreadLimits(pool: Pool, zones: number, select: SelectPodSets): DomainLimit[] {
  return asMaps(pool.scheduling.spec.topologySpreadConstraints).flatMap((constraint): DomainLimit[] => {
    const { topologyKey, whenUnsatisfiable = 'DoNotSchedule', minDomains } = constraint;
    const selector = effectiveSelector(constraint, pool);
    const skew = Number(scalarText(constraint.maxSkew));
    if (whenUnsatisfiable !== 'DoNotSchedule' || !(skew >= 1) || !selectorMatches(selector, pool.labels)) return [];
    const counted = select(selector);
    const field = decidingField(
      pool.source,
      `${pool.scheduling.path}.topologySpreadConstraints`,
      `maxSkew ${skew} by ${scalarText(topologyKey)}`,
    );
    // The skew is measured from 0 if a node is empty, or if there are fewer zones than minDomains.
    if (topologyKey === HOSTNAME) return [{ over: 'node', maxPods: skew, countedPodSets: new Set(counted), field }];
    if (!isZoneKey(topologyKey)) return [];
    const maxPods =
      Number(scalarText(minDomains)) > zones ? skew : Math.floor((totalReplicas(counted) + (zones - 1) * skew) / zones);
    return [{ over: 'zone', maxPods, countedPodSets: new Set(counted), field }];
  });
}
