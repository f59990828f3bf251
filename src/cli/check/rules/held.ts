import { ChangeRule } from './rule-definition';
import { Effect } from '../../../core/changes/known-kind';
import { ChangeClass } from '../risk/change-class';
import { judgementsWithEffect } from '../systems/known-kinds';

export const HELD: ChangeRule = {
  id: 'change/held',
  class: ChangeClass.TWO_STEPS,
  proves:
    'A cluster with `holdRestarts` keeps its version, its members and its authentication, and gets no other change that its running pods would break.',
  source:
    'By definition: a hold defers only the pods, while Services, Jobs and clients change at once (docs/tasks/maintain.md#hold-restarts).',
  judge: (change, remaining, diff) => judgementsWithEffect(Effect.HELD, change, remaining, diff),
};
