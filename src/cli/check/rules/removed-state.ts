import { ChangeRule } from './rule-definition';
import { holdsData } from '../../../catalogue/data-kinds';
import { Effect } from '../../../core/changes/known-kind';
import { stringifyJson } from '../../../core/manifests/json-text';
import { groupKindOf, KubeObject, objectNameOf, formatObjectName } from '../../../core/manifests/kube-object';
import { at } from '../../../core/manifests/value';
import { parseImage } from '../../../support/model/read/image';
import { claimTemplatesOf } from '../../../support/model/read/workload';
import { isWorkload } from '../../model/read/not-judged';
import { describeDeletion, findRetentionReason } from '../delivery/lifecycle';
import { addedObjects, removedObjects } from '../diff/added-objects';
import { findCounterpart, objectsOfKind } from '../diff/lookup';
import { ManifestDiff } from '../diff/manifest-diff';
import { groupByKeys, memoize } from '../diff/memoize';
import { claimNamedBy, claimNamesOf, workloadsMounting, writersOf } from '../picture/volumes';
import { ChangeClass } from '../risk/change-class';
import { serversOf } from '../servers/servers';
import { judgementsWithEffect, findKnownKind } from '../systems/known-kinds';
import { claimRetentionPolicy } from '../workloads/workload';

export const REMOVED_STATE: ChangeRule = {
  id: 'change/removed-state',
  class: ChangeClass.DESTROYS_DATA,
  proves:
    'Objects that hold data, or whose names are needed to find data, are not deleted: StatefulSets with PVCs, the only server of a PVC, PVCs, volumes, snapshots, namespaces, ' +
    'CRDs, clusters of known operators with their members and data, and the state of stream processors.',
  source:
    'Kubernetes, StatefulSets: https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#stable-storage (PVCs are found by name); ' +
    'Kubernetes, Persistent Volumes, Reclaiming: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#reclaiming; Kubernetes, Custom resource definitions: ' +
    'https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#delete-a-customresourcedefinition (deletes all objects of its kind)',
  judge: (change, remaining, diff) => {
    const { before, after } = change;
    const loss = before && !after && remaining.length > 0 ? describeDataLoss(before, diff) : undefined;
    if (!before || loss === undefined) return judgementsWithEffect(Effect.STATE_LOST, change, remaining, diff);
    const deletion = describeDeletion(before);
    return [{ ...remaining[0], remedy: deletion ? `${deletion}; ${loss}` : loss }];
  },
};

const INTENDED_DELETION_HINT = 'to delete it on purpose, save its data first, and let this rule through once';

/** Returns which data is deleted with an object, and what to do. Returns undefined if the object has no data. */
export function describeDataLoss(object: KubeObject, diff: ManifestDiff): string | undefined {
  switch (groupKindOf(object)) {
    case 'apps/StatefulSet':
      return describeStatefulSetLoss(object, diff);
    case 'apps/Deployment':
      return describeDeploymentLoss(object, diff);
    case 'PersistentVolumeClaim':
      return describeClaimLoss(object, diff);
    case 'PersistentVolume':
      return `its data can no longer be found: keep it; ${INTENDED_DELETION_HINT}`;
    case 'Namespace':
      return `all its objects are deleted with it, including PVCs, Secrets and objects that are in no manifest: keep it; ${INTENDED_DELETION_HINT}`;
    case 'apiextensions.k8s.io/CustomResourceDefinition':
      return `all objects of its kind are deleted with it, in every namespace: keep it, even while its operator is replaced; ${INTENDED_DELETION_HINT}`;
    case 'snapshot.storage.k8s.io/VolumeSnapshot':
    case 'snapshot.storage.k8s.io/VolumeSnapshotContent':
      return `the snapshot is deleted with it, unless its deletion policy is Retain: keep it; ${INTENDED_DELETION_HINT}`;
    default:
      if (findKnownKind(object)?.describeDataLoss) return describeResourceLoss(object, diff);
      return holdsData(object)
        ? `its operator deletes everything that it created, in most cases also the volumes: keep it; ${INTENDED_DELETION_HINT}`
        : undefined;
  }
}

/** Whether an added object seems to be a removed one under another name, or takes its place. */
export function hasSuccessor(object: KubeObject, diff: ManifestDiff): boolean {
  if (object.kind === 'PersistentVolumeClaim') return findRenamedClaim(object, diff) !== undefined;
  const successor =
    groupKindOf(object) === 'apps/StatefulSet'
      ? claimTemplatesOf(object).length > 0 && findRenamedStatefulSet(object, diff)
      : findRenamedResource(object, diff);
  return Boolean(successor ?? findReplacement(object, diff));
}

/** A removed PVC has its own finding. */
function describeDeploymentLoss(object: KubeObject, diff: ManifestDiff): string | undefined {
  if (!serversOf(object, diff.previous).some(({ pool }) => pool.storage.value !== 'pod' && pool.replicas !== 0)) {
    return undefined;
  }
  const unused = claimNamesOf(object)
    .map((name) => claimNamedBy(object, name))
    .filter((claim) => findCounterpart(claim, diff.next) || !findCounterpart(claim, diff.previous))
    .filter((claim) => !workloadsMounting(claim, diff.next).some(isWorkload));
  if (unused.length === 0) return undefined;
  return `its data stays in ${formatObjectName(objectNameOf(unused[0]))}, but no server uses it any more: keep it; ${INTENDED_DELETION_HINT}`;
}

const imagesKey = (workload: KubeObject) =>
  stringifyJson([objectNameOf(workload).namespace, writersOf(workload).map(({ image }) => parseImage(image).name)]);

const addedByImages = memoize((diff) => groupByKeys(addedObjects(diff).filter(isWorkload), (one) => [imagesKey(one)]));

/** Returns the new PVC of an added workload that has the images of a removed user of this one. */
function findRenamedClaim(claim: KubeObject, diff: ManifestDiff): KubeObject | undefined {
  return workloadsMounting(claim, diff.previous)
    .filter((workload) => writersOf(workload).length > 0 && findCounterpart(workload, removedObjects(diff)))
    .flatMap((workload) => addedByImages(diff).get(imagesKey(workload)) ?? [])
    .flatMap((workload) => claimNamesOf(workload).map((name) => claimNamedBy(workload, name)))
    .find((other) => findCounterpart(other, addedObjects(diff)));
}

function describeClaimLoss(claim: KubeObject, diff: ManifestDiff): string {
  const successor = findRetentionReason(claim) && findRenamedClaim(claim, diff);
  return successor
    ? `${formatObjectName(objectNameOf(successor))} seems to be its new name, but starts empty: keep the old name`
    : `its volume is deleted with it, unless the volume's reclaim policy is Retain: keep the PVC; ${INTENDED_DELETION_HINT}`;
}

const addedByIdentity = memoize((diff) => groupByKeys(addedObjects(diff), identitiesOf));

function identitiesOf(object: KubeObject): string[] {
  const identity = findKnownKind(object)?.identity?.(object);
  return identity === undefined ? [] : [`${groupKindOf(object)} ${identity}`];
}

function findRenamedResource(object: KubeObject, diff: ManifestDiff): KubeObject | undefined {
  return identitiesOf(object).map((identity) => addedByIdentity(diff).get(identity)?.[0])[0];
}

function findReplacement(object: KubeObject, diff: ManifestDiff): KubeObject | undefined {
  const known = findKnownKind(object);
  return known?.isReplacedBy && addedObjects(diff).find((other) => known.isReplacedBy?.(object, other));
}

/** Like `describeDataLoss`, for the custom resources of known operators. */
function describeResourceLoss(object: KubeObject, diff: ManifestDiff): string | undefined {
  const loss = findKnownKind(object)?.describeDataLoss?.(object);
  if (loss === undefined) return undefined;
  const successor = findRenamedResource(object, diff);
  const renamed = successor
    ? `${formatObjectName(objectNameOf(successor))} seems to be its new name, but starts without data: keep the old name. `
    : '';
  const replacement = findReplacement(object, diff);
  const replaced = replacement
    ? `${formatObjectName(objectNameOf(replacement))} takes its place, but starts without data: give the new cluster another name, and copy the data. `
    : '';
  const kept = findRetentionReason(object) && findKnownKind(object)?.describeKept?.(object);
  if (kept && (successor || replacement)) return `${renamed}${replaced}The former one stays. ${kept}`;
  return `${renamed}${replaced}${loss}; ${INTENDED_DELETION_HINT}`;
}

function describeStatefulSetLoss(object: KubeObject, diff: ManifestDiff): string | undefined {
  if (claimTemplatesOf(object).length === 0) return undefined;
  const successor = findRenamedStatefulSet(object, diff);
  if (successor) {
    const [previous, next] = [objectNameOf(object), objectNameOf(successor)];
    if (previous.name === next.name && (previous.namespace === undefined || next.namespace === undefined)) {
      return `only one of its manifests specifies a namespace: if ${formatObjectName(next)} is the same object, write its namespace in both and compare again; if not, it starts with empty disks`;
    }
    return (
      `${formatObjectName(next)} seems to be its new name: PVCs are found by the name of their StatefulSet, ` +
      'so it would start with empty disks. Keep the old name and namespace, or stop the writers, copy the data, and then let this rule through'
    );
  }
  const claims =
    claimRetentionPolicy(object, 'whenDeleted') === 'Delete'
      ? 'its PVCs are deleted with it'
      : 'its PVCs are kept, but nothing uses them any more';
  return `${claims}: keep it; ${INTENDED_DELETION_HINT}`;
}

const addedStatefulSets = memoize((diff) =>
  groupByKeys(objectsOfKind('apps/StatefulSet', addedObjects(diff)), (object) => [similarityKey(object)]),
);

/** Returns the same text for StatefulSets with the same claims and the same first container. */
function similarityKey(object: KubeObject): string {
  const claims = claimTemplatesOf(object)
    .map((claim) => at(claim, 'metadata', 'name'))
    .sort();
  return stringifyJson([claims, at(at(object, 'spec', 'template', 'spec', 'containers')?.[0], 'name')]);
}

/** Returns an added StatefulSet that looks like the removed one. */
function findRenamedStatefulSet(object: KubeObject, diff: ManifestDiff): KubeObject | undefined {
  return addedStatefulSets(diff).get(similarityKey(object))?.[0];
}
