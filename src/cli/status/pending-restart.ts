/*
 * Reports the pods that a hold keeps from restarting, and those that fail under a hold.
 */

import { diagnosePod } from './pods';
import { Findings, StatusProblem } from './report';
import { ClusterView } from './view';
import { annotationOf, groupKindOf, KubeObject, labelOf, objectNameOf } from '../../core/manifests/kube-object';
import { at } from '../../core/manifests/value';
import { HOLD_ANNOTATION } from '../../render/builtin/annotations/change-hints';
import { LiveDefinition } from '../../support/model/live';
import { isBeingDeleted, isNodeLost } from '../../support/model/read/health';
import { findNodeOfPod, isPodReady, podsOfWorkload } from '../model/read/running';

export function pendingRestartFindings(
  objects: readonly KubeObject[],
  view: ClusterView,
  live?: LiveDefinition,
): Findings {
  const remarks = objects.flatMap((object) => waitingPodRemarks(object, view, live));
  const failures = objects.flatMap((object) =>
    podsWithoutUpdates(object, view)
      .filter((pod) => isFailing(pod, view))
      .flatMap((pod) => failingPodProblems(pod, object, view)),
  );
  return { summary: remarks.length > 0 ? ['restart pending'] : [], problems: [...failures, ...remarks] };
}

/** The system stays healthy, because the wait is intended. */
function waitingPodRemarks(object: KubeObject, view: ClusterView, live?: LiveDefinition): StatusProblem[] {
  const outdated = podsWithoutUpdates(object, view).filter((pod) => isOutdated(pod, object) && !isFailing(pod, view));
  const subjects = live?.findPendingRestarts?.(object) ?? outdated.map((pod) => objectNameOf(pod).name);
  const isHeld = annotationOf(object, HOLD_ANNOTATION) !== undefined;
  const next = isHeld ? 'write holdRestarts: false when the cluster may restart' : undefined;
  return subjects.length > 0 ? [{ state: 'healthy', subjects, text: 'waits for a restart', next }] : [];
}

/** A hold protects nothing in a pod that does not serve, and it keeps a correction from that pod. */
function failingPodProblems(pod: KubeObject, set: KubeObject, view: ClusterView): StatusProblem[] {
  const { name } = objectNameOf(pod);
  const { isStarting } = diagnosePod(pod, view);
  const baseProblem = { state: 'at-risk', subjects: [name], isSymptom: isStarting } as const;
  const deletion = `run ${view.formatKubectl('delete', pod, 'pod', name)}`;
  if (isOutdated(pod, set)) {
    const text = 'is not Ready, and keeps its former template until it is deleted';
    const next = isStarting ? `unless its log shows progress, ${deletion}` : deletion;
    return [{ ...baseProblem, text, next, isRootCause: !isStarting && pod.spec.nodeName !== undefined }];
  }
  if (isStarting || revisionOf(pod) === set.status.currentRevision) return [];
  const next = `if that is the cause, revert it, apply, and ${deletion}`;
  return [{ ...baseProblem, text: 'has started with a held change', next }];
}

/** Returns the pods of an object if it is a StatefulSet with `OnDelete`. */
function podsWithoutUpdates(object: KubeObject, { inventory }: ClusterView): KubeObject[] {
  const isOnDelete =
    groupKindOf(object) === 'apps/StatefulSet' && at(object, 'spec', 'updateStrategy', 'type') === 'OnDelete';
  return isOnDelete && object.status?.updateRevision !== undefined ? podsOfWorkload(object, inventory) : [];
}

function revisionOf(pod: KubeObject): string | undefined {
  return labelOf(pod, 'controller-revision-hash');
}

function isOutdated(pod: KubeObject, set: KubeObject): boolean {
  return revisionOf(pod) !== set.status.updateRevision;
}

/** Whether a pod is not Ready, and its deletion would replace it. */
function isFailing(pod: KubeObject, { inventory }: ClusterView): boolean {
  return !isPodReady(pod, inventory) && !isBeingDeleted(pod) && !isNodeLost(findNodeOfPod(pod, inventory));
}
