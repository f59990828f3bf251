import { ChangeRule } from './rule-definition';
import { Effect } from '../../../core/changes/known-kind';
import { at } from '../../../core/manifests/value';
import { isUnder, Path, parseFieldPath } from '../diff/path';
import { ChangeClass } from '../risk/change-class';
import { judgementsWithEffect } from '../systems/known-kinds';
import { restoresState } from '../workloads/scaling';
import { isSuspended } from '../workloads/suspension';
import { claimRetentionPolicy } from '../workloads/workload';

/** The fields of each kind that define whether volumes are deleted. */
const POLICY_PATHS: Record<string, Path[]> = {
  'apps/StatefulSet': ['whenDeleted', 'whenScaled'].map((when) => [
    'spec',
    'persistentVolumeClaimRetentionPolicy',
    when,
  ]),
  'PersistentVolume': [parseFieldPath('spec.persistentVolumeReclaimPolicy')],
  'snapshot.storage.k8s.io/VolumeSnapshotContent': [parseFieldPath('spec.deletionPolicy')],
};

const DELETING_POLICIES = ['Delete', 'Recycle'];

export const RETENTION: ChangeRule = {
  id: 'change/retention',
  class: ChangeClass.DESTROYS_DATA,
  proves:
    'Retained data stays retained: no changed setting deletes PVCs, volumes or snapshots together with the objects that use them.',
  source:
    'Kubernetes, StatefulSets, PersistentVolumeClaim retention: ' +
    'https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#persistentvolumeclaim-retention; Kubernetes, Persistent Volumes, Reclaiming: ' +
    "https://kubernetes.io/docs/concepts/storage/persistent-volumes/#reclaiming; each operator's documentation",
  judge: (change, remaining, diff) => {
    const { kind, before, after } = change;
    if (!before || !after || !Object.hasOwn(POLICY_PATHS, kind)) {
      return judgementsWithEffect(Effect.VOLUME_RETENTION_DISABLED, change, remaining, diff);
    }
    if (restoresState(before)) return [];
    // a suspended StatefulSet retains claims only because it has no pods
    if (isSuspended(before) && claimRetentionPolicy(before, 'whenDeleted') === 'Delete') return [];
    const newlyDeleting = POLICY_PATHS[kind].filter(
      (path) => !DELETING_POLICIES.includes(at(before, ...path)) && DELETING_POLICIES.includes(at(after, ...path)),
    );
    return remaining.flatMap((field) => {
      const policyNames = newlyDeleting
        .filter((path) => isUnder(path, field.path))
        .map((path) => path[path.length - 1]);
      if (policyNames.length === 0) return [];
      const remedy = `because of ${policyNames.join(' and ')} data is deleted automatically from now on, even by mistake: keep Retain, and delete unused data by hand`;
      return [{ ...field, remedy }];
    });
  },
};
