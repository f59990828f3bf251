import type * as k8s from '../../../../core/manifests/k8s';
import { ComponentPlan, ApiPermission, WorkloadPlan } from '../../../../core/plan';
import { objectMetadata } from '../../../../render/builtin/manifest';
import { partName, selectorLabels } from '../../../../render/builtin/names';
import { componentEgressSource, EgressSource } from '../../../../render/builtin/networking/egress/policy';
import { LEADER } from '../../identity';

const ALL_VERBS = ['create', 'delete', 'get', 'list', 'patch', 'update', 'watch'];

/**
 * Returns the permissions of the JobManager. If it creates the workers, it also needs permissions for pods, and for its
 * own Deployment, which owns them.
 *
 * Source: jobRbacRules in
 * https://github.com/apache/flink-kubernetes-operator/blob/release-1.15.0/helm/flink-kubernetes-operator/templates/rbac/_helpers.tpl
 */
export function jobManagerPermissions(standalone: boolean, permissions: ApiPermission[] = []): ApiPermission[] {
  // the operator generates the cluster ID, so the ConfigMaps don't have the names in the plan
  if (standalone) return permissions.length > 0 ? [{ apiGroup: '', resource: 'configmaps', verbs: ALL_VERBS }] : [];
  return [
    { apiGroup: '', resource: 'pods', verbs: ALL_VERBS },
    { apiGroup: '', resource: 'configmaps', verbs: ALL_VERBS },
    { apiGroup: 'apps', resource: 'deployments', verbs: ALL_VERBS },
    { apiGroup: 'apps', resource: 'deployments/finalizers', verbs: ALL_VERBS },
  ];
}

/**
 * Renders a NetworkPolicy for the operator, which reads the job's status from the JobManager and stops the job there.
 */
export function operatorIngressPolicy(
  plan: WorkloadPlan,
  leader: ComponentPlan,
  operatorNamespace?: string,
): k8s.NetworkPolicy[] {
  const restPort = leader.ports.find(({ name }) => name === 'rest');
  if (!restPort) return [];
  return [
    {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'NetworkPolicy',
      metadata: objectMetadata(plan, `${partName(plan, leader.name)}-operator`, leader.name),
      spec: {
        ingress: [
          {
            from: [
              {
                namespaceSelector:
                  operatorNamespace === undefined
                    ? {}
                    : { matchLabels: { 'kubernetes.io/metadata.name': operatorNamespace } },
                podSelector: { matchLabels: { 'app.kubernetes.io/name': 'flink-kubernetes-operator' } },
              },
            ],
            ports: [{ port: restPort.containerPort, protocol: 'TCP' }],
          },
        ],
        podSelector: { matchLabels: selectorLabels(plan, leader.name) },
        policyTypes: ['Ingress'],
      },
    },
  ];
}

/**
 * Returns the destinations of the pods. With the operator, a JobManager may use the API server even if the job has no
 * state.
 */
export function podConnections(plan: WorkloadPlan): EgressSource[] {
  return plan.components
    .map((component) => componentEgressSource(plan, component))
    .map((pods) => (pods.name === LEADER ? { ...pods, usesApiServer: true } : pods));
}
