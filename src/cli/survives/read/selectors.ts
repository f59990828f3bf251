import { KubeObject, nameOf } from '../../../core/manifests/kube-object';
import { indexed } from '../../../core/manifests/once';
import { at, isMap, mapOf, mapsOf } from '../../../core/manifests/value';
import { selects } from '../../../render/builtin/read-back';
import { Template } from '../model';

/** Returns the labels with all values as text. */
export function labelsOf(...maps: unknown[]): Record<string, string> {
  return Object.fromEntries(
    maps.flatMap((map) => Object.entries(mapOf(map))).map(([key, value]) => [key, textOf(value) ?? '']),
  );
}

/** Returns a scalar as text. */
export function textOf(value: unknown): string | undefined {
  return value === undefined || typeof value === 'object' ? undefined : String(value);
}

/** Whether a label selector from any manifest matches. A missing selector matches nothing. */
export function matches(selector: unknown, labels: Record<string, string>): boolean {
  if (!isMap(selector)) return false;
  const matchExpressions = mapsOf(selector.matchExpressions).map((term) => ({
    ...term,
    values: Array.isArray(term.values) ? term.values.map(textOf) : [],
  }));
  return selects({ matchLabels: labelsOf(selector.matchLabels), matchExpressions }, labels);
}

/** Returns the templates that a selector matches in a namespace. */
export type SelectIn = (namespace: string | undefined, selector: unknown) => Template[];

/** Only the templates with the selector's rarest label are tested. */
export function selectorIndex(templates: readonly Template[]): SelectIn {
  const labelKeys = (labels: unknown) => ['', ...Object.entries(labelsOf(labels)).map((label) => label.join('='))];
  const index = indexed(templates, ({ source, labels }) => labelKeys(labels).flatMap((key) => keysOf(source, key)));
  const sizeOf = (lists: Template[][]) => lists.reduce((sum, { length }) => sum + length, 0);
  return (namespace, selector) =>
    labelKeys(at(selector, 'matchLabels'))
      .map((key) => inNamespace(index, key, namespace))
      .reduce((fewest, others) => (sizeOf(others) < sizeOf(fewest) ? others : fewest))
      .flat()
      .filter(({ labels }) => matches(selector, labels));
}

/** Returns the keys under which `near` finds an object in an index. Many namespaces may have objects with the same name or labels. */
export function keysOf(object: KubeObject, key: string): string[] {
  return [key, `${key}\n${nameOf(object).namespace ?? ''}`];
}

/** Returns the items with a key that share the namespace of an object: first those in it, then those without one. */
export function near<Item>(index: ReadonlyMap<string, Item[]>, key: string, beside: KubeObject): Item[][] {
  return inNamespace(index, key, nameOf(beside).namespace);
}

function inNamespace<Item>(index: ReadonlyMap<string, Item[]>, key: string, namespace: string | undefined): Item[][] {
  return (namespace === undefined ? [key] : [`${key}\n${namespace}`, `${key}\n`]).map((one) => index.get(one) ?? []);
}

/** An object without a namespace gets the one in which it is applied, which is assumed to be that of the others. */
export function sharesNamespace(one: string | undefined, other: string | undefined): boolean {
  return one === undefined || other === undefined || one === other;
}
