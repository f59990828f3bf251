import { Lazy } from 'cdk8s';

/**
 * Returns a placeholder for a field of a manifest, which is computed at synthesis. It has the type of its value so that
 * the compiler checks the value; don't read it.
 */
export function lazy<Value>(produce: () => Value): Value {
  return Lazy.any({ produce });
}
