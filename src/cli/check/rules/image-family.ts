import { RuleDefinition } from './rule-definition';
import { Effect } from '../../../core/changes/known-kind';
import { under } from '../change';
import { ChangeClass } from '../change-class';
import { otherLibraries } from '../databases';
import { having } from '../known-kinds';
import { familyProblem } from '../server-images';
import { containerFields, storingServers, withTodo } from '../servers';

export const IMAGE_FAMILY: RuleDefinition = {
  id: 'change/image-family',
  class: ChangeClass.TWO_STEPS,
  proves:
    "A server with data keeps the family of its image, such as the official one or Bitnami's; a mirror is the same family. PostgreSQL also keeps the distribution, " +
    'because another C library may sort text differently, which corrupts indexes.',
  source: 'PostgreSQL wiki, Locale data changes: https://wiki.postgresql.org/wiki/Locale_data_changes',
  judge: (change, open, world) => [
    ...having(Effect.IMAGE_FAMILY, change, open, world),
    ...storingServers(change, world).flatMap((servers) =>
      withTodo(containerFields(servers, open, ['image']), familyProblem(servers)),
    ),
    ...otherLibraries(change).flatMap(({ path, todo }) => withTodo(under(open, path), todo)),
  ],
};
