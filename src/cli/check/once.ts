import type { World } from './world';
import { once as onceFor } from '../../core/manifests/once';

export { indexed } from '../../core/manifests/once';

/** Calculates a value once for each argument, by default a World. */
export const once: <T, Of extends object = World>(compute: (of: Of) => T) => (of: Of) => T = onceFor;
