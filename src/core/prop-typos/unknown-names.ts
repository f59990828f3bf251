import { brief, Code, codeFrom, isLiteral, plain } from './code';
import { familiarName } from './familiar-names';
import { Library } from './library';
import { Shapes } from './shapes';
import { nearest } from '../guarantees/nearest';
import { written } from '../props/values';

/** A name in a declaration that is not a prop of the library. */
export interface UnknownName {
  /** The struct that contains the name. */
  readonly struct: string;
  /** The path of the name: `['guarantees', 'survive']`. */
  readonly at: readonly string[];
  readonly value: unknown;
  /** The prop that was meant, if there is no doubt. */
  readonly meant?: readonly string[];
  /** The type of that prop. */
  readonly type?: string;
  /** Other possible corrections in the form of code, the likeliest first: `addTopic(..., { partitions })`. */
  readonly perhaps: (library: Library) => readonly string[];
}

/** A struct somewhere in a declaration. */
interface Level {
  readonly struct: string;
  readonly at: readonly string[];
}

/** The maximum depth at which a misplaced prop is searched, because structs may contain themselves. */
const DEEPEST = 4;

const PRIMITIVES = ['string', 'number', 'boolean'];

/** Finds the unknown names of a declaration at any depth. `type` is the class to which it is given. */
export function unknownNames(shapes: Shapes, type: string, struct: string, declaration: unknown): UnknownName[] {
  const found: UnknownName[] = [];
  visit(shapes, { struct, at: [] }, declaration, (level, name, value, siblings) => {
    const own = propsFor(shapes, [level], value).filter(({ prop }) => !isGiven(siblings, [prop]));
    const elsewhere = propsFor(shapes, levels(shapes, struct), value);
    const moved = elsewhere.filter(({ prop }) => plain(prop) === plain(name));
    const meant = closest(name, own) ?? (moved.some(({ at }) => isGiven(declaration, at)) ? undefined : moved[0]);
    found.push({
      struct: level.struct,
      at: [...level.at, name],
      value,
      meant: meant?.at,
      type: meant?.type,
      perhaps: (library) => {
        const familiar = familiarName(level.struct, name, value);
        if (familiar) {
          const props = familiarProps(level.struct, name, value).map(([path, each]) => [
            path,
            familiarCode(library, typeAt(shapes, level.struct, path), each) ?? familiar.example,
          ]);
          const codes = props.length > 0 ? props : [[familiar.prop, familiar.example]];
          const inner = codes.map(([path, code]) => written(path, code)).join(', ');
          return [level.at.length === 0 ? inner : written(level.at.join('.'), `{ ${inner} }`)];
        }
        const near = closest(
          name,
          elsewhere.filter(({ at }) => !isGiven(declaration, at)),
        );
        return [
          ...own
            .filter(({ prop }) => plain(name).startsWith(plain(prop)) || plain(prop).startsWith(plain(name)))
            .map(({ prop }) => prop),
          ...(near === undefined ? [] : [written(near.at.join('.'), '...')]),
          ...callsWith(shapes, type, struct, name),
        ];
      },
    });
  });
  return found;
}

/** Returns the props that replace a name from another tool, with their values. */
function familiarProps(struct: string, name: string, value: unknown): [string, unknown][] {
  const familiar = familiarName(struct, name, value);
  if (familiar === undefined) return [];
  return Object.entries(familiar.convert?.(value) ?? { [familiar.prop]: value }).filter(
    ([, each]) => each !== undefined,
  );
}

/** A list or a map that fits the prop is abbreviated. */
function familiarCode(library: Library, type: string, value: unknown): string | undefined {
  if (value instanceof Code) return value.text;
  const isCollection = Array.isArray(value) ? type.endsWith('[]') : isLiteral(value) && type.endsWith('{}');
  return codeFrom(library, type, value) ?? (isCollection ? brief(value) : undefined);
}

/** Returns a declaration in which the values of misspelled, misplaced and familiar names are also in the props that were meant. */
export function corrected(shapes: Shapes, type: string, struct: string, declaration: object): Record<string, any> {
  let result: Record<string, any> = declaration;
  for (const { struct: inner, at, value, meant } of unknownNames(shapes, type, struct, declaration)) {
    if (at.some((name) => name.includes('['))) continue;
    const familiar = familiarProps(inner, at.at(-1)!, value).map(([path, each]) => ({
      to: [...at.slice(0, -1), ...path.split('.')],
      each,
    }));
    for (const { to, each } of meant === undefined ? familiar : [{ to: meant, each: value }]) {
      if (!isGiven(result, to)) result = withValue(result, to, each);
    }
  }
  return result;
}

/** Returns a copy of props with a value at a path. Values on the way that are no plain objects are kept instead. */
export function withValue(props: object, [name, ...rest]: readonly string[], value: unknown): Record<string, any> {
  const inner = (props as Record<string, unknown>)[name] ?? {};
  if (rest.length === 0) return { ...props, [name]: value };
  return isLiteral(inner) ? { ...props, [name]: withValue(inner, rest, value) } : props;
}

type Visitor = (level: Level, name: string, value: unknown, siblings: object) => void;

function visit(shapes: Shapes, level: Level, given: unknown, report: Visitor): void {
  if (!isLiteral(given)) return;
  const props = shapes.structs[level.struct];
  for (const name of Object.keys(given)) {
    const value = valueOf(given, name);
    if (value === undefined) continue;
    if (!Object.hasOwn(props, name)) {
      report(level, name, value, given);
      continue;
    }
    const [, struct, many] = /^(\w+)(.*)$/.exec(props[name])!;
    if (!Object.hasOwn(shapes.structs, struct)) continue;
    if (many === '') {
      visit(shapes, { struct, at: [...level.at, name] }, value, report);
    } else if (typeof value === 'object' && value !== null) {
      for (const key of Object.keys(value)) {
        visit(shapes, { struct, at: [...level.at, `${name}[${key}]`] }, valueOf(value, key), report);
      }
    }
  }
}

/** Returns the value of a prop without running a getter. */
function valueOf(of: object, name: string): unknown {
  const { value, get } = Object.getOwnPropertyDescriptor(of, name)!;
  return get === undefined ? value : null;
}

/** A prop at one of the levels of a declaration. */
interface Prop {
  readonly prop: string;
  readonly at: readonly string[];
  readonly type: string;
}

/** Returns the props that accept the value. */
function propsFor(shapes: Shapes, among: readonly Level[], value: unknown): Prop[] {
  return among.flatMap(({ struct, at }) =>
    Object.entries(shapes.structs[struct])
      .filter(([, type]) => fits(shapes, value, type))
      .map(([prop, type]) => ({ prop, at: [...at, prop], type })),
  );
}

/** Returns the prop with the most similar name: one letter may differ, or two in a long name. */
function closest(name: string, among: readonly Prop[]): Prop | undefined {
  if (among.length === 0) return undefined;
  const { word, distance } = nearest(
    plain(name),
    among.map(({ prop }) => plain(prop)),
  );
  const length = Math.max(word.length, name.length);
  const tolerated = toleratedEdits(length);
  return distance <= tolerated ? among.find(({ prop }) => plain(prop) === word) : undefined;
}

function toleratedEdits(length: number): number {
  if (length < 4) return 0;
  return length < 10 ? 1 : 2;
}

/** Returns the structs that a declaration can contain, without those in lists and maps. The outermost struct comes first. */
function levels(shapes: Shapes, root: string): Level[] {
  const all: Level[] = [{ struct: root, at: [] }];
  for (const { struct, at } of all) {
    if (at.length === DEEPEST) continue;
    for (const [prop, type] of Object.entries(shapes.structs[struct])) {
      if (Object.hasOwn(shapes.structs, type)) all.push({ struct: type, at: [...at, prop] });
    }
  }
  return all;
}

/** Returns methods of the class, and factories for values of its props, that accept a prop with this name. */
function callsWith(shapes: Shapes, type: string, struct: string, name: string): string[] {
  const takesIt = (takes: Record<string, string> = {}) =>
    Object.values(takes).some((taken) => Object.hasOwn(shapes.structs[taken] ?? {}, name));
  const callOf = (callee: string, takes: Record<string, string>) =>
    `${callee}(${Object.keys(takes).length > 1 ? '..., ' : ''}{ ${name} })`;
  const methods = Object.entries(shapes.types[type]?.methods ?? {}).flatMap(([method, { takes }]) =>
    takesIt(takes) ? [callOf(method, takes!)] : [],
  );
  const factories = Object.entries(shapes.structs[struct]).flatMap(([prop, wanted]) =>
    Object.entries(shapes.types).flatMap(([maker, { statics }]) =>
      Object.entries(statics).flatMap(([factory, { takes, gives = '' }]) => {
        const suits = gives === wanted || shapes.types[gives]?.is.includes(wanted);
        return suits && takesIt(takes) ? [`${prop}: ${callOf(`${maker}.${factory}`, takes!)}`] : [];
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
export function typeAt(shapes: Shapes, struct: string, path: string): string {
  return path.split('.').reduce((type, prop) => shapes.structs[type][prop], struct);
}

function fits(shapes: Shapes, value: unknown, type: string): boolean {
  if (type === 'any') return true;
  if (Object.hasOwn(shapes.enums, type)) {
    return Object.values(shapes.enums[type]).some((member) => typeof member === typeof value);
  }
  if (type.endsWith('[]')) return Array.isArray(value);
  return PRIMITIVES.includes(type) ? typeof value === type : typeof value === 'object' && !Array.isArray(value);
}
