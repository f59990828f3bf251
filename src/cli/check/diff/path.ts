/**
 * The position of a field in an object: keys of maps, and `[name]` or `[0]` for elements of lists.
 */
export type Path = readonly string[];

/** Formats a path as `spec.template.spec.containers[broker].image` or `metadata.annotations[cdk8s-data/files]`. */
export function formatFieldPath(path: Path): string {
  return path
    .map((step, i) => {
      if (step.startsWith('[')) return step;
      if (!/^[A-Za-z0-9_$-]+$/.test(step)) return `[${step}]`;
      return i === 0 ? step : `.${step}`;
    })
    .join('');
}

/** Parses a path in the form of the rules' tables: `spec.template`. */
export function parseFieldPath(text: string): Path {
  return text.split('.');
}

/** Whether a path equals the other one or is below it. A `*` in the prefix matches any step. */
export function isUnder(path: Path, prefix: Path): boolean {
  return prefix.length <= path.length && prefix.every((step, i) => step === '*' || step === path[i]);
}

/** Returns the path as a single text, for lookups. */
export function pathKey(path: Path): string {
  return path.join('\0');
}

/** Returns the keys of the path and of all paths above it, beginning with the whole object. */
export function pathPrefixKeys(path: Path): string[] {
  return [[], ...path].map((_, i) => pathKey(path.slice(0, i)));
}
