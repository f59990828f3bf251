import { DECLARED_USERS } from './identity';
import { PostgresDatabase } from './postgres-database';
import { PostgresUser } from './postgres-user';
import { FilePlan } from '../../core/plan';

/*
 * The SQL of the setup Job, for psql. All names were checked, so they need no quotes. `\gexec` runs the statements that a query returns.
 */

/** The databases and users of a cluster. */
export interface Declared {
  /** Whether an operator creates roles, databases and extensions. */
  readonly operated: boolean;
  readonly databases: readonly PostgresDatabase[];
  readonly users: readonly PostgresUser[];
}

/** The comment that records that `initSql` has run. A dump contains it too. */
const INITIALIZED = 'cdk8s-data has run initSql';

/**
 * The permissions in one database. Only its owner can alter a table, so the sessions of writers act as the database's owner, and all writers share its objects.
 * A session can leave that role, so each writer also passes the permissions for its own objects on to the two groups.
 * https://www.postgresql.org/docs/17/sql-alterdefaultprivileges.html
 */
const RIGHTS = [
  // exporters of metrics connect to all databases
  'REVOKE ALL ON DATABASE :DBNAME FROM PUBLIC; GRANT CONNECT ON DATABASE :DBNAME TO :reader, pg_monitor;',
  ...[['TABLES', 'SELECT'], ['SEQUENCES', 'SELECT'], ['SCHEMAS', 'USAGE']].map(([objects, read]) =>
    `ALTER DEFAULT PRIVILEGES FOR ROLE :writers GRANT ALL ON ${objects} TO :owner; ALTER DEFAULT PRIVILEGES FOR ROLE :writers GRANT ${read} ON ${objects} TO :reader;`),
  // Without being a superuser, only a role itself may change its defaults. REASSIGN OWNED would also move whole databases, so their owners are omitted.
  "SELECT format('SET ROLE %1$s; ALTER ROLE %1$s IN DATABASE %2$s SET role TO %3$s; SET ROLE NONE', name, :'DBNAME', CASE WHEN name = ANY (string_to_array(:'writers', ',')) THEN :'owner' ELSE 'DEFAULT' END),",
  "  CASE WHEN member NOT IN (SELECT datdba FROM pg_database) THEN format('REASSIGN OWNED BY %s TO %s', name, :'owner') END",
  `  FROM pg_auth_members, text(member::regrole) name WHERE roleid = '${DECLARED_USERS}'::regrole AND pg_has_role(member, 'USAGE') \\gexec`,
  // Objects that were created before these defaults have no permissions yet. Permissions that people have changed are kept.
  "SELECT format('GRANT ALL ON %1$s TO %2$s; GRANT SELECT ON %1$s TO %3$s', oid::regclass, :'owner', :'reader') FROM pg_class",
  "  WHERE relacl IS NULL AND relkind IN ('r', 'p', 'v', 'm', 'S') AND relpersistence <> 't' AND relowner::regrole::text = ANY (string_to_array(:'writers', ',')) \\gexec",
  "SELECT format('GRANT ALL ON SCHEMA %1$I TO %2$s; GRANT USAGE ON SCHEMA %1$I TO %3$s', nspname, :'owner', :'reader') FROM pg_namespace",
  "  WHERE nspacl IS NULL AND nspowner::regrole::text = ANY (string_to_array(:'writers', ',')) \\gexec",
];

/** Returns the groups of a user. */
export function groupsOf(user: PostgresUser, databases: readonly PostgresDatabase[]): string[] {
  return [DECLARED_USERS, ...databases.flatMap(({ _groups }) => _groups.get(user) ?? [])];
}

/** Returns `setup.sql` and the files that it includes. */
export function setupFiles(declared: Declared): FilePlan[] {
  const { operated, databases } = declared;
  const file = (name: string, lines: string[]) => ({ name, content: lines.map((line) => `${line}\n`).join('') });
  return [
    file('setup.sql', [...operated ? [] : roles(declared), ...databases.flatMap((database) => inDatabase(database, declared))]),
    ...databases.length > 0 ? [file('rights.sql', RIGHTS)] : [],
    // on a separate line, because the text may end with a comment
    ...databases.filter(hasInitSql).map(({ databaseName, _options }) => file(`${databaseName}.init.sql`, _options.initSql!.flatMap((sql) => [sql.trim(), ';']))),
  ];
}

function hasInitSql({ _options: { initSql = [] } }: PostgresDatabase): boolean {
  return initSql.length > 0;
}

/** Creates the roles. All users lose their login and their groups, and the declared ones get them back, in one transaction. */
function roles({ databases, users }: Declared): string[] {
  const groups = databases.flatMap(({ ownerRole, readerRole }) => [ownerRole, readerRole]);
  const names = [DECLARED_USERS, ...groups, ...users.map(({ roleName }) => roleName)];
  const everDeclared = `(SELECT member FROM pg_auth_members WHERE roleid = '${DECLARED_USERS}'::regrole)`;
  return [
    'BEGIN;',
    `SELECT 'CREATE ROLE ' || name FROM unnest('{${names}}'::text[]) name WHERE to_regrole(name) IS NULL \\gexec`,
    `SELECT format('ALTER ROLE %s NOLOGIN', member::regrole) FROM ${everDeclared} users \\gexec`,
    `SELECT format('REVOKE %s FROM %s', roleid::regrole, member::regrole) FROM pg_auth_members JOIN ${everDeclared} users USING (member)`,
    "  JOIN pg_database ON roleid::regrole::text IN (datname || '_owner', datname || '_reader') \\gexec",
    ...users.map((user) => `ALTER ROLE ${user.roleName} LOGIN; GRANT ${groupsOf(user, databases).join(', ')} TO ${user.roleName};`),
    'COMMIT;',
    `SELECT pg_terminate_backend(pid) FROM pg_stat_activity JOIN pg_roles ON oid = usesysid WHERE NOT rolcanlogin AND oid IN ${everDeclared};`,
  ];
}

function inDatabase(database: PostgresDatabase, { operated, users }: Declared): string[] {
  const { databaseName: name, ownerRole, readerRole, _groups: groups, _options: { extensions = [], locale } } = database;
  const writers = users.filter((user) => groups.get(user) === ownerRole).map(({ roleName }) => roleName);
  const create = `CREATE DATABASE ${name}${locale === undefined ? '' : ` TEMPLATE template0 LOCALE ''${locale}''`}`;
  return [
    ...operated ? [] : [`SELECT '${create}' WHERE '${name}' NOT IN (SELECT datname FROM pg_database) \\gexec`, `ALTER DATABASE ${name} OWNER TO ${ownerRole};`],
    `\\connect ${name}`,
    ...operated ? [] : extensions.map((extension) => `CREATE EXTENSION IF NOT EXISTS "${extension}" SCHEMA public CASCADE;`),
    `\\set owner ${ownerRole} \\set reader ${readerRole} \\set writers ${[ownerRole, ...writers]}`,
    '\\ir rights.sql',
    ...hasInitSql(database) ? once(database, operated) : [],
  ];
}

/**
 * Runs `initSql` unless a comment records it. Without an operator the session is that of a superuser, so the comment is on the owner's role, where users can't
 * remove it. An operator would remove it there.
 */
function once({ databaseName: name, ownerRole }: PostgresDatabase, operated: boolean): string[] {
  const [object, oid, catalog] = operated
    ? [`DATABASE ${name}`, `(SELECT oid FROM pg_database WHERE datname = '${name}')`, 'pg_database']
    : [`ROLE ${ownerRole}`, `'${ownerRole}'::regrole`, 'pg_authid'];
  return [
    `SELECT shobj_description(${oid}, '${catalog}') IS DISTINCT FROM '${INITIALIZED}' AS cdk8s_data_first \\gset`,
    '\\if :cdk8s_data_first',
    `BEGIN; COMMENT ON ${object} IS '${INITIALIZED}'; SET LOCAL ROLE ${ownerRole}; SET LOCAL search_path = public;`,
    `\\ir ${name}.init.sql`,
    'COMMIT;',
    '\\endif',
  ];
}
