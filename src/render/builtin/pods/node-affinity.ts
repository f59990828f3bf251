import type * as k8s from '../../../core/manifests/k8s';
import { NodeSelectorRequirement } from '../../../core/plan';
import { orNone } from '../../../core/plan/absent';

/**
 * Returns the affinity with further conditions on nodes. A node must match only one of the terms, so each term gets all
 * conditions.
 */
export function withNodeRequirements(
  affinity: k8s.Affinity | undefined,
  requirements: NodeSelectorRequirement[] = [],
): k8s.Affinity | undefined {
  if (requirements.length === 0) return affinity;
  const added = requirements.map(({ key, operator, values }): k8s.NodeSelectorRequirement => ({
    key,
    // checked with the prop `pods`
    operator: operator as k8s.NodeSelectorRequirement['operator'],
    values: orNone(values),
  }));
  const terms = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [{}];
  const nodeSelectorTerms = terms.map((term) => ({
    ...term,
    matchExpressions: [...(term.matchExpressions ?? []), ...added],
  }));
  return {
    ...affinity,
    nodeAffinity: { ...affinity?.nodeAffinity, requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } },
  };
}

/** Returns the affinity with the labels of a node selector, for templates that can't have one. */
export function withNodeSelector(
  affinity: k8s.Affinity | undefined,
  nodeSelector: Record<string, string> = {},
): k8s.Affinity | undefined {
  const keys = Object.keys(nodeSelector).sort();
  return withNodeRequirements(
    affinity,
    keys.map((key) => ({ key, operator: 'In', values: [nodeSelector[key]] })),
  );
}
