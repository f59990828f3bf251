import { RuleDefinition } from './rule-definition';
import { KubeObject } from '../../../core/manifests/kube-object';
import { at, mapOf, mapsOf, same } from '../../../core/manifests/value';
import { selects } from '../../../render/builtin/read-back';
import { under } from '../change';
import { ChangeClass } from '../change-class';
import { pathOf } from '../path';

const KINDS = ['apps/DaemonSet', 'apps/Deployment', 'apps/ReplicaSet', 'apps/StatefulSet'];
const SELECTOR = pathOf('spec.selector');
const LABELS = pathOf('spec.template.metadata.labels');

export const SELECTOR_KEPT: RuleDefinition = {
  id: 'change/selector',
  class: ChangeClass.FORBIDDEN,
  proves: 'A workload selects the same pods as before, and its template creates pods that it selects.',
  source:
    'Kubernetes, Deployments, Label selector updates: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#label-selector-updates ' +
    '(immutable in apps/v1); pkg/apis/apps/validation/validation.go: https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/apps/validation/validation.go',
  judge: ({ kind, before, after }, open) => {
    if (!KINDS.includes(kind) || !before || !after) return [];
    const fields = under(open, SELECTOR);
    if (fields.length > 0 && !same(selectorOf(before), selectorOf(after))) {
      const todo =
        'keep the selector, or create another workload with another name, and remove the old one when the new one serves' +
        `${kind === 'apps/StatefulSet' ? '; the volumes stay with the old one' : ''}`;
      return fields.map((field) => ({ ...field, todo }));
    }
    const labels = under(open, LABELS);
    if (labels.length === 0 || selects(clean(selectorOf(after)), mapOf(at(after, ...LABELS)))) return [];
    return labels.map((field) => ({
      ...field,
      todo: 'the selector no longer selects the pods of this template: keep the labels that it names',
    }));
  },
};

/** Before apps/v1, an omitted selector was copied from the labels of the template. */
function selectorOf(object: KubeObject): any {
  return at(object, ...SELECTOR) ?? { matchLabels: at(object, ...LABELS) };
}

/** Removes invalid parts of a selector. */
function clean(selector: any): any {
  const expressions = mapsOf(at(selector, 'matchExpressions')).filter(
    ({ values }) => values === undefined || Array.isArray(values),
  );
  return { matchLabels: mapOf(at(selector, 'matchLabels')), matchExpressions: expressions };
}
