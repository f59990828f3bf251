/*
 * Manifests from other sources may contain any value anywhere. These functions treat values of an unexpected type as
 * absent.
 */

export type Fields = Record<string, any>;

export function isMap(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** The map, or an empty one. */
export function asMap(value: unknown): Fields {
  return isMap(value) ? value : {};
}

/** The maps in a list, or none. */
export function asMaps(value: unknown): Fields[] {
  return Array.isArray(value) ? value.filter(isMap) : [];
}

/** Like `asMaps`, for a typed list that a user may have written or patched. */
export function asItems<Item extends object>(list: Item[] | undefined): Item[] {
  return Array.isArray(list) ? list.filter(isMap) : [];
}

/** Returns the value at a path of map keys, or undefined. */
export function at(value: unknown, ...keys: string[]): any {
  let found: unknown = value;
  for (const key of keys) {
    if (!isMap(found) || !Object.hasOwn(found, key)) return undefined;
    found = found[key];
  }
  return found ?? undefined;
}

/** Whether two values are equal. Kubernetes treats null as absent. */
export function isDeepEqual(a: unknown, b: unknown): boolean {
  if (a === b || (a ?? undefined) === (b ?? undefined)) return true;
  if (Array.isArray(a) && Array.isArray(b)) {
    return a.length === b.length && a.every((item, i) => isDeepEqual(item, b[i]));
  }
  if (!isMap(a) || !isMap(b)) return false;
  return unionOfKeys(a, b).every((key) => isDeepEqual(at(a, key), at(b, key)));
}

/** The keys of a map, sorted. Many maps are written in this order, and checking it is much faster than sorting. */
export function sortedKeys(map: object): string[] {
  const keys = Object.keys(map);
  return keys.every((key, i) => i === 0 || keys[i - 1] < key) ? keys : keys.sort();
}

/** The keys of both maps, sorted. */
export function unionOfKeys(a: Fields, b: Fields): string[] {
  return [...new Set([...Object.keys(a), ...Object.keys(b)])].sort();
}

/** Returns a scalar as text. */
export function scalarText(value: unknown): string | undefined {
  return value === undefined || typeof value === 'object' ? undefined : String(value);
}
