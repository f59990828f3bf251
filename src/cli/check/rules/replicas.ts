import { RuleDefinition } from './rule-definition';
import { under } from '../change';
import { ChangeClass } from '../change-class';
import { manualScalingOf } from '../manual-scaling';
import { pathOf } from '../path';
import { hasFullCopies, membersText, restoresState, scalingOf } from '../scaling';
import { claimTemplatesOf, templatePath } from '../workload';

export const REPLICAS: RuleDefinition = {
  id: 'change/replicas',
  class: ChangeClass.IN_PLACE,
  proves: 'The number of pods changes, but no removed pod has data, and no new pod needs data.',
  source: 'By definition: pods with data have separate rules (`change/scale-in`, `change/scale-out`).',
  judge: (change, open) => {
    if (!templatePath(change.kind) || !change.before || !change.after) return [];
    const scaling = scalingOf(change, open);
    const kept =
      scaling !== undefined &&
      scaling.removed.length > 0 &&
      claimTemplatesOf(change.before).length > 0 &&
      !hasFullCopies(change.before) &&
      !restoresState(change.before);
    const members = membersText(scaling?.removed ?? []);
    const todo = kept
      ? {
          todo:
            manualScalingOf(change.before)?.removed(members) ??
            `${members} should be empty by now: check that no data is left there`,
        }
      : {};
    return ['spec.replicas', 'spec.ordinals']
      .flatMap((path) => under(open, pathOf(path)))
      .map((field) => ({ ...field, ...todo }));
  },
};
