import { isObjectLiteral, normalizeName } from './code';
import { Library } from './library';
import { findSimilarProp, fitsType, isGiven, NestedStruct, nestedStructs, Prop, propsOf } from './nested-props';
import { Shapes } from './shapes';
import { findReplacements, suggestCorrections, Suggestions } from './suggestions';
import { isStruct } from './type-mismatches';
import { withoutUndefined } from '../plan/absent';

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
  /** Returns the possible corrections of a name without `intendedPath`. */
  readonly suggest: (library: Library) => Suggestions;
}

/** Finds the unknown names of a declaration at any depth. `type` is the class to which it is given. */
export function findUnknownNames(shapes: Shapes, type: string, struct: string, declaration: unknown): UnknownName[] {
  const found: UnknownName[] = [];
  visitUnknownNames(shapes, { struct, at: [] }, declaration, (level, name, value, siblings) => {
    const acceptsValue = (prop: Prop) => fitsType(shapes, value, prop.type);
    const unsetSiblings = propsOf(shapes, [level]).filter(
      (each) => acceptsValue(each) && !isGiven(siblings, [each.prop]),
    );
    const sameNamed = propsOf(shapes, nestedStructs(shapes, struct)).filter(
      (each) => acceptsValue(each) && normalizeName(each.prop) === normalizeName(name),
    );
    const intended =
      findSimilarProp(name, unsetSiblings) ??
      (sameNamed.some(({ at }) => isGiven(declaration, at)) ? undefined : sameNamed[0]);
    found.push({
      struct: level.struct,
      at: [...level.at, name],
      value,
      intendedPath: intended?.at,
      intendedType: intended?.type,
      suggest: (library) => suggestCorrections(library, { type, struct, props: declaration }, level, name, value),
    });
  });
  return found;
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
    const level = { struct: inner, at: at.slice(0, -1) };
    const targets =
      intendedPath === undefined
        ? findReplacements(shapes, struct, level, at.at(-1)!, value)
        : [{ at: intendedPath, value }];
    for (const target of targets) {
      if (target.value !== undefined && !isGiven(result, target.at)) {
        result = withValueAtPath(result, target.at, target.value);
      }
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
  if (rest.length === 0) return withoutUndefined({ ...props, [name]: value });
  return isObjectLiteral(inner) ? { ...props, [name]: withValueAtPath(inner, rest, value) } : props;
}

type Visitor = (level: NestedStruct, name: string, value: unknown, siblings: object) => void;

function visitUnknownNames(shapes: Shapes, level: NestedStruct, given: unknown, report: Visitor): void {
  if (!isStruct(shapes, level.struct, given)) return;
  const props = shapes.structs[level.struct];
  for (const [name, value] of Object.entries(given)) {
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
      for (const [key, item] of Object.entries(value)) {
        visitUnknownNames(shapes, { struct, at: [...level.at, `${name}[${key}]`] }, item, report);
      }
    }
  }
}
