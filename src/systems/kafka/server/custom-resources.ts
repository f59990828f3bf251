import { createHash } from 'crypto';
import type * as k8s from '../../../core/manifests/k8s';
import { WorkloadPlan } from '../../../core/plan';

/**
 * Merges a node selector into the required node affinity, because the pod templates of Kafka's operators have no
 * nodeSelector.
 */
export function withNodeSelector(
  affinity: k8s.Affinity | undefined,
  nodeSelector: Record<string, string> | undefined,
): k8s.Affinity | undefined {
  if (!nodeSelector) return affinity;
  const selectorExpressions = Object.entries(nodeSelector)
    .sort()
    .map(([key, value]): k8s.NodeSelectorRequirement => ({ key, operator: 'In', values: [value] }));
  const existingExpressions =
    affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms[0].matchExpressions ?? [];
  const nodeSelectorTerms = [{ matchExpressions: [...existingExpressions, ...selectorExpressions] }];
  return { ...affinity, nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } };
}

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
