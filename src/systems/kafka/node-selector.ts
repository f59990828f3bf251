/** The pod templates of Kafka's operators have no nodeSelector, so it is rendered as a node affinity and merged into the existing term. */
export function withNodeSelector(ours: any, nodeSelector: Record<string, string> | undefined): any {
  if (!nodeSelector) return ours;
  const wanted = Object.entries(nodeSelector).sort().map(([key, value]) => ({ key, operator: 'In', values: [value] }));
  const before = ours?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions ?? [];
  const nodeSelectorTerms = [{ matchExpressions: [...before, ...wanted] }];
  return { ...ours, nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } };
}
