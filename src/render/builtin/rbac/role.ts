import type * as k8s from '../../../core/manifests/k8s';
import { ComponentPlan, ApiPermission, WorkloadPlan } from '../../../core/plan';
import { emptyVolumeReportNames } from '../init-containers/prepare-container';
import { objectMetadata } from '../manifest';
import {
  clusterRoleName,
  bootstrapMarkerName,
  componentLabels,
  partName,
  serviceAccountName,
  zoneReaderName,
} from '../names';

export const RBAC_API_GROUP = 'rbac.authorization.k8s.io';

type RbacObject = k8s.Role | k8s.RoleBinding | k8s.ClusterRole | k8s.ClusterRoleBinding;

export function policyRule(permission: ApiPermission): k8s.PolicyRule {
  const { apiGroup, resource, verbs, resourceNames } = permission;
  return {
    apiGroups: [apiGroup],
    resources: [resource],
    resourceNames: resourceNames && resourceNames.length > 0 ? resourceNames : undefined,
    verbs,
  };
}

/** Renders a Role and its RoleBinding. `rules` may be a Lazy. */
export function roleAndBinding(plan: WorkloadPlan, part: string, name: string, rules: k8s.PolicyRule[]): RbacObject[] {
  return [
    {
      apiVersion: `${RBAC_API_GROUP}/v1`,
      kind: 'Role',
      metadata: objectMetadata(plan, name, part),
      rules,
    },
    {
      apiVersion: `${RBAC_API_GROUP}/v1`,
      kind: 'RoleBinding',
      metadata: objectMetadata(plan, name, part),
      roleRef: { apiGroup: RBAC_API_GROUP, kind: 'Role', name },
      subjects: [{ kind: 'ServiceAccount', name: serviceAccountName(plan, part), namespace: plan.namespaceName }],
    },
  ];
}

/** Renders a component's permissions: in its own namespace, in others, and cluster-wide. */
export function componentRoles(plan: WorkloadPlan, component: ComponentPlan): RbacObject[] {
  const permissions = component.permissions ?? [];
  const clusterScoped = permissions.filter(({ clusterWide }) => clusterWide);
  const namespaced = permissions.filter(({ clusterWide }) => !clusterWide);
  const ownNamespace = plan.namespaceName;
  const namespaces = [...new Set(namespaced.flatMap((permission) => permission.namespaces ?? [ownNamespace]))];
  const rulesIn = (namespace: string) =>
    namespaced.filter((permission) => (permission.namespaces ?? [ownNamespace]).includes(namespace)).map(policyRule);
  return [
    ...(namespaces.includes(ownNamespace)
      ? roleAndBinding(plan, component.name, partName(plan, component.name), rulesIn(ownNamespace))
      : []),
    ...namespaces
      .filter((namespace) => namespace !== ownNamespace)
      .sort()
      .flatMap((namespace) => roleInOtherNamespace(plan, component, namespace, rulesIn(namespace))),
    ...(clusterScoped.length > 0
      ? clusterRoleAndBinding(plan, component, clusterRoleName(plan, component), clusterScoped.map(policyRule))
      : []),
  ];
}

/** Renders a Role in another namespace. */
function roleInOtherNamespace(
  plan: WorkloadPlan,
  component: ComponentPlan,
  namespace: string,
  rules: k8s.PolicyRule[],
): RbacObject[] {
  return roleAndBinding(plan, component.name, clusterRoleName(plan, component), rules).map((manifest) => ({
    ...manifest,
    metadata: { ...manifest.metadata, namespace },
  }));
}

/**
 * The permissions to create and read the ConfigMaps that decide the bootstrap. `create` can't be restricted to a name.
 */
export function bootstrapRole(plan: WorkloadPlan, component: ComponentPlan): RbacObject[] {
  return roleAndBinding(plan, component.name, `${partName(plan, component.name)}-founding`, [
    policyRule({ apiGroup: '', resource: 'configmaps', verbs: ['create'] }),
    policyRule({
      apiGroup: '',
      resource: 'configmaps',
      verbs: ['get'],
      resourceNames: [bootstrapMarkerName(plan, component), ...emptyVolumeReportNames(plan, component)],
    }),
  ]);
}

/**
 * The permission to read the zone of a node, for all components that need it. Nodes are cluster-scoped, so this is a
 * ClusterRole.
 */
export function zoneReaderRole(plan: WorkloadPlan, [first, ...others]: ComponentPlan[]): RbacObject[] {
  return clusterRoleAndBinding(
    plan,
    first,
    zoneReaderName(plan, first),
    [policyRule({ apiGroup: '', resource: 'nodes', verbs: ['get'] })],
    others,
  );
}

/** Renders a ClusterRole and its ClusterRoleBinding. */
function clusterRoleAndBinding(
  plan: WorkloadPlan,
  component: ComponentPlan,
  name: string,
  rules: k8s.PolicyRule[],
  otherSubjects: ComponentPlan[] = [],
): RbacObject[] {
  const roleMetadata: k8s.ObjectMeta = { name, labels: componentLabels(plan, component.name) };
  return [
    {
      apiVersion: `${RBAC_API_GROUP}/v1`,
      kind: 'ClusterRole',
      metadata: roleMetadata,
      rules,
    },
    {
      apiVersion: `${RBAC_API_GROUP}/v1`,
      kind: 'ClusterRoleBinding',
      metadata: roleMetadata,
      roleRef: { apiGroup: RBAC_API_GROUP, kind: 'ClusterRole', name },
      subjects: [component, ...otherSubjects].map((one) => ({
        kind: 'ServiceAccount',
        name: serviceAccountName(plan, one.name),
        namespace: plan.namespaceName,
      })),
    },
  ];
}
