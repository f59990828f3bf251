import type { Duration } from 'cdk8s';
import { exampleWith, nearestDuration, nearestWhole, respelled } from './typed-values';
import { refuse } from '../guarantees/message';

const WORD = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/;

/** Formats a value for messages. */
export function shown(value: unknown): string {
  if (value === undefined) return 'nothing';
  if (typeof value === 'string') return `'${value}'`;
  if (typeof value === 'number' || typeof value === 'bigint') return String(value);
  try {
    return JSON.stringify(value) ?? typeof value;
  } catch {
    return `an instance of ${Object(value).constructor?.name ?? 'Object'}`; // constructs and their parts refer to each other
  }
}

/**
 * Checks the type of a value in programs without type checks. It looks for a member instead of the class, because two
 * copies of a library have different classes. `example` is code, or returns it for the user's value.
 */
export function required<T extends object>(
  path: string,
  what: string,
  value: T,
  member: keyof T,
  example: string | ((typed: unknown) => string),
): T {
  if (typeof value !== 'object' || value === null || !(member in value)) {
    const code = typeof example === 'string' ? exampleWith(example, value) : example(value);
    refuse({
      path,
      what,
      got: shown(value),
      expected: `a value such as ${code}`,
      change: `write ${written(what, code)}`,
    });
  }
  return value;
}

/** Formats the text of a setting for a program. Numbers need quotes. */
export function writtenText(value: unknown): string {
  return typeof value === 'number' || typeof value === 'boolean' ? `'${value}'` : "'...'";
}

/**
 * Formats a prop for a program. Props can be nested, in a list, or in a call: `memory: { metaspace: Size.mebibytes(256) }`,
 * `addTopic('orders', { partitions: 12 })`.
 */
export function written(what: string, value: string): string {
  const [, call, options] = /^(\w+\('[^']*')\)(?:\.(.+))?$/.exec(what) ?? [];
  if (call !== undefined) return `${call}, ${options === undefined ? value : `{ ${written(options, value)} }`})`;
  const [, list] = /^(\w+)\[\d+\]$/.exec(what) ?? [];
  if (list !== undefined) return `${list}: [${value}]`;
  return what
    .split('.')
    .reduceRight(
      (inner, name, at, { length }) => (at === length - 1 ? `${name}: ${inner}` : `${name}: { ${inner} }`),
      value,
    );
}

/** Checks a whole number, such as a number of pods. `usual`: the number to suggest if the given one is no number. */
export function wholeNumber(path: string, what: string, got: number, least: number, usual = least): number {
  if (!Number.isSafeInteger(got) || got < least) {
    const nearest = nearestWhole(got, usual, least);
    refuse({
      path,
      what,
      got: shown(got),
      expected: `a whole number of ${least} or more`,
      change: `write ${written(what, String(nearest))}`,
    });
  }
  return got;
}

/** Checks a duration, and returns its seconds. */
export function wholeSeconds(path: string, what: string, duration: Duration, example: string): number {
  const got = required(path, what, duration, 'toSeconds', example).toSeconds({ integral: false });
  if (!Number.isInteger(got) || got < 1) {
    const change = `write ${written(what, nearestDuration(got, example))}`;
    refuse({ path, what, got: `${got} s`, expected: 'whole seconds, 1 or more', change });
  }
  return got;
}

/** Checks a part of a name. */
export function word(path: string, what: string, got: string, example: string): string {
  if (typeof got !== 'string' || !WORD.test(got)) {
    const expected = 'lower-case letters, digits and hyphens, with a letter or a digit at either end';
    refuse({ path, what, got: shown(got), expected, change: `write ${what}: ${respelled(got, WORD, example)}` });
  }
  return got;
}

/** Returns the value of a prop that also has a deprecated name. @throws if both are set */
export function renamed<Props, Name extends keyof Props & string>(
  path: string,
  props: Props,
  name: Name,
  former: Name,
): Props[Name] {
  if (props[name] !== undefined && props[former] !== undefined) {
    refuse({
      path,
      what: former,
      problem: `it is the deprecated name of ${name}, which is set too`,
      change: `remove ${former}`,
    });
  }
  return props[name] ?? props[former];
}
