import { OperatorController } from './operator-props';
import { message } from '../../core/guarantees/message';
import { PermissionPlan } from '../../core/plan';

/*
 * The API server lets a controller grant only rights that it has:
 * https://kubernetes.io/docs/reference/access-authn-authz/rbac/#privilege-escalation-prevention-and-bootstrapping
 */

const RBAC = 'rbac.authorization.k8s.io';
/** The verb that lifts this restriction for each kind, and the resources on which the API server looks for the verb. */
const LIFTED_BY: Record<string, { readonly verb: string; readonly on: string[] }> = {
  roles: { verb: 'escalate', on: ['roles'] },
  clusterroles: { verb: 'escalate', on: ['clusterroles'] },
  rolebindings: { verb: 'bind', on: ['roles', 'clusterroles'] },
  clusterrolebindings: { verb: 'bind', on: ['clusterroles'] },
};

/** Returns warnings for Roles and bindings that the controller owns but can't create with the declared rights. */
export function grantWarnings(path: string, controller: OperatorController): string[] {
  const { owns = [], permissions = [], grants = [], watchedNamespaces: namespaces } = controller;
  if (grants.length > 0) return [];
  const owned = new Set(owns.filter(({ apiGroup }) => apiGroup === RBAC).map(({ resourceType }) => resourceType));
  return [...owned]
    .filter((type) => type in LIFTED_BY)
    .flatMap((type) => {
      const { verb, on } = LIFTED_BY[type];
      if (permissions.some((permission) => lifts(permission, verb, on))) return [];
      const where = namespaces
        ? `namespaces: [${namespaces.map((name) => `'${name}'`).join(', ')}]`
        : 'clusterWide: true';
      return [
        message({
          path,
          what: `controller.owns ${type}`,
          got: `neither grants nor a permission to ${verb}`,
          expected: 'one of them, because the API server lets a controller grant only RBAC permissions that it has',
          change: `list these permissions in grants, or let it grant any permission with permissions: [{ apiGroup: '${RBAC}', resource: '${on[0]}', verbs: ['${verb}'], ${where} }]`,
        }),
      ];
    });
}

function lifts({ apiGroup, resource, verbs }: PermissionPlan, verb: string, on: string[]): boolean {
  return (
    [RBAC, '*'].includes(apiGroup) && [...on, '*'].includes(resource) && (verbs.includes(verb) || verbs.includes('*'))
  );
}
