import { createHash } from 'crypto';
import { WorkloadPlan } from '../../../core/plan';

/**
 * Returns the name of a topic's object. Unlike topics, objects can't have capital letters and underscores, so changed
 * names end with a hash.
 */
export function topicObjectName(plan: WorkloadPlan, topic: string): string {
  const fullName = `${plan.name}-${topic}`;
  const slug = fullName
    .toLowerCase()
    .replace(/[^a-z0-9.-]+/g, '-')
    .replace(/\.(?=[.-])|(?<=-)\./g, '-')
    .replace(/[^a-z0-9]+$/, '')
    .slice(0, 240);
  return slug === fullName
    ? fullName
    : `${slug.replace(/[^a-z0-9]+$/, '')}-${createHash('sha256').update(topic).digest('hex').slice(0, 8)}`;
}
