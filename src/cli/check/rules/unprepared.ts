import { RuleDefinition } from './rule-definition';
import { Effect } from '../../../core/changes/known-kind';
import { annotationOf, KubeObject, labelOf, nameOf } from '../../../core/manifests/kube-object';
import { LEAVES_ANNOTATION, WAITS_ANNOTATION } from '../../../render/builtin/change-marks';
import { INSTANCE_LABEL } from '../../../render/builtin/names';
import { ChangeClass } from '../change-class';
import { having } from '../known-kinds';
import { asksOf, isOurs } from '../ours';
import { World } from '../world';

export const UNPREPARED: RuleDefinition = {
  id: 'change/unprepared',
  class: ChangeClass.TWO_STEPS,
  proves:
    'A new run can start from the state of the previous one. For a stream processor it has a higher `release` or a new name, and the same `maxParallelism`, and a savepoint is taken ' +
    'first if the last checkpoint is not enough.',
  source:
    'Kubernetes, Configure a Pod to Use a ConfigMap, Restrictions: ' +
    'https://kubernetes.io/docs/tasks/configure-pod-container/configure-pod-configmap/#restrictions (a pod does not start without the ConfigMaps that it uses); ' +
    'Flink, Savepoints: https://nightlies.apache.org/flink/flink-docs-stable/docs/ops/state/savepoints/',
  judge: (change, open, world) => {
    const { before, after } = change;
    if (change.consequences || before) return having(Effect.UNPREPARED, change, open, world);
    if (!after || !isOurs(after) || open.length === 0) return [];
    const missing = marked(after, WAITS_ANNOTATION).filter((name) => !isLeft(name, after, world));
    if (missing.length === 0 || isJudged(after, world)) return [];
    const first = asksOf(after) ?? 'apply a change with the task that creates it first';
    const todo = `its pods wait for the ConfigMap ${missing.join(', ')}, which no previous object creates: ${first}. If it already exists, let this rule through once`;
    return [{ ...open[0], todo }];
  },
};

/** Whether the comparison of the object's system already reports it. */
function isJudged(object: KubeObject, { changes }: World): boolean {
  const { namespace } = nameOf(object);
  const system = labelOf(object, INSTANCE_LABEL);
  return changes.some(
    ({ name, consequences = [] }) =>
      name.name === system &&
      name.namespace === namespace &&
      consequences.some(({ effect }) => effect === Effect.UNPREPARED),
  );
}

function marked(object: KubeObject, annotation: string): string[] {
  return (annotationOf(object, annotation) ?? '').split(' ').filter((name) => name !== '');
}

/** Whether the ConfigMap already exists: a previous task creates it, or a previous workload waited for it. */
function isLeft(name: string, reader: KubeObject, { previous }: World): boolean {
  const { namespace } = nameOf(reader);
  return previous.some(
    (object) =>
      isOurs(object) &&
      nameOf(object).namespace === namespace &&
      [LEAVES_ANNOTATION, WAITS_ANNOTATION].some((annotation) => marked(object, annotation).includes(name)),
  );
}
