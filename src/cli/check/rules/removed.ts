import { ChangeRule } from './rule-definition';
import { groupKindOf, KubeObject, labelOf, objectNameOf } from '../../../core/manifests/kube-object';
import { COMPONENT_LABEL, INSTANCE_LABEL } from '../../../render/builtin/names';
import { ChangeClass } from '../risk/change-class';
import { findKnownKind } from '../systems/known-kinds';
import { deletesEarlierJobs, isNamedByContent } from '../workloads/tasks';

export const REMOVED: ChangeRule = {
  id: 'change/removed',
  class: ChangeClass.IN_PLACE,
  proves:
    'Other objects that are no longer declared are deleted, immediately by a tool that prunes, and otherwise by hand.',
  source:
    'Kubernetes, Declarative Management, How to delete objects: https://kubernetes.io/docs/tasks/manage-kubernetes-objects/declarative-config/#how-to-delete-objects',
  judge: ({ before, after }, remaining) => {
    if (!before || after || remaining.length === 0) return [];
    const effect = findKnownKind(before)?.deletionEffect ?? CONSEQUENCES[groupKindOf(before)];
    return [
      { ...remaining[0], remedy: leavesEarlierJobs(before) ? `${effect}. ${describeEarlierJobs(before)}` : effect },
    ];
  },
};

function leavesEarlierJobs(object: KubeObject): boolean {
  return groupKindOf(object) === 'batch/Job' && isNamedByContent(object) && !deletesEarlierJobs(object);
}

function describeEarlierJobs(job: KubeObject): string {
  const labels = [INSTANCE_LABEL, COMPONENT_LABEL].map((label) => `${label}=${labelOf(job, label)}`).join(',');
  const { namespace } = objectNameOf(job);
  const command = `kubectl delete jobs ${namespace === undefined ? '' : `-n ${namespace} `}-l ${labels}`;
  return `Its finished predecessors then stay too, and don't run again at a reinstall: ${command}`;
}

const PODS_STOP = 'its pods are stopped and not replaced';

/** Effects that are easy to overlook. */
const CONSEQUENCES: Record<string, string> = {
  'Service': 'clients can no longer use its name and address',
  'admissionregistration.k8s.io/ValidatingAdmissionPolicyBinding': 'requests that it refused are accepted',
  'apps/DaemonSet': PODS_STOP,
  'apps/Deployment': PODS_STOP,
  'apps/StatefulSet': PODS_STOP,
  'batch/Job': 'if no tool prunes, a Job that has not ended continues: delete it before you apply the rest',
  'networking.k8s.io/NetworkPolicy':
    'connections that it allowed are refused, or, if no other policy selects its pods, all connections are allowed',
  'policy/PodDisruptionBudget': 'drains may then evict all the pods that it protected at once',
};
