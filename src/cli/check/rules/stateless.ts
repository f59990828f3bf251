import { ChangeRule } from './rule-definition';
import { isStandardKind } from '../../../core/manifests/kinds';
import { isWorkload, RELEASE_KINDS } from '../../model/read/not-judged';
import { differencesUnder } from '../diff/change';
import { ChangeClass } from '../risk/change-class';
import { dataSignOfChange } from '../risk/touched-data';

export const STATELESS: ChangeRule = {
  id: 'change/stateless',
  class: ChangeClass.ROLLING_RESTART,
  proves:
    'A release or a Rollout without data may restart its pods when it changes, as does a release that only gets another tag of an application image.',
  source: 'By definition: pods without data lose none when they are replaced.',
  judge: (change, remaining, diff) => {
    const { kind, before, after } = change;
    if (!before || !after || isStandardKind(kind)) return [];
    const makesPods = RELEASE_KINDS.includes(kind) || isWorkload(after);
    return makesPods && dataSignOfChange(change, diff) === 'none' ? differencesUnder(remaining, ['spec']) : [];
  },
};
