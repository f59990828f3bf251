import { parseDurationMillis, parseSizeBytes } from './hint-code';
import { refuse } from '../guarantees/message';

/* The valid values of settings that Java programs define with the class ConfigDef, as recorded from their releases. */

export interface ValueType {
  /** The valid values, in words. */
  readonly expected: string;
  accepts(value: string): boolean;
}

const TEXT: ValueType = { expected: 'text', accepts: () => true };
const BOOLEAN: ValueType = { expected: 'true or false', accepts: (value) => /^(true|false)$/i.test(value) };

function integerType(bits: number, min?: number, max?: number): ValueType {
  const [from, to] = [min ?? -(2n ** BigInt(bits - 1)), max ?? 2n ** BigInt(bits - 1) - 1n];
  const hasOnlyMinimum = min !== undefined && max === undefined;
  const range = hasOnlyMinimum ? `of ${from} or more, up to ${to}` : `from ${from} to ${to}`;
  return {
    expected: `a whole number ${range}`,
    accepts: (value) => /^[+-]?\d+$/.test(value) && BigInt(value) >= from && BigInt(value) <= to,
  };
}

function doubleType(min = -Infinity, max = Infinity): ValueType {
  const range = min === -Infinity ? '' : ` from ${min} to ${max}`;
  return {
    expected: `a number${range}`,
    accepts: (value) =>
      /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(value) && Number(value) >= min && Number(value) <= max,
  };
}

const oneOf = (...choices: string[]): ValueType => ({
  expected: `one of ${choices.join(', ')}`,
  accepts: (value) => choices.includes(value),
});
const someOf = (...choices: string[]): ValueType => ({
  expected: `some of ${choices.join(', ')}, separated by commas`,
  accepts: (value) => value === '' || value.split(',').every((each) => choices.includes(each.trim())),
});

const BITS: Readonly<Record<string, number>> = { SHORT: 16, INT: 32, LONG: 64 };

/** Parses a line of the definitions, such as `compression.lz4.level INT [1,...,17]`. */
function parseValueType(line: string): ValueType {
  const [, type, bounds = ''] = line.split(' ');
  const [min, max] = (/^\[(-?[\d.]+),\.\.\.(?:,([\d.]+))?\]$/.exec(bounds) ?? [])
    .slice(1)
    .map((end) => (end === undefined ? undefined : Number(end)));
  const choices = min === undefined && bounds !== '' ? bounds.slice(1, -1).split(',') : undefined;
  if (type in BITS) return integerType(BITS[type], min, max);
  if (type === 'DOUBLE') return doubleType(min, max);
  if (type === 'BOOLEAN') return BOOLEAN;
  if (choices === undefined) return TEXT;
  return type === 'LIST' ? someOf(...choices) : oneOf(...choices);
}

/**
 * Maps the name of each setting to a function that parses its definition. Parsing is deferred, because a program uses
 * few of the settings.
 */
export function indexValueTypes(definitions: readonly string[]): ReadonlyMap<string, () => ValueType> {
  return new Map(definitions.map((line) => [line.slice(0, line.indexOf(' ')), () => parseValueType(line)]));
}

/**
 * Returns the fix for an invalid value. Kafka reads no units, so a value such as `7d` or `1Gi` is converted to a
 * number.
 */
export function valueHint(key: string, value: string): string {
  const millis = key.endsWith('.ms') ? parseDurationMillis(value) : undefined;
  const amount = key.endsWith('.bytes') ? parseSizeBytes(value) : millis;
  return amount === undefined ? 'use such a value' : `write '${key}': '${amount}'`;
}

/** Refuses a value that its setting's definition rejects. A value with `${` is only known when the program starts. */
export function checkDefinedValue(path: string, key: string, value: string, type?: ValueType): void {
  if (type === undefined || value.includes('${') || type.accepts(value.trim())) return;
  refuse({
    path,
    what: `config['${key}']`,
    problem: `the program doesn't start with '${value}', because the value must be ${type.expected}`,
    change: `${valueHint(key, value)}, or remove '${key}' to use the default`,
  });
}
