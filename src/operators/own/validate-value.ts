import { isIPv4, isIPv6 } from 'net';
import { isRequired, Schema, SchemaShape } from './schema';
import { SchemaFormat } from './schema-options';
import { nearestWord } from '../../core/guarantees/nearest';
import { withoutUndefined } from '../../core/plan/absent';
import { isObjectLiteral } from '../../core/prop-check/code';
import { booleanCode } from '../../core/props/hint-code';
import { canonicalQuantity } from '../../render/builtin/quantity';

/** An error in a value, with its path. */
export interface ValueError {
  readonly path: string;
  readonly got: string;
  readonly expected: string;
  readonly change: string;
}

/** A value as the API server stores it, and the errors in it. */
interface ValidatedValue {
  /** The value with defaults, with quantities in canonical form, and without undefined fields. */
  readonly value: any;
  readonly errors: ValueError[];
}

/**
 * Validates a value like the API server: sets the defaults first, then checks the value against the schema. CEL rules
 * are not evaluated.
 */
export function validateValue(schema: Schema, input: any, path: string): ValidatedValue {
  const errors: ValueError[] = [];
  const value = normalizeValue(schema, input, path, errors);
  return { value, errors };
}

/** Returns the value as the API server stores it, and appends its mistakes to `errors`. */
function normalizeValue(schema: Schema, input: any, path: string, errors: ValueError[]): any {
  const { options, kind } = schema._shape;
  // null counts as a missing value if the field is not nullable:
  // https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#defaulting-and-nullable
  const value = input === undefined || (input === null && !options.nullable) ? (options.default ?? input) : input;
  if (value === null && options.nullable) return null;
  const reject = (expected: string, change: string) => {
    errors.push({ path, got: formatSchemaValue(value), expected, change });
    return value;
  };
  switch (kind) {
    case 'object':
      return isObjectLiteral(value)
        ? normalizeObject(schema, value, path, errors)
        : reject('an object', `write ${lastFieldName(path)}: { ... }`);
    case 'map':
      return isObjectLiteral(value)
        ? normalizeMap(schema, value, path, errors)
        : reject('a map', `write ${lastFieldName(path)}: { name: ... }`);
    case 'list':
    case 'set':
    case 'mapList':
      return Array.isArray(value)
        ? normalizeList(schema, value, path, errors)
        : reject('a list', `write ${lastFieldName(path)}: [ ... ]`);
    case 'boolean':
      return typeof value === 'boolean'
        ? value
        : reject('true or false', `write ${lastFieldName(path)}: ${booleanCode(value)}`);
    case 'integer':
    case 'number':
      if (
        typeof value !== 'number' ||
        !Number.isFinite(value) ||
        (kind === 'integer' && !Number.isSafeInteger(value))
      ) {
        return reject(
          kind === 'integer' ? 'a whole number' : 'a number',
          `write a number${typeof value === 'string' ? ' without quotes' : ''}`,
        );
      }
      addRangeErrors(schema._shape, value, path, errors);
      return value;
    case 'string':
      if (typeof value !== 'string') {
        return reject(
          'text',
          typeof value === 'number' || typeof value === 'boolean' ? `write '${value}'` : 'write text',
        );
      }
      addStringErrors(schema._shape, value, path, errors);
      return value;
    case 'intOrString':
      if (Number.isSafeInteger(value)) return value;
      if (typeof value !== 'string') return reject('a whole number or text', "write it like 2 or '25%'");
      addStringErrors(schema._shape, value, path, errors);
      return value;
    case 'quantity': {
      const canonical =
        typeof value === 'string' || Number.isSafeInteger(value) ? canonicalQuantity(String(value)) : undefined;
      return canonical ?? reject('a quantity', "write it like '500m', '4Gi' or 2");
    }
    case 'anything':
      return value === undefined ? reject('a value', 'write one') : normalizeJson(value, path, errors);
  }
}

function normalizeObject(schema: Schema, value: Record<string, any>, path: string, errors: ValueError[]): any {
  const { properties, exactlyOneOf } = schema._shape;
  const names = Object.keys(properties!);
  for (const name of Object.keys(value).filter((each) => value[each] !== undefined && !names.includes(each))) {
    const closest = names.length > 0 ? nearestWord(name, names) : undefined;
    const suggestion = closest && closest.distance <= Math.max(2, name.length / 3) ? closest.word : undefined;
    errors.push({
      path: childPath(path, name),
      got: 'a field that the schema does not have',
      expected: names.length > 0 ? `one of ${names.join(', ')}` : 'none',
      change: suggestion ? `did you mean ${suggestion}?` : 'remove it, because the API server would drop it',
    });
  }
  const isSet = (name: string) =>
    value[name] !== undefined && (value[name] !== null || !!properties![name]._shape.options.nullable);
  const result: Record<string, any> = {};
  for (const name of names) {
    const field = properties![name];
    const {
      options: { default: defaultValue },
    } = field._shape;
    if (isSet(name) || defaultValue !== undefined) {
      result[name] = normalizeValue(field, value[name], childPath(path, name), errors);
    } else if (isRequired(field)) {
      errors.push({
        path: childPath(path, name),
        got: 'nothing',
        expected: describeExpectedValue(field),
        change: `write ${name}`,
      });
    }
  }
  const setAlternatives = (exactlyOneOf ?? []).filter(isSet);
  if (exactlyOneOf && setAlternatives.length !== 1) {
    errors.push({
      path,
      got: setAlternatives.join(' and ') || 'none of them',
      expected: `exactly one of ${exactlyOneOf.join(', ')}`,
      change: setAlternatives.length > 0 ? `keep only ${setAlternatives[0]}` : `write ${exactlyOneOf[0]}`,
    });
  }
  return result;
}

function normalizeMap(schema: Schema, value: Record<string, any>, path: string, errors: ValueError[]): any {
  const { nullable } = schema._shape.items!._shape.options;
  const entries = Object.entries(value).filter(([, each]) => each !== undefined && (each !== null || nullable));
  const { minProperties, maxProperties } = schema._shape.limits;
  addCountErrors(path, entries.length, 'entries', minProperties, maxProperties, errors);
  return Object.fromEntries(
    entries.map(([name, each]) => [name, normalizeValue(schema._shape.items!, each, `${path}['${name}']`, errors)]),
  );
}

function normalizeList(schema: Schema, value: any[], path: string, errors: ValueError[]): any {
  const {
    kind,
    items,
    keys,
    limits: { minItems, maxItems },
  } = schema._shape;
  addCountErrors(path, value.length, 'items', minItems, maxItems, errors);
  const result = value.map((item, index) => normalizeValue(items!, item, `${path}[${index}]`, errors));
  if (kind !== 'list') {
    const seen = new Map<string, number>();
    result.forEach((item, index) => {
      const identity = JSON.stringify(kind === 'set' ? item : keys!.map((key) => item?.[key]));
      const firstIndex = seen.get(identity);
      if (firstIndex !== undefined) {
        errors.push({
          path: `${path}[${index}]`,
          got: `${kind === 'set' ? identity : keys!.map((key) => `${key} ${formatSchemaValue(item?.[key])}`).join(', ')} a second time`,
          expected: `items that differ${kind === 'set' ? '' : ` in ${keys!.join(', ')}`}`,
          change: `remove or change it, because item ${firstIndex} has the same value`,
        });
      }
      seen.set(identity, firstIndex ?? index);
    });
  }
  return result;
}

function addCountErrors(
  path: string,
  count: number,
  unit: string,
  min: number | undefined,
  max: number | undefined,
  errors: ValueError[],
): void {
  if (min !== undefined && count < min) {
    errors.push({ path, got: `${count} ${unit}`, expected: `${min} or more`, change: `add ${min - count}` });
  }
  if (max !== undefined && count > max) {
    errors.push({ path, got: `${count} ${unit}`, expected: `at most ${max}`, change: `remove ${count - max}` });
  }
}

function addRangeErrors(
  { limits: { minimum, maximum } }: SchemaShape,
  value: number,
  path: string,
  errors: ValueError[],
): void {
  if (minimum !== undefined && value < minimum) {
    errors.push({ path, got: String(value), expected: `${minimum} or more`, change: `write ${minimum}` });
  }
  if (maximum !== undefined && value > maximum) {
    errors.push({ path, got: String(value), expected: `at most ${maximum}`, change: `write ${maximum}` });
  }
}

function addStringErrors({ limits }: SchemaShape, value: string, path: string, errors: ValueError[]): void {
  // characters, not UTF-16 units: JSON Schema, 6.3.1
  const length = [...value].length;
  const { enum: values, format, maxLength, minLength, pattern } = limits;
  addCountErrors(path, length, 'characters', minLength, maxLength, errors);
  if (values && !values.includes(value)) {
    const { word } = nearestWord(value, values);
    errors.push({
      path,
      got: formatSchemaValue(value),
      expected: `one of ${values.join(', ')}`,
      change: `did you mean '${word}'?`,
    });
  }
  if (pattern !== undefined && re2ToRegExp(pattern)?.test(value) === false) {
    errors.push({
      path,
      got: formatSchemaValue(value),
      expected: `text that matches ${pattern}`,
      change: 'write text that matches',
    });
  }
  if (format !== undefined && FORMAT_TESTS[format as SchemaFormat]?.(value) === false) {
    errors.push({
      path,
      got: formatSchemaValue(value),
      expected: `text in the format ${format}`,
      change: 'write text in this format',
    });
  }
}

/** Formats on which all parsers agree. Only the API server checks the others. */
const FORMAT_TESTS: Partial<Record<SchemaFormat, (value: string) => boolean>> = {
  [SchemaFormat.DATE]: (value) => /^\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])$/.test(value),
  [SchemaFormat.IPV4]: isIPv4,
  [SchemaFormat.IPV6]: (value) => isIPv6(value) && !value.includes('%'),
  [SchemaFormat.UUID]: (value) => /^[0-9a-f]{8}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{12}$/i.test(value),
};

/**
 * Converts an RE2 pattern, which the API server uses, to JavaScript. Returns undefined if the meaning could differ;
 * text can't be checked then.
 */
export function re2ToRegExp(pattern: string): RegExp | undefined {
  // \s matches fewer characters in RE2, and JavaScript has no classes such as [[:alpha:]]
  if (/\\s|\\S|\[:/.test(pattern)) return undefined;
  try {
    return new RegExp(pattern, 'u');
  } catch {
    return undefined;
  }
}

/** Returns the value as plain JSON without undefined fields. */
function normalizeJson(value: any, path: string, errors: ValueError[]): any {
  if (Array.isArray(value)) return value.map((item, index) => normalizeJson(item ?? null, `${path}[${index}]`, errors));
  if (isObjectLiteral(value)) {
    const entries = Object.entries(withoutUndefined(value));
    return Object.fromEntries(
      entries.map(([name, each]) => [name, normalizeJson(each, childPath(path, name), errors)]),
    );
  }
  const isJsonScalar =
    value === null ||
    typeof value === 'string' ||
    typeof value === 'boolean' ||
    (typeof value === 'number' && Number.isFinite(value));
  if (!isJsonScalar) {
    errors.push({
      path,
      got: formatSchemaValue(value),
      expected: 'JSON',
      change: 'write plain values, lists and maps',
    });
  }
  return value;
}

function childPath(path: string, name: string): string {
  const step = /^[A-Za-z_][A-Za-z0-9_]*$/.test(name) ? name : `['${name}']`;
  if (path === '') return step;
  return step.startsWith('[') ? `${path}${step}` : `${path}.${step}`;
}

function lastFieldName(path: string): string {
  return /([A-Za-z_][A-Za-z0-9_]*)[^A-Za-z0-9_]*$/.exec(path)?.[1] ?? 'value';
}

/** Formats a value for a message. */
export function formatSchemaValue(value: unknown): string {
  if (value === undefined) return 'nothing';
  if (typeof value === 'string') return `'${value}'`;
  return JSON.stringify(value) ?? typeof value;
}

/** Describes the expected value of a field. */
function describeExpectedValue({ _shape: { kind, limits } }: Schema): string {
  switch (kind) {
    case 'object':
      return 'an object';
    case 'map':
      return 'a map';
    case 'list':
    case 'set':
    case 'mapList':
      return 'a list';
    case 'boolean':
      return 'true or false';
    case 'integer':
      return 'a whole number';
    case 'number':
      return 'a number';
    case 'string':
      return limits.enum ? `one of ${limits.enum.join(', ')}` : 'text';
    case 'intOrString':
      return 'a whole number or text';
    case 'quantity':
      return 'a quantity';
    case 'anything':
      return 'a value';
  }
}
