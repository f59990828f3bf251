import { storeOf } from './medusa';
import { memberLabels, PORTS } from './names';
import { needsReaper, REAPER, REAPER_PORTS, reaperLabels } from './reaper';
import type * as k8s from '../../../../core/manifests/k8s';
import { WorkloadPlan } from '../../../../core/plan';
import { backupStores, Connecting } from '../../../../render/builtin/egress/policy';
import { metadata } from '../../../../render/builtin/manifest';
import { partName, selector } from '../../../../render/builtin/names';
import { namespacePeer } from '../../../../render/builtin/network-policy';
import { clientServices } from '../../../../render/builtin/service';
import { NODE, SETUP } from '../../identity';

/** Labels that the pods of both operators have, with Helm and with Kustomize. */
const OPERATORS: Record<string, string>[] = [
  { 'control-plane': 'k8ssandra-operator' },
  { 'app.kubernetes.io/name': 'cass-operator' },
];

const pods = (matchLabels: Record<string, string>) => ({ podSelector: { matchLabels: { ...matchLabels } } });
const rule = (from: k8s.NetworkPolicyPeer[], ...ports: number[]): k8s.NetworkPolicyIngressRule => ({
  from,
  ports: ports.map((port) => ({ port, protocol: 'TCP' })),
});

/** Renders the Service for clients, with the same name and port as on built-in objects. */
export function clientService(path: string, plan: WorkloadPlan): k8s.Service {
  const [service] = clientServices(path, plan);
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
export function networkPolicies(plan: WorkloadPlan, operatorNamespace: string): k8s.NetworkPolicy[] {
  const operators = () => OPERATORS.map((labels) => ({ ...namespacePeer(operatorNamespace), ...pods(labels) }));
  const collectors = (port: number) =>
    plan.monitoring ? [rule([namespacePeer(plan.monitoring.collectorNamespace)], port)] : [];
  const policy = (
    name: string,
    labels: Record<string, string>,
    ingress: k8s.NetworkPolicyIngressRule[],
  ): k8s.NetworkPolicy => ({
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: metadata(plan, name),
    spec: { ...pods(labels), ingress, policyTypes: ['Ingress'] },
  });
  const repairs = needsReaper(plan);
  return [
    policy(plan.name, memberLabels(plan), [
      rule([pods(memberLabels(plan))], PORTS.internode, PORTS.native),
      rule(operators(), PORTS['mgmt-api-http'], ...(storeOf(plan) ? [PORTS.grpc] : [])),
      // Reaper reads the pending compactions from the metrics.
      ...(repairs ? [rule([pods(reaperLabels(plan))], PORTS['mgmt-api-http'], PORTS.metrics)] : []),
      rule([pods(selector(plan, SETUP))], PORTS.native),
      ...collectors(PORTS.metrics),
    ]),
    ...(repairs
      ? [
          policy(partName(plan, REAPER), reaperLabels(plan), [
            rule(operators().slice(0, 1), REAPER_PORTS.app),
            ...collectors(REAPER_PORTS.admin),
          ]),
        ]
      : []),
  ];
}

/** Returns the destinations of the members, which run Medusa, and of Reaper. */
export function connections(plan: WorkloadPlan): Connecting[] {
  const common = { peers: [memberLabels(plan)], usesApiServer: false };
  return [
    { ...common, name: NODE, labels: memberLabels(plan), stores: backupStores(plan) },
    ...(needsReaper(plan) ? [{ ...common, name: REAPER, labels: reaperLabels(plan), stores: [] }] : []),
  ];
}
