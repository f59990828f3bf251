import type { ManifestDiff } from './world';
import { memoize as onceFor } from '../../core/manifests/once';

export { groupByKeys } from '../../core/manifests/once';

/** Calculates a value once for each argument, by default a `ManifestDiff`. */
export const memoize: <T, Of extends object = ManifestDiff>(compute: (key: Of) => T) => (key: Of) => T = onceFor;
