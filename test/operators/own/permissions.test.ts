import { ApiResource } from 'cdk8s-plus-27';
import { cacheResource } from './cache';
import { ResourceScope } from '../../../src';
import { resolveCustomResource } from '../../../src/operators/own/definition';
import { controllerPermissions, ControllerAccess } from '../../../src/operators/own/permissions';

function rights(changes: Partial<ControllerAccess>, scope?: ResourceScope): string[] {
  const resources = [resolveCustomResource('path', 'cache.example.com', cacheResource({ scope }))];
  return controllerPermissions({
    resources,
    owns: [],
    watches: [],
    finalizedKinds: [],
    emitsEvents: false,
    controllerNamespace: 'operators',
    ...changes,
  }).map(
    ({ apiGroup, resource, verbs, clusterWide, namespaces, resourceNames }) =>
      `${apiGroup}/${resource}${resourceNames ? `(${resourceNames})` : ''} ${verbs} ${clusterWide ? 'everywhere' : (namespaces?.join('+') ?? 'locally')}`,
  );
}

test('a controller may read its custom resources and write their status', () => {
  expect(rights({})).toEqual([
    'cache.example.com/caches get,list,watch everywhere',
    'cache.example.com/caches/status patch,update everywhere',
  ]);
});

test('a controller that adds a finalizer may change the custom resource', () => {
  expect(rights({ finalizedKinds: ['Cache'] })[0]).toBe(
    'cache.example.com/caches get,list,patch,update,watch everywhere',
  );
});

test('a controller may create, change and delete the kinds that it owns, and block the deletion of their owner', () => {
  expect(rights({ owns: [ApiResource.STATEFUL_SETS] }).slice(2)).toEqual([
    'cache.example.com/caches/finalizers update everywhere',
    'apps/statefulsets create,delete,get,list,patch,update,watch everywhere',
  ]);
});

test('a controller may read the kinds that it watches, and needs no additional right if it owns them', () => {
  expect(
    rights({ owns: [ApiResource.SERVICES], watches: [ApiResource.SECRETS, ApiResource.SERVICES] }).slice(3),
  ).toEqual(['/services create,delete,get,list,patch,update,watch everywhere', '/secrets get,list,watch everywhere']);
});

test('a controller that watches two namespaces has rights only in these, except on cluster-scoped kinds', () => {
  const watchedNamespaces = ['shop', 'bank'];
  expect(rights({ watches: [ApiResource.SECRETS, ApiResource.NODES], emitsEvents: true, watchedNamespaces })).toEqual([
    'cache.example.com/caches get,list,watch shop+bank',
    'cache.example.com/caches/status patch,update shop+bank',
    '/secrets get,list,watch shop+bank',
    '/nodes get,list,watch everywhere',
    '/events create,patch shop+bank',
    'events.k8s.io/events create,patch shop+bank',
  ]);
  expect(rights({ watchedNamespaces }, ResourceScope.CLUSTER)[0]).toBe(
    'cache.example.com/caches get,list,watch everywhere',
  );
});

test('leader election needs one Lease in the namespace of the controller', () => {
  expect(rights({ leaseName: 'cache-operator' }).slice(2)).toEqual([
    'coordination.k8s.io/leases create locally',
    'coordination.k8s.io/leases(cache-operator) get,update locally',
  ]);
});

test('leader election needs Events in the namespace of the controller', () => {
  const events = (watchedNamespaces?: string[]) =>
    rights({ leaseName: 'cache-operator', emitsEvents: true, watchedNamespaces }).filter((each) =>
      each.startsWith('/events'),
    );
  expect(events(['shop'])).toEqual(['/events create,patch shop+operators']);
  expect(events(['operators', 'shop'])).toEqual(['/events create,patch operators+shop']);
  expect(events()).toEqual(['/events create,patch everywhere']);
});

test('Events about cluster-scoped custom resources need the namespace default', () => {
  const granted = rights({ emitsEvents: true, watchedNamespaces: ['shop'] }, ResourceScope.CLUSTER);
  expect(granted.filter((each) => each.startsWith('/events'))).toEqual(['/events create,patch shop+default']);
});
