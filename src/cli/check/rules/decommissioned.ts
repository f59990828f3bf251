import { ChangeRule } from './rule-definition';
import { DRAINING_ANNOTATION } from '../../../render/builtin/annotations/member-state';
import { differencesUnder } from '../diff/change';
import { parseFieldPath } from '../diff/path';
import { ChangeClass } from '../risk/change-class';
import { findManualScaling } from '../systems/known-kinds';
import { readDrainingOrdinals, formatMemberOrdinals } from '../workloads/scaling';

export const DECOMMISSIONED: ChangeRule = {
  id: 'change/decommissioned',
  class: ChangeClass.TWO_STEPS,
  proves:
    "A person confirms that members which are declared as decommissioned have handed over their data. The other members don't restart until they are removed.",
  source:
    'By definition of `decommissioned`: it only records a manual step (docs/cassandra/README.md#decommission-members); Kubernetes, StatefulSets, Rolling Updates: ' +
    'https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#rolling-updates (an update waits until the pod with the highest ordinal is Ready)',
  judge: ({ before, after }, remaining) => {
    const instructions = findManualScaling(after);
    const declared = readDrainingOrdinals(after);
    if (!before || !instructions || declared.length === 0) return [];
    const added = declared.filter((ordinal) => !readDrainingOrdinals(before).includes(ordinal));
    const declaration =
      added.length > 0 ? differencesUnder(remaining, ['metadata', 'annotations', DRAINING_ANNOTATION]) : [];
    const stuckRolloutRemedy = `the rolling update stops at ${formatMemberOrdinals(declared.slice(-1))}, which is decommissioned and never Ready: lower replicas first, or in this change`;
    return [
      ...declaration.map((field) => ({
        ...field,
        remedy: instructions.describeDeclaredEmpty(formatMemberOrdinals(added)),
      })),
      ...differencesUnder(remaining, parseFieldPath('spec.template')).map((field) => ({
        ...field,
        remedy: stuckRolloutRemedy,
      })),
    ];
  },
};
