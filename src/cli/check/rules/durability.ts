import { ChangeRule } from './rule-definition';
import { Effect } from '../../../core/changes/known-kind';
import { ChangeClass } from '../risk/change-class';
import { judgementsWithEffect } from '../systems/known-kinds';

export const DURABILITY: ChangeRule = {
  id: 'change/durability',
  class: ChangeClass.DESTROYS_DATA,
  proves:
    'No failure loses data that it did not lose before: a server keeps the settings that write its data to the disk, no verdict of `survives` becomes `loses data`, and no added system loses its data at a restart.',
  source: 'By definition: the next failure destroys the data. Each system in src/systems names its manual.',
  judge: (change, remaining, diff) => judgementsWithEffect(Effect.DURABILITY_LOWERED, change, remaining, diff),
};
