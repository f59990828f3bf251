import type { Duration } from 'cdk8s';
import { nearestDurationCode, nearestWholeNumber, suggestValidSpelling } from './hint-code';
import { refuse } from '../guarantees/message';

const NAME_PART = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/;

/** Formats a value for messages. */
export function formatValue(value: unknown): string {
  if (value === undefined) return 'nothing';
  if (typeof value === 'string') return `'${value}'`;
  if (typeof value === 'number' || typeof value === 'bigint') return String(value);
  try {
    return JSON.stringify(value) ?? typeof value;
  } catch {
    // constructs and their parts refer to each other
    return `an instance of ${Object(value).constructor?.name ?? 'Object'}`;
  }
}

/**
 * Formats a prop for a program. Props can be nested, in a list, or in a call:
 * `memory: { metaspace: Size.mebibytes(256) }`, `addTopic('orders', { partitions: 12 })`.
 */
export function formatPropCode(what: string, value: string): string {
  const [, call, options] = /^(\w+\('[^']*')\)(?:\.(.+))?$/.exec(what) ?? [];
  if (call !== undefined) return `${call}, ${options === undefined ? value : `{ ${formatPropCode(options, value)} }`})`;
  return what.split('.').reduceRight((inner, step, index, { length }) => {
    const code = index === length - 1 ? inner : `{ ${inner} }`;
    const list = step.replace(/\[\d+\]$/, '');
    return list === step ? `${step}: ${code}` : `${list}: [${code}]`;
  }, value);
}

/**
 * Checks a whole number, such as a number of pods. `suggested` is the number for the hint if the given one is no
 * number.
 */
export function checkWholeNumber(path: string, what: string, value: number, min: number, suggested = min): number {
  if (!Number.isSafeInteger(value) || value < min) {
    const nearest = nearestWholeNumber(value, suggested, min);
    refuse({
      path,
      what,
      got: formatValue(value),
      expected: `a whole number of ${min} or more`,
      change: `write ${formatPropCode(what, String(nearest))}`,
    });
  }
  return value;
}

/** Checks a whole number with two limits, such as a port. The hint has `suggested` for a smaller one. */
export function checkInRange(
  path: string,
  what: string,
  value: number,
  min: number,
  max: number,
  suggested = min,
): number {
  if (Number.isInteger(value) && value >= min && value <= max) return value;
  const change = `write ${formatPropCode(what, String(nearestWholeNumber(value, suggested, min, max)))}`;
  return refuse({ path, what, got: formatValue(value), expected: `a whole number from ${min} to ${max}`, change });
}

/** Checks a duration, and returns its seconds. */
export function checkWholeSeconds(path: string, what: string, duration: Duration, example: string, min = 1): number {
  const seconds = duration.toSeconds({ integral: false });
  if (!Number.isInteger(seconds) || seconds < min) {
    const change = `write ${formatPropCode(what, nearestDurationCode(seconds, example, min))}`;
    refuse({ path, what, got: `${seconds} s`, expected: `whole seconds, ${min} or more`, change });
  }
  return seconds;
}

/** Checks a part of a name. */
export function checkNamePart(path: string, what: string, value: string, example: string): string {
  if (!NAME_PART.test(value)) {
    const expected = 'lower-case letters, digits and hyphens, with a letter or a digit at either end';
    refuse({
      path,
      what,
      got: formatValue(value),
      expected,
      change: `write ${what}: ${suggestValidSpelling(value, NAME_PART, example)}`,
    });
  }
  return value;
}
