import { RuleDefinition } from './rule-definition';
import { at } from '../../../core/manifests/value';
import { under } from '../change';
import { ChangeClass } from '../change-class';
import { asksOf } from '../ours';

export const IMMUTABLE_DATA: RuleDefinition = {
  id: 'change/immutable-data',
  class: ChangeClass.FORBIDDEN,
  proves: "The data of an immutable ConfigMap or Secret can't be changed.",
  source:
    'Kubernetes, ConfigMaps, Immutable ConfigMaps: https://kubernetes.io/docs/concepts/configuration/configmap/#configmap-immutable',
  judge: ({ kind, before, after }, open) => {
    if (!['ConfigMap', 'Secret'].includes(kind) || !after || at(before, 'immutable') !== true) return [];
    const todo =
      asksOf(before) ??
      'give the changed object another name, and use that name in the workloads that read it, whose pods then restart';
    return ['data', 'binaryData', 'stringData', 'immutable']
      .flatMap((field) => under(open, [field]))
      .map((field) => ({ ...field, todo }));
  },
};
