/** `T`, in which the fields that can be undefined are optional instead. */
type WithoutUndefined<T> = { [K in keyof T as undefined extends T[K] ? never : K]: T[K] } & {
  [K in keyof T]?: Exclude<T[K], undefined>;
};

/**
 * Returns the fields that have a value. Plans and manifests don't need this, because undefined fields are not written.
 * It is for maps whose keys are listed, and for fields that would overwrite others in a spread.
 */
export function withoutUndefined<T extends object>(fields: T): WithoutUndefined<T> {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as WithoutUndefined<T>;
}

/** Returns a list, or a map without its undefined fields, unless it is empty. The API server drops empty ones. */
export function orNone<T extends object>(collection: T | undefined): T | undefined {
  if (!collection) return undefined;
  const present = Array.isArray(collection) ? collection : (withoutUndefined(collection) as T);
  return Object.keys(present).length > 0 ? present : undefined;
}
