import { formatAbbreviated, Code, coerceToCode, isObjectLiteral, normalizeName } from './code';
import { findFamiliarName } from './familiar-names';
import { Library } from './library';
import { Shapes } from './shapes';
import { nearestWord } from '../guarantees/nearest';
import { formatPropCode } from '../props/values';

/** A name in a declaration that is not a prop of the library. */
export interface UnknownName {
  /** The struct that contains the name. */
  readonly struct: string;
  /** The path of the name: `['guarantees', 'survive']`. */
  readonly at: readonly string[];
  readonly value: unknown;
  /** The prop that was meant, if there is no doubt. */
  readonly intendedPath?: readonly string[];
  /** The type of that prop. */
  readonly intendedType?: string;
  /** Other possible corrections in the form of code, the likeliest first: `addTopic(..., { partitions })`. */
  readonly suggestions: (library: Library) => readonly string[];
}

/** A struct somewhere in a declaration. */
interface NestedStruct {
  readonly struct: string;
  readonly at: readonly string[];
}

/** The maximum depth at which a misplaced prop is searched, because structs may contain themselves. */
const MAX_SEARCH_DEPTH = 4;

const PRIMITIVES = ['string', 'number', 'boolean'];

/** Finds the unknown names of a declaration at any depth. `type` is the class to which it is given. */
export function findUnknownNames(shapes: Shapes, type: string, struct: string, declaration: unknown): UnknownName[] {
  const found: UnknownName[] = [];
  visitUnknownNames(shapes, { struct, at: [] }, declaration, (level, name, value, siblings) => {
    const unsetSiblings = propsAccepting(shapes, [level], value).filter(({ prop }) => !isGiven(siblings, [prop]));
    const propsAtAnyLevel = propsAccepting(shapes, nestedStructs(shapes, struct), value);
    const sameNamed = propsAtAnyLevel.filter(({ prop }) => normalizeName(prop) === normalizeName(name));
    const intended =
      findSimilarProp(name, unsetSiblings) ??
      (sameNamed.some(({ at }) => isGiven(declaration, at)) ? undefined : sameNamed[0]);
    found.push({
      struct: level.struct,
      at: [...level.at, name],
      value,
      intendedPath: intended?.at,
      intendedType: intended?.type,
      suggestions: (library) => {
        const familiar = findFamiliarName(level.struct, name, value);
        if (familiar) {
          const props = familiarProps(level.struct, name, value).map(([path, each]) => [
            path,
            familiarCode(library, propTypeAt(shapes, level.struct, path), each) ?? familiar.example,
          ]);
          const codes = props.length > 0 ? props : [[familiar.prop, familiar.example]];
          const inner = codes.map(([path, code]) => formatPropCode(path, code)).join(', ');
          return [level.at.length === 0 ? inner : formatPropCode(level.at.join('.'), `{ ${inner} }`)];
        }
        const near = findSimilarProp(
          name,
          propsAtAnyLevel.filter(({ at }) => !isGiven(declaration, at)),
        );
        return [
          ...unsetSiblings
            .filter(
              ({ prop }) =>
                normalizeName(name).startsWith(normalizeName(prop)) ||
                normalizeName(prop).startsWith(normalizeName(name)),
            )
            .map(({ prop }) => prop),
          ...(near === undefined ? [] : [formatPropCode(near.at.join('.'), '...')]),
          ...callsAcceptingProp(shapes, type, struct, name),
        ];
      },
    });
  });
  return found;
}

/** Returns the props that replace a name from another tool, with their values. */
function familiarProps(struct: string, name: string, value: unknown): [string, unknown][] {
  const familiar = findFamiliarName(struct, name, value);
  if (familiar === undefined) return [];
  return Object.entries(familiar.convert?.(value) ?? { [familiar.prop]: value }).filter(
    ([, each]) => each !== undefined,
  );
}

/** Returns the code for the value of a familiar name. A list or a map that fits the prop is abbreviated. */
function familiarCode(library: Library, type: string, value: unknown): string | undefined {
  if (value instanceof Code) return value.text;
  const isCollection = Array.isArray(value) ? type.endsWith('[]') : isObjectLiteral(value) && type.endsWith('{}');
  return coerceToCode(library, type, value) ?? (isCollection ? formatAbbreviated(value) : undefined);
}

/**
 * Returns a declaration in which the values of misspelled, misplaced and familiar names are also in the props that were
 * meant.
 */
export function correctPropNames(
  shapes: Shapes,
  type: string,
  struct: string,
  declaration: object,
): Record<string, any> {
  let result: Record<string, any> = declaration;
  for (const { struct: inner, at, value, intendedPath } of findUnknownNames(shapes, type, struct, declaration)) {
    if (at.some((name) => name.includes('['))) continue;
    const familiar = familiarProps(inner, at.at(-1)!, value).map(([path, each]) => ({
      to: [...at.slice(0, -1), ...path.split('.')],
      each,
    }));
    for (const { to, each } of intendedPath === undefined ? familiar : [{ to: intendedPath, each: value }]) {
      if (!isGiven(result, to)) result = withValueAtPath(result, to, each);
    }
  }
  return result;
}

/** Returns a copy of props with a value at a path. Values on the way that are no plain objects are kept instead. */
export function withValueAtPath(
  props: object,
  [name, ...rest]: readonly string[],
  value: unknown,
): Record<string, any> {
  const inner = (props as Record<string, unknown>)[name] ?? {};
  if (rest.length === 0) return { ...props, [name]: value };
  return isObjectLiteral(inner) ? { ...props, [name]: withValueAtPath(inner, rest, value) } : props;
}

type Visitor = (level: NestedStruct, name: string, value: unknown, siblings: object) => void;

function visitUnknownNames(shapes: Shapes, level: NestedStruct, given: unknown, report: Visitor): void {
  if (!isObjectLiteral(given)) return;
  const props = shapes.structs[level.struct];
  for (const name of Object.keys(given)) {
    const value = readWithoutGetter(given, name);
    if (value === undefined) continue;
    if (!Object.hasOwn(props, name)) {
      report(level, name, value, given);
      continue;
    }
    const [, struct, collectionSuffix] = /^(\w+)(.*)$/.exec(props[name])!;
    if (!Object.hasOwn(shapes.structs, struct)) continue;
    if (collectionSuffix === '') {
      visitUnknownNames(shapes, { struct, at: [...level.at, name] }, value, report);
    } else if (typeof value === 'object' && value !== null) {
      for (const key of Object.keys(value)) {
        visitUnknownNames(
          shapes,
          { struct, at: [...level.at, `${name}[${key}]`] },
          readWithoutGetter(value, key),
          report,
        );
      }
    }
  }
}

/** Returns the value of a prop without running a getter. */
function readWithoutGetter(object: object, name: string): unknown {
  const { value, get } = Object.getOwnPropertyDescriptor(object, name)!;
  return get === undefined ? value : null;
}

/** A prop at one of the levels of a declaration. */
interface Prop {
  readonly prop: string;
  readonly at: readonly string[];
  readonly type: string;
}

/** Returns the props that accept the value. */
function propsAccepting(shapes: Shapes, structs: readonly NestedStruct[], value: unknown): Prop[] {
  return structs.flatMap(({ struct, at }) =>
    Object.entries(shapes.structs[struct])
      .filter(([, type]) => fitsType(shapes, value, type))
      .map(([prop, type]) => ({ prop, at: [...at, prop], type })),
  );
}

/** Returns the prop with the most similar name: one letter may differ, or two in a long name. */
function findSimilarProp(name: string, candidates: readonly Prop[]): Prop | undefined {
  if (candidates.length === 0) return undefined;
  const { word, distance } = nearestWord(
    normalizeName(name),
    candidates.map(({ prop }) => normalizeName(prop)),
  );
  const length = Math.max(word.length, name.length);
  const tolerated = toleratedEdits(length);
  return distance <= tolerated ? candidates.find(({ prop }) => normalizeName(prop) === word) : undefined;
}

function toleratedEdits(length: number): number {
  if (length < 4) return 0;
  return length < 10 ? 1 : 2;
}

/**
 * Returns the structs that a declaration can contain, without those in lists and maps. The outermost struct comes
 * first.
 */
function nestedStructs(shapes: Shapes, root: string): NestedStruct[] {
  const structs: NestedStruct[] = [{ struct: root, at: [] }];
  for (const { struct, at } of structs) {
    if (at.length === MAX_SEARCH_DEPTH) continue;
    for (const [prop, type] of Object.entries(shapes.structs[struct])) {
      if (Object.hasOwn(shapes.structs, type)) structs.push({ struct: type, at: [...at, prop] });
    }
  }
  return structs;
}

/** Returns methods of the class, and factories for values of its props, that accept a prop with this name. */
function callsAcceptingProp(shapes: Shapes, type: string, struct: string, name: string): string[] {
  const acceptsProp = (takes: Record<string, string> = {}) =>
    Object.values(takes).some((taken) => Object.hasOwn(shapes.structs[taken] ?? {}, name));
  const formatCall = (callee: string, takes: Record<string, string>) =>
    `${callee}(${Object.keys(takes).length > 1 ? '..., ' : ''}{ ${name} })`;
  const methods = Object.entries(shapes.types[type]?.methods ?? {}).flatMap(([method, { takes }]) =>
    acceptsProp(takes) ? [formatCall(method, takes!)] : [],
  );
  const factories = Object.entries(shapes.structs[struct]).flatMap(([prop, wanted]) =>
    Object.entries(shapes.types).flatMap(([className, { statics }]) =>
      Object.entries(statics).flatMap(([factory, { takes, gives = '' }]) => {
        const suits = gives === wanted || shapes.types[gives]?.is.includes(wanted);
        return suits && acceptsProp(takes) ? [`${prop}: ${formatCall(`${className}.${factory}`, takes!)}`] : [];
      }),
    ),
  );
  return [...methods, ...factories];
}

function isGiven(declaration: unknown, [name, ...rest]: readonly string[]): boolean {
  if (typeof declaration !== 'object' || declaration === null || !(name in declaration)) return false;
  const value = (declaration as Record<string, unknown>)[name];
  return rest.length === 0 ? value !== undefined : isGiven(value, rest);
}

/** Returns the type of a prop at any depth: `memory.limit`. */
export function propTypeAt(shapes: Shapes, struct: string, path: string): string {
  return path.split('.').reduce((type, prop) => shapes.structs[type][prop], struct);
}

function fitsType(shapes: Shapes, value: unknown, type: string): boolean {
  if (type === 'any') return true;
  if (Object.hasOwn(shapes.enums, type)) {
    return Object.values(shapes.enums[type]).some((member) => typeof member === typeof value);
  }
  if (type.endsWith('[]')) return Array.isArray(value);
  return PRIMITIVES.includes(type) ? typeof value === type : typeof value === 'object' && !Array.isArray(value);
}
