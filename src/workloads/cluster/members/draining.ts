import { refuse } from '../../../core/guarantees/message';
import { formatValue } from '../../../core/props/values';

/**
 * Returns the ordinals of draining members in ascending order.
 * @param members the system's word for them, such as `brokers`
 * @param prop the prop that lists them
 * @throws if they are not the highest ordinals
 */
export function drainingOrdinals(
  path: string,
  members: string,
  replicas: number,
  given: readonly number[],
  prop = 'draining',
): number[] {
  const draining = [...new Set(given)].sort((a, b) => a - b);
  const highest = draining.map((_, i) => replicas - draining.length + i);
  if (draining.every((ordinal, i) => ordinal === highest[i])) return draining;
  return refuse({
    path,
    what: prop,
    problem: `only the highest ordinals of the ${replicas} ${members} can be drained, not [${given.map(formatValue).join(', ')}], because Kubernetes removes pods from the end`,
    change: `write ${prop}: [${highest.filter((ordinal) => ordinal >= 0).join(', ')}]`,
  });
}
