import { once } from './once';
import { claimTemplatesOf } from './workload';
import { annotationOf, kindOf, KubeObject, nameOf } from '../../core/manifests/kube-object';
import { at, mapsOf } from '../../core/manifests/value';

/*
 * Objects that were read from a cluster, with `kubectl get --output yaml`. They include objects that controllers created. Manifests never
 * contain those, so they do not count as removed.
 */

/** Whether the object was read from a cluster. */
export function isExported(object: KubeObject): boolean {
  return at(object, 'metadata', 'uid') !== undefined || Boolean(at(object, 'metadata', 'resourceVersion'));
}

const MADE_KINDS = [
  'Endpoints',
  'Event',
  'apps/ControllerRevision',
  'coordination.k8s.io/Lease',
  'discovery.k8s.io/EndpointSlice',
  'events.k8s.io/Event',
];
/** Objects that exist in every namespace or cluster. */
const MADE = ['ConfigMap kube-root-ca.crt', 'Namespace default', 'Service kubernetes', 'ServiceAccount default'];
const MADE_SECRETS = ['helm.sh/release.v1', 'kubernetes.io/service-account-token'];

/** Whether a controller created the object, so that no manifest contains it. */
export function isMadeByController(object: KubeObject, beside: readonly KubeObject[]): boolean {
  if (!isExported(object)) return false;
  const kind = kindOf(object);
  return (
    mapsOf(at(object, 'metadata', 'ownerReferences')).some(({ controller }) => controller === true) ||
    MADE_KINDS.includes(kind) ||
    MADE.includes(`${kind} ${nameOf(object).name}`) ||
    (kind === 'Secret' && MADE_SECRETS.includes(at(object, 'type'))) ||
    (kind === 'PersistentVolume' && annotationOf(object, 'pv.kubernetes.io/provisioned-by') !== undefined) ||
    (kind === 'PersistentVolumeClaim' && isClaimOfSet(object, beside))
  );
}

const claimPrefixes = once(
  (objects: readonly KubeObject[]) =>
    new Set(
      objects.flatMap((set) => {
        const { name, namespace } = nameOf(set);
        return claimTemplatesOf(set).map((template) => `${namespace}/${at(template, 'metadata', 'name')}-${name}`);
      }),
    ),
);

/** The claims of a StatefulSet are named `<template>-<set>-<ordinal>`. */
function isClaimOfSet(claim: KubeObject, beside: readonly KubeObject[]): boolean {
  const { name, namespace } = nameOf(claim);
  const prefix = /^(.*)-\d+$/.exec(name)?.[1];
  return prefix !== undefined && claimPrefixes(beside).has(`${namespace}/${prefix}`);
}

/**
 * Adds the namespace to manifests without one, as Helm renders them, if the other objects were read from a single namespace.
 */
export function namespaceAdded(objects: KubeObject[], others: KubeObject[]): KubeObject[] {
  const namespaces = new Set(others.map((object) => nameOf(object).namespace).filter((name) => name !== undefined));
  const [namespace] = namespaces;
  if (
    namespaces.size !== 1 ||
    !others.every(isExported) ||
    objects.some((object) => nameOf(object).namespace !== undefined)
  ) {
    return objects;
  }
  return objects.map((object) => ({ ...object, metadata: { ...object.metadata, namespace } }));
}
