import { Code, isObjectLiteral } from './code';
import { Shapes } from './shapes';

/** A value with its declared type. */
export interface TypedValue {
  /** Its path in an argument: `['resources', 'memory']`. */
  readonly at: readonly string[];
  readonly type: string;
  readonly value: unknown;
  /** Its key, if it is in a map. */
  readonly key?: string;
}

/** jsii's compiler gives each class this static member, which survives bundlers and second copies of a package. */
const JSII_TYPE = Symbol.for('jsii.rtti');
const KNOWN_CLASS = /^(?:constructs|cdk8s|cdk8s-data|cdk8s-plus-\d+)\.(\w+)$/;

export const PRIMITIVES = ['string', 'number', 'boolean'];

/** Returns the parts of a value, at any depth, that have another type than declared or are missing. */
export function findTypeMismatches(shapes: Shapes, candidate: TypedValue): TypedValue[] {
  const { at, type, value } = candidate;
  if (type === 'any' || value instanceof Code) return [];
  if (type.endsWith('[]')) return Array.isArray(value) ? findInList(shapes, candidate, value) : [candidate];
  if (type.endsWith('{}')) {
    if (!isObjectLiteral(value)) return [candidate];
    const itemType = type.slice(0, -2);
    return Object.entries(value).flatMap(([key, each]) =>
      Object.hasOwn(shapes.structs, itemType)
        ? findTypeMismatches(shapes, { at: [...at, key], type: itemType, value: each })
        : findTypeMismatches(shapes, { at, type: itemType, value: each }).map((mismatch) => ({ key, ...mismatch })),
    );
  }
  if (!Object.hasOwn(shapes.structs, type)) return isOfType(shapes, type, value) ? [] : [candidate];
  if (!isStruct(shapes, type, value)) return [candidate];
  return Object.entries(shapes.structs[type]).flatMap(([prop, propType]) => {
    const given = value[prop];
    if (given === undefined && !shapes.required[type].includes(prop)) return [];
    return findTypeMismatches(shapes, { at: [...at, prop], type: propType, value: given });
  });
}

/** A list of primitive values is reported as a whole, so that one fix converts all items. */
function findInList(shapes: Shapes, list: TypedValue, items: unknown[]): TypedValue[] {
  const type = list.type.slice(0, -2);
  const mismatches = Array.from(items).flatMap((value, index) => {
    const at = [...list.at.slice(0, -1), `${list.at.at(-1) ?? ''}[${index}]`];
    return findTypeMismatches(shapes, { at, type, value });
  });
  return isPrimitive(shapes, type) && mismatches.length > 0 ? [list] : mismatches;
}

/** Whether a type is a string, a number, a boolean or an enum. */
export function isPrimitive(shapes: Shapes, type: string): boolean {
  return PRIMITIVES.includes(type) || Object.hasOwn(shapes.enums, type);
}

/** Whether a value is written as `{ ... }`, or is an instance of a program's own class with props of the struct. */
export function isStruct(shapes: Shapes, struct: string, value: unknown): value is Record<string, unknown> {
  if (isObjectLiteral(value)) return true;
  if (typeof value !== 'object' || value === null || Symbol.iterator in value) return false;
  return classNamesOf(value).length === 0 && Object.keys(shapes.structs[struct]).some((prop) => prop in value);
}

/** Whether a value is one of a primitive type, an enum, an interface or a class. */
function isOfType(shapes: Shapes, type: string, value: unknown): boolean {
  if (PRIMITIVES.includes(type)) return typeof value === type && !Number.isNaN(value);
  if (Object.hasOwn(shapes.enums, type)) return Object.values<unknown>(shapes.enums[type]).includes(value);
  if (Object(value) !== value) return false;
  const classes = classNamesOf(value as object);
  if (!Object.hasOwn(shapes.members, type)) return classes.includes(type);
  // The interfaces of operators have equal members, but the library's classes declare which they implement.
  const isLibraryClass = classes.length > 0 && Object.hasOwn(shapes.types, classes[0]);
  const mustDeclare =
    isLibraryClass && Object.hasOwn(shapes.types, type) && Object.hasOwn(value!.constructor, JSII_TYPE);
  if (mustDeclare && !shapes.types[classes[0]].is.includes(type)) return false;
  return shapes.members[type].every((member) => member in (value as object));
}

/**
 * Returns the names of an object's class and base classes, without the program's own. `instanceof` would not do,
 * because each version of cdk8s-plus and each copy of a package has its own classes.
 */
function classNamesOf(value: object): string[] {
  const prototype = Object.getPrototypeOf(value);
  if (prototype?.constructor === undefined) return [];
  const { constructor } = prototype;
  const name = Object.hasOwn(constructor, JSII_TYPE) ? KNOWN_CLASS.exec(constructor[JSII_TYPE].fqn)?.[1] : undefined;
  return name === undefined ? classNamesOf(prototype) : [name, ...classNamesOf(prototype)];
}
