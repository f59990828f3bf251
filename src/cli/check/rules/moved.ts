import { ChangeRule } from './rule-definition';
import { Effect } from '../../../core/changes/known-kind';
import { ChangeClass } from '../risk/change-class';
import { judgementsWithEffect } from '../systems/known-kinds';

export const MOVED: ChangeRule = {
  id: 'change/moved',
  class: ChangeClass.DATA_MOVEMENT,
  proves:
    'An operator moves data to members or copies that it adds, and away from members before it removes them. No manual step is needed before.',
  source:
    'Strimzi 1.2.0, Triggering auto-rebalances when scaling clusters: ' +
    'https://github.com/strimzi/strimzi-kafka-operator/blob/1.2.0/documentation/modules/cruise-control/proc-automating-rebalances.adoc',
  judge: (change, remaining, diff) => judgementsWithEffect(Effect.DATA_MOVED, change, remaining, diff),
};
