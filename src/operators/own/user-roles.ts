import { ResourceScope } from './custom-resource';
import { ResolvedResource } from './definition';
import type * as k8s from '../../core/manifests/k8s';
import { policyRule } from '../../render/builtin/rbac/role';

/*
 * The RBAC permissions of users. Kubernetes adds these rules to its roles view, edit and admin, each of which includes
 * the previous one:
 * https://kubernetes.io/docs/reference/access-authn-authz/rbac/#user-facing-roles
 * As with built-in kinds, none of these roles may write a status.
 */
const VERBS_BY_ROLE: Record<string, string[]> = {
  view: ['get', 'list', 'watch'],
  edit: ['create', 'delete', 'patch', 'update'],
  // this verb deletes all objects of a namespace in one call, so only the administrators of the namespace get it
  admin: ['deletecollection'],
};

const SCALE_VERBS: Record<string, string[]> = { view: ['get'], edit: ['patch', 'update'], admin: [] };

/** Returns the ClusterRoles that extend `view`, `edit` and `admin` to the namespaced custom resources. */
export function userRoles(
  prefix: string,
  labels: Record<string, string>,
  resources: ResolvedResource[],
): k8s.ClusterRole[] {
  const namespaced = resources.filter(({ scope }) => scope === ResourceScope.NAMESPACED);
  if (namespaced.length === 0) return [];
  return Object.entries(VERBS_BY_ROLE).map(([role, verbs]): k8s.ClusterRole => ({
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'ClusterRole',
    metadata: {
      name: `${prefix}:${role}`,
      labels: { ...labels, [`rbac.authorization.k8s.io/aggregate-to-${role}`]: 'true' },
    },
    rules: namespaced.flatMap((resource) => {
      const { group: apiGroup, plural } = resource;
      return [policyRule({ apiGroup, resource: plural, verbs }), ...scaleRules(resource, role)];
    }),
  }));
}

/** Returns the rules for the subresource `scale`, through which users read and change the number of pods. */
function scaleRules({ group: apiGroup, plural, versions }: ResolvedResource, role: string): k8s.PolicyRule[] {
  if (!versions.some(({ declared }) => declared.scale)) return [];
  const verbs = SCALE_VERBS[role];
  return verbs.length > 0 ? [policyRule({ apiGroup, resource: `${plural}/scale`, verbs })] : [];
}
