import { ChangeRule } from './rule-definition';
import { DRAINING_ANNOTATION } from '../../../render/builtin/annotations/member-state';
import { differencesUnder } from '../diff/change';
import { ChangeClass } from '../risk/change-class';
import { findManualScaling } from '../systems/known-kinds';
import { readDrainingOrdinals, formatMemberOrdinals } from '../workloads/scaling';
import { ordinalsOf } from '../workloads/workload';

export const DRAINING: ChangeRule = {
  id: 'change/draining',
  class: ChangeClass.DATA_MOVEMENT,
  proves:
    'Data moves away from members that are declared as draining. When they are no longer declared, data may move back to them.',
  source: 'By definition of `draining`: the annotation lists the members that should hold no data.',
  judge: ({ before, after }, remaining) => {
    const [field] = differencesUnder(remaining, ['metadata', 'annotations', DRAINING_ANNOTATION]);
    if (!field) return [];
    const [previous, next] = [readDrainingOrdinals(before), readDrainingOrdinals(after)];
    const { first, count } = ordinalsOf(after);
    const begun = next.filter((ordinal) => !previous.includes(ordinal));
    // no data can move back to a member that was removed
    const stopped = previous.filter(
      (ordinal) => !next.includes(ordinal) && ordinal >= first && ordinal < first + count,
    );
    if (begun.length + stopped.length === 0) return [];
    const remedy = [
      ...(begun.length > 0
        ? [
            `data moves away from ${formatMemberOrdinals(begun)}: lower replicas in a later change, when nothing is left there`,
          ]
        : []),
      ...(stopped.length > 0
        ? [
            findManualScaling(after)?.describeDeclarationRemoved(formatMemberOrdinals(stopped)) ??
              `data may move back to ${formatMemberOrdinals(stopped)}`,
          ]
        : []),
    ].join('; ');
    return [{ ...field, remedy }];
  },
};
