import { RuleDefinition } from './rule-definition';
import { KubeObject, nameOf } from '../../../core/manifests/kube-object';
import { at } from '../../../core/manifests/value';
import { under } from '../change';
import { ChangeClass } from '../change-class';
import { Difference } from '../difference';
import { ofKind } from '../lookup';
import { isOurs } from '../ours';
import { pathOf } from '../path';
import { isOfPod, rollsByItself, startsToRoll } from '../rolling';
import { ordinalsOf, templatePath } from '../workload';
import { World } from '../world';

export const POD_TEMPLATE: RuleDefinition = {
  id: 'change/pod-template',
  class: ChangeClass.ROLLING_RESTART,
  proves: 'Pods of a StatefulSet, a Deployment or a DaemonSet are replaced when their template changes.',
  source:
    'Kubernetes, StatefulSets, Update strategies: https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#update-strategies; Kubernetes, Deployments, ' +
    'Strategy: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#strategy',
  judge: ({ kind, before, after }, open, world) => {
    if (!before || !after) return [];
    const strategy = startsToRoll(before, after)
      ? [...under(open, pathOf('spec.updateStrategy')), ...under(open, pathOf('spec.paused'))]
      : [];
    const template = restartingFields(kind, after, open);
    return [
      ...strategy.map((field) => ({ ...field, todo: 'pods that still have an older template restart now' })),
      ...template.map((field) => ({ ...field, todo: how(kind, after, world) })),
    ];
  },
};

function restartingFields(kind: string, after: KubeObject, open: Difference[]): Difference[] {
  if (kind === 'Pod') return open.filter(isOfPod);
  return rollsByItself(after) ? under(open, templatePath(kind)!) : [];
}

function how(kind: string, after: KubeObject, world: World): string {
  switch (kind) {
    case 'apps/StatefulSet':
      return ordinalsOf(after).count > 1
        ? `its pods restart one after the other, highest ordinal first, each when the previous one is ready${isOurs(after) ? unlessDown(after, world) : ''}`
        : 'its only pod restarts, and is unavailable meanwhile';
    case 'apps/DaemonSet':
      return 'its pods restart, node after node';
    case 'Pod':
      return 'its container restarts';
    default:
      return at(after, 'spec', 'strategy', 'type') === 'Recreate'
        ? 'all its pods stop before new ones start'
        : 'new pods replace the old ones';
  }
}

/** The condition for pods that are down before the restart begins. From Kubernetes 1.37 on, the feature MaxUnavailableStatefulSet is enabled by default. */
function unlessDown(set: KubeObject, { next }: World): string {
  return isRolloutGuarded(set, next)
    ? '; while one of them is down, the API server refuses to restart the others'
    : '. Apply only while all are Ready: Kubernetes before 1.37 restarts the others although one is down; guards.rollout prevents that, as do operators such as Strimzi';
}

function isRolloutGuarded(set: KubeObject, objects: readonly KubeObject[]): boolean {
  const { name, namespace } = nameOf(set);
  return ofKind('admissionregistration.k8s.io/ValidatingAdmissionPolicyBinding', objects).some(
    (object) =>
      at(object, 'spec', 'paramRef', 'name') === name && at(object, 'spec', 'paramRef', 'namespace') === namespace,
  );
}
