import { ChangeRule } from './rule-definition';
import { KubeObject, objectNameOf } from '../../../core/manifests/kube-object';
import { at } from '../../../core/manifests/value';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import { differencesUnder } from '../diff/change';
import { Difference } from '../diff/difference';
import { objectsOfKind } from '../diff/lookup';
import { ManifestDiff } from '../diff/manifest-diff';
import { parseFieldPath } from '../diff/path';
import { ChangeClass } from '../risk/change-class';
import { isPodImageChange, rollsOutAutomatically, resumesRollout } from '../workloads/rollout';
import { ordinalsOf, templatePath } from '../workloads/workload';

export const UNREADY_POD_RISK =
  'Apply only while all are Ready: Kubernetes before 1.37 restarts the others although one is down; guards.rollout prevents that, as do operators such as Strimzi';

export const POD_TEMPLATE: ChangeRule = {
  id: 'change/pod-template',
  class: ChangeClass.ROLLING_RESTART,
  proves: 'Pods of a StatefulSet, a Deployment or a DaemonSet are replaced when their template changes.',
  source:
    'Kubernetes, StatefulSets, Update strategies: https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#update-strategies; Kubernetes, Deployments, ' +
    'Strategy: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#strategy',
  judge: ({ kind, before, after }, remaining, diff) => {
    if (!before || !after) return [];
    const strategy = resumesRollout(before, after)
      ? [
          ...differencesUnder(remaining, parseFieldPath('spec.updateStrategy')),
          ...differencesUnder(remaining, parseFieldPath('spec.paused')),
        ]
      : [];
    const template = restartingFields(kind, after, remaining);
    return [
      ...strategy.map((field) => ({ ...field, remedy: 'pods that still have an older template restart now' })),
      ...template.map((field) => ({ ...field, remedy: describeRestart(kind, after, diff) })),
    ];
  },
};

function restartingFields(kind: string, after: KubeObject, remaining: Difference[]): Difference[] {
  if (kind === 'Pod') return remaining.filter(isPodImageChange);
  return rollsOutAutomatically(after) ? differencesUnder(remaining, templatePath(kind)!) : [];
}

function describeRestart(kind: string, after: KubeObject, diff: ManifestDiff): string {
  switch (kind) {
    case 'apps/StatefulSet':
      return ordinalsOf(after).count > 1
        ? `its pods restart one after the other, highest ordinal first, each when the previous one is ready${isLibraryObject(after) ? describeUnreadyPodRisk(after, diff) : ''}`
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

/**
 * Describes what a rolling restart does if a pod is already down. From Kubernetes 1.37 on, the feature
 * MaxUnavailableStatefulSet is enabled by default.
 */
function describeUnreadyPodRisk(statefulSet: KubeObject, { next }: ManifestDiff): string {
  return isRolloutGuarded(statefulSet, next)
    ? '; while one of them is down, the API server refuses to restart the others'
    : `. ${UNREADY_POD_RISK}`;
}

function isRolloutGuarded(statefulSet: KubeObject, objects: readonly KubeObject[]): boolean {
  const { name, namespace } = objectNameOf(statefulSet);
  return objectsOfKind('admissionregistration.k8s.io/ValidatingAdmissionPolicyBinding', objects).some(
    (object) =>
      at(object, 'spec', 'paramRef', 'name') === name && at(object, 'spec', 'paramRef', 'namespace') === namespace,
  );
}
