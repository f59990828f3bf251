import { ChangeRule } from './rule-definition';
import { ChangeClass } from '../risk/change-class';
import { folderDifferences, describeLostFolder } from '../servers/server-folders';
import { affectedDurableServers, withRemedy } from '../servers/servers';

export const DATA_FOLDER: ChangeRule = {
  id: 'change/data-folder',
  class: ChangeClass.DESTROYS_DATA,
  proves:
    'A server keeps looking for its data in the same folder of the same volume, and under the same name. The folder follows from its image, variables, arguments, configuration files and mounts.',
  source:
    'By definition: a server that finds an empty folder starts without its data. The folders of each image are in src/cli/model/systems.',
  judge: (change, remaining, diff) =>
    affectedDurableServers(change, diff).flatMap((servers) =>
      withRemedy(folderDifferences(servers, change, remaining), describeLostFolder(servers)),
    ),
};
