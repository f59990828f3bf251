import { each, RuleDefinition } from './rule-definition';
import { WorkloadPlan } from '../../plan';
import { holdsData } from '../groups';

export const STORAGE_DURABLE: RuleDefinition = {
  id: 'storage/durable',
  proves:
    'With `keepsAcknowledgedWrites`, members with state use persistent volumes, which are kept when the workload is deleted. ' +
    "An operator that can't keep them violates `data/integrity`.",
  source:
    'Kubernetes, Volumes, emptyDir: https://kubernetes.io/docs/concepts/storage/volumes/#emptydir (removed with its pod); ' +
    'Kubernetes, StatefulSets, PersistentVolumeClaim retention: ' +
    'https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#persistentvolumeclaim-retention',
  appliesTo: ({ guarantees }) => guarantees.keepsAcknowledgedWrites,
  checks: [
    each(volumesOfData, {
      isMet: ({ volumes }) => volumes.length > 0,
      problem: ({ name }) => `the ${name} pods have no persistent volume, so their data is lost with them`,
    }),
    each((plan) => volumesOfData(plan).flatMap(({ name, volumes }) => volumes.map((volume) => ({ name, volume }))), {
      isMet: ({ volume }) => volume.retain !== false,
      problem: ({ name, volume }) => `the volume '${volume.name}' of the ${name} pods is deleted when they are removed`,
    }),
  ],
};

/** Returns the persistent volumes of each component that holds data. */
function volumesOfData(plan: WorkloadPlan) {
  return plan.components
    .filter((component) => holdsData(plan, component))
    .map(({ name, volumes = [] }) => ({ name, volumes: volumes.filter(({ persistent }) => persistent) }));
}
