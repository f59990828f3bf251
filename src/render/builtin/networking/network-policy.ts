import type * as k8s from '../../../core/manifests/k8s';
import { lazy } from '../../../core/manifests/write/lazy';
import { Audience, ComponentPlan, PortPlan, TaskPlan, WorkloadPlan } from '../../../core/plan';
import { objectMetadata } from '../manifest';
import { partName, selectorLabels } from '../names';
import { exclusiveTasks } from '../tasks/task';

function podPeer(plan: WorkloadPlan, part: string): k8s.NetworkPolicyPeer {
  return { podSelector: { matchLabels: selectorLabels(plan, part) } };
}

/** Selects all pods of a namespace by the label that the API server adds to namespaces. */
export function namespacePeer(name: string): k8s.NetworkPolicyPeer {
  return { namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': name } } };
}

/**
 * Returns the component labels of a task's Jobs, including those of an earlier release, which ran exclusive tasks
 * separately. These need access to exit cleanly when a newer Job exists.
 */
function taskComponentNames(task: TaskPlan): string[] {
  return [...new Set([task.name, ...exclusiveTasks(task)])];
}

/** Selects the Prometheus server. A system may serve its metrics on a port that has another purpose. */
function prometheusPeers({ monitoring }: WorkloadPlan, port: PortPlan): k8s.NetworkPolicyPeer[] {
  const collectorNamespace =
    port.audience === Audience.MONITORING || port.name === monitoring?.port
      ? monitoring?.collectorNamespace
      : undefined;
  return collectorNamespace === undefined ? [] : [namespacePeer(collectorNamespace)];
}

/**
 * Renders a rule for each port that peers, tasks or Prometheus use. Declared clients get access by additional policies.
 * A port for all clients has a rule without a source, because it is not defined whether policies see the original or
 * the translated source address if a load balancer or a node translates it.
 * https://kubernetes.io/docs/concepts/services-networking/network-policies/#behavior-of-to-and-from-selectors (ipBlock)
 */
function ingressRules(
  plan: WorkloadPlan,
  component: ComponentPlan,
  tasks: TaskPlan[],
): k8s.NetworkPolicyIngressRule[] | undefined {
  const rules = component.ports.flatMap((port): k8s.NetworkPolicyIngressRule[] => {
    if (port.audience === Audience.OUTSIDE) return [{ ports: [{ port: port.containerPort, protocol: 'TCP' }] }];
    const peers = [
      ...[...new Set(port.peers ?? [])]
        .filter((peer) => !component.anyPortPeers?.includes(peer))
        .sort()
        .map((peer) => podPeer(plan, peer)),
      ...tasks
        .filter((task) => task.uses?.includes(port.name))
        .flatMap(taskComponentNames)
        .sort()
        .map((task) => podPeer(plan, task)),
      ...prometheusPeers(plan, port),
    ];
    return peers.length > 0 ? [{ from: peers, ports: [{ port: port.containerPort, protocol: 'TCP' }] }] : [];
  });
  const anyPort = [...new Set(component.anyPortPeers ?? [])].sort().map((peer) => podPeer(plan, peer));
  const allRules: k8s.NetworkPolicyIngressRule[] = anyPort.length > 0 ? [...rules, { from: anyPort }] : rules;
  return allRules.length > 0 ? allRules : undefined;
}

/** Refuses all connections to the pods of a task. */
export function denyIngressPolicy(plan: WorkloadPlan, task: string): k8s.NetworkPolicy {
  return {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: objectMetadata(plan, partName(plan, task), task),
    spec: { podSelector: { matchLabels: selectorLabels(plan, task) }, policyTypes: ['Ingress'] },
  };
}

/** Renders the ingress policy of a component, which allows only declared connections. */
export function networkPolicy(
  plan: WorkloadPlan,
  component: ComponentPlan,
  tasks: () => TaskPlan[],
): k8s.NetworkPolicy {
  return {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: objectMetadata(plan, partName(plan, component.name), component.name),
    spec: {
      ingress: lazy(() => ingressRules(plan, component, tasks())),
      podSelector: { matchLabels: selectorLabels(plan, component.name) },
      policyTypes: ['Ingress'],
    },
  };
}
