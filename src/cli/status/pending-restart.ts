/*
 * The members that run with a former pod template or settings, and don't restart by themselves.
 */

import { Findings, NO_FINDINGS, StatusProblem } from './report';
import { ClusterView } from './view';
import { annotationOf, groupKindOf, KubeObject, labelOf, objectNameOf } from '../../core/manifests/kube-object';
import { at } from '../../core/manifests/value';
import { HOLD_ANNOTATION } from '../../render/builtin/annotations/change-hints';
import { LiveDefinition } from '../../support/model/live';
import { podsOfWorkload } from '../model/read/running';

/** Returns a remark for each workload with a pending restart. The system stays healthy, because that is intended. */
export function pendingRestartFindings(
  objects: readonly KubeObject[],
  view: ClusterView,
  live?: LiveDefinition,
): Findings {
  const problems = objects.flatMap((object): StatusProblem[] => {
    const subjects = live?.findPendingRestarts?.(object) ?? outdatedPodNames(object, view);
    if (subjects.length === 0) return [];
    const next =
      annotationOf(object, HOLD_ANNOTATION) === undefined
        ? undefined
        : 'write holdRestarts: false when the cluster may restart';
    return [{ state: 'healthy', subjects, text: 'waits for a restart', next }];
  });
  return problems.length === 0 ? NO_FINDINGS : { summary: ['restart pending'], problems };
}

/** Returns the pods of a StatefulSet with `OnDelete` that lack its newest template. */
function outdatedPodNames(object: KubeObject, { inventory }: ClusterView): string[] {
  const newest = at(object, 'status', 'updateRevision');
  const isOnDelete = at(object, 'spec', 'updateStrategy', 'type') === 'OnDelete';
  if (groupKindOf(object) !== 'apps/StatefulSet' || !isOnDelete || newest === undefined) return [];
  return podsOfWorkload(object, inventory)
    .filter((pod) => labelOf(pod, 'controller-revision-hash') !== newest)
    .map((pod) => objectNameOf(pod).name);
}
