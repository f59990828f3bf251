import { Fields, isDeepEqual } from '../../../core/manifests/value';

const UPPER_BOUNDS = ['maximum', 'maxItems', 'maxLength', 'maxProperties'];
const LOWER_BOUNDS = ['minimum', 'minItems', 'minLength', 'minProperties'];
const EXCLUSIVE_BOUNDS = { exclusiveMaximum: 'maximum', exclusiveMinimum: 'minimum' };

/** Formats of numbers that accept all values that the API server can store in the field. */
const WIDE_FORMATS = ['int64', 'float', 'double'];

/**
 * Conditions over several fields. Only new ones are reported, because no general comparison of two conditions exists.
 */
const CONDITIONS = ['allOf', 'anyOf', 'oneOf', 'not'];
const VALIDATION_RULES = 'x-kubernetes-validations';

/** The keywords of a schema with which it accepts fewer values than another one of the same type. */
export function tightenedKeywords(previous: Fields, next: Fields): string[] {
  const isTighter = (key: string, compare: (a: number, b: number) => boolean) =>
    typeof next[key] === 'number' && (typeof previous[key] !== 'number' || compare(next[key], previous[key]));
  return [
    ...UPPER_BOUNDS.filter((key) => isTighter(key, (a, b) => a < b)),
    ...LOWER_BOUNDS.filter((key) => isTighter(key, (a, b) => a > b)),
    ...Object.entries(EXCLUSIVE_BOUNDS)
      .filter(([key, limit]) => next[key] === true && previous[key] !== true && next[limit] === previous[limit])
      .map(([key]) => key),
    ...(isTighter('multipleOf', (a, b) => b % a !== 0) ? ['multipleOf'] : []),
    ...(hasFewerChoices(previous, next) ? ['enum'] : []),
    // a pattern applies only to text, which an integer field could not contain
    ...(next.pattern !== undefined && next.pattern !== previous.pattern && previous.type !== 'integer'
      ? ['pattern']
      : []),
    ...(next.format !== undefined && next.format !== previous.format && !WIDE_FORMATS.includes(next.format)
      ? ['format']
      : []),
    // a field that accepts a number or text also lists both types in anyOf
    ...(previous.type === next.type
      ? CONDITIONS.filter((key) => previous[key] === undefined && next[key] !== undefined)
      : []),
    ...(hasNewRule(previous, next) ? [VALIDATION_RULES] : []),
  ];
}

function hasFewerChoices(previous: Fields, next: Fields): boolean {
  if (!Array.isArray(next.enum)) return false;
  return (
    !Array.isArray(previous.enum) ||
    previous.enum.some((value) => !next.enum.some((other: unknown) => isDeepEqual(other, value)))
  );
}

/**
 * Whether an added validation rule can refuse a stored value: it does not use `oldSelf`, and reads only fields that
 * existed before.
 */
function hasNewRule(previous: Fields, next: Fields): boolean {
  const [before, after] = [previous, next].map((schema) =>
    (Array.isArray(schema[VALIDATION_RULES]) ? schema[VALIDATION_RULES] : []).map((one) => String(one?.rule)),
  );
  const existedBefore = (name: string) => previous.properties === undefined || Object.hasOwn(previous.properties, name);
  // if the number of rules is the same, an existing rule was only written differently
  return (
    after.length > before.length &&
    after.some(
      (rule) =>
        !before.includes(rule) &&
        !rule.includes('oldSelf') &&
        [...rule.matchAll(/\bself\.(\w+)/g)].every(([, name]) => existedBefore(name)),
    )
  );
}
