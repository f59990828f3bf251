import { RuleDefinition } from './rule-definition';
import { needsServerSideApply } from '../../../core/manifests/size';
import { ChangeClass } from '../change-class';

export const ADDED: RuleDefinition = {
  id: 'change/added',
  class: ChangeClass.IN_PLACE,
  proves: 'Objects that are not in the previous manifests are created.',
  source: 'By definition: a new object does not affect existing objects.',
  judge: ({ before, after }, open) => {
    if (before || !after) return [];
    const todo = needsServerSideApply(after) ? { todo: 'it is too large for kubectl apply without --server-side' } : {};
    return open.map((field) => ({ ...field, ...todo }));
  },
};
