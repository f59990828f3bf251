import { ChangeRule } from './rule-definition';
import { Effect } from '../../../core/changes/known-kind';
import { ChangeClass } from '../risk/change-class';
import { judgementsWithEffect } from '../systems/known-kinds';

export const START: ChangeRule = {
  id: 'change/start',
  class: ChangeClass.TWO_STEPS,
  proves:
    'A server can start with the data that it has: it keeps the settings with which the data was created, a user who owns its folder, and the node of its local volume.',
  source: 'By definition: a server that refuses its data does not serve. Each system in src/systems names its manual.',
  judge: (change, remaining, diff) => judgementsWithEffect(Effect.START_REFUSED, change, remaining, diff),
};
