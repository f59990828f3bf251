import { RuleDefinition } from './rule-definition';
import { SUSPENDED_ANNOTATION } from '../../../render/builtin/remembered';
import { under } from '../change';
import { ChangeClass } from '../change-class';
import { pathOf } from '../path';
import { isSuspended } from '../suspension';
import { claimTemplatesOf, retentionOf } from '../workload';

const FIELDS = [
  ...['spec.replicas', 'spec.persistentVolumeClaimRetentionPolicy.whenScaled', 'spec.template'].map(pathOf),
  ['metadata', 'annotations', SUSPENDED_ANNOTATION],
];

export const SUSPENDED: RuleDefinition = {
  id: 'change/suspended',
  class: ChangeClass.ROLLING_RESTART,
  proves:
    'The StatefulSet of a suspended stream processor has no pods, and keeps its PVCs. Its pods start together when it is resumed.',
  source:
    'Kubernetes, StatefulSets, PersistentVolumeClaim retention: ' +
    'https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#persistentvolumeclaim-retention (with Retain, a scale-in keeps the PVCs)',
  judge: ({ kind, before, after }, open) => {
    if (kind !== 'apps/StatefulSet' || !before || !after || !(isSuspended(before) || isSuspended(after))) return [];
    const claims =
      claimTemplatesOf(after).length === 0
        ? ''
        : `, and their volumes are ${retentionOf(after, 'whenScaled') === 'Retain' ? 'kept' : 'deleted'}`;
    const stopped = isSuspended(before)
      ? 'it stays suspended, and the change applies when it is resumed'
      : `all its pods stop${claims}. Resume it before its sources delete records that it has not read`;
    const todo = isSuspended(after) ? stopped : 'all its pods start, and continue where they stopped';
    return FIELDS.flatMap((path) => under(open, path)).map((field) => ({ ...field, todo }));
  },
};
