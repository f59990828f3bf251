import { metadata } from './manifest';
import { clusterRoleName, foundingMarker, labels, partName, serviceAccountName, zoneReaderName } from './names';
import { emptyReports } from './prepare-container';
import type * as k8s from '../../core/manifests/k8s';
import { ComponentPlan, PermissionPlan, WorkloadPlan } from '../../core/plan';

export const RBAC = 'rbac.authorization.k8s.io';

type RbacObject = k8s.Role | k8s.RoleBinding | k8s.ClusterRole | k8s.ClusterRoleBinding;

export function policyRule(permission: PermissionPlan): k8s.PolicyRule {
  const { apiGroup, resource, verbs, resourceNames } = permission;
  return {
    apiGroups: [apiGroup],
    resources: [resource],
    resourceNames: resourceNames && resourceNames.length > 0 ? resourceNames : undefined,
    verbs,
  };
}

/** Renders a Role and its RoleBinding. `rules` may be a Lazy. */
export function role(plan: WorkloadPlan, part: string, name: string, rules: k8s.PolicyRule[]): RbacObject[] {
  return [
    {
      apiVersion: `${RBAC}/v1`,
      kind: 'Role',
      metadata: metadata(plan, name, part),
      rules,
    },
    {
      apiVersion: `${RBAC}/v1`,
      kind: 'RoleBinding',
      metadata: metadata(plan, name, part),
      roleRef: { apiGroup: RBAC, kind: 'Role', name },
      subjects: [{ kind: 'ServiceAccount', name: serviceAccountName(plan, part), namespace: plan.namespaceName }],
    },
  ];
}

/** Renders a component's permissions: in its own namespace, in others, and cluster-wide. */
export function componentRoles(plan: WorkloadPlan, component: ComponentPlan): RbacObject[] {
  const permissions = component.permissions ?? [];
  const wide = permissions.filter(({ clusterWide }) => clusterWide);
  const narrow = permissions.filter(({ clusterWide }) => !clusterWide);
  const own = plan.namespaceName;
  const namespaces = [...new Set(narrow.flatMap((permission) => permission.namespaces ?? [own]))];
  const inside = (namespace: string) =>
    narrow.filter((permission) => (permission.namespaces ?? [own]).includes(namespace)).map(policyRule);
  return [
    ...(namespaces.includes(own) ? role(plan, component.name, partName(plan, component.name), inside(own)) : []),
    ...namespaces
      .filter((namespace) => namespace !== own)
      .sort()
      .flatMap((namespace) => roleElsewhere(plan, component, namespace, inside(namespace))),
    ...(wide.length > 0 ? clusterRole(plan, component, clusterRoleName(plan, component), wide.map(policyRule)) : []),
  ];
}

/** Renders a Role in another namespace. */
function roleElsewhere(
  plan: WorkloadPlan,
  component: ComponentPlan,
  namespace: string,
  rules: k8s.PolicyRule[],
): RbacObject[] {
  return role(plan, component.name, clusterRoleName(plan, component), rules).map((manifest) => ({
    ...manifest,
    metadata: { ...manifest.metadata, namespace },
  }));
}

/** The permissions to create and read the ConfigMaps that decide the bootstrap. `create` can't be restricted to a name. */
export function foundingRole(plan: WorkloadPlan, component: ComponentPlan): RbacObject[] {
  return role(plan, component.name, `${partName(plan, component.name)}-founding`, [
    policyRule({ apiGroup: '', resource: 'configmaps', verbs: ['create'] }),
    policyRule({
      apiGroup: '',
      resource: 'configmaps',
      verbs: ['get'],
      resourceNames: [foundingMarker(plan, component), ...emptyReports(plan, component)],
    }),
  ]);
}

/** The permission to read the zone of a node, for all components that need it. Nodes are cluster-scoped, so this is a ClusterRole. */
export function zoneReader(plan: WorkloadPlan, [first, ...others]: ComponentPlan[]): RbacObject[] {
  return clusterRole(
    plan,
    first,
    zoneReaderName(plan, first),
    [policyRule({ apiGroup: '', resource: 'nodes', verbs: ['get'] })],
    others,
  );
}

/** Renders a ClusterRole and its ClusterRoleBinding. */
function clusterRole(
  plan: WorkloadPlan,
  component: ComponentPlan,
  name: string,
  rules: k8s.PolicyRule[],
  others: ComponentPlan[] = [],
): RbacObject[] {
  const clusterWide: k8s.ObjectMeta = { name, labels: labels(plan, component.name) };
  return [
    {
      apiVersion: `${RBAC}/v1`,
      kind: 'ClusterRole',
      metadata: clusterWide,
      rules,
    },
    {
      apiVersion: `${RBAC}/v1`,
      kind: 'ClusterRoleBinding',
      metadata: clusterWide,
      roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name },
      subjects: [component, ...others].map((one) => ({
        kind: 'ServiceAccount',
        name: serviceAccountName(plan, one.name),
        namespace: plan.namespaceName,
      })),
    },
  ];
}
