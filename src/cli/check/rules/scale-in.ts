import { RuleDefinition } from './rule-definition';
import { Effect } from '../../../core/changes/known-kind';
import { ChangeClass } from '../change-class';
import { having } from '../known-kinds';
import { manualScalingOf } from '../manual-scaling';
import { isOurs } from '../ours';
import { membersText, scalingOf } from '../scaling';
import { claimTemplatesOf, retentionOf } from '../workload';

export const SCALE_IN: RuleDefinition = {
  id: 'change/scale-in',
  class: ChangeClass.DESTROYS_DATA,
  proves:
    'A member with volumes is removed only if the previous manifests declared it as draining. This applies to the members of this library, ' +
    'to all StatefulSets whose PVCs are deleted on scale-in, and to operators whose own check is disabled.',
  source:
    'Kubernetes, StatefulSets, Deployment and Scaling Guarantees: ' +
    'https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#deployment-and-scaling-guarantees (members are not asked before a scale-in); ' +
    "Kafka, Basic Operations: https://kafka.apache.org/42/operations/basic-kafka-operations/ (a broker's partitions are moved away first)",
  judge: (change, open, world) => {
    const { before, after } = change;
    const scaling = scalingOf(change, open);
    const deletes = retentionOf(after, 'whenScaled') === 'Delete';
    if (
      !scaling ||
      scaling.undrained.length === 0 ||
      claimTemplatesOf(before).length === 0 ||
      !(isOurs(before) || deletes)
    ) {
      return having(Effect.MEMBERS_GONE, change, open, world);
    }
    const { undrained, fields } = scaling;
    const ordinals = `[${undrained.slice(0, 10).join(', ')}]`;
    const first = isOurs(before)
      ? (manualScalingOf(before)?.beforeRemoval(ordinals) ??
        `keep replicas, declare draining: ${ordinals}, apply, and wait until no data is left there`)
      : 'keep replicas, set persistentVolumeClaimRetentionPolicy.whenScaled: Retain, apply, and move the data away from there';
    const todo = `${membersText(undrained)} would be removed without being drained${deletes ? ', and the PVCs are deleted too' : ''}: ${first}; lower replicas in a later change`;
    return fields.map((field) => ({ ...field, todo }));
  },
};
