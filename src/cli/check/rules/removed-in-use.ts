import { ChangeRule } from './rule-definition';
import { isClusterScoped } from '../../../core/manifests/kinds';
import { groupKindOf, KubeObject, objectNameOf, formatObjectName } from '../../../core/manifests/kube-object';
import { at } from '../../../core/manifests/value';
import { claimTemplatesOf } from '../../../support/model/read/workload';
import { removedObjects } from '../diff/added-objects';
import { findCounterpart } from '../diff/lookup';
import { ManifestDiff } from '../diff/manifest-diff';
import { groupByKeys, memoize } from '../diff/memoize';
import { formatHolders } from '../picture/holders';
import { holdersNamedBy, holdersNaming } from '../picture/needed-objects';
import { ChangeClass } from '../risk/change-class';
import { findKnownKind } from '../systems/known-kinds';
import { findPodTemplate, workloadsReading } from '../workloads/workload';

export const REMOVED_IN_USE: ChangeRule = {
  id: 'change/removed-in-use',
  class: ChangeClass.TWO_STEPS,
  proves:
    'Objects that pods or PVCs still use are not removed: ConfigMaps, Secrets and the resources from which operators create Secrets, ServiceAccounts, the Service of a StatefulSet, ' +
    'StorageClasses, PriorityClasses and RuntimeClasses. A system that its owner keeps also keeps its backups and all that it names.',
  source:
    'Kubernetes, Configure a Pod to Use a ConfigMap, Restrictions: ' +
    'https://kubernetes.io/docs/tasks/configure-pod-container/configure-pod-configmap/#restrictions (a pod does not start without it); ' +
    'Kubernetes, Storage Classes: https://kubernetes.io/docs/concepts/storage/storage-classes/; Kubernetes, Pod Priority and Preemption: ' +
    'https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/#pod-priority (a pod with an unknown class is rejected)',
  judge: ({ before, after }, remaining, diff) => {
    if (!before || after || remaining.length === 0) return [];
    const kept = [...holdersNaming(before, diff), ...holdersNamedBy(before, diff)].filter(
      ({ object, isOpaque }) => isOpaque && findCounterpart(object, removedObjects(diff)),
    );
    if (kept.length > 0) {
      const remedy = `${formatHolders(kept)} stays in the cluster, but loses this part of it: keep it too, or delete the system first, and then let this rule through`;
      return [{ ...remaining[0], remedy }];
    }
    const names = objectsReferringTo(diff, before)
      .map((user) => formatObjectName(objectNameOf(user)))
      .sort();
    const fix =
      IMMUTABLE_REFERENCES[groupKindOf(before)] ?? 'remove the reference first, and the object in a later change';
    const remedy = `${names.join(', ')} still ${names.length === 1 ? 'uses' : 'use'} it, and new pods or volumes there need it: ${fix}`;
    return names.length > 0 ? [{ ...remaining[0], remedy }] : [];
  },
};

/** The advice for kinds whose references can't be removed. */
const IMMUTABLE_REFERENCES: Record<string, string> = {
  'Service': "keep it, because the serviceName of a StatefulSet can't change",
  'storage.k8s.io/StorageClass': "keep it, because the class of a PVC or a claim template can't change",
};

/** The fields of a pod that contain the names of objects which must exist first. */
const POD_REFERENCE_FIELDS: Record<string, string> = {
  'ServiceAccount': 'serviceAccountName',
  'node.k8s.io/RuntimeClass': 'runtimeClassName',
  'scheduling.k8s.io/PriorityClass': 'priorityClassName',
};

const workloadsByReference = memoize(({ workloads }) =>
  groupByKeys(workloads, (object) => {
    const { namespace } = objectNameOf(object);
    const service =
      groupKindOf(object) === 'apps/StatefulSet'
        ? [referenceKey('Service', namespace, at(object, 'spec', 'serviceName'))]
        : [];
    return [
      ...service,
      ...Object.entries(POD_REFERENCE_FIELDS).map(([kind, field]) =>
        referenceKey(kind, namespace, at(findPodTemplate(object), 'spec', field)),
      ),
    ];
  }),
);

function referenceKey(kind: string, namespace: string | undefined, name: unknown): string {
  return `${kind} ${isClusterScoped(kind) ? '' : (namespace ?? '')}/${name}`;
}

/** Returns the objects of the new manifests that refer to an object. */
function objectsReferringTo(diff: ManifestDiff, object: KubeObject): KubeObject[] {
  const kind = groupKindOf(object);
  const { name, namespace } = objectNameOf(object);
  const secretName = findKnownKind(object)?.secretName?.(object);
  if (secretName !== undefined) {
    return workloadsReading(diff, {
      ...object,
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { ...object.metadata, name: secretName },
    });
  }
  switch (kind) {
    case 'ConfigMap':
    case 'Secret':
      return workloadsReading(diff, object);
    case 'storage.k8s.io/StorageClass':
      return diff.next.filter((other) =>
        claimsOf(other).some((claim) => at(claim, 'spec', 'storageClassName') === name),
      );
  }
  return workloadsByReference(diff).get(referenceKey(kind, namespace, name)) ?? [];
}

function claimsOf(object: KubeObject): unknown[] {
  return groupKindOf(object) === 'PersistentVolumeClaim' ? [object] : claimTemplatesOf(object);
}
