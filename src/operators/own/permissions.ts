import { ApiResource } from 'cdk8s-plus-27';
import { ResourceScope } from './custom-resource';
import { ResolvedResource } from './definition';
import { ApiPermission } from '../../core/plan';

/* The minimum RBAC permissions for the kinds that a controller declares, with the reason for the verbs. */

/** The controller's cache lists the objects and then watches them. `get` reads an object without the cache. */
const READ_VERBS = ['get', 'list', 'watch'];
/**
 * The controller creates missing objects, changes different ones (with a patch or an update), and deletes those that
 * are no longer needed.
 */
const OWNED_OBJECT_VERBS = ['create', 'delete', 'get', 'list', 'patch', 'update', 'watch'];
/** The status is written through its subresource, and read with the object. */
const STATUS_VERBS = ['patch', 'update'];
/** Finalizers are in the metadata of the object. */
const FINALIZER_VERBS = ['patch', 'update'];
/**
 * An owned object refers to its owner with `blockOwnerDeletion`. If the admission plugin
 * OwnerReferencesPermissionEnforcement is enabled, this requires the right to update finalizers:
 * https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/#ownerreferencespermissionenforcement
 */
const OWNER_REFERENCE_VERBS = ['update'];
/** A new Event is created; for a repeated one, a patch increases the count. */
const EVENT_VERBS = ['create', 'patch'];
/** k8s.io/client-go v0.36.3, tools/leaderelection/resourcelock/leaselock.go. `create` can't be restricted to a name. */
const LEASE_VERBS = ['get', 'update'];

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

/** The declarations of a controller from which its RBAC permissions are derived. */
export interface ControllerAccess {
  readonly resources: ResolvedResource[];
  readonly owns: ApiResource[];
  readonly watches: ApiResource[];
  readonly finalizedKinds: string[];
  readonly emitsEvents: boolean;
  /** The watched namespaces, or undefined for all namespaces. */
  readonly watchedNamespaces?: string[];
  /** The name of the Lease; undefined without leader election. */
  readonly leaseName?: string;
  /** The namespace of the controller. */
  readonly controllerNamespace: string;
}

export function controllerPermissions(access: ControllerAccess): ApiPermission[] {
  const {
    resources,
    owns,
    watches,
    finalizedKinds,
    emitsEvents,
    watchedNamespaces: namespaces,
    leaseName,
    controllerNamespace,
  } = access;
  const scopeFor = (isClusterScoped: boolean) =>
    isClusterScoped || !namespaces ? { clusterWide: true } : { namespaces };
  // Events of cluster-scoped objects are in the namespace default; those of the leader election are in the namespace of
  // the Lease
  const eventScope = namespaces
    ? {
        namespaces: [
          ...new Set([
            ...namespaces,
            ...(leaseName === undefined ? [] : [controllerNamespace]),
            ...(resources.some(({ scope }) => scope === ResourceScope.CLUSTER) ? ['default'] : []),
          ]),
        ],
      }
    : scopeFor(false);
  const onCustomResources = resources.flatMap(({ group: apiGroup, kind, plural, scope }): ApiPermission[] => {
    const permissionScope = scopeFor(scope === ResourceScope.CLUSTER);
    return [
      {
        apiGroup,
        resource: plural,
        verbs: finalizedKinds.includes(kind) ? [...READ_VERBS, ...FINALIZER_VERBS].sort() : READ_VERBS,
        ...permissionScope,
      },
      { apiGroup, resource: `${plural}/status`, verbs: STATUS_VERBS, ...permissionScope },
      ...(owns.length > 0
        ? [{ apiGroup, resource: `${plural}/finalizers`, verbs: OWNER_REFERENCE_VERBS, ...permissionScope }]
        : []),
    ];
  });
  const owned = new Set(owns.map(resourceKey));
  const onOtherResources = [
    ...distinctResources(owns).map((resource) => ({ resource, verbs: OWNED_OBJECT_VERBS })),
    ...distinctResources(watches)
      .filter((resource) => !owned.has(resourceKey(resource)))
      .map((resource) => ({ resource, verbs: READ_VERBS })),
  ].map(({ resource: { apiGroup, resourceType }, verbs }): ApiPermission => ({
    apiGroup,
    resource: resourceType,
    verbs,
    ...scopeFor(CLUSTER_SCOPED[apiGroup]?.includes(resourceType) ?? false),
  }));
  return [
    ...onCustomResources,
    ...onOtherResources,
    ...(emitsEvents
      ? ['', 'events.k8s.io'].map((apiGroup) => ({ apiGroup, resource: 'events', verbs: EVENT_VERBS, ...eventScope }))
      : []),
    ...(leaseName === undefined
      ? []
      : [
          { apiGroup: 'coordination.k8s.io', resource: 'leases', verbs: ['create'] },
          { apiGroup: 'coordination.k8s.io', resource: 'leases', verbs: LEASE_VERBS, resourceNames: [leaseName] },
        ]),
  ];
}

function distinctResources(resources: ApiResource[]): ApiResource[] {
  return [...new Map(resources.map((resource) => [resourceKey(resource), resource])).values()];
}

function resourceKey({ apiGroup, resourceType }: ApiResource): string {
  return `${apiGroup}/${resourceType}`;
}
