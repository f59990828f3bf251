import { RuleDefinition } from './rule-definition';
import { Effect } from '../../../core/changes/known-kind';
import { ChangeClass } from '../change-class';
import { having } from '../known-kinds';

export const IMAGE_FAMILY: RuleDefinition = {
  id: 'change/image-family',
  class: ChangeClass.TWO_STEPS,
  proves: 'A PostgreSQL cluster of this library keeps the family of its image, which is its name and its release of Debian. Another family may sort text differently, '
    + 'which corrupts indexes, or lack an extension.',
  source: 'PostgreSQL wiki, Locale data changes: https://wiki.postgresql.org/wiki/Locale_data_changes',
  judge: (change, open, world) => having(Effect.IMAGE_FAMILY, change, open, world),
};
