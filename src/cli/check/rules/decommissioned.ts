import { RuleDefinition } from './rule-definition';
import { DRAINING_ANNOTATION } from '../../../render/builtin/remembered';
import { under } from '../change';
import { ChangeClass } from '../change-class';
import { manualScalingOf } from '../manual-scaling';
import { pathOf } from '../path';
import { drainingOf, membersText } from '../scaling';

export const DECOMMISSIONED: RuleDefinition = {
  id: 'change/decommissioned',
  class: ChangeClass.TWO_STEPS,
  proves:
    "A person confirms that members which are declared as decommissioned have handed over their data. The other members don't restart until they are removed.",
  source:
    'By definition of `decommissioned`: it only records a manual step (docs/cassandra/README.md, Fewer members); Kubernetes, StatefulSets, Rolling Updates: ' +
    'https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#rolling-updates (an update waits until the pod with the highest ordinal is Ready)',
  judge: ({ before, after }, open) => {
    const manual = manualScalingOf(after);
    const declared = drainingOf(after);
    if (!before || !manual || declared.length === 0) return [];
    const added = declared.filter((ordinal) => !drainingOf(before).includes(ordinal));
    const declaration = added.length > 0 ? under(open, ['metadata', 'annotations', DRAINING_ANNOTATION]) : [];
    const stuck = `the rolling update stops at ${membersText(declared.slice(-1))}, which is decommissioned and never Ready: lower replicas first, or in this change`;
    return [
      ...declaration.map((field) => ({ ...field, todo: manual.declared(membersText(added)) })),
      ...under(open, pathOf('spec.template')).map((field) => ({ ...field, todo: stuck })),
    ];
  },
};
