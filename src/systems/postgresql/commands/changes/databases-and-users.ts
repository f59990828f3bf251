import { groupPrefixes, lostGroups } from './groups';
import { EXTENSION_MOVED, propertyChanges } from './properties';
import { Effect } from '../../../../core/changes/known-kind';
import { DeclaredSystem, SystemChange } from '../../../../core/changes/system-change';
import { parseRequests } from '../../existing/adoption/request';
import { DECLARED_USERS, METRICS_ROLE, SETUP } from '../../identity';
import { Property } from '../../roles/properties';
import { DATABASE_PROPERTIES_FILE, USER_PROPERTIES_FILE } from '../../roles/role-files';
import { readJsonVariable } from '../../setup/sql-file';

/** A change of a database or a user, with its own name. */
type ResourceChange = Omit<SystemChange, 'namespace'>;

interface DatabaseFacts {
  readonly locale?: string;
  readonly initSql?: string;
  /** The schema of each extension that the Job creates. */
  readonly extensionSchemas: Map<string, string>;
}

/** The databases and users of a cluster, as its setup Job receives them. */
interface DatabasesAndUsers {
  readonly databases: Map<string, DatabaseFacts>;
  /** The groups of each user. With an operator, only the Cluster has all of them. */
  readonly groupsByUser: Map<string, string[]>;
  readonly listsUsers: boolean;
  /** The old owner of each database with `adopt`. */
  readonly oldOwners: Map<string, string>;
  readonly properties: Property[];
  /** The comment on the users of an existing server, which contains `programName`. */
  readonly userComment?: string;
}

/**
 * Returns the databases and users of a cluster, from the files that setup-sql.ts writes. The release 622ad5b had the
 * statements for roles and databases in one file, `setup.sql`. Up to 57dafa72, a declared cluster has its users only
 * in statements.
 */
export function readDatabasesAndUsers({ workloads, files }: DeclaredSystem): DatabasesAndUsers {
  const mounted = workloads.filter(({ component }) => component === SETUP).flatMap(({ configMaps }) => configMaps);
  const setupFiles = new Map(mounted.flatMap((name) => Object.entries(files[name] ?? {})));
  const sql = [...setupFiles]
    .filter(([name]) => /^(setup|roles|.*\.database)\.sql$/.test(name))
    .map(([, text]) => text)
    .join('\n');
  const locales = new Map(
    [...sql.matchAll(/CREATE DATABASE (\w+) .*LOCALE ''([^']*)''/g)].map(([, name, locale]) => [name, locale]),
  );
  const grants = [...sql.matchAll(new RegExp(`GRANT ${DECLARED_USERS}([\\w, ]*) TO (\\w+);`, 'g'))];
  const readVariable = (name: string) =>
    new RegExp(`^\\\\set ${name} '(.*)'$`, 'm').exec(setupFiles.get('declared.sql') ?? '')?.[1];
  const properties = [USER_PROPERTIES_FILE, DATABASE_PROPERTIES_FILE].flatMap((file) =>
    readJsonVariable<Property>('properties', setupFiles.get(file)),
  );
  const readExtensions = (database: string) => {
    const statements = setupFiles
      .get(`${database}.database.sql`)
      ?.matchAll(/^CREATE EXTENSION .*"(.+)" SCHEMA (\w+)/gm);
    return new Map([...(statements ?? [])].map(([, extension, schema]) => [extension, schema]));
  };
  return {
    properties,
    listsUsers: setupFiles.has('declared.sql') || grants.length > 0,
    oldOwners: parseRequests(setupFiles.get('conflicts.sql') ?? ''),
    userComment: readVariable('user_mark'),
    databases: new Map(
      [...sql.matchAll(/^\\connect (\w+)$/gm)].map(([, name]) => [
        name,
        {
          locale: locales.get(name),
          initSql: setupFiles.get(`${name}.init.sql`),
          extensionSchemas: readExtensions(name),
        },
      ]),
    ),
    groupsByUser: new Map([
      ...grants.map(([, groups, name]) => [name, groups.match(/\w+/g) ?? []] as [string, string[]]),
      ...parseUsers(readVariable('users'), readVariable('grants'), properties),
    ]),
  };
}

/**
 * Reads the arrays `{web,report}` and `{web:orders_owner}` of roles-sql.ts, and adds the other memberships. That of a
 * user in its successor is no grant.
 */
function parseUsers(users = '{}', grants = '{}', properties: readonly Property[] = []): [string, string[]][] {
  const [names, pairs] = [users, grants].map((list): string[] => list.match(/[\w:]+/g) ?? []);
  const memberships = properties.filter(({ kind, name }) => kind === 'membership' && !names.includes(name));
  const groupsOf = (user: string) => [
    ...pairs.filter((pair) => pair.startsWith(`${user}:`)).map((pair) => pair.split(':')[1]),
    ...memberships.filter(({ subject }) => subject === user).map(({ name }) => name),
  ];
  return names.map((name) => [name, groupsOf(name)]);
}

/** The effects of changed databases and users. */
export function databaseAndUserChanges(previous: DeclaredSystem, next: DeclaredSystem): ResourceChange[] {
  const [before, after] = [previous, next].map(readDatabasesAndUsers);
  const builtin = [previous, next].every(({ resources }) => !resources.Cluster);
  return [
    ...removedDatabaseChanges(before, after),
    ...initSqlChanges(before, after),
    ...extensionChanges(before, after),
    ...propertyChanges(before.properties, after.properties, ({ kind, subject }) =>
      [before, after].every((side) =>
        kind.startsWith('user') ? isUserOf(side, subject) : side.databases.has(subject),
      ),
    ),
    ...(builtin ? [...localeChanges(before, after), ...userChanges(before, after)] : []),
  ];
}

/**
 * The setup Job of a released cluster with an operator names no users, so each user may be among them. The exporter is
 * no user of the program.
 */
function isUserOf({ groupsByUser, listsUsers }: DatabasesAndUsers, user: string): boolean {
  return user !== METRICS_ROLE && (groupsByUser.has(user) || !listsUsers);
}

function extensionChanges(before: DatabasesAndUsers, after: DatabasesAndUsers): ResourceChange[] {
  return [...after.databases].flatMap(([name, { extensionSchemas }]) =>
    [...extensionSchemas].flatMap(([extension, is]) => {
      const was = before.databases.get(name)?.extensionSchemas.get(extension);
      if (was === undefined || was === is) return [];
      const path = ['extensionSchemas', extension];
      return { kind: 'PostgresDatabase', name, path, was, is, effect: Effect.CLIENTS_BROKEN, remedy: EXTENSION_MOVED };
    }),
  );
}

function removedDatabaseChanges(
  { databases: before }: DatabasesAndUsers,
  { databases: after }: DatabasesAndUsers,
): ResourceChange[] {
  const added = [...after.keys()].filter((database) => !before.has(database));
  const renamed =
    added.length === 0
      ? ''
      : `, and ${added.join(', ')} ${added.length === 1 ? 'starts' : 'start'} empty, because a database is not renamed`;
  const remedy = `it stays in PostgreSQL with its data, but its users lose access${renamed}: keep it, or move its data and clients first and let this rule through`;
  return [...before.keys()]
    .filter((name) => !after.has(name))
    .map((name) => ({ kind: 'PostgresDatabase', name, path: [], effect: Effect.CLIENTS_BROKEN, remedy }));
}

function initSqlChanges(before: DatabasesAndUsers, after: DatabasesAndUsers): ResourceChange[] {
  const normalizeWhitespace = (sql: string) => sql.replace(/\s+/g, ' ').trim();
  const remedy =
    'initSql runs once, so the database does not get this change: make it in a migration. Let this rule through if you have, or if initSql has failed so far';
  return [...after.databases].flatMap(([name, { initSql }]) => {
    const former = before.databases.get(name)?.initSql;
    if (former === undefined || initSql === undefined || normalizeWhitespace(former) === normalizeWhitespace(initSql)) {
      return [];
    }
    return [
      {
        kind: 'PostgresDatabase',
        name,
        path: ['initSql'],
        was: former,
        is: initSql,
        effect: Effect.IGNORED,
        remedy,
      },
    ];
  });
}

function localeChanges(before: DatabasesAndUsers, after: DatabasesAndUsers): ResourceChange[] {
  const remedy =
    'an existing database keeps its locale: keep the old value, or add another database and copy the tables';
  return [...after.databases].flatMap(([name, { locale }]) => {
    const former = before.databases.get(name);
    return former && former.locale !== locale
      ? [
          {
            kind: 'PostgresDatabase',
            name,
            path: ['locale'],
            was: former.locale,
            is: locale,
            effect: Effect.IGNORED,
            impossible: true,
            remedy,
          },
        ]
      : [];
  });
}

function userChanges(before: DatabasesAndUsers, after: DatabasesAndUsers): ResourceChange[] {
  // A removed database has its own finding, so the loss of its groups is not reported.
  const removed = [...before.databases.keys()].filter((database) => !after.databases.has(database));
  const stillExists = (group: string) => !groupPrefixes(group).some((prefix) => removed.includes(prefix));
  return [...before.groupsByUser].flatMap(([name, former]): ResourceChange[] => {
    const user = { kind: 'PostgresUser', name };
    const groups = after.groupsByUser.get(name);
    if (!groups) {
      return [
        {
          ...user,
          path: [],
          effect: Effect.CONTENTS_CHANGED,
          remedy:
            'it can no longer log in, and its sessions end; its role stays. Delete its Secret, or a later user of this name gets the same password',
        },
      ];
    }
    const lost = lostGroups(former, groups).filter(stillExists);
    const remedy = `${name} loses the privileges of ${lost.join(', ')}, and its sessions end: change its clients first, then let this rule through`;
    return lost.length === 0
      ? []
      : [
          {
            ...user,
            path: ['groups'],
            was: former.join(', '),
            is: groups.join(', '),
            effect: Effect.CLIENTS_BROKEN,
            remedy,
          },
        ];
  });
}
