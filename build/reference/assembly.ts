// The parts of the jsii assembly that the reference shows: https://aws.github.io/jsii/specification/2-type-system/
import { readFileSync } from 'fs';
import { join } from 'path';

export interface Docs {
  readonly summary?: string;
  readonly remarks?: string;
  readonly default?: string;
  readonly deprecated?: string;
}

export interface TypeReference {
  readonly fqn?: string;
  readonly primitive?: string;
  readonly collection?: { readonly kind: 'array' | 'map'; readonly elementtype: TypeReference };
}

/** A property or a parameter. */
export interface Value {
  readonly name: string;
  readonly type: TypeReference;
  readonly docs?: Docs;
  readonly optional?: boolean;
  readonly variadic?: boolean;
  readonly static?: boolean;
  readonly protected?: boolean;
}

export interface Method {
  readonly name: string;
  readonly docs?: Docs;
  readonly parameters?: Value[];
  readonly returns?: { readonly type: TypeReference };
  readonly static?: boolean;
  readonly protected?: boolean;
}

export interface Type {
  readonly fqn: string;
  readonly name: string;
  readonly kind: 'class' | 'interface' | 'enum';
  /** Whether an interface is a struct of props. */
  readonly datatype?: boolean;
  readonly abstract?: boolean;
  readonly docs?: Docs;
  readonly base?: string;
  readonly interfaces?: string[];
  readonly initializer?: Omit<Method, 'name'>;
  readonly properties?: Value[];
  readonly methods?: Method[];
  readonly members?: { readonly name: string; readonly docs?: Docs }[];
  readonly locationInModule: { readonly filename: string; readonly line: number };
}

/** The types of the library by their full names. */
export type Types = Record<string, Type>;

/** Reads the assembly that `npm run compile` has written. */
export function compiledTypes(): Types {
  return JSON.parse(readFileSync(join(__dirname, '../../.jsii'), 'utf8')).types;
}

/** Returns a type and the library's types that it inherits from, the nearest first. */
export function ancestry(types: Types, type: Type): Type[] {
  const parents = [type.base, ...(type.interfaces ?? [])].flatMap((fqn) => types[fqn ?? ''] ?? []);
  return [type, ...parents.flatMap((parent) => ancestry(types, parent))];
}

/** Returns the public properties or methods of a type, including inherited ones, by name. */
export function membersOf<Kind extends 'properties' | 'methods'>(
  types: Types,
  type: Type,
  kind: Kind,
): NonNullable<Type[Kind]> {
  const all = ancestry(types, type)
    .flatMap((one): (Value | Method)[] => one[kind] ?? [])
    .filter((member) => !member.protected);
  const distinct = all.filter((member, at) => all.findIndex(({ name }) => name === member.name) === at);
  return distinct.sort((a, b) => (a.name < b.name ? -1 : 1)) as NonNullable<Type[Kind]>;
}

/** Returns the full name of a type or of its elements, unless it is primitive. */
export function fqnOf({ fqn, collection }: TypeReference): string | undefined {
  return collection ? fqnOf(collection.elementtype) : fqn;
}
