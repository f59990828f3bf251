/*
 * Reads the YAML that most people and programs write, with js-yaml. It is several times faster than the package `yaml`,
 * which also finds positions. That package reads each document on which js-yaml and kubectl could differ: one with
 * anchors, types, keys that are no texts, unusual characters or mistakes.
 */

import type * as JsYaml from 'js-yaml';
import { parsePlainScalar } from './plain-value';
import { matchAt } from '../lookups';

/** Characters that end a line for some readers, that YAML forbids, or that are byte order marks. */
const UNUSUAL_CHARACTER = /[\0-\x08\x0b-\x1f\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]/;
/** A directive, the end of a document, or a tab that may be meant as indentation. */
const UNUSUAL_LINE = /^(%|\.\.\.|\t| +\t[ \t]*(#|$))/m;
/** js-yaml takes indented dashes before the content for the start of a document. */
const INDENTED_START = /^( *(#.*)?\n)* +---/;
/** js-yaml accepts a key that follows a value on its line, as in `- "a" b: c`. */
const KEY_AFTER_VALUE = /(?<=["'\]}][ \t]*)/y;
/** The longest key that YAML allows has 1,024 characters. */
const MAX_KEY_LENGTH = 1000;
/** The numbers of js-yaml for single and double quotes. */
const QUOTED_STYLES: readonly JsYaml.ScalarStyle[] = [2, 3];

let load: ((text: string) => unknown[]) | undefined;

/** Returns the value of a document with line feeds at the ends of its lines, or undefined if it is not common YAML. */
export function tryParseCommonYaml(text: string): { readonly value: unknown } | undefined {
  if ([UNUSUAL_CHARACTER, UNUSUAL_LINE, INDENTED_START].some((pattern) => pattern.test(text))) return undefined;
  load ??= createLoader();
  try {
    const [value = null, ...others] = load(text);
    return typeof value === 'object' && others.length === 0 ? { value } : undefined;
  } catch {
    return undefined;
  }
}

function createLoader(): (text: string) => unknown[] {
  // eslint-disable-next-line @typescript-eslint/no-require-imports -- most programs read no YAML
  const yaml: typeof JsYaml = require('js-yaml');
  const schema = yaml.FAILSAFE_SCHEMA.withTags(
    yaml.defineScalarTag('plain', { implicit: true, resolve: commonScalar, identify: () => false }),
    { ...yaml.mapTag, addPair: (map, key, value) => yaml.mapTag.addPair(map, commonKey(key), value) },
  );
  return (source) => {
    const events = yaml.parseEvents(source, {});
    return events.some((event) => isUnusual(event, source))
      ? giveUp()
      : yaml.constructFromEvents(events, { source, schema });
  };
}

function isUnusual(event: JsYaml.Event, source: string): boolean {
  if ('valueStart' in event && followsValue(event, source)) return true;
  return ('anchorStart' in event && event.anchorStart >= 0) || ('tagStart' in event && event.tagStart >= 0);
}

function followsValue({ valueStart, style }: JsYaml.ScalarEvent, source: string): boolean {
  const start = QUOTED_STYLES.includes(style) ? valueStart - 1 : valueStart;
  return start > 0 && matchAt(KEY_AFTER_VALUE, source, start) !== null;
}

function commonScalar(text: string): unknown {
  const value = parsePlainScalar(text);
  // JSON has no `.inf`
  return text[0] === ':' || (typeof value === 'number' && !Number.isFinite(value)) ? giveUp() : value;
}

function commonKey(key: unknown): string {
  return typeof key === 'string' && key !== '<<' && key.length < MAX_KEY_LENGTH ? key : giveUp();
}

function giveUp(): never {
  throw new Error('not common YAML');
}
