import { ChangeRule } from './rule-definition';
import { ChangeClass } from '../risk/change-class';
import { describeUnknownFolder, folderDifferences } from '../servers/server-folders';
import { describeUnknownImageEffect } from '../servers/server-images';
import { containerDifferences, affectedDurableServers, withRemedy } from '../servers/servers';

export const UNKNOWN_DATA: ChangeRule = {
  id: 'change/unknown-data',
  class: ChangeClass.IN_PLACE,
  proves:
    'If a server with data gets an image, a version or a folder of which the effect is not known, the change is reported as not judged.',
  source: 'By definition: manifests show neither the content of an image nor the result of a script.',
  judge: (change, remaining, diff) =>
    affectedDurableServers(change, diff).flatMap((servers) => [
      ...withRemedy(containerDifferences(servers, remaining, ['image']), describeUnknownImageEffect(servers), false),
      ...withRemedy(folderDifferences(servers, change, remaining), describeUnknownFolder(servers), false),
    ]),
};
