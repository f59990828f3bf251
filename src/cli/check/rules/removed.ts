import { RuleDefinition } from './rule-definition';
import { kindOf } from '../../../core/manifests/kube-object';
import { ChangeClass } from '../change-class';
import { knownKind } from '../known-kinds';

export const REMOVED: RuleDefinition = {
  id: 'change/removed',
  class: ChangeClass.IN_PLACE,
  proves:
    'Other objects that are no longer declared are deleted, immediately by a tool that prunes, and otherwise by hand.',
  source:
    'Kubernetes, Declarative Management, How to delete objects: https://kubernetes.io/docs/tasks/manage-kubernetes-objects/declarative-config/#how-to-delete-objects',
  judge: ({ before, after }, open) => {
    if (!before || after || open.length === 0) return [];
    return [{ ...open[0], todo: knownKind(before)?.gone ?? CONSEQUENCES[kindOf(before)] }];
  },
};

const PODS = 'its pods are stopped and not replaced';

/** Effects that are easy to overlook. */
const CONSEQUENCES: Record<string, string> = {
  'Service': 'clients can no longer use its name and address',
  'admissionregistration.k8s.io/ValidatingAdmissionPolicyBinding': 'requests that it refused are accepted',
  'apps/DaemonSet': PODS,
  'apps/Deployment': PODS,
  'apps/StatefulSet': PODS,
  'batch/Job': 'if no tool prunes, a Job that has not ended continues: delete it before you apply the rest',
  'networking.k8s.io/NetworkPolicy':
    'connections that it allowed are refused, or, if no other policy selects its pods, all connections are allowed',
  'policy/PodDisruptionBudget': 'drains may then evict all the pods that it protected at once',
};
