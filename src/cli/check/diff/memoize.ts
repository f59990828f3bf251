import type { ManifestDiff } from './manifest-diff';
import { memoize as onceFor } from '../../../core/manifests/lookups';

export { groupByKeys, indexBy } from '../../../core/manifests/lookups';

/** Calculates a value once for each argument, by default a `ManifestDiff`. */
export const memoize: <T, Of extends object = ManifestDiff>(compute: (key: Of) => T) => (key: Of) => T = onceFor;
