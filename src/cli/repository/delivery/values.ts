/*
 * Reads the values of a chart, and merges them like Helm: maps key by key, and everything else as a whole.
 */

import { readFileSync } from 'fs';
import { formatObjectName, KubeObject, objectNameOf } from '../../../core/manifests/kube-object';
import { findEncryptionTool } from '../../../core/manifests/read/encoding';
import { UsageError } from '../../../core/manifests/read/usage-error';
import { readYaml } from '../../../core/manifests/read/yaml';
import { at, Fields, isMap, asMap } from '../../../core/manifests/value';
import { readTextFile } from '../file-cache';
import { originsOf } from '../source-locations';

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

/** The values of one text or file. Neither field is set if it is encrypted. */
export interface ParsedValues {
  readonly values?: Fields;
  /** The reason why Helm refuses it. */
  readonly error?: UsageError;
}

export function readValuesFile(file: string): ParsedValues {
  const text = readTextFile(file);
  const parsed = parseHelmValues(text, (line) => `${file}:${line}`);
  return parsed.error && findEncryptionTool(readFileSync(file)) ? {} : parsed;
}

/** Reads the values in a field of an object: a map, or a text with YAML. */
export function readValuesField(object: KubeObject, field: string, value: unknown, type: 'map' | 'text'): ParsedValues {
  const placeOf = (line?: number) => {
    const [origin] = originsOf(object);
    const inText = line === undefined ? field : `line ${line} of ${field}`;
    return `${origin ? `${origin.file.name}:${origin.line}: ` : ''}${formatObjectName(objectNameOf(object))}, ${inText}`;
  };
  if (value === undefined || value === null) return { values: {} };
  if (type === 'text' && typeof value === 'string') return parseHelmValues(value, placeOf);
  if (type === 'map' && isMap(value)) return { values: value };
  return {
    error: valuesError(placeOf(), describeType(value), `a ${type}`, type === 'map' ? MAP_FIX : 'write | after its key'),
  };
}

const MAP_FIX = 'write key: value, with a space after the colon';

/** Parses the documents of a text, and merges them. */
function parseHelmValues(text: string, placeOf: (line: number) => string): ParsedValues {
  const documents = readYaml(text);
  for (const { value, line, error } of documents) {
    if (error) return { error: valuesError(placeOf(error.line), error.text, 'YAML', 'correct it') };
    if (value !== null && !isMap(value)) {
      return { error: valuesError(placeOf(line), describeType(value), 'a map', MAP_FIX) };
    }
  }
  return { values: mergeHelmValues(...documents.map(({ value }) => asMap(value))) };
}

function describeType(value: unknown): string {
  if (Array.isArray(value)) return 'a list';
  return isMap(value) ? 'a map' : 'a single value';
}

function valuesError(path: string, got: string, expected: string, change: string): UsageError {
  return new UsageError({ path, what: 'values', got, expected, change });
}

export function findValuesError(layers: readonly ParsedValues[]): UsageError | undefined {
  return layers.find(({ error }) => error)?.error;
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
