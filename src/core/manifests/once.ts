/** Calculates a value once for each argument, so that a lookup for each object does not take longer in larger manifests. */
export function once<T, Of extends object>(compute: (of: Of) => T): (of: Of) => T {
  const known = new WeakMap<Of, { readonly value: T }>();
  return (of) => {
    const found = known.get(of) ?? { value: compute(of) };
    known.set(of, found);
    return found.value;
  };
}

/** Returns the items by their keys, in their original order. An item may have several keys. */
export function indexed<T>(items: readonly T[], keysOf: (item: T) => readonly string[]): Map<string, T[]> {
  const found = new Map<string, T[]>();
  for (const item of items) {
    for (const key of new Set(keysOf(item))) {
      const others = found.get(key);
      if (others) {
        others.push(item);
      } else {
        found.set(key, [item]);
      }
    }
  }
  return found;
}
