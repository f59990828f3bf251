import { formatAbbreviated, Code, coerceToCode, formatWithType, exampleCode, isObjectLiteral } from './code';
import { Invocation, Library } from './library';
import { Shapes } from './shapes';
import { InvalidValue, findErrorParts } from '../guarantees/message';
import { commandCode } from '../props/hint-code';
import { formatPropCode } from '../props/values';

/** A value in a call that has a different type than declared, or a required value that is missing. */
export interface WrongValue {
  /** The parameter or prop: `resources.memory`. */
  readonly what: string;
  readonly got: string;
  readonly expected: string;
  readonly change: string;
  /** Whether the library reads the members of an object there, so that it ignores the value if nothing fails. */
  readonly isIgnored: boolean;
  /** Whether it is a required prop without a value. */
  readonly isMissing: boolean;
  /** Whether the fix has the user's value, or says why that is not possible. */
  readonly keepsValue: boolean;
}

interface TypedValue {
  readonly at: readonly string[];
  readonly type: string;
  readonly value: unknown;
}

const PRIMITIVES = ['string', 'number', 'boolean'];
const MAX_LISTED_PROPS = 8;

/** Compares the arguments of a call with the declared types, at any depth. */
export function validateArgumentTypes(library: Library, { shape, args, callee }: Invocation): WrongValue[] {
  const { shapes } = library;
  const { takes = {}, needs = 0 } = shape;
  return Object.entries(takes).flatMap(([parameter, type], position) => {
    const value = args[position];
    if (value === undefined && position >= needs) return [];
    return findTypeMismatches(shapes, { at: [], type, value }).map((mismatch) => {
      const before = args.slice(0, position).map((arg) => (typeof arg === 'object' ? '...' : formatAbbreviated(arg)));
      const isArgument = mismatch.at.length === 0;
      const isGiven = mismatch.value !== undefined && mismatch.value !== null;
      const formatHint = (code: string) =>
        isArgument
          ? `write ${callee}(${[...before, code].join(', ')})`
          : `write ${formatPropCode(mismatch.at.join('.'), code)}`;
      return {
        what: isArgument ? parameter : mismatch.at.join('.'),
        got: formatWithType(mismatch.value),
        ...suggestFix(library, mismatch, formatHint),
        isIgnored: isGiven && !isPrimitive(shapes, mismatch.type) && !mismatch.type.endsWith('[]'),
        isMissing: mismatch.value === undefined && !isArgument,
      };
    });
  });
}

function suggestFix(
  library: Library,
  { at, type, value }: TypedValue,
  formatHint: (code: string) => string,
): Pick<WrongValue, 'expected' | 'change' | 'keepsValue'> {
  const expected = describeType(library.shapes, type);
  try {
    const code = (at.at(-1) === 'command' && commandCode(value, '')) || coerceToCode(library, type, value);
    return { expected, change: formatHint(code ?? exampleCode(library, type)), keepsValue: code !== undefined };
  } catch (error) {
    const tooOld = findErrorParts(error) as InvalidValue | undefined;
    if (tooOld === undefined) throw error;
    return { expected: tooOld.expected, change: tooOld.change, keepsValue: true };
  }
}

function findTypeMismatches(shapes: Shapes, candidate: TypedValue): TypedValue[] {
  const { at, type, value } = candidate;
  if (type === 'any' || value instanceof Code) return [];
  if (value === undefined || value === null) return [candidate];
  if (type.endsWith('[]')) {
    const item = type.slice(0, -2);
    if (!Array.isArray(value)) return [candidate];
    if (isPrimitive(shapes, item)) {
      return value.some((each) => findTypeMismatches(shapes, { at, type: item, value: each }).length > 0)
        ? [candidate]
        : [];
    }
    return value.flatMap((each, i) =>
      findTypeMismatches(shapes, { at: [...at.slice(0, -1), `${at.at(-1) ?? ''}[${i}]`], type: item, value: each }),
    );
  }
  if (type.endsWith('{}')) return typeof value === 'object' && !Array.isArray(value) ? [] : [candidate];
  if (!Object.hasOwn(shapes.structs, type)) return isOfType(shapes, type, value) ? [] : [candidate];

  const props = shapes.structs[type];
  if (!isObjectLiteral(value)) {
    return typeof value === 'object' && Object.keys(props).some((prop) => prop in value) ? [] : [candidate];
  }
  return Object.keys(props).flatMap((prop) => {
    const { value: given, get } = Object.getOwnPropertyDescriptor(value, prop) ?? {};
    if (get !== undefined || (given === undefined && !shapes.required[type].includes(prop))) return [];
    return findTypeMismatches(shapes, { at: [...at, prop], type: props[prop], value: given });
  });
}

function isPrimitive(shapes: Shapes, type: string): boolean {
  return PRIMITIVES.includes(type) || Object.hasOwn(shapes.enums, type);
}

/**
 * Whether a value can be one of a primitive type, an enum, a class or an interface. Programs may implement interfaces
 * by functions.
 */
function isOfType(shapes: Shapes, type: string, value: unknown): boolean {
  if (Object.hasOwn(shapes.enums, type)) {
    return Object.values(shapes.enums[type]).some((member) => typeof member === typeof value);
  }
  if (PRIMITIVES.includes(type)) return typeof value === type;
  if (type === 'DataStorage' && 'toKibibytes' in Object(value)) return false;
  return typeof value === 'object' || (typeof value === 'function' && /^I[A-Z]/.test(type));
}

function describeType(shapes: Shapes, type: string): string {
  if (type.endsWith('[]')) return `a list of type ${type}`;
  if (type.endsWith('{}')) return 'an object with a value for each key';
  if (!Object.hasOwn(shapes.structs, type)) return PRIMITIVES.includes(type) ? `a ${type}` : `a value of type ${type}`;
  const props = Object.keys(shapes.structs[type]);
  const more = props.length > MAX_LISTED_PROPS ? ', ...' : '';
  return `an object with the ${props.length === 1 ? 'prop' : 'props'} ${props.slice(0, MAX_LISTED_PROPS).join(', ')}${more}`;
}
