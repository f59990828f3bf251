import { RuleDefinition } from './rule-definition';
import { ChangeClass } from '../change-class';
import { folderDoubt, folderFields } from '../server-folders';
import { imageDoubt } from '../server-images';
import { containerFields, storingServers, withTodo } from '../servers';

export const UNKNOWN_DATA: RuleDefinition = {
  id: 'change/unknown-data',
  class: ChangeClass.IN_PLACE,
  proves:
    'If a server with data gets an image, a version or a folder of which the effect is not known, the change is reported as not judged.',
  source: 'By definition: manifests show neither the content of an image nor the result of a script.',
  judge: (change, open, world) =>
    storingServers(change, world).flatMap((servers) => [
      ...withTodo(containerFields(servers, open, ['image']), imageDoubt(servers), false),
      ...withTodo(folderFields(servers, change, open), folderDoubt(servers), false),
    ]),
};
