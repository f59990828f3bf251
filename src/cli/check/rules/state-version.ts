import { ChangeRule } from './rule-definition';
import { ChangeClass } from '../risk/change-class';
import { readSoftwareVersions, stateVersionDifferences } from '../systems/versions';

export const STATE_VERSION: ChangeRule = {
  id: 'change/state-version',
  class: ChangeClass.IN_PLACE,
  proves: 'The version of the stored data is raised while the members run, if the system supports the step.',
  source: 'By definition: this version is raised separately from the binaries.',
  judge: ({ before, after }, remaining) =>
    after && readSoftwareVersions(before) && readSoftwareVersions(after)
      ? stateVersionDifferences(after, remaining).map((field) => ({
          ...field,
          remedy: 'after this change, members with older binaries can no longer join',
        }))
      : [],
};
