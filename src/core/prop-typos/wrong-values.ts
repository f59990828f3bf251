import { brief, Code, codeFrom, described, exampleOf, isLiteral } from './code';
import { Invocation, Library } from './library';
import { Shapes } from './shapes';
import { Complaint, complaintOf } from '../guarantees/message';
import { commandCode } from '../props/typed-values';
import { written } from '../props/values';

/** A value in a call that has a different type than declared, or a required value that is missing. */
export interface WrongValue {
  /** The parameter or prop: `resources.memory`. */
  readonly what: string;
  readonly got: string;
  readonly expected: string;
  readonly change: string;
  /** Whether the library reads the members of an object there, so that it ignores the value if nothing fails. */
  readonly ignored: boolean;
  /** Whether it is a required prop without a value. */
  readonly isMissing: boolean;
  /** Whether the fix has the user's value, or says why that is not possible. */
  readonly keepsValue: boolean;
}

interface Found {
  readonly at: readonly string[];
  readonly type: string;
  readonly value: unknown;
}

const PRIMITIVES = ['string', 'number', 'boolean'];
const MOST_PROPS = 8;

/** Compares the arguments of a call with the declared types, at any depth. */
export function wrongValues(library: Library, { shape, args, callee }: Invocation): WrongValue[] {
  const { shapes } = library;
  const { takes = {}, needs = 0 } = shape;
  return Object.entries(takes).flatMap(([parameter, type], position) => {
    const value = args[position];
    if (value === undefined && position >= needs) return [];
    return visit(shapes, { at: [], type, value }).map((found) => {
      const before = args.slice(0, position).map((arg) => (typeof arg === 'object' ? '...' : brief(arg)));
      const isArgument = found.at.length === 0;
      const isGiven = found.value !== undefined && found.value !== null;
      const write = (code: string) =>
        isArgument ? `write ${callee}(${[...before, code].join(', ')})` : `write ${written(found.at.join('.'), code)}`;
      return {
        what: isArgument ? parameter : found.at.join('.'),
        got: described(found.value),
        ...fixOf(library, found, write),
        ignored: isGiven && !isPrimitive(shapes, found.type) && !found.type.endsWith('[]'),
        isMissing: found.value === undefined && !isArgument,
      };
    });
  });
}

function fixOf(
  library: Library,
  { at, type, value }: Found,
  write: (code: string) => string,
): Pick<WrongValue, 'expected' | 'change' | 'keepsValue'> {
  const expected = inWords(library.shapes, type);
  try {
    const code = (at.at(-1) === 'command' && commandCode(value, '')) || codeFrom(library, type, value);
    return { expected, change: write(code ?? exampleOf(library, type)), keepsValue: code !== undefined };
  } catch (error) {
    const tooOld = complaintOf(error) as Complaint | undefined;
    if (tooOld === undefined) throw error;
    return { expected: tooOld.expected, change: tooOld.change, keepsValue: true };
  }
}

function visit(shapes: Shapes, found: Found): Found[] {
  const { at, type, value } = found;
  if (type === 'any' || value instanceof Code) return [];
  if (value === undefined || value === null) return [found];
  if (type.endsWith('[]')) {
    const item = type.slice(0, -2);
    if (!Array.isArray(value)) return [found];
    if (isPrimitive(shapes, item)) {
      return value.some((each) => visit(shapes, { at, type: item, value: each }).length > 0) ? [found] : [];
    }
    return value.flatMap((each, i) =>
      visit(shapes, { at: [...at.slice(0, -1), `${at.at(-1) ?? ''}[${i}]`], type: item, value: each }),
    );
  }
  if (type.endsWith('{}')) return typeof value === 'object' && !Array.isArray(value) ? [] : [found];
  if (!Object.hasOwn(shapes.structs, type)) return isOfType(shapes, type, value) ? [] : [found];

  const props = shapes.structs[type];
  if (!isLiteral(value)) {
    return typeof value === 'object' && Object.keys(props).some((prop) => prop in value) ? [] : [found];
  }
  return Object.keys(props).flatMap((prop) => {
    const { value: given, get } = Object.getOwnPropertyDescriptor(value, prop) ?? {};
    if (get !== undefined || (given === undefined && !shapes.required[type].includes(prop))) return [];
    return visit(shapes, { at: [...at, prop], type: props[prop], value: given });
  });
}

function isPrimitive(shapes: Shapes, type: string): boolean {
  return PRIMITIVES.includes(type) || Object.hasOwn(shapes.enums, type);
}

/** Whether a value can be one of a primitive type, an enum, a class or an interface. Programs may implement interfaces by functions. */
function isOfType(shapes: Shapes, type: string, value: unknown): boolean {
  if (Object.hasOwn(shapes.enums, type)) {
    return Object.values(shapes.enums[type]).some((member) => typeof member === typeof value);
  }
  if (PRIMITIVES.includes(type)) return typeof value === type;
  if (type === 'DataStorage' && 'toKibibytes' in Object(value)) return false;
  return typeof value === 'object' || (typeof value === 'function' && /^I[A-Z]/.test(type));
}

function inWords(shapes: Shapes, type: string): string {
  if (type.endsWith('[]')) return `a list of type ${type}`;
  if (type.endsWith('{}')) return 'an object with a value for each key';
  if (!Object.hasOwn(shapes.structs, type)) return PRIMITIVES.includes(type) ? `a ${type}` : `a value of type ${type}`;
  const props = Object.keys(shapes.structs[type]);
  const more = props.length > MOST_PROPS ? ', ...' : '';
  return `an object with the ${props.length === 1 ? 'prop' : 'props'} ${props.slice(0, MOST_PROPS).join(', ')}${more}`;
}
