import { RuleDefinition } from './rule-definition';
import { DRAINING_ANNOTATION } from '../../../render/builtin/remembered';
import { under } from '../change';
import { ChangeClass } from '../change-class';
import { manualScalingOf } from '../manual-scaling';
import { drainingOf, membersText } from '../scaling';
import { ordinalsOf } from '../workload';

export const DRAINING: RuleDefinition = {
  id: 'change/draining',
  class: ChangeClass.DATA_MOVEMENT,
  proves:
    'Data moves away from members that are declared as draining. When they are no longer declared, data may move back to them.',
  source: 'By definition of `draining`: the annotation lists the members that should hold no data.',
  judge: ({ before, after }, open) => {
    const [field] = under(open, ['metadata', 'annotations', DRAINING_ANNOTATION]);
    if (!field) return [];
    const [was, is] = [drainingOf(before), drainingOf(after)];
    const { first, count } = ordinalsOf(after);
    const begun = is.filter((ordinal) => !was.includes(ordinal));
    // no data can move back to a member that was removed
    const stopped = was.filter((ordinal) => !is.includes(ordinal) && ordinal >= first && ordinal < first + count);
    if (begun.length + stopped.length === 0) return [];
    const todo = [
      ...(begun.length > 0
        ? [`data moves away from ${membersText(begun)}: lower replicas in a later change, when nothing is left there`]
        : []),
      ...(stopped.length > 0
        ? [manualScalingOf(after)?.undeclared(membersText(stopped)) ?? `data may move back to ${membersText(stopped)}`]
        : []),
    ].join('; ');
    return [{ ...field, todo }];
  },
};
