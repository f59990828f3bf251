import { OperatorController } from './operator-props';
import { formatMessage } from '../../core/guarantees/message';
import { ApiPermission } from '../../core/plan';

/*
 * The API server lets a controller grant only RBAC permissions that it has:
 * https://kubernetes.io/docs/reference/access-authn-authz/rbac/#privilege-escalation-prevention-and-bootstrapping
 */

const RBAC_GROUP = 'rbac.authorization.k8s.io';
/** The verb that lifts this restriction for each kind, and the resources on which the API server looks for the verb. */
const ESCALATION_VERBS: Record<string, { readonly verb: string; readonly on: string[] }> = {
  roles: { verb: 'escalate', on: ['roles'] },
  clusterroles: { verb: 'escalate', on: ['clusterroles'] },
  rolebindings: { verb: 'bind', on: ['roles', 'clusterroles'] },
  clusterrolebindings: { verb: 'bind', on: ['clusterroles'] },
};

/** Returns warnings for Roles and bindings that the controller owns but can't create with the declared permissions. */
export function grantWarnings(path: string, controller: OperatorController): string[] {
  const { owns = [], permissions = [], grants = [], watchedNamespaces: namespaces } = controller;
  if (grants.length > 0) return [];
  const owned = new Set(owns.filter(({ apiGroup }) => apiGroup === RBAC_GROUP).map(({ resourceType }) => resourceType));
  return [...owned]
    .filter((type) => type in ESCALATION_VERBS)
    .flatMap((type) => {
      const { verb, on } = ESCALATION_VERBS[type];
      if (permissions.some((permission) => allowsRbacVerb(permission, verb, on))) return [];
      const scopeProp = namespaces
        ? `namespaces: [${namespaces.map((name) => `'${name}'`).join(', ')}]`
        : 'clusterWide: true';
      return [
        formatMessage({
          path,
          what: `controller.owns ${type}`,
          got: `neither grants nor a permission to ${verb}`,
          expected: 'one of them, because the API server lets a controller grant only RBAC permissions that it has',
          change: `list these permissions in grants, or let it grant any permission with permissions: [{ apiGroup: '${RBAC_GROUP}', resource: '${on[0]}', verbs: ['${verb}'], ${scopeProp} }]`,
        }),
      ];
    });
}

function allowsRbacVerb({ apiGroup, resource, verbs }: ApiPermission, verb: string, resources: string[]): boolean {
  return (
    [RBAC_GROUP, '*'].includes(apiGroup) &&
    [...resources, '*'].includes(resource) &&
    (verbs.includes(verb) || verbs.includes('*'))
  );
}
