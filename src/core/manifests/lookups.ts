/**
 * Calculates a value once for each argument, so that a lookup for each object does not take longer in larger manifests.
 */
export function memoize<T, Key extends object>(compute: (key: Key) => T): (key: Key) => T {
  const cache = new WeakMap<Key, { readonly value: T }>();
  return (key) => {
    const entry = cache.get(key) ?? { value: compute(key) };
    cache.set(key, entry);
    return entry.value;
  };
}

/** Returns the items by their keys, in their original order. An item may have several keys. */
export function groupByKeys<T>(items: readonly T[], keysOf: (item: T) => readonly string[]): Map<string, T[]> {
  const groups = new Map<string, T[]>();
  for (const item of items) {
    for (const key of new Set(keysOf(item))) {
      const group = groups.get(key);
      if (group) {
        group.push(item);
      } else {
        groups.set(key, [item]);
      }
    }
  }
  return groups;
}

/** Returns a function that finds the items with a key in a list. It reads a list once, so that must not change. */
export function indexBy<T>(keysOf: (item: T) => readonly string[]): (items: readonly T[], key: string) => T[] {
  const indexOf = memoize((items: readonly T[]) => groupByKeys(items, keysOf));
  return (items, key) => indexOf(items).get(key) ?? [];
}

/** Returns the match of a sticky pattern at an index of a text. */
export function matchAt(sticky: RegExp, text: string, index: number): RegExpExecArray | null {
  sticky.lastIndex = index;
  return sticky.exec(text);
}
