import { Judgement, RuleDefinition } from './rule-definition';
import { ChangeClass } from '../change-class';
import { DEFINITION_KIND, narrowerIn } from '../definitions';
import { keysAbove, pathKey } from '../path';

const ORDER =
  'If any object has such values, change all objects first, and the CRD in a later commit; or add a version with the new schema and a conversion webhook. ' +
  'If none has, let this rule through';

export const RESOURCE_SCHEMA: RuleDefinition = {
  id: 'change/resource-schema',
  class: ChangeClass.TWO_STEPS,
  proves:
    'A version of a custom resource keeps its fields and accepts all values that it accepted: no field is removed, gets another type or becomes required, and no limit, choice or pattern gets narrower.',
  source:
    'Operator Lifecycle Manager, Custom Resource Definition Upgrade Safety: https://operator-framework.github.io/operator-controller/concepts/crd-upgrade-safety/; ' +
    'Kubernetes, Custom resource definitions, Field pruning: https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#field-pruning',
  judge: ({ kind, before, after }, open) => {
    if (kind !== DEFINITION_KIND || !before || !after || open.length === 0) return [];
    const [exact, above] = [new Map<string, Set<string>>(), new Map<string, Set<string>>()];
    for (const { path, loss } of narrowerIn(before, after)) {
      add(exact, pathKey(path), loss);
      for (const key of keysAbove(path)) add(above, key, loss);
    }
    return open.flatMap((difference): Judgement[] => {
      // a difference may contain several places, or be part of one
      const losses = [above.get(pathKey(difference.path)), ...keysAbove(difference.path).map((key) => exact.get(key))];
      const found = losses.flatMap((some) => [...(some ?? [])]);
      return found.length > 0 ? [{ ...difference, todo: `${[...new Set(found)].sort().join('; ')}. ${ORDER}` }] : [];
    });
  },
};

function add(losses: Map<string, Set<string>>, key: string, loss: string): void {
  losses.set(key, (losses.get(key) ?? new Set()).add(loss));
}
