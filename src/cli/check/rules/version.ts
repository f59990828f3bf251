import { ChangeRule } from './rule-definition';
import { ChangeClass } from '../risk/change-class';
import { readSoftwareVersions, versionDifferences } from '../systems/versions';

export const VERSION: ChangeRule = {
  id: 'change/version',
  class: ChangeClass.ROLLING_RESTART,
  proves: 'If a system supports the step to another version, its members restart.',
  source: 'By definition: a process runs the version that it was started with.',
  judge: ({ before, after }, remaining) =>
    after && readSoftwareVersions(before) && readSoftwareVersions(after)
      ? versionDifferences(after, remaining).map((field) => ({
          ...field,
          remedy: 'apply it while all members are ready, and wait for all of them before the next change',
        }))
      : [],
};
