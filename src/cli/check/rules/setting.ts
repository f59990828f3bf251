import { ChangeRule } from './rule-definition';
import { Effect } from '../../../core/changes/known-kind';
import { ChangeClass } from '../risk/change-class';
import { judgementsWithEffect } from '../systems/known-kinds';

export const SETTING: ChangeRule = {
  id: 'change/setting',
  class: ChangeClass.IN_PLACE,
  proves:
    'A changed argument, variable, setting, script, mount, user, node or zone of a server with data is reported as not judged, unless it is known to be harmless or harmful.',
  source: 'By definition: an all-clear needs evidence (docs/commands/check.md#changes-that-are-not-judged).',
  judge: (change, remaining, diff) =>
    judgementsWithEffect(Effect.NOT_KNOWN, change, remaining, diff).map((one) => ({ ...one, judged: false })),
};
