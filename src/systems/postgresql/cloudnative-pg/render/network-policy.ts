import { METRICS_PORT_NUMBER } from './monitoring';
import { clusterLabels, findPooler, POOLER_METRICS_PORT } from './names';
import type * as k8s from '../../../../core/manifests/k8s';
import { lazy } from '../../../../core/manifests/write/lazy';
import { PrincipalPlan, TaskPlan, WorkloadPlan } from '../../../../core/plan';
import { objectMetadata } from '../../../../render/builtin/manifest';
import { selectorLabels } from '../../../../render/builtin/names';
import { backupStores, EgressSource } from '../../../../render/builtin/networking/egress/policy';
import { namespacePeer } from '../../../../render/builtin/networking/network-policy';
import { CAPTURES, HEARTBEAT, IMPORT, PORT, SERVER, SETUP } from '../../identity';
import { OPERATOR_LABELS } from '../values';

/**
 * The port on which an instance reports its state to the operator and to the other instances.
 * https://cloudnative-pg.io/docs/1.30/networking
 */
const STATUS_PORT = 8000;

/** Admits the cluster's own pods, the operator, its Jobs and Prometheus. Grants add policies for clients. */
export function clusterNetworkPolicy(
  plan: WorkloadPlan,
  operatorNamespace: string,
  declared: () => { principals: PrincipalPlan[]; tasks: TaskPlan[] },
): k8s.NetworkPolicy {
  const pods = (matchLabels: Record<string, string>) => ({ podSelector: { matchLabels } });
  const rule = (from: k8s.NetworkPolicyPeer[] | undefined, ...ports: number[]): k8s.NetworkPolicyIngressRule => ({
    from,
    ports: ports.map((port) => ({ port, protocol: 'TCP' })),
  });
  const clusterPods = pods(clusterLabels(plan));
  const metricsPorts = [METRICS_PORT_NUMBER, ...(findPooler(plan) ? [POOLER_METRICS_PORT] : [])];
  const admittedTasks = () => [
    SETUP,
    ...(plan.backup?.drill ? [HEARTBEAT] : []),
    ...(declared().principals.some(({ replicates }) => replicates) ? [CAPTURES] : []),
    ...declared()
      .tasks.map(({ name }) => name)
      .filter((name) => name.startsWith(`${IMPORT}-`)),
  ];
  return {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: objectMetadata(plan, plan.name),
    spec: {
      ...clusterPods,
      ingress: [
        rule(
          [clusterPods, { ...namespacePeer(operatorNamespace), ...pods(OPERATOR_LABELS) }],
          PORT.containerPort,
          STATUS_PORT,
        ),
        lazy(() =>
          rule(
            admittedTasks().map((task) => pods(selectorLabels(plan, task))),
            PORT.containerPort,
          ),
        ),
        ...(plan.monitoring ? [rule([namespacePeer(plan.monitoring.collectorNamespace)], ...metricsPorts)] : []),
        // Load balancers and nodes may replace the address of an external client, so no range can select it.
        ...(plan.endpoints.some(({ exposure }) => exposure) ? [rule(undefined, PORT.containerPort)] : []),
      ],
      policyTypes: ['Ingress'],
    },
  };
}

/**
 * Returns the destinations of the cluster's pods. Instances and poolers read their configuration from the API server.
 */
export function podConnections(plan: WorkloadPlan): EgressSource[] {
  const labels = clusterLabels(plan);
  return [{ name: SERVER, labels, peers: [labels], usesApiServer: true, stores: backupStores(plan) }];
}
