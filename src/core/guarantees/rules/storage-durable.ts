import { RuleViolation, RuleDefinition } from './rule-definition';
import { ComponentKind, ComponentPlan } from '../../plan';
import { groupsOf } from '../groups';

export const STORAGE_DURABLE: RuleDefinition = {
  id: 'storage/durable',
  proves:
    'With `keepsAcknowledgedWrites`, members with state use persistent volumes, which are kept when the workload is scaled in or deleted.',
  source:
    'Kubernetes, Volumes, emptyDir: https://kubernetes.io/docs/concepts/storage/volumes/#emptydir (removed with its pod); ' +
    'Kubernetes, StatefulSets, PersistentVolumeClaim retention: ' +
    'https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#persistentvolumeclaim-retention',
  check: (plan) =>
    plan.guarantees.keepsAcknowledgedWrites
      ? plan.components.filter((c) => groupsOf(plan, c).some((group) => group.holdsState)).flatMap(validateVolumes)
      : [],
};

function validateVolumes(component: ComponentPlan): RuleViolation[] {
  if (component.kind !== ComponentKind.STATEFUL_SET) {
    return [
      {
        problem: `the ${component.name} pods store data, but ${component.kind} pods can't have persistent volumes`,
      },
    ];
  }
  const durable = (component.volumes ?? []).filter((volume) => volume.persistent);
  if (durable.length === 0) {
    return [
      {
        problem: `the ${component.name} pods have no persistent volume, so their data is lost with them`,
      },
    ];
  }
  return durable
    .filter((volume) => volume.retain === false)
    .map((volume) => ({
      problem: `the volume '${volume.name}' of the ${component.name} pods is deleted when they are removed`,
    }));
}
