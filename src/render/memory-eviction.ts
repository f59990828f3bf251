import { Problem } from '../core/guarantees/message';
import { formatMiBOrGiB } from '../core/guarantees/words';
import { WorkloadPlan } from '../core/plan';

/**
 * Warns of servers with data that request less memory than their limit.
 * https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/
 */
export function memoryEvictionWarnings({ components, groups }: WorkloadPlan): Omit<Problem, 'path'>[] {
  return components.flatMap(({ name, resources: { memoryBytes, memoryRequestBytes } }) => {
    const holdsData = groups.some((group) => group.holdsState && group.components.includes(name));
    if (memoryRequestBytes === undefined || !holdsData) return [];
    return {
      what: `memory of ${name}`,
      problem:
        `the pods request ${formatMiBOrGiB(memoryRequestBytes)} and may use ${formatMiBOrGiB(memoryBytes)}, so nodes that run short of memory evict them, ` +
        'regardless of PodDisruptionBudgets and possibly several at once',
      change: 'specify only the limit',
    };
  });
}
