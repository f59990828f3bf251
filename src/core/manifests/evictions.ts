import { at } from './value';

/** Returns how many of the pods the spec of a PodDisruptionBudget allows to evict while all are healthy. */
export function evictionsAllowed(spec: unknown, pods: number): number | undefined {
  const [maxUnavailable, minAvailable] = ['maxUnavailable', 'minAvailable'].map((field) =>
    resolveCountOrPercent(at(spec, field), pods),
  );
  const allowed = maxUnavailable ?? (minAvailable === undefined ? undefined : pods - minAvailable);
  return allowed === undefined ? undefined : Math.min(Math.max(allowed, 0), pods);
}

/** A number, or a percentage of the pods, rounded up. */
function resolveCountOrPercent(value: unknown, pods: number): number | undefined {
  if (typeof value === 'number') return value;
  const percent = typeof value === 'string' ? /^(\d+)%$/.exec(value)?.[1] : undefined;
  return percent === undefined ? undefined : Math.ceil((Number(percent) * pods) / 100);
}
