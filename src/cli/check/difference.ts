import { Path } from './path';
import { at, Fields, isMap, keysOf, same } from '../../core/manifests/value';

/** A changed field. An undefined value means that the field is absent. */
export interface Difference {
  readonly path: Path;
  readonly was?: unknown;
  readonly is?: unknown;
}

/** Fields that the API server or a tool writes. Objects that were read from a cluster have them. */
const NOT_OURS: Path[] = [
  ['status'],
  ...['creationTimestamp', 'generation', 'managedFields', 'resourceVersion', 'selfLink', 'uid'].map((field) => [
    'metadata',
    field,
  ]),
  ...['kubectl.kubernetes.io/last-applied-configuration', 'deployment.kubernetes.io/revision'].map((key) => [
    'metadata',
    'annotations',
    key,
  ]),
];

/** Maps for which empty and absent are equal, so each of their keys is compared as a separate field. */
const OPEN_MAPS = ['metadata', 'annotations', 'labels'];

/** Returns all fields that differ. Maps that exist on both sides are compared field by field. */
export function differences(before: unknown, after: unknown, path: Path = []): Difference[] {
  if (same(before, after) || NOT_OURS.some((other) => other.join('\n') === path.join('\n'))) return [];
  const [was, is] = OPEN_MAPS.includes(path[path.length - 1]) ? [before ?? {}, after ?? {}] : [before, after];
  if (isMap(was) && isMap(is)) {
    return keysOf(was, is).flatMap((key) => differences(at(was, key), at(is, key), [...path, key]));
  }
  if (Array.isArray(before) && Array.isArray(after)) return inLists(before, after, path);
  return [{ path, was: before ?? undefined, is: after ?? undefined }];
}

function inLists(before: unknown[], after: unknown[], path: Path): Difference[] {
  const named = [before, after].map(byName);
  if (named[0] && named[1]) return inNamed(named[0], named[1], path);
  // Without names, elements are matched by their index, which works only if none was added or removed.
  if (before.length === after.length && [...before, ...after].every(isMap)) {
    return before.flatMap((item, i) => differences(item, after[i], [...path, `[${i}]`]));
  }
  return [{ path, was: before, is: after }];
}

/** Returns the elements by name, if all names are different. */
function byName(list: unknown[]): Map<string, Fields> | undefined {
  const found = new Map<string, Fields>();
  for (const item of list) {
    const name = at(item, 'name') ?? at(item, 'metadata', 'name');
    if (typeof name !== 'string' || found.has(name)) return undefined;
    found.set(name, item as Fields);
  }
  return found;
}

function inNamed(before: Map<string, Fields>, after: Map<string, Fields>, path: Path): Difference[] {
  const inBoth = (names: Iterable<string>, others: Map<string, Fields>) =>
    [...names].filter((name) => others.has(name));
  const [was, is] = [inBoth(before.keys(), after), inBoth(after.keys(), before)];
  const names = [...new Set([...before.keys(), ...after.keys()])].sort();
  const within = names.flatMap((name) => differences(before.get(name), after.get(name), [...path, `[${name}]`]));
  // The order matters too, because another order of containers changes the template.
  return same(was, is) ? within : [...within, { path: [...path, '[order]'], was, is }];
}
