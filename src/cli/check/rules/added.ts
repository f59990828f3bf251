import { ChangeRule } from './rule-definition';
import { needsServerSideApply } from '../../../core/manifests/size';
import { ChangeClass } from '../risk/change-class';

export const ADDED: ChangeRule = {
  id: 'change/added',
  class: ChangeClass.IN_PLACE,
  proves: 'Objects that are not in the previous manifests are created.',
  source: 'By definition: a new object does not affect existing objects.',
  judge: ({ before, after }, remaining) => {
    if (before || !after) return [];
    const remedy = needsServerSideApply(after)
      ? { remedy: 'it is too large for kubectl apply without --server-side' }
      : {};
    return remaining.map((field) => ({ ...field, ...remedy }));
  },
};
