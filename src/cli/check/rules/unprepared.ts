import { ChangeRule } from './rule-definition';
import { Effect } from '../../../core/changes/known-kind';
import { annotationOf, KubeObject, labelOf, objectNameOf } from '../../../core/manifests/kube-object';
import { CREATED_CONFIG_MAPS_ANNOTATION, WAITS_FOR_ANNOTATION } from '../../../render/builtin/annotations/change-hints';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import { INSTANCE_LABEL } from '../../../render/builtin/names';
import { ManifestDiff } from '../diff/manifest-diff';
import { ChangeClass } from '../risk/change-class';
import { judgementsWithEffect, readChangeHint } from '../systems/known-kinds';

export const UNPREPARED: ChangeRule = {
  id: 'change/unprepared',
  class: ChangeClass.TWO_STEPS,
  proves:
    'A new run can start from the state of the previous one. For a stream processor it has a higher `release` or a new name, and the same `maxParallelism`, and a savepoint is taken ' +
    'first if the last checkpoint is not enough.',
  source:
    'Kubernetes, Configure a Pod to Use a ConfigMap, Restrictions: ' +
    'https://kubernetes.io/docs/tasks/configure-pod-container/configure-pod-configmap/#restrictions (a pod does not start without the ConfigMaps that it uses); ' +
    'Flink, Savepoints: https://nightlies.apache.org/flink/flink-docs-stable/docs/ops/state/savepoints/',
  judge: (change, remaining, diff) => {
    const { before, after } = change;
    if (change.consequences || before) {
      return judgementsWithEffect(Effect.PREREQUISITE_MISSING, change, remaining, diff);
    }
    if (!after || !isLibraryObject(after) || remaining.length === 0) return [];
    const missing = annotatedNames(after, WAITS_FOR_ANNOTATION).filter((name) => !configMapExists(name, after, diff));
    if (missing.length === 0 || isReportedBySystem(after, diff)) return [];
    const firstStep = readChangeHint(after) ?? 'apply a change with the task that creates it first';
    const remedy = `its pods wait for the ConfigMap ${missing.join(', ')}, which no previous object creates: ${firstStep}. If it already exists, let this rule through once`;
    return [{ ...remaining[0], remedy }];
  },
};

/** Whether the comparison of the object's system already reports a missing prerequisite. */
function isReportedBySystem(object: KubeObject, { changes }: ManifestDiff): boolean {
  const { namespace } = objectNameOf(object);
  const system = labelOf(object, INSTANCE_LABEL);
  return changes.some(
    ({ name, consequences = [] }) =>
      name.name === system &&
      name.namespace === namespace &&
      consequences.some(({ effect }) => effect === Effect.PREREQUISITE_MISSING),
  );
}

function annotatedNames(object: KubeObject, annotation: string): string[] {
  return (annotationOf(object, annotation) ?? '').split(' ').filter((name) => name !== '');
}

/** Whether the ConfigMap already exists: a previous task creates it, or a previous workload waited for it. */
function configMapExists(name: string, reader: KubeObject, { previous }: ManifestDiff): boolean {
  const { namespace } = objectNameOf(reader);
  return previous.some(
    (object) =>
      isLibraryObject(object) &&
      objectNameOf(object).namespace === namespace &&
      [CREATED_CONFIG_MAPS_ANNOTATION, WAITS_FOR_ANNOTATION].some((annotation) =>
        annotatedNames(object, annotation).includes(name),
      ),
  );
}
