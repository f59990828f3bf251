/*
 * Merges the values of a chart like Helm: maps key by key, and everything else as a whole.
 */

import { readYaml } from '../../../core/manifests/read/yaml';
import { at, Fields, isMap, asMap } from '../../../core/manifests/value';

/** Limits the index in a path such as `a[100]`, and so the length of the list that it creates. */
const MAX_LIST_INDEX = 1000;

export function mergeHelmValues(...layers: Fields[]): Fields {
  const merged = new Map<string, unknown>();
  for (const [key, value] of layers.flatMap((layer) => Object.entries(layer))) {
    const earlier = merged.get(key);
    merged.set(key, isMap(earlier) && isMap(value) ? mergeHelmValues(earlier, value) : value);
  }
  return Object.fromEntries(merged);
}

/** Parses a values file, and merges its documents. Returns undefined for a text that is no YAML. */
export function parseHelmValues(text: string): Fields | undefined {
  const documents = readYaml(text);
  return documents.some(({ error }) => error)
    ? undefined
    : mergeHelmValues(...documents.map(({ value }) => asMap(value)));
}

/** Returns the values after `--set a.b[0].c=text`. */
export function withHelmValue(values: Fields, path: string, text: string, isString: boolean = false): Fields {
  const steps = [...path.matchAll(/\[(\d+)\]|((?:\\.|[^.[\\])+)/g)].map(([, index, key]) =>
    index === undefined ? key.replace(/\\(.)/g, '$1') : Math.min(Number(index), MAX_LIST_INDEX),
  );
  return asMap(withValueAtPath(values, steps, isString ? text : parseSetValue(text)));
}

function withValueAtPath(parent: unknown, [step, ...rest]: readonly (string | number)[], value: unknown): unknown {
  if (step === undefined) return value;
  if (typeof step === 'string') return { ...asMap(parent), [step]: withValueAtPath(at(parent, step), rest, value) };
  const items = Array.isArray(parent) ? [...parent] : [];
  items[step] = withValueAtPath(items[step], rest, value);
  return items;
}

function parseSetValue(text: string): unknown {
  if (/^\{.*\}$/.test(text)) return text.slice(1, -1).split(',').map(parseSetValue);
  return /^(true|false|null|0|-?[1-9]\d{0,14})$/i.test(text) ? JSON.parse(text.toLowerCase()) : text;
}
