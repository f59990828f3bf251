/*
 * Fills the template of an ApplicationSet. Go templates are supported as far as they use fields, `index` and pipes of
 * text functions.
 * Source: Argo CD 3.2, applicationset/utils/utils.go
 */

import { posix } from 'path';
import { at, Fields, isMap } from '../../../core/manifests/value';

/** A template or a generator that only Argo CD can evaluate. */
export class NotEvaluableError extends Error {}

const FUNCTIONS: Record<string, (...values: any[]) => unknown> = {
  base: (path) => posix.basename(String(path)),
  default: (fallback, value) => value || fallback,
  dir: (path) => posix.dirname(String(path)),
  index: (value, ...keys) => keys.reduce((part, key) => (Array.isArray(part) ? part[key] : at(part, key)), value),
  lower: (text) => String(text).toLowerCase(),
  normalize: (text) => normalizedName(String(text)),
  quote: (text) => `"${text}"`,
  replace: (from, to, text) => String(text).replaceAll(String(from), () => String(to)),
  trimPrefix: (prefix, text) => (String(text).startsWith(prefix) ? String(text).slice(prefix.length) : text),
  trimSuffix: (suffix, text) =>
    suffix && String(text).endsWith(suffix) ? String(text).slice(0, -suffix.length) : text,
  upper: (text) => String(text).toUpperCase(),
};

export function normalizedName(name: string): string {
  return name
    .toLowerCase()
    .replace(/[^-a-z0-9.]/g, '-')
    .replace(/^[-.]+|[-.]+$/g, '');
}

/** Returns a copy of a value in which a function has replaced each text, also the keys. */
export function mapStrings(value: unknown, replace: (text: string) => unknown): any {
  if (typeof value === 'string') return replace(value);
  if (Array.isArray(value)) return value.map((item) => mapStrings(item, replace));
  if (!isMap(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, part]) => [replace(key), mapStrings(part, replace)]));
}

export function fillTemplate(template: unknown, parameters: Fields, isGoTemplate: boolean): any {
  if (isGoTemplate) {
    return mapStrings(template, (text) =>
      text.replace(/(?:\s*\{\{- |\{\{)(.*?)(?: -\}\}\s*|\}\})/gs, (_, action) => evaluateAction(action, parameters)),
    );
  }
  const flat = new Map(flattenParameters(parameters));
  return mapStrings(template, (text) => text.replace(/\{\{(.*?)\}\}/g, (tag, name) => flat.get(name.trim()) ?? tag));
}

function flattenParameters(value: unknown, path: string = ''): [string, string][] {
  if (typeof value !== 'object' || value === null) return [[path, String(value)]];
  return Object.entries(value).flatMap(([key, part]) => flattenParameters(part, path === '' ? key : `${path}.${key}`));
}

function evaluateAction(action: string, parameters: Fields): string {
  const commands: string[][] = [[]];
  for (const word of action.match(/"[^"]*"|\||[^\s|]+/g) ?? []) {
    if (word === '|') commands.push([]);
    else commands[commands.length - 1].push(word);
  }
  let piped: unknown[] = [];
  for (const [first = '', ...rest] of commands) {
    if (Object.hasOwn(FUNCTIONS, first)) {
      piped = [FUNCTIONS[first](...rest.map((word) => evaluateOperand(word, parameters)), ...piped)];
    } else if (rest.length + piped.length === 0) {
      piped = [evaluateOperand(first, parameters)];
    } else {
      throw new NotEvaluableError();
    }
  }
  if (piped[0] === undefined || typeof piped[0] === 'object') throw new NotEvaluableError();
  return String(piped[0]);
}

function evaluateOperand(word: string, parameters: Fields): unknown {
  if (/^"[^\\]*"$/.test(word)) return word.slice(1, -1);
  if (/^\d+$/.test(word)) return Number(word);
  if (/^\.[\w.]*$/.test(word)) return at(parameters, ...word.split('.').filter(Boolean));
  throw new NotEvaluableError();
}
