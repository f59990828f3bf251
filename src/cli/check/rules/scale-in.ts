import { ChangeRule } from './rule-definition';
import { Effect } from '../../../core/changes/known-kind';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import { claimTemplatesOf } from '../../../support/model/read/workload';
import { ChangeClass } from '../risk/change-class';
import { findManualScaling, judgementsWithEffect } from '../systems/known-kinds';
import { formatMemberOrdinals, findScaling } from '../workloads/scaling';
import { claimRetentionPolicy } from '../workloads/workload';

export const SCALE_IN: ChangeRule = {
  id: 'change/scale-in',
  class: ChangeClass.DESTROYS_DATA,
  proves:
    'A member with volumes is removed only if the previous manifests declared it as draining. This applies to the members of this library, ' +
    'to all StatefulSets whose PVCs are deleted on scale-in, and to operators whose own check is disabled.',
  source:
    'Kubernetes, StatefulSets, Deployment and Scaling Guarantees: ' +
    'https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#deployment-and-scaling-guarantees (members are not asked before a scale-in); ' +
    "Kafka, Basic Operations: https://kafka.apache.org/42/operations/basic-kafka-operations/ (a broker's partitions are moved away first)",
  judge: (change, remaining, diff) => {
    const { before, after } = change;
    const scaling = findScaling(change, remaining);
    const deletesClaims = claimRetentionPolicy(after, 'whenScaled') === 'Delete';
    if (
      !scaling ||
      scaling.undrained.length === 0 ||
      claimTemplatesOf(before).length === 0 ||
      !(isLibraryObject(before) || deletesClaims)
    ) {
      return judgementsWithEffect(Effect.MEMBERS_REMOVED, change, remaining, diff);
    }
    const { undrained, fields } = scaling;
    const ordinals = `[${undrained.slice(0, 10).join(', ')}]`;
    const firstStep = isLibraryObject(before)
      ? (findManualScaling(before)?.stepsBeforeScaleIn(ordinals) ??
        `keep replicas, declare draining: ${ordinals}, apply, and wait until no data is left there`)
      : 'keep replicas, set persistentVolumeClaimRetentionPolicy.whenScaled: Retain, apply, and move the data away from there';
    const remedy = `${formatMemberOrdinals(undrained)} would be removed without being drained${deletesClaims ? ', and the PVCs are deleted too' : ''}: ${firstStep}; lower replicas in a later change${isLibraryObject(before) ? '' : ', with change/scale-in-unknown let through'}`;
    return fields.map((field) => ({ ...field, remedy }));
  },
};
