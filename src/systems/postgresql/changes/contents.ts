import { lostGroups } from './groups';
import { Effect } from '../../../core/changes/known-kind';
import { DeclaredSystem, SystemChange } from '../../../core/changes/system-change';
import { DECLARED_USERS, SETUP } from '../identity';

/** A change of a database or a user, with its own name. */
type OfContent = Omit<SystemChange, 'namespace'>;

/** The databases and users of a cluster, as its setup Job receives them. */
interface Contents {
  readonly databases: Map<string, { readonly locale?: string; readonly initSql?: string }>;
  /** The groups of each user. Empty with an operator, whose Cluster lists them. */
  readonly users: Map<string, string[]>;
  /** The comment on the users of an existing server, which contains `programName`. */
  readonly mark?: string;
}

/** Reads the files that setup-sql.ts writes. The release 622ad5b had the statements for roles and databases in one file, `setup.sql`. */
export function contentsOf({ workloads, files }: DeclaredSystem): Contents {
  const mounted = workloads.filter(({ component }) => component === SETUP).flatMap(({ configMaps }) => configMaps);
  const all = new Map(mounted.flatMap((name) => Object.entries(files[name] ?? {})));
  const sql = [...all]
    .filter(([name]) => /^(setup|roles|.*\.database)\.sql$/.test(name))
    .map(([, text]) => text)
    .join('\n');
  const locales = new Map(
    [...sql.matchAll(/CREATE DATABASE (\w+) .*LOCALE ''([^']*)''/g)].map(([, name, locale]) => [name, locale]),
  );
  const grants = [...sql.matchAll(new RegExp(`GRANT (${DECLARED_USERS}[\\w, ]*) TO (\\w+);`, 'g'))];
  const variable = (name: string) =>
    new RegExp(`^\\\\set ${name} '(.*)'$`, 'm').exec(all.get('declared.sql') ?? '')?.[1];
  return {
    mark: variable('user_mark'),
    databases: new Map(
      [...sql.matchAll(/^\\connect (\w+)$/gm)].map(([, name]) => [
        name,
        { locale: locales.get(name), initSql: all.get(`${name}.init.sql`) },
      ]),
    ),
    users: new Map([
      ...grants.map(([, groups, name]) => [name, groups.split(', ')] as [string, string[]]),
      ...usersOnExisting(variable('users'), variable('grants')),
    ]),
  };
}

/** Reads the arrays `{web,report}` and `{web:orders_owner}` of existing/setup-sql.ts. */
function usersOnExisting(users = '{}', grants = '{}'): [string, string[]][] {
  const [names, pairs] = [users, grants].map((list): string[] => list.match(/[\w:]+/g) ?? []);
  const groupsOf = (name: string) =>
    pairs.filter((pair) => pair.startsWith(`${name}:`)).map((pair) => pair.split(':')[1]);
  return names.map((name) => [name, groupsOf(name)]);
}

/** The effects of changed databases and users. */
export function contentChanges(previous: DeclaredSystem, next: DeclaredSystem): OfContent[] {
  const [was, is] = [previous, next].map(contentsOf);
  const builtin = [previous, next].every(({ resources }) => !resources.Cluster);
  return [
    ...removedDatabases(was, is),
    ...editedInitSql(was, is),
    ...(builtin ? [...otherLocales(was, is), ...userChanges(was, is)] : []),
  ];
}

function removedDatabases({ databases: was }: Contents, { databases: is }: Contents): OfContent[] {
  const added = [...is.keys()].filter((database) => !was.has(database));
  const renamed =
    added.length === 0
      ? ''
      : `, and ${added.join(', ')} ${added.length === 1 ? 'starts' : 'start'} empty, because a database is not renamed`;
  const todo = `it stays in PostgreSQL with its data, but its users lose access${renamed}: keep it, or move its data and clients first and let this rule through`;
  return [...was.keys()]
    .filter((name) => !is.has(name))
    .map((name) => ({ kind: 'PostgresDatabase', name, path: [], effect: Effect.ENDPOINT, todo }));
}

function editedInitSql(was: Contents, is: Contents): OfContent[] {
  const withoutLayout = (sql: string) => sql.replace(/\s+/g, ' ').trim();
  const todo =
    'initSql runs once, so the database does not get this change: make it in a migration. Let this rule through if you have, or if initSql has failed so far';
  return [...is.databases].flatMap(([name, { initSql }]) => {
    const former = was.databases.get(name)?.initSql;
    if (former === undefined || initSql === undefined || withoutLayout(former) === withoutLayout(initSql)) return [];
    return [
      { kind: 'PostgresDatabase', name, path: ['initSql'], was: former, is: initSql, effect: Effect.IGNORED, todo },
    ];
  });
}

function otherLocales(was: Contents, is: Contents): OfContent[] {
  const todo = 'an existing database keeps its locale: keep the old value, or add another database and copy the tables';
  return [...is.databases].flatMap(([name, { locale }]) => {
    const former = was.databases.get(name);
    return former && former.locale !== locale
      ? [
          {
            kind: 'PostgresDatabase',
            name,
            path: ['locale'],
            was: former.locale,
            is: locale,
            effect: Effect.IGNORED,
            todo,
          },
        ]
      : [];
  });
}

function userChanges(was: Contents, is: Contents): OfContent[] {
  // A removed database is reported itself.
  const removed = [...was.databases.keys()].filter((database) => !is.databases.has(database));
  const stillExists = (group: string) => !removed.includes(group.replace(/_[a-z]+$/, ''));
  return [...was.users].flatMap(([name, former]): OfContent[] => {
    const user = { kind: 'PostgresUser', name };
    const groups = is.users.get(name);
    if (!groups) {
      return [
        {
          ...user,
          path: [],
          effect: Effect.CONTENTS,
          todo: 'it can no longer log in, and its sessions end; its role stays. Delete its Secret, or a later user of this name gets the same password',
        },
      ];
    }
    const lost = lostGroups(former, groups).filter(stillExists);
    const todo = `${name} loses the privileges of ${lost.join(', ')}, and its sessions end: change its clients first, then let this rule through`;
    return lost.length === 0
      ? []
      : [{ ...user, path: ['groups'], was: former.join(', '), is: groups.join(', '), effect: Effect.ENDPOINT, todo }];
  });
}
