import { ChangeRule } from './rule-definition';
import { holdsData } from '../../../catalogue/data-kinds';
import { Effect } from '../../../core/changes/known-kind';
import { claimTemplatesOf } from '../../../support/model/read/workload';
import { Difference } from '../diff/difference';
import { Change } from '../diff/manifest-diff';
import { ChangeClass } from '../risk/change-class';
import { judgementsWithEffect, findKnownKind } from '../systems/known-kinds';
import { formatMemberOrdinals, findScaling } from '../workloads/scaling';

export const SCALE_IN_UNKNOWN: ChangeRule = {
  id: 'change/scale-in-unknown',
  class: ChangeClass.TWO_STEPS,
  proves:
    'A StatefulSet with PVCs, or a cluster of a known operator, that this library did not render gets fewer members only after ' +
    'someone who knows the system has checked their data.',
  source:
    'Kubernetes, StatefulSets, PersistentVolumeClaim retention: ' +
    'https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#persistentvolumeclaim-retention (PVCs are kept by default, and nothing reads them); ' +
    "each operator's documentation",
  judge: (change, remaining, diff) => {
    const { before, after } = change;
    if (after && findKnownKind(after)) return judgementsWithEffect(Effect.SCALE_IN_BLOCKED, change, remaining, diff);
    if (before && after && holdsData(before)) {
      const remedy =
        'check in the documentation of its operator whether it empties members before it removes them; if not, empty them first. Then let this rule through';
      return remaining.filter(lowersMemberCount).map((field) => ({ ...field, remedy }));
    }
    return judgeStatefulSetScaleIn(change, remaining);
  },
};

/** The names of the fields in which operators declare the number of a cluster's members. */
const MEMBER_COUNT_KEYS = [
  'clusterSize',
  'count',
  'instances',
  'members',
  'numberOfInstances',
  'replicas',
  'replicasCount',
  'servers',
  'shards',
  'shardsCount',
  'size',
];

function lowersMemberCount({ path, was, is }: Difference): boolean {
  return (
    path[0] === 'spec' &&
    MEMBER_COUNT_KEYS.includes(path[path.length - 1]) &&
    typeof was === 'number' &&
    typeof is === 'number' &&
    is < was
  );
}

function judgeStatefulSetScaleIn(change: Change, remaining: Difference[]) {
  const scaling = findScaling(change, remaining);
  if (!scaling || scaling.undrained.length === 0 || claimTemplatesOf(change.before).length === 0) return [];
  const remedy =
    `${formatMemberOrdinals(scaling.undrained)} may hold data that no other member has: remove them from the system first, as its documentation describes, ` +
    'then let this rule through for the change that lowers replicas';
  return scaling.fields.map((field) => ({ ...field, remedy }));
}
