import { ApiResource } from 'cdk8s-plus-27';
import { ResourceScope } from './custom-resource';
import { Resource } from './definition';
import { PermissionPlan } from '../../core/plan';

/*
 * The minimum rights for the kinds that a controller declares, with the reason for the verbs.
 */

/** The controller's cache lists the objects and then watches them. `get` reads an object without the cache. */
const READ = ['get', 'list', 'watch'];
/** The controller creates missing objects, changes different ones (with a patch or an update), and deletes those that are no longer needed. */
const OWN = ['create', 'delete', 'get', 'list', 'patch', 'update', 'watch'];
/** The status is written through its subresource, and read with the object. */
const STATUS = ['patch', 'update'];
/** Finalizers are in the metadata of the object. */
const FINALIZE = ['patch', 'update'];
/**
 * An owned object refers to its owner with `blockOwnerDeletion`. If the admission plugin OwnerReferencesPermissionEnforcement is enabled, this
 * requires the right to update finalizers:
 * https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/#ownerreferencespermissionenforcement
 */
const OWNER = ['update'];
/** A new Event is created; for a repeated one, a patch increases the count. */
const EVENT = ['create', 'patch'];
/** k8s.io/client-go v0.36.3, tools/leaderelection/resourcelock/leaselock.go. `create` can't be restricted to a name. */
const LEASE = ['get', 'update'];

/** The cluster-scoped kinds of Kubernetes itself. Source: `kubectl api-resources --namespaced=false`. */
const CLUSTER_SCOPED: Record<string, string[]> = {
  '': ['componentstatuses', 'namespaces', 'nodes', 'persistentvolumes'],
  'admissionregistration.k8s.io': [
    'mutatingwebhookconfigurations',
    'validatingwebhookconfigurations',
    'validatingadmissionpolicies',
    'validatingadmissionpolicybindings',
  ],
  'apiextensions.k8s.io': ['customresourcedefinitions'],
  'apiregistration.k8s.io': ['apiservices'],
  'certificates.k8s.io': ['certificatesigningrequests'],
  'flowcontrol.apiserver.k8s.io': ['flowschemas', 'prioritylevelconfigurations'],
  'networking.k8s.io': ['ingressclasses'],
  'node.k8s.io': ['runtimeclasses'],
  'rbac.authorization.k8s.io': ['clusterrolebindings', 'clusterroles'],
  'scheduling.k8s.io': ['priorityclasses'],
  'storage.k8s.io': ['csidrivers', 'csinodes', 'storageclasses', 'volumeattachments'],
};

/** The declarations of a controller from which its rights are derived. */
export interface Reach {
  readonly resources: Resource[];
  readonly owns: ApiResource[];
  readonly watches: ApiResource[];
  readonly finalizes: string[];
  readonly emitsEvents: boolean;
  /** undefined: all namespaces. */
  readonly watchedNamespaces?: string[];
  /** The name of the Lease; undefined without leader election. */
  readonly lease?: string;
  /** The namespace of the controller. */
  readonly home: string;
}

export function permissionsOf(reach: Reach): PermissionPlan[] {
  const { resources, owns, watches, finalizes, emitsEvents, watchedNamespaces: namespaces, lease, home } = reach;
  const place = (everywhere: boolean) => (everywhere || !namespaces ? { clusterWide: true } : { namespaces });
  // Events of cluster-scoped objects are in the namespace default; those of the leader election are in the namespace of the Lease
  const events = namespaces
    ? {
        namespaces: [
          ...new Set([
            ...namespaces,
            ...(lease === undefined ? [] : [home]),
            ...(resources.some(({ scope }) => scope === ResourceScope.CLUSTER) ? ['default'] : []),
          ]),
        ],
      }
    : place(false);
  const own = resources.flatMap(({ group: apiGroup, kind, plural, scope }): PermissionPlan[] => {
    const where = place(scope === ResourceScope.CLUSTER);
    return [
      { apiGroup, resource: plural, verbs: finalizes.includes(kind) ? [...READ, ...FINALIZE].sort() : READ, ...where },
      { apiGroup, resource: `${plural}/status`, verbs: STATUS, ...where },
      ...(owns.length > 0 ? [{ apiGroup, resource: `${plural}/finalizers`, verbs: OWNER, ...where }] : []),
    ];
  });
  const owned = new Set(owns.map(addressOf));
  const others = [
    ...each(owns).map((resource) => ({ resource, verbs: OWN })),
    ...each(watches)
      .filter((resource) => !owned.has(addressOf(resource)))
      .map((resource) => ({ resource, verbs: READ })),
  ].map(({ resource: { apiGroup, resourceType }, verbs }): PermissionPlan => ({
    apiGroup,
    resource: resourceType,
    verbs,
    ...place(CLUSTER_SCOPED[apiGroup]?.includes(resourceType) ?? false),
  }));
  return [
    ...own,
    ...others,
    ...(emitsEvents
      ? ['', 'events.k8s.io'].map((apiGroup) => ({ apiGroup, resource: 'events', verbs: EVENT, ...events }))
      : []),
    ...(lease === undefined
      ? []
      : [
          { apiGroup: 'coordination.k8s.io', resource: 'leases', verbs: ['create'] },
          { apiGroup: 'coordination.k8s.io', resource: 'leases', verbs: LEASE, resourceNames: [lease] },
        ]),
  ];
}

/** Removes duplicates. */
function each(resources: ApiResource[]): ApiResource[] {
  return [...new Map(resources.map((resource) => [addressOf(resource), resource])).values()];
}

function addressOf({ apiGroup, resourceType }: ApiResource): string {
  return `${apiGroup}/${resourceType}`;
}
