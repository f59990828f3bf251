import { PORTS } from './listeners';
import type * as k8s from '../../../../core/manifests/k8s';
import { WorkloadPlan } from '../../../../core/plan';
import { objectMetadata } from '../../../../render/builtin/manifest';
import { selectorLabels, componentsSelector } from '../../../../render/builtin/names';
import { componentEgressSource, EgressSource } from '../../../../render/builtin/networking/egress/policy';
import { namespacePeer } from '../../../../render/builtin/networking/network-policy';
import { OPERATOR_LABELS } from '../values';

/**
 * Admits the members and the operator to all ports, because Confluent does not document which ones they use. The Job
 * and Prometheus get one port each. Grants add policies for clients. Only this policy keeps clients from the Admin REST
 * API, which accepts their certificates too.
 */
export function confluentNetworkPolicy(plan: WorkloadPlan, operatorNamespace: string): k8s.NetworkPolicy {
  const members = {
    podSelector: componentsSelector(
      plan,
      plan.components.map(({ name }) => name),
    ),
  };
  const rule = (peer: k8s.NetworkPolicyPeer, port: number): k8s.NetworkPolicyIngressRule => ({
    from: [peer],
    ports: [{ port, protocol: 'TCP' }],
  });
  return {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: objectMetadata(plan, plan.name),
    spec: {
      ...members,
      ingress: [
        { from: [members, { ...namespacePeer(operatorNamespace), podSelector: { matchLabels: OPERATOR_LABELS } }] },
        rule({ podSelector: { matchLabels: selectorLabels(plan, plan.tasks[0].job!) } }, PORTS.internal),
        ...(plan.monitoring ? [rule(namespacePeer(plan.monitoring.collectorNamespace), PORTS.metrics)] : []),
      ],
      policyTypes: ['Ingress'],
    },
  };
}

/**
 * Returns the destinations of the members. The operator's init container reads the zone of the node from the API
 * server.
 */
export function podConnections(plan: WorkloadPlan): EgressSource[] {
  return plan.components.map((component) => ({ ...componentEgressSource(plan, component), usesApiServer: true }));
}
