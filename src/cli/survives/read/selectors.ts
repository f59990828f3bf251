import { nameOf } from '../../../core/manifests/kube-object';
import { indexed } from '../../../core/manifests/once';
import { at, isMap, mapOf, mapsOf } from '../../../core/manifests/value';
import { selects } from '../../../render/builtin/read-back';
import { Template } from '../model';

/** Returns the labels with all values as text. */
export function labelsOf(...maps: unknown[]): Record<string, string> {
  return Object.fromEntries(maps.flatMap((map) => Object.entries(mapOf(map))).map(([key, value]) => [key, textOf(value) ?? '']));
}

/** Returns a scalar as text. */
export function textOf(value: unknown): string | undefined {
  return value === undefined || typeof value === 'object' ? undefined : String(value);
}

/** Whether a label selector from any manifest matches. A missing selector matches nothing. */
export function matches(selector: unknown, labels: Record<string, string>): boolean {
  if (!isMap(selector)) return false;
  const matchExpressions = mapsOf(selector.matchExpressions)
    .map((term) => ({ ...term, values: Array.isArray(term.values) ? term.values.map(textOf) : [] }));
  return selects({ matchLabels: labelsOf(selector.matchLabels), matchExpressions }, labels);
}

/** Returns the templates that a selector matches in a namespace. */
export type SelectIn = (namespace: string | undefined, selector: unknown) => Template[];

/** Only the templates with the selector's rarest label are tested. */
export function selectorIndex(templates: readonly Template[]): SelectIn {
  const keysOf = (labels: unknown) => ['', ...Object.entries(labelsOf(labels)).map((label) => label.join('='))];
  const index = indexed(templates, ({ labels }) => keysOf(labels));
  return (namespace, selector) => keysOf(at(selector, 'matchLabels'))
    .map((key) => index.get(key) ?? [])
    .reduce((fewest, others) => others.length < fewest.length ? others : fewest)
    .filter(({ source, labels }) => sharesNamespace(namespace, nameOf(source).namespace) && matches(selector, labels));
}

/** An object without a namespace gets the one in which it is applied, which is assumed to be that of the others. */
export function sharesNamespace(one: string | undefined, other: string | undefined): boolean {
  return one === undefined || other === undefined || one === other;
}
