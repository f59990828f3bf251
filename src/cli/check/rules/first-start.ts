import { RuleDefinition } from './rule-definition';
import { ChangeClass } from '../change-class';
import { contentFields } from '../configuration';
import { Difference } from '../difference';
import { ChangedVariable, changedVariables } from '../server-variables';
import { containerFields, ServerChange, storingServers, withTodo, workloadText } from '../servers';
import { Change } from '../world';

export const FIRST_START: RuleDefinition = {
  id: 'change/first-start',
  class: ChangeClass.IN_PLACE,
  proves:
    "Some variables, such as the first password, count only while the volume is empty. Manifests don't show whether the server got the new value in another way, " +
    'so the change is reported as not judged.',
  source:
    'Docker Official Images, Environment Variables: https://hub.docker.com/_/postgres, https://hub.docker.com/_/mysql, https://hub.docker.com/_/mongo',
  judge: (change, open, world) =>
    storingServers(change, world).flatMap((servers) =>
      changedVariables(servers, world).flatMap((variable) => {
        const todo =
          `${variable.name} counts only at the first start of ${workloadText(servers.is)}, and its data keeps the old value: ` +
          'keep the value, or change it in the running server first';
        return withTodo(fieldsOf(variable, servers, change, open), todo, false);
      }),
    ),
};

function fieldsOf(
  { name, values }: ChangedVariable,
  servers: ServerChange,
  change: Change,
  open: Difference[],
): Difference[] {
  if (change.after !== servers.is.pool.source) {
    const keys = values
      .filter(({ holder }) => holder === change.before || holder === change.after)
      .map(({ key }) => key);
    return contentFields(change, open).filter(({ path }) =>
      path.length === 1 ? keys.length > 0 : keys.includes(path[1]),
    );
  }
  const whole = containerFields(servers, open, ['env']).filter(({ path }) => path[path.length - 1] === 'env');
  return [...whole, ...containerFields(servers, open, ['env', `[${name}]`], ['env', `[${name}_FILE]`], ['envFrom'])];
}
