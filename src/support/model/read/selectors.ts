import { KubeObject, objectNameOf } from '../../../core/manifests/kube-object';
import { groupByKeys } from '../../../core/manifests/lookups';
import { selectsLabels } from '../../../core/manifests/node-selection';
import { at, isMap, asMap, asMaps, scalarText } from '../../../core/manifests/value';
import { PodSet } from '../system';

/** Merges maps of labels, and converts all values to text. */
export function toLabels(...maps: unknown[]): Record<string, string> {
  return Object.fromEntries(
    maps.flatMap((map) => Object.entries(asMap(map))).map(([key, value]) => [key, scalarText(value) ?? '']),
  );
}

/** Whether a label selector from any manifest matches. A missing selector matches nothing. */
export function selectorMatches(selector: unknown, labels: Record<string, string>): boolean {
  if (!isMap(selector)) return false;
  const matchExpressions = asMaps(selector.matchExpressions).map((term) => ({
    ...term,
    values: Array.isArray(term.values) ? term.values.map(scalarText) : [],
  }));
  return selectsLabels({ matchLabels: toLabels(selector.matchLabels), matchExpressions }, labels);
}

/** Returns the pod sets that a selector matches in a namespace. */
export type SelectInNamespace = (namespace: string | undefined, selector: unknown) => PodSet[];

/**
 * Returns a function that finds the pod sets that a selector matches. It tests only those with the selector's rarest
 * label.
 */
export function selectorIndex(templates: readonly PodSet[]): SelectInNamespace {
  const labelKeys = (labels: unknown) => ['', ...Object.entries(toLabels(labels)).map((label) => label.join('='))];
  const index = groupByKeys(templates, ({ source, labels }) =>
    labelKeys(labels).flatMap((key) => namespacedIndexKeys(source, key)),
  );
  const totalLength = (lists: PodSet[][]) => lists.reduce((sum, { length }) => sum + length, 0);
  return (namespace, selector) =>
    [...labelKeys(at(selector, 'matchLabels')).map((key) => [key]), ...alternativeLabelsOf(selector)]
      .map((keys) => keys.flatMap((key) => lookUpInNamespace(index, key, namespace)))
      .reduce((fewest, others) => (totalLength(others) < totalLength(fewest) ? others : fewest))
      .flat()
      .filter(({ labels }) => selectorMatches(selector, labels));
}

/** Returns the labels of each `In` of a selector, as `key=value`. */
function alternativeLabelsOf(selector: unknown): string[][] {
  return asMaps(at(selector, 'matchExpressions'))
    .filter(({ operator, values }) => operator === 'In' && Array.isArray(values))
    .map(({ key, values }) => [...new Set<string>(values.map((value: unknown) => `${key}=${scalarText(value)}`))]);
}

/**
 * Returns the keys under which `lookUpInNamespaceOf` finds an object in an index. Many namespaces may have objects with
 * the same name or labels.
 */
export function namespacedIndexKeys(object: KubeObject, key: string): string[] {
  return [key, `${key}\n${objectNameOf(object).namespace ?? ''}`];
}

/** Returns the items with a key that share the namespace of an object: first those in it, then those without one. */
export function lookUpInNamespaceOf<Item>(
  index: ReadonlyMap<string, Item[]>,
  key: string,
  referrer: KubeObject,
): Item[][] {
  return lookUpInNamespace(index, key, objectNameOf(referrer).namespace);
}

function lookUpInNamespace<Item>(
  index: ReadonlyMap<string, Item[]>,
  key: string,
  namespace: string | undefined,
): Item[][] {
  return (namespace === undefined ? [key] : [`${key}\n${namespace}`, `${key}\n`]).map((one) => index.get(one) ?? []);
}

/**
 * Whether two namespaces count as equal. An object without a namespace gets the one in which it is applied, which is
 * assumed to be that of the others.
 */
export function sharesNamespace(one: string | undefined, other: string | undefined): boolean {
  return one === undefined || other === undefined || one === other;
}

export function isZoneKey(key: unknown): boolean {
  return typeof key === 'string' && /zone$/i.test(key);
}
