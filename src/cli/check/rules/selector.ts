import { ChangeRule } from './rule-definition';
import { KubeObject } from '../../../core/manifests/kube-object';
import { selectsLabels } from '../../../core/manifests/node-selection';
import { at, asMap, asMaps, isDeepEqual } from '../../../core/manifests/value';
import { differencesUnder } from '../diff/change';
import { parseFieldPath } from '../diff/path';
import { ChangeClass } from '../risk/change-class';
import { claimMountsOf } from '../workloads/mounts';
import { describeOrphaningSteps } from '../workloads/recreation';

const KINDS = ['apps/DaemonSet', 'apps/Deployment', 'apps/ReplicaSet', 'apps/StatefulSet'];
const SELECTOR_PATH = parseFieldPath('spec.selector');
const LABELS_PATH = parseFieldPath('spec.template.metadata.labels');

export const SELECTOR_KEPT: ChangeRule = {
  id: 'change/selector',
  class: ChangeClass.FORBIDDEN,
  proves: 'A workload selects the same pods as before, and its template creates pods that it selects.',
  source:
    'Kubernetes, Deployments, Label selector updates: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#label-selector-updates ' +
    '(immutable in apps/v1); pkg/apis/apps/validation/validation.go: https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/apps/validation/validation.go',
  judge: ({ kind, before, after }, remaining) => {
    if (!KINDS.includes(kind) || !before || !after) return [];
    const fields = differencesUnder(remaining, SELECTOR_PATH);
    if (fields.length > 0 && !isDeepEqual(selectorOf(before), selectorOf(after))) {
      const remedy = `keep the selector, or ${describeSelectorChange(before)}`;
      return fields.map((field) => ({ ...field, remedy }));
    }
    const labels = differencesUnder(remaining, LABELS_PATH);
    if (
      labels.length === 0 ||
      selectsLabels(withoutInvalidParts(selectorOf(after)), asMap(at(after, ...LABELS_PATH)))
    ) {
      return [];
    }
    return labels.map((field) => ({
      ...field,
      remedy: 'the selector no longer selects the pods of this template: keep the labels that it names',
    }));
  },
};

/** A second workload would start without the data, or share its PVC with the first one. */
function describeSelectorChange(workload: KubeObject): string {
  if (workload.kind === 'StatefulSet') {
    return `add the new labels to its running pods, then ${describeOrphaningSteps(workload)}`;
  }
  return claimMountsOf(workload).some(({ readOnly }) => !readOnly)
    ? 'delete the workload, wait until its pods have stopped (its PVCs stay), and apply with this rule let through'
    : 'create another workload with another name, and remove the old one when the new one serves';
}

/** Returns the workload's selector, or else the labels of its template, which were the default before apps/v1. */
function selectorOf(object: KubeObject): any {
  return at(object, ...SELECTOR_PATH) ?? { matchLabels: at(object, ...LABELS_PATH) };
}

/** Removes invalid parts of a selector. */
function withoutInvalidParts(selector: any): any {
  const expressions = asMaps(at(selector, 'matchExpressions')).filter(
    ({ values }) => values === undefined || Array.isArray(values),
  );
  return { matchLabels: asMap(at(selector, 'matchLabels')), matchExpressions: expressions };
}
