import { ChangeRule } from './rule-definition';
import { claimTemplatesOf } from '../../../support/model/read/workload';
import { differencesUnder } from '../diff/change';
import { parseFieldPath } from '../diff/path';
import { ChangeClass } from '../risk/change-class';
import { findManualScaling } from '../systems/known-kinds';
import { hasFullCopies, formatMemberOrdinals, restoresState, findScaling } from '../workloads/scaling';
import { templatePath } from '../workloads/workload';

export const REPLICAS: ChangeRule = {
  id: 'change/replicas',
  class: ChangeClass.IN_PLACE,
  proves: 'The number of pods changes, but no removed pod has data, and no new pod needs data.',
  source: 'By definition: pods with data have separate rules (`change/scale-in`, `change/scale-out`).',
  judge: (change, remaining) => {
    if (!templatePath(change.kind) || !change.before || !change.after) return [];
    const scaling = findScaling(change, remaining);
    const removesMembersWithData =
      scaling !== undefined &&
      scaling.removed.length > 0 &&
      claimTemplatesOf(change.before).length > 0 &&
      !hasFullCopies(change.before) &&
      !restoresState(change.before);
    const members = formatMemberOrdinals(scaling?.removed ?? []);
    const remedy = removesMembersWithData
      ? {
          remedy:
            findManualScaling(change.before)?.describeMembersRemoved(members) ??
            `${members} should be empty by now: check that no data is left there`,
        }
      : {};
    return ['spec.replicas', 'spec.ordinals']
      .flatMap((path) => differencesUnder(remaining, parseFieldPath(path)))
      .map((field) => ({ ...field, ...remedy }));
  },
};
