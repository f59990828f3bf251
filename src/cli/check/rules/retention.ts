import { RuleDefinition } from './rule-definition';
import { Effect } from '../../../core/changes/known-kind';
import { at } from '../../../core/manifests/value';
import { ChangeClass } from '../change-class';
import { having } from '../known-kinds';
import { isUnder, Path, pathOf } from '../path';
import { restoresState } from '../scaling';
import { isSuspended } from '../suspension';
import { retentionOf } from '../workload';

/** The fields of each kind that define whether volumes are deleted. */
const POLICIES: Record<string, Path[]> = {
  'apps/StatefulSet': ['whenDeleted', 'whenScaled'].map((when) => [
    'spec',
    'persistentVolumeClaimRetentionPolicy',
    when,
  ]),
  'PersistentVolume': [pathOf('spec.persistentVolumeReclaimPolicy')],
  'snapshot.storage.k8s.io/VolumeSnapshotContent': [pathOf('spec.deletionPolicy')],
};

const TAKES_AWAY = ['Delete', 'Recycle'];

export const RETENTION: RuleDefinition = {
  id: 'change/retention',
  class: ChangeClass.DESTROYS_DATA,
  proves:
    'Retained data stays retained: no changed setting deletes PVCs, volumes or snapshots together with the objects that use them.',
  source:
    'Kubernetes, StatefulSets, PersistentVolumeClaim retention: ' +
    'https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#persistentvolumeclaim-retention; Kubernetes, Persistent Volumes, Reclaiming: ' +
    "https://kubernetes.io/docs/concepts/storage/persistent-volumes/#reclaiming; each operator's documentation",
  judge: (change, open, world) => {
    const { kind, before, after } = change;
    if (!before || !after || !Object.hasOwn(POLICIES, kind)) return having(Effect.KEPT_NO_MORE, change, open, world);
    if (restoresState(before)) return [];
    // a suspended StatefulSet retains claims only because it has no pods
    if (isSuspended(before) && retentionOf(before, 'whenDeleted') === 'Delete') return [];
    const turned = POLICIES[kind].filter(
      (path) => !TAKES_AWAY.includes(at(before, ...path)) && TAKES_AWAY.includes(at(after, ...path)),
    );
    return open.flatMap((field) => {
      const words = turned.filter((path) => isUnder(path, field.path)).map((path) => path[path.length - 1]);
      if (words.length === 0) return [];
      const todo = `because of ${words.join(' and ')} data is deleted automatically from now on, even by mistake: keep Retain, and delete unused data by hand`;
      return [{ ...field, todo }];
    });
  },
};
