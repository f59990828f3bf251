import { at } from './value';

/** Returns how many of the pods the spec of a budget allows to evict while all are healthy. */
export function evictionsAllowed(spec: unknown, pods: number): number | undefined {
  const [most, least] = ['maxUnavailable', 'minAvailable'].map((field) => scaled(at(spec, field), pods));
  const allowed = most ?? (least === undefined ? undefined : pods - least);
  return allowed === undefined ? undefined : Math.min(Math.max(allowed, 0), pods);
}

/** A number, or a percentage of the pods, rounded up. */
function scaled(value: unknown, pods: number): number | undefined {
  if (typeof value === 'number') return value;
  const percent = typeof value === 'string' ? /^(\d+)%$/.exec(value)?.[1] : undefined;
  return percent === undefined ? undefined : Math.ceil((Number(percent) * pods) / 100);
}
