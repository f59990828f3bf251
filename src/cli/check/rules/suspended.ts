import { ChangeRule } from './rule-definition';
import { SUSPENDED_ANNOTATION } from '../../../render/builtin/annotations/member-state';
import { claimTemplatesOf } from '../../../support/model/read/workload';
import { differencesUnder } from '../diff/change';
import { parseFieldPath } from '../diff/path';
import { ChangeClass } from '../risk/change-class';
import { isSuspended } from '../workloads/suspension';
import { claimRetentionPolicy } from '../workloads/workload';

const SUSPENSION_PATHS = [
  ...['spec.replicas', 'spec.persistentVolumeClaimRetentionPolicy.whenScaled', 'spec.template'].map(parseFieldPath),
  ['metadata', 'annotations', SUSPENDED_ANNOTATION],
];

export const SUSPENDED: ChangeRule = {
  id: 'change/suspended',
  class: ChangeClass.ROLLING_RESTART,
  proves:
    'The StatefulSet of a suspended stream processor has no pods, and keeps its PVCs. Its pods start together when it is resumed.',
  source:
    'Kubernetes, StatefulSets, PersistentVolumeClaim retention: ' +
    'https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#persistentvolumeclaim-retention (with Retain, a scale-in keeps the PVCs)',
  judge: ({ kind, before, after }, remaining) => {
    if (kind !== 'apps/StatefulSet' || !before || !after || !(isSuspended(before) || isSuspended(after))) return [];
    const volumesNote =
      claimTemplatesOf(after).length === 0
        ? ''
        : `, and their volumes are ${claimRetentionPolicy(after, 'whenScaled') === 'Retain' ? 'kept' : 'deleted'}`;
    const suspensionNote = isSuspended(before)
      ? 'it stays suspended, and the change applies when it is resumed'
      : `all its pods stop${volumesNote}. Resume it before its sources delete records that it has not read`;
    const remedy = isSuspended(after) ? suspensionNote : 'all its pods start, and continue where they stopped';
    return SUSPENSION_PATHS.flatMap((path) => differencesUnder(remaining, path)).map((field) => ({
      ...field,
      remedy,
    }));
  },
};
