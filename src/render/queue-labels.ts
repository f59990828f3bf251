import { refuse } from '../core/guarantees/message';
import { WorkloadPlan } from '../core/plan';

/**
 * Returns the labels that put the work's object into its queue. @throws if the queue does not support the kind of work,
 * which would then start immediately
 */
export function queueLabels(path: string, { queue }: WorkloadPlan, kind: string): Record<string, string> {
  if (queue === undefined) return {};
  if (!queue.kinds.includes(kind)) {
    const enablingProp = queue.addedBy?.[kind];
    refuse({
      path,
      what: 'queue',
      got: `${kind} in ${queue.name}, a queue of ${queue.keptBy}`,
      expected: `a kind that ${queue.keptBy} can suspend: ${queue.kinds.join(', ') || 'none'}`,
      change:
        enablingProp === undefined
          ? 'remove the queue, or use another controller'
          : `write ${enablingProp} where ${queue.keptBy} is declared, or remove the queue`,
    });
  }
  return queue.labels ?? {};
}
