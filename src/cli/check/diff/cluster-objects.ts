import { memoize } from './memoize';
import { annotationOf, groupKindOf, KubeObject, objectNameOf } from '../../../core/manifests/kube-object';
import { at, asMaps } from '../../../core/manifests/value';
import { claimTemplatesOf } from '../../../support/model/read/workload';

/*
 * Objects that were read from a cluster, with `kubectl get --output yaml`. They include objects that controllers
 * created. Manifests never contain those, so they do not count as removed.
 */

/** Whether the object was read from a cluster. */
export function isFromCluster(object: KubeObject): boolean {
  return at(object, 'metadata', 'uid') !== undefined || Boolean(at(object, 'metadata', 'resourceVersion'));
}

const GENERATED_KINDS = [
  'Endpoints',
  'Event',
  'apps/ControllerRevision',
  'coordination.k8s.io/Lease',
  'discovery.k8s.io/EndpointSlice',
  'events.k8s.io/Event',
];
/** Objects that exist in every namespace or cluster. */
const DEFAULT_OBJECTS = [
  'ConfigMap kube-root-ca.crt',
  'Namespace default',
  'Service kubernetes',
  'ServiceAccount default',
];
const GENERATED_SECRET_TYPES = ['helm.sh/release.v1', 'kubernetes.io/service-account-token'];

/** Whether a controller created the object, so that no manifest contains it. */
export function isMadeByController(object: KubeObject, objects: readonly KubeObject[]): boolean {
  if (!isFromCluster(object)) return false;
  const kind = groupKindOf(object);
  return (
    asMaps(at(object, 'metadata', 'ownerReferences')).some(({ controller }) => controller === true) ||
    GENERATED_KINDS.includes(kind) ||
    DEFAULT_OBJECTS.includes(`${kind} ${objectNameOf(object).name}`) ||
    (kind === 'Secret' && GENERATED_SECRET_TYPES.includes(at(object, 'type'))) ||
    (kind === 'PersistentVolume' && annotationOf(object, 'pv.kubernetes.io/provisioned-by') !== undefined) ||
    (kind === 'PersistentVolumeClaim' && isStatefulSetClaim(object, objects))
  );
}

const claimPrefixes = memoize(
  (objects: readonly KubeObject[]) =>
    new Set(
      objects.flatMap((set) => {
        const { name, namespace } = objectNameOf(set);
        return claimTemplatesOf(set).map((template) => `${namespace}/${at(template, 'metadata', 'name')}-${name}`);
      }),
    ),
);

/** Whether a StatefulSet among the objects created the PVC. Such PVCs are named `<template>-<set>-<ordinal>`. */
function isStatefulSetClaim(claim: KubeObject, objects: readonly KubeObject[]): boolean {
  const { name, namespace } = objectNameOf(claim);
  const prefix = /^(.*)-\d+$/.exec(name)?.[1];
  return prefix !== undefined && claimPrefixes(objects).has(`${namespace}/${prefix}`);
}

/**
 * Adds the namespace to manifests without one, as Helm renders them, if the other objects were read from a single
 * namespace.
 */
export function withInferredNamespace(objects: KubeObject[], others: KubeObject[]): KubeObject[] {
  const namespaces = new Set(
    others.map((object) => objectNameOf(object).namespace).filter((name) => name !== undefined),
  );
  const [namespace] = namespaces;
  if (
    namespaces.size !== 1 ||
    !others.every(isFromCluster) ||
    objects.some((object) => objectNameOf(object).namespace !== undefined)
  ) {
    return objects;
  }
  return objects.map((object) => ({ ...object, metadata: { ...object.metadata, namespace } }));
}
