/*
 * The required scheduling rules of a system's pods. Preferences bind nothing.
 * Sources: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
 * https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/
 */

import { at, Fields, isMap, mapOf, mapsOf } from '../../../core/manifests/value';
import { Pool, sizeOf, Template } from '../model';
import { matches, textOf } from '../read/selectors';
import { DecidingField } from '../report';
import { fieldOf } from '../words';

export type Domain = 'node' | 'zone';

/** A pod may only be placed in a domain with fewer than `most` pods of the counted pools. */
export interface Limit {
  readonly over: Domain;
  readonly most: number;
  readonly counted: Set<Template>;
  readonly field: DecidingField;
}

export interface PoolRules {
  readonly zones: readonly string[];
  /** The only node that the pods may use. */
  readonly node?: string;
  readonly limits: Limit[];
}

export interface Rules {
  readonly zones: readonly string[];
  readonly of: ReadonlyMap<Pool, PoolRules>;
}

/** Returns all templates in the namespace that a selector matches, also those of other systems. */
export type Select = (selector: unknown) => readonly Template[];

export const USUAL_ZONES = 3;
const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const HOSTNAME = 'kubernetes.io/hostname';

export function isZoneKey(key: unknown): boolean {
  return typeof key === 'string' && /zone$/i.test(key);
}

/** Returns the rules. Zones that the manifests don't name get the names in `wanted`, or numbers. */
export function rulesOf(pools: readonly Pool[], select: Select, wanted: readonly string[] = []): Rules {
  const pinned = new Map(pools.map((pool) => [pool, valuesOf(pool.scheduling.spec, isZoneKey)]));
  const zones = [...new Set([...pinned.values()].flatMap((names) => names ?? []))].sort();
  const needed = Math.max(0, ...pools.filter((pool) => pinned.get(pool) === undefined).map(zonesNeeded));
  const numbered = Array.from({ length: needed }, (_, i) => `zone-${i + 1}`);
  const usable = wanted.filter((name) => !numbered.includes(name));
  for (const name of [...usable, ...numbered.filter((one) => wanted.includes(one)), ...numbered]) {
    if (zones.length < needed && !zones.includes(name)) zones.push(name);
  }
  zones.sort();
  const of = new Map(
    pools.map((pool): [Pool, PoolRules] => {
      const permitted = pinned.get(pool) ?? zones;
      const nodes =
        typeof pool.scheduling.spec.nodeName === 'string'
          ? [pool.scheduling.spec.nodeName]
          : valuesOf(pool.scheduling.spec, (key) => key === HOSTNAME);
      return [
        pool,
        {
          zones: permitted,
          node: nodes?.length === 1 ? nodes[0] : undefined,
          limits: spreadLimits(pool, permitted.length, select),
        },
      ];
    }),
  );
  for (const over of ['node', 'zone'] as const) addAntiAffinity(over, of);
  return { zones, of };
}

/** The cluster is assumed to have enough zones for pods that exclude each other. */
function zonesNeeded(pool: Pool): number {
  const apart = antiAffinityOf(pool).filter(
    (term) => domainOf(term) === 'zone' && matches(selectorOf(term, pool), pool.labels),
  );
  return Math.max(USUAL_ZONES, apart.length > 0 ? pool.replicas : 0);
}

/** Returns the values that a node selector and a required node affinity permit for a label, or undefined if they permit all. */
export function valuesOf(spec: Fields, isKey: (key: unknown) => boolean): string[] | undefined {
  const selected = Object.entries(mapOf(spec.nodeSelector)).find(([key]) => isKey(key));
  if (selected) return [textOf(selected[1]) ?? ''];
  const terms = mapsOf(at(spec, 'affinity', 'nodeAffinity', REQUIRED, 'nodeSelectorTerms')).map((term) =>
    mapsOf(term.matchExpressions).find(
      ({ key, operator, values }) => isKey(key) && operator === 'In' && Array.isArray(values) && values.length > 0,
    ),
  );
  return terms.length === 0 || terms.includes(undefined)
    ? undefined
    : [...new Set<string>(terms.flatMap((term) => term?.values.map((value: unknown) => textOf(value) ?? '')))];
}

function antiAffinityOf(pool: Pool): Fields[] {
  return mapsOf(at(pool.scheduling.spec, 'affinity', 'podAntiAffinity', REQUIRED));
}

/** Pods in different regions are in different zones, and pods in different domains of any other kind are on different nodes. */
function domainOf({ topologyKey }: Fields): Domain {
  return isZoneKey(topologyKey) || textOf(topologyKey)?.endsWith('/region') ? 'zone' : 'node';
}

function selectorOf({ labelSelector, matchLabelKeys }: Fields, { labels }: Pool): Fields | undefined {
  if (!isMap(labelSelector)) return undefined;
  const own = Object.entries(labels).filter(([key]) => Array.isArray(matchLabelKeys) && matchLabelKeys.includes(key));
  return { ...labelSelector, matchLabels: { ...mapOf(labelSelector.matchLabels), ...Object.fromEntries(own) } };
}

/** Anti-affinity binds in both directions. */
function addAntiAffinity(over: Domain, rules: ReadonlyMap<Pool, PoolRules>): void {
  const limits = new Map<Pool, Limit>();
  const exclude = (pool: Pool, other: Pool, field: DecidingField) => {
    limits.set(pool, limits.get(pool) ?? { over, most: 1, counted: new Set(), field });
    limits.get(pool)?.counted.add(other);
  };
  for (const pool of rules.keys()) {
    const namespace = at(pool.source, 'metadata', 'namespace');
    for (const term of antiAffinityOf(pool).filter((one) => domainOf(one) === over)) {
      const listed: unknown[] = Array.isArray(term.namespaces) ? term.namespaces : [];
      const elsewhere = namespace !== undefined && listed.length > 0 && !listed.includes(namespace);
      if (elsewhere && term.namespaceSelector === undefined) continue;
      const [selector, field] = [
        selectorOf(term, pool),
        fieldOf(
          pool.source,
          `${pool.scheduling.path}.affinity`,
          `required anti-affinity by ${textOf(term.topologyKey)}`,
        ),
      ];
      for (const other of [...rules.keys()].filter(({ labels }) => matches(selector, labels))) {
        exclude(pool, other, field);
        exclude(other, pool, field);
      }
    }
  }
  for (const [pool, limit] of limits) rules.get(pool)?.limits.push(limit);
}

function spreadLimits(pool: Pool, zones: number, select: Select): Limit[] {
  return mapsOf(pool.scheduling.spec.topologySpreadConstraints).flatMap((constraint): Limit[] => {
    const { topologyKey, whenUnsatisfiable = 'DoNotSchedule', minDomains } = constraint;
    const selector = selectorOf(constraint, pool);
    const skew = Number(textOf(constraint.maxSkew));
    if (whenUnsatisfiable !== 'DoNotSchedule' || !(skew >= 1) || !matches(selector, pool.labels)) return [];
    const counted = select(selector);
    const field = fieldOf(
      pool.source,
      `${pool.scheduling.path}.topologySpreadConstraints`,
      `maxSkew ${skew} by ${textOf(topologyKey)}`,
    );
    // The skew is measured from 0 if a node is empty, or if there are fewer zones than minDomains.
    if (topologyKey === HOSTNAME) return [{ over: 'node', most: skew, counted: new Set(counted), field }];
    if (!isZoneKey(topologyKey)) return [];
    const most = Number(textOf(minDomains)) > zones ? skew : Math.floor((sizeOf(counted) + (zones - 1) * skew) / zones);
    return [{ over: 'zone', most, counted: new Set(counted), field }];
  });
}
