/* Evaluates NetworkPolicies in a namespace that denies egress by default. */

export interface Pod {
  readonly namespace: string;
  readonly labels: Record<string, string>;
}

function matches({ matchLabels = {}, matchExpressions = [] }: any, labels: Record<string, string>): boolean {
  return (
    Object.entries(matchLabels).every(([key, value]) => labels[key] === value) &&
    matchExpressions.every(({ key, operator, values }: any) => operator === 'In' && values.includes(labels[key]))
  );
}

export function selects({ metadata, spec }: any, pod: Pod): boolean {
  return metadata.namespace === pod.namespace && matches(spec.podSelector, pod.labels);
}

/** Whether the `from` or `to` of a policy's rule includes a pod, or an address in the notation of its ranges. */
export function allows({ metadata }: any, peers: any[] | undefined, other: Pod | string): boolean {
  return (
    peers === undefined ||
    peers.some(({ ipBlock, namespaceSelector, podSelector = {} }) => {
      if (ipBlock || typeof other === 'string') return ipBlock?.cidr === other;
      const inNamespace = namespaceSelector
        ? matches(namespaceSelector, { 'kubernetes.io/metadata.name': other.namespace })
        : other.namespace === metadata.namespace;
      return inNamespace && matches(podSelector, other.labels);
    })
  );
}

export function mayConnect(manifests: any[], from: Pod, to: Pod | string, port: number, protocol = 'TCP'): boolean {
  const policies = manifests.filter((object) => object.kind === 'NetworkPolicy' && selects(object, from));
  return policies.some((policy) =>
    (policy.spec.egress ?? []).some(
      (rule: any) =>
        allows(policy, rule.to, to) &&
        (rule.ports?.some((one: any) => one.port === port && one.protocol === protocol) ?? true),
    ),
  );
}
