import { ChangeRule } from './rule-definition';
import { at } from '../../../core/manifests/value';
import { differencesUnder } from '../diff/change';
import { ChangeClass } from '../risk/change-class';
import { readChangeHint } from '../systems/known-kinds';

export const IMMUTABLE_DATA: ChangeRule = {
  id: 'change/immutable-data',
  class: ChangeClass.FORBIDDEN,
  proves: "The data of an immutable ConfigMap or Secret can't be changed.",
  source:
    'Kubernetes, ConfigMaps, Immutable ConfigMaps: https://kubernetes.io/docs/concepts/configuration/configmap/#configmap-immutable',
  judge: ({ kind, before, after }, remaining) => {
    if (!['ConfigMap', 'Secret'].includes(kind) || !after || at(before, 'immutable') !== true) return [];
    const remedy =
      readChangeHint(before) ??
      'give the changed object another name, and use that name in the workloads that read it, whose pods then restart';
    return ['data', 'binaryData', 'stringData', 'immutable']
      .flatMap((field) => differencesUnder(remaining, [field]))
      .map((field) => ({ ...field, remedy }));
  },
};
