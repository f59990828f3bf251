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
      got: `${kind} in ${queue.name}, a queue of ${queue.controller}`,
      expected: `a kind that ${queue.controller} can suspend: ${queue.kinds.join(', ') || 'none'}`,
      change:
        enablingProp === undefined
          ? 'remove the queue, or use another controller'
          : `write ${enablingProp} where ${queue.controller} is declared, or remove the queue`,
    });
  }
  return queue.labels ?? {};
}
