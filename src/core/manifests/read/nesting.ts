/** The deepest nesting of maps and lists. Large CRDs have less than 50 levels. */
export const MAX_NESTING_DEPTH = 200;

export const TOO_DEEP_MESSAGE = `maps or lists that are nested too deeply (the limit is ${MAX_NESTING_DEPTH} levels)`;

/** Whether a value exceeds the limit. Functions that call themselves for each level are safe below it. */
export function isTooDeep(value: unknown, levels: number = MAX_NESTING_DEPTH): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return levels === 0 || Object.values(value).some((inner) => isTooDeep(inner, levels - 1));
}
