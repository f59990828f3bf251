import { ChangeRule } from './rule-definition';
import { Effect } from '../../../core/changes/known-kind';
import { ChangeClass } from '../risk/change-class';
import { folderDifferences, describeLostFolder } from '../servers/server-folders';
import { affectedDurableServers, withRemedy } from '../servers/servers';
import { judgementsWithEffect } from '../systems/known-kinds';

export const DATA_FOLDER: ChangeRule = {
  id: 'change/data-folder',
  class: ChangeClass.DESTROYS_DATA,
  proves:
    'A server keeps looking for its data in the same file and folder of the same volume, on the same node if the volume is local, and under the same name. The folder follows from its image, variables, arguments, configuration files and mounts.',
  source:
    'By definition: a server that finds an empty folder starts without its data. Each system in src/systems lists the folders of its images, and the settings that choose a file.',
  judge: (change, remaining, diff) => [
    ...judgementsWithEffect(Effect.DATA_NOT_FOUND, change, remaining, diff),
    ...affectedDurableServers(change, diff).flatMap((servers) =>
      withRemedy(folderDifferences(servers, change, remaining), describeLostFolder(servers)),
    ),
  ],
};
