import { Fields, same } from '../../../core/manifests/value';

const MOST = ['maximum', 'maxItems', 'maxLength', 'maxProperties'];
const LEAST = ['minimum', 'minItems', 'minLength', 'minProperties'];
const EXCLUSIVE = { exclusiveMaximum: 'maximum', exclusiveMinimum: 'minimum' };

/** Formats of numbers that accept all values that the API server can store in the field. */
const WIDE_FORMATS = ['int64', 'float', 'double'];

/** Conditions over several fields. Only new ones are reported, because no general comparison of two conditions exists. */
const CONDITIONS = ['allOf', 'anyOf', 'oneOf', 'not'];
const RULES = 'x-kubernetes-validations';

/** The keywords of a schema with which it accepts fewer values than another one of the same type. */
export function limits(was: Fields, is: Fields): string[] {
  const isTighter = (key: string, compare: (a: number, b: number) => boolean) =>
    typeof is[key] === 'number' && (typeof was[key] !== 'number' || compare(is[key], was[key]));
  return [
    ...MOST.filter((key) => isTighter(key, (a, b) => a < b)),
    ...LEAST.filter((key) => isTighter(key, (a, b) => a > b)),
    ...Object.entries(EXCLUSIVE)
      .filter(([key, limit]) => is[key] === true && was[key] !== true && is[limit] === was[limit])
      .map(([key]) => key),
    ...(isTighter('multipleOf', (a, b) => b % a !== 0) ? ['multipleOf'] : []),
    ...(hasFewerChoices(was, is) ? ['enum'] : []),
    // a pattern applies only to text, which an integer field could not contain
    ...(is.pattern !== undefined && is.pattern !== was.pattern && was.type !== 'integer' ? ['pattern'] : []),
    ...(is.format !== undefined && is.format !== was.format && !WIDE_FORMATS.includes(is.format) ? ['format'] : []),
    // a field that accepts a number or text also lists both types in anyOf
    ...(was.type === is.type ? CONDITIONS.filter((key) => was[key] === undefined && is[key] !== undefined) : []),
    ...(hasNewRule(was, is) ? [RULES] : []),
  ];
}

function hasFewerChoices(was: Fields, is: Fields): boolean {
  if (!Array.isArray(is.enum)) return false;
  return !Array.isArray(was.enum) || was.enum.some((value) => !is.enum.some((other: unknown) => same(other, value)));
}

/** Whether an additional rule can refuse a stored value: it compares no change, and reads only fields that were there before. */
function hasNewRule(was: Fields, is: Fields): boolean {
  const [before, after] = [was, is].map((schema) =>
    (Array.isArray(schema[RULES]) ? schema[RULES] : []).map((one) => String(one?.rule)),
  );
  const isKnown = (name: string) => was.properties === undefined || Object.hasOwn(was.properties, name);
  // if the number of rules is the same, an existing rule was only written differently
  return (
    after.length > before.length &&
    after.some(
      (rule) =>
        !before.includes(rule) &&
        !rule.includes('oldSelf') &&
        [...rule.matchAll(/\bself\.(\w+)/g)].every(([, name]) => isKnown(name)),
    )
  );
}
