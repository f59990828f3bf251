import { findMedusaStore } from './medusa';
import { memberLabels, PORTS } from './names';
import { needsReaper, REAPER, REAPER_PORTS, reaperLabels } from './reaper';
import type * as k8s from '../../../../core/manifests/k8s';
import { WorkloadPlan } from '../../../../core/plan';
import { objectMetadata } from '../../../../render/builtin/manifest';
import { partName, selectorLabels } from '../../../../render/builtin/names';
import { backupStores, EgressSource } from '../../../../render/builtin/networking/egress/policy';
import { namespacePeer } from '../../../../render/builtin/networking/network-policy';
import { clientServices } from '../../../../render/builtin/networking/service';
import { NODE, SETUP } from '../../identity';

/** Labels that the pods of both operators have, with Helm and with Kustomize. */
const OPERATOR_POD_LABELS: Record<string, string>[] = [
  { 'control-plane': 'k8ssandra-operator' },
  { 'app.kubernetes.io/name': 'cass-operator' },
];

const selectPods = (matchLabels: Record<string, string>) => ({ podSelector: { matchLabels: { ...matchLabels } } });
const ingressRule = (from: k8s.NetworkPolicyPeer[], ...ports: number[]): k8s.NetworkPolicyIngressRule => ({
  from,
  ports: ports.map((port) => ({ port, protocol: 'TCP' })),
});

/** Renders the Service for clients, with the same name and port as on built-in objects. */
export function clientService(plan: WorkloadPlan): k8s.Service {
  const [service] = clientServices(plan);
  return {
    ...service,
    spec: {
      ...service.spec,
      ports: [{ ...service.spec.ports![0], targetPort: 'native' }],
      selector: memberLabels(plan),
    },
  };
}

/** Admits the members, the operators, Reaper, the setup Job and Prometheus. Grants add policies for clients. */
export function clusterNetworkPolicies(plan: WorkloadPlan, operatorNamespace: string): k8s.NetworkPolicy[] {
  const operatorPeers = () =>
    OPERATOR_POD_LABELS.map((labels) => ({ ...namespacePeer(operatorNamespace), ...selectPods(labels) }));
  const scrapeRules = (port: number) =>
    plan.monitoring ? [ingressRule([namespacePeer(plan.monitoring.collectorNamespace)], port)] : [];
  const policy = (
    name: string,
    labels: Record<string, string>,
    ingress: k8s.NetworkPolicyIngressRule[],
  ): k8s.NetworkPolicy => ({
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: objectMetadata(plan, name),
    spec: { ...selectPods(labels), ingress, policyTypes: ['Ingress'] },
  });
  const hasReaper = needsReaper(plan);
  return [
    policy(plan.name, memberLabels(plan), [
      ingressRule([selectPods(memberLabels(plan))], PORTS.internode, PORTS.native),
      ingressRule(operatorPeers(), PORTS['mgmt-api-http'], ...(findMedusaStore(plan) ? [PORTS.grpc] : [])),
      // Reaper reads the pending compactions from the metrics.
      ...(hasReaper ? [ingressRule([selectPods(reaperLabels(plan))], PORTS['mgmt-api-http'], PORTS.metrics)] : []),
      ingressRule([selectPods(selectorLabels(plan, SETUP))], PORTS.native),
      ...scrapeRules(PORTS.metrics),
    ]),
    ...(hasReaper
      ? [
          policy(partName(plan, REAPER), reaperLabels(plan), [
            ingressRule(operatorPeers().slice(0, 1), REAPER_PORTS.app),
            ...scrapeRules(REAPER_PORTS.admin),
          ]),
        ]
      : []),
  ];
}

/** Returns the destinations of the members, which run Medusa, and of Reaper. */
export function podConnections(plan: WorkloadPlan): EgressSource[] {
  const common = { peers: [memberLabels(plan)], usesApiServer: false };
  return [
    { ...common, name: NODE, labels: memberLabels(plan), stores: backupStores(plan) },
    ...(needsReaper(plan) ? [{ ...common, name: REAPER, labels: reaperLabels(plan), stores: [] }] : []),
  ];
}
