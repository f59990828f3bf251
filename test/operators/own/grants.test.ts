import { ApiResource } from 'cdk8s-plus-27';
import { cacheController, cacheOperator } from './cache';
import { OperatorController } from '../../../src';

const OWNS = { owns: [ApiResource.ROLES, ApiResource.ROLE_BINDINGS] };
const RBAC = 'rbac.authorization.k8s.io';

function warnings(controller: Partial<OperatorController>): string[] {
  const written = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
  try {
    cacheOperator({ controller: cacheController(controller) });
    return written.mock.calls.map(([text]) => String(text));
  } finally {
    written.mockRestore();
  }
}

test('a controller that owns Roles and bindings, but may not grant rights, causes a warning with both fixes', () => {
  const [roles, bindings, ...rest] = warnings(OWNS);
  expect(rest).toEqual([]);
  expect(roles).toContain(
    'controller.owns roles: got neither grants nor a permission to escalate, expected one of them',
  );
  expect(roles).toContain(
    `fix: list these permissions in grants\n  or:  let it grant any permission with permissions: [{ apiGroup: '${RBAC}', resource: 'roles', verbs: ['escalate'], clusterWide: true }]`,
  );
  expect(bindings).toContain('controller.owns rolebindings: got neither grants nor a permission to bind');
  expect(warnings({ ...OWNS, watchedNamespaces: ['shop'] })[0]).toContain("namespaces: ['shop'] }]");
});

test('a controller with one of the two fixes, or without owned Roles, causes no warning', () => {
  const any = [
    ['roles', 'escalate'],
    ['clusterroles', 'bind'],
  ].map(([resource, verb]) => ({ apiGroup: RBAC, resource, verbs: [verb], clusterWide: true }));
  expect(warnings({ ...OWNS, permissions: any })).toEqual([]);
  expect(warnings({ ...OWNS, permissions: any.slice(0, 1) })).toHaveLength(1);
  expect(warnings({ ...OWNS, grants: [{ apiGroup: '', resource: 'configmaps', verbs: ['get'] }] })).toEqual([]);
  expect(warnings({ watches: [ApiResource.ROLES] })).toEqual([]);
});

test('a controller gets the rights that it grants, in the namespaces that it watches', () => {
  const right = { apiGroup: '', resource: 'configmaps', verbs: ['get'] };
  const rights = (controller: Partial<OperatorController>) =>
    cacheOperator({ controller: cacheController({ ...OWNS, ...controller }) })._plan.components[0].permissions;
  expect(rights({ grants: [right] })).toContainEqual({ ...right, clusterWide: true });
  expect(rights({ grants: [right], watchedNamespaces: ['shop'] })).toContainEqual({ ...right, namespaces: ['shop'] });
  expect(rights({ grants: [{ ...right, namespaces: ['bank'] }] })).toContainEqual({ ...right, namespaces: ['bank'] });
});
