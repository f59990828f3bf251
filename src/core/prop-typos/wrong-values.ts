import { brief, codeFrom, described, exampleOf, isLiteral } from './code';
import { CallShape, Shapes } from './shapes';
import { written } from '../props/values';

/** A value in a call that has a different type than declared, or a required value that is missing. */
interface WrongValue {
  /** The parameter or prop: `resources.memory`. */
  readonly what: string;
  readonly got: string;
  readonly expected: string;
  readonly change: string;
  /** Whether the library reads the members of an object there, so that it ignores the value if nothing fails. */
  readonly ignored: boolean;
}

interface Found {
  readonly at: readonly string[];
  readonly type: string;
  readonly value: unknown;
}

const PRIMITIVES = ['string', 'number', 'boolean'];
const MOST_PROPS = 8;

/** Compares the arguments of a call with the declared types, at any depth. `callee`: how the call is written, `Risk.accept`. */
export function wrongValues(
  shapes: Shapes,
  { takes = {}, needs = 0 }: CallShape,
  args: readonly unknown[],
  callee: string,
): WrongValue[] {
  const parameters = Object.entries(takes);
  return parameters.flatMap(([parameter, type], position) => {
    const value = args[position];
    if (value === undefined && position >= needs) return [];
    return visit(shapes, { at: [], type, value }).map((found) => {
      const code = codeFrom(shapes, found.type, found.value) ?? exampleOf(shapes, found.type);
      const before = args.slice(0, position).map((arg) => (typeof arg === 'object' ? '...' : brief(arg)));
      const isArgument = found.at.length === 0;
      return {
        what: isArgument ? parameter : found.at.join('.'),
        got: described(found.value),
        expected: inWords(shapes, found.type),
        change: isArgument
          ? `write ${callee}(${[...before, code].join(', ')})`
          : `write ${written(found.at.join('.'), code)}`,
        ignored:
          found.value !== undefined &&
          found.value !== null &&
          !isPrimitive(shapes, found.type) &&
          !found.type.endsWith('[]'),
      };
    });
  });
}

function visit(shapes: Shapes, found: Found): Found[] {
  const { at, type, value } = found;
  if (type === 'any') return [];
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
