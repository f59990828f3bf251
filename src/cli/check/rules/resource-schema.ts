import { ChangeJudgement, ChangeRule } from './rule-definition';
import { pathPrefixKeys, pathKey } from '../diff/path';
import { ChangeClass } from '../risk/change-class';
import { CRD_KIND, crdRestrictions } from '../schema/crd-versions';

const MIGRATION_REMEDY =
  'If any object has such values, change all objects first, and the CRD in a later commit; or add a version with the new schema and a conversion webhook. ' +
  'If none has, let this rule through';

export const RESOURCE_SCHEMA: ChangeRule = {
  id: 'change/resource-schema',
  class: ChangeClass.TWO_STEPS,
  proves:
    'A version of a custom resource keeps its fields and accepts all values that it accepted: no field is removed, gets another type or becomes required, and no limit, choice or pattern gets narrower.',
  source:
    'Operator Lifecycle Manager, Custom Resource Definition Upgrade Safety: https://operator-framework.github.io/operator-controller/concepts/crd-upgrade-safety/; ' +
    'Kubernetes, Custom resource definitions, Field pruning: https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#field-pruning',
  judge: ({ kind, before, after }, remaining) => {
    if (kind !== CRD_KIND || !before || !after || remaining.length === 0) return [];
    const [lossesAtPath, lossesUnderPath] = [new Map<string, Set<string>>(), new Map<string, Set<string>>()];
    for (const { path, loss } of crdRestrictions(before, after)) {
      addLoss(lossesAtPath, pathKey(path), loss);
      for (const key of pathPrefixKeys(path)) addLoss(lossesUnderPath, key, loss);
    }
    return remaining.flatMap((difference): ChangeJudgement[] => {
      // a difference may contain several places, or be part of one
      const losses = [
        lossesUnderPath.get(pathKey(difference.path)),
        ...pathPrefixKeys(difference.path).map((key) => lossesAtPath.get(key)),
      ];
      const found = losses.flatMap((some) => [...(some ?? [])]);
      return found.length > 0
        ? [{ ...difference, remedy: `${[...new Set(found)].sort().join('; ')}. ${MIGRATION_REMEDY}` }]
        : [];
    });
  },
};

function addLoss(losses: Map<string, Set<string>>, key: string, loss: string): void {
  losses.set(key, (losses.get(key) ?? new Set()).add(loss));
}
