import { RuleDefinition } from './rule-definition';
import { isKnown } from '../../../core/manifests/kinds';
import { ChangeClass } from '../change-class';
import { isHarmless } from '../harmless';
import { knownKind } from '../known-kinds';

export const UNKNOWN_KIND: RuleDefinition = {
  id: 'change/unknown-kind',
  class: ChangeClass.IN_PLACE,
  proves:
    'The effect of changing a custom resource depends on its controller. If that effect is not known, the change is reported as not judged.',
  source: 'By definition: only the controller of a custom resource defines its meaning.',
  judge: (change, open) => {
    const { kind, before, after } = change;
    if (isKnown(kind) || knownKind((after ?? before)!)) return [];
    return open.map((field) => ({ ...field, judged: isHarmless(change, field) }));
  },
};
