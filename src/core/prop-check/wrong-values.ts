import { formatAbbreviated, coerceToCode, formatWithType, exampleCode } from './code';
import { Invocation, Library } from './library';
import { Shapes } from './shapes';
import { findTypeMismatches, isPrimitive, PRIMITIVES, TypedValue } from './type-mismatches';
import { InvalidValue, findMistake } from '../guarantees/message';
import { commandCode, stringLiteralCode } from '../props/hint-code';
import { formatPropCode } from '../props/values';

/** A value in a call that has a different type than declared, or a required value that is missing. */
export interface WrongValue extends Omit<InvalidValue, 'path'> {
  /** Whether it is a required prop without a value. */
  readonly isMissing: boolean;
}

const MAX_LISTED_PROPS = 8;
const SECRET_KEY = /pass|secret|token|key/i;

/** Compares the arguments of a call with the declared types, at any depth. */
export function validateArgumentTypes(library: Library, call: Invocation): WrongValue[] {
  const { takes = {}, needs = 0, isVariadic } = call.shape;
  const parameters = Object.entries(takes);
  while (isVariadic && parameters.length < call.args.length) parameters.push(parameters.at(-1)!);
  return parameters.flatMap(([parameter, type], position) => {
    const value = call.args[position];
    const isOmitted = isVariadic ? position >= call.args.length : value === undefined;
    if (isOmitted && position >= needs) return [];
    return findTypeMismatches(library.shapes, { at: [], type, value }).map((mismatch) =>
      describeMismatch(library, call, { parameter, position }, mismatch),
    );
  });
}

function describeMismatch(
  library: Library,
  { args, callee }: Invocation,
  { parameter, position }: { parameter: string; position: number },
  mismatch: TypedValue,
): WrongValue {
  const { at, key, value } = mismatch;
  const isArgument = at.length === 0;
  const prop = at.join('.').replace(/^(?=\[|$)/, parameter);
  const formatHint = (valueCode: string) => {
    const code = key === undefined ? valueCode : `{ ${stringLiteralCode(key)}: ${valueCode} }`;
    if (!isArgument) return `write ${formatPropCode(prop, code)}`;
    const before = args.slice(0, position).map((arg) => (typeof arg === 'object' ? '...' : formatAbbreviated(arg)));
    return `write ${callee}(${[...before, code].join(', ')})`;
  };
  return {
    what: key === undefined ? prop : `${prop}[${stringLiteralCode(key)}]`,
    ...describeValueAndFix(library, mismatch, formatHint),
    isMissing: value === undefined && key === undefined && !isArgument && !prop.endsWith(']'),
  };
}

function describeValueAndFix(
  library: Library,
  mismatch: TypedValue,
  formatHint: (code: string) => string,
): Pick<WrongValue, 'got' | 'expected' | 'change'> {
  const { at, type, value, key = '' } = mismatch;
  const got = formatWithType(value);
  const expected = describeType(library.shapes, type);
  if (SECRET_KEY.test(key) && typeof value === 'number') {
    return { got: 'a number', expected, change: formatHint(exampleCode(library, type)) };
  }
  try {
    const isCommand = at.at(-1) === 'command' && type === 'string[]';
    const code = (isCommand && commandCode(value, '')) || coerceToCode(library, type, value);
    if (code !== undefined) return { got, expected, change: formatHint(code) };
    // A text in place of an object may be a password in place of its Secret, or a URL with one.
    const isHidden = [value].flat().some((item) => typeof item === 'string') && !isPrimitive(library.shapes, type);
    const hidden = Array.isArray(value) ? 'a list with texts' : 'a text';
    return { got: isHidden ? hidden : got, expected, change: formatHint(exampleCode(library, type)) };
  } catch (error) {
    const tooOld = findMistake(error)?.parts as InvalidValue | undefined;
    if (tooOld === undefined) throw error;
    return { got, expected: tooOld.expected, change: tooOld.change };
  }
}

function describeType(shapes: Shapes, type: string): string {
  if (type.endsWith('[]')) return `a list of type ${type}`;
  if (type.endsWith('{}')) return 'an object with a value for each key';
  if (Object.hasOwn(shapes.enums, type)) {
    return `one of ${formatNames(Object.keys(shapes.enums[type]).map((member) => `${type}.${member}`))}`;
  }
  if (!Object.hasOwn(shapes.structs, type)) return PRIMITIVES.includes(type) ? `a ${type}` : `a value of type ${type}`;
  const props = Object.keys(shapes.structs[type]);
  return `an object with the ${props.length === 1 ? 'prop' : 'props'} ${formatNames(props)}`;
}

function formatNames(names: string[]): string {
  return names.slice(0, MAX_LISTED_PROPS).join(', ') + (names.length > MAX_LISTED_PROPS ? ', ...' : '');
}
