import { RuleDefinition } from './rule-definition';
import { ChangeClass } from '../change-class';
import { softwareOf, versionFields } from '../software';

export const VERSION: RuleDefinition = {
  id: 'change/version',
  class: ChangeClass.ROLLING_RESTART,
  proves: 'If a system supports the step to another version, its members restart.',
  source: 'By definition: a process runs the version that it was started with.',
  judge: ({ before, after }, open) =>
    after && softwareOf(before) && softwareOf(after)
      ? versionFields(after, open).map((field) => ({
          ...field,
          todo: 'apply it while all members are ready, and wait for all of them before the next change',
        }))
      : [],
};
