import {
  ACTING_AS_OWNER,
  applyGrantsSql,
  createDatabaseSql,
  createExtensionsSql,
  hasDataGrant,
  includedFiles,
  groupMembers,
  setVariablesSql,
  definerWarningSql,
} from './database-sql';
import { Capture, PUBLISH_FILE, setUpCapturesSql } from '../capture/sql';
import { CREATORS, DECLARED_USERS, METRICS_ROLE } from '../identity';
import { ALLOW_IMPORT, closeUntilImportedSql } from '../import/sql';
import { PostgresDatabase } from '../postgres-database';
import { PostgresUser } from '../postgres-user';
import { raiseSql, sqlFile } from './sql-file';
import { FilePlan } from '../../../core/plan';

/*
 * The SQL of the setup Job, for psql. All names were checked, so they need no quotes. `\gexec` runs the statements that
 * a query returns.
 */

/** The databases and users of a cluster. */
export interface SetupDeclarations {
  /** Whether an operator creates roles, databases and extensions. */
  readonly hasOperator: boolean;
  readonly databases: readonly PostgresDatabase[];
  readonly users: readonly PostgresUser[];
  /** Whether the exporter of metrics needs a login. */
  readonly hasExporter?: boolean;
  /** The captures for change data capture (CDC). Undefined if the cluster is not prepared for them. */
  readonly captures?: readonly Capture[];
}

/**
 * The comment on groups that only exist when a grant needs them. It tells them from groups of the same name that people
 * have created.
 */
const MANAGED_GROUP_COMMENT = 'cdk8s-data manages the declared users in this group';

/** Returns the groups of the databases for which a user has a grant. */
export function grantedGroups(user: PostgresUser, databases: readonly PostgresDatabase[]): string[] {
  return databases.flatMap(({ _groupByUser }) => _groupByUser.get(user) ?? []);
}

/** Returns all groups of a user. `granted`: those that give it its grants. */
export function allUserGroups(user: PostgresUser, granted: string[]): string[] {
  return [DECLARED_USERS, ...(user._createsDatabases ? [CREATORS] : []), ...granted];
}

/** Returns the files that setup.sh runs, and those that they include. */
export function setupFiles(declared: SetupDeclarations, major: number): FilePlan[] {
  const { hasOperator, databases } = declared;
  const hasImports = databases.some(hasImportSource);
  const included = includedFiles(databases, { usersAmong, hasImports }, hasOperator ? [END_FORMER_OWNER_SESSIONS] : []);
  return [
    ...(hasOperator ? [] : [sqlFile('roles.sql', rolesSql(declared))]),
    ...databases.map((database) =>
      sqlFile(`${database.databaseName}.database.sql`, databaseSql(database, declared, major, hasImports)),
    ),
    ...included.rights,
    ...(hasOperator && databases.length > 0 ? [sqlFile('late-roles.sql', [FAIL_IF_ROLES_PENDING])] : []),
    ...included.definerFunctions,
    ...(declared.users.some(({ _createsDatabases }) => _createsDatabases)
      ? [sqlFile('open-databases.sql', [WARN_OF_OPEN_DATABASES])]
      : []),
    ...included.dataRights,
    ...(declared.captures?.length ? [sqlFile(PUBLISH_FILE.name, PUBLISH_FILE.parts)] : []),
    ...included.initSql,
    ...(hasImports
      ? [sqlFile('until-imported.sql', closeUntilImportedSql(hasOperator, usersAmong(CONNECTED_ROLES)))]
      : []),
  ];
}

function hasImportSource({ _options: { importFrom } }: PostgresDatabase): boolean {
  return importFrom !== undefined;
}

/**
 * The exporter reads statistics, and no table. As a declared user it loses its login when it is removed. The group of
 * the creators only admits it to the database `postgres`: creating databases is an attribute, which it lacks. It needs
 * two connections for each Prometheus server.
 */
const EXPORTER_LOGIN = [
  `ALTER ROLE ${METRICS_ROLE} LOGIN CONNECTION LIMIT 6;`,
  `GRANT ${DECLARED_USERS}, ${CREATORS}, pg_read_all_stats TO ${METRICS_ROLE};`,
];

/**
 * Creates the roles. All users lose their login and their groups, and the declared ones get them back, in one
 * transaction.
 */
function rolesSql({ databases, users, hasExporter }: SetupDeclarations): string[] {
  const groups = databases.flatMap(({ ownerRole, readerRole }) => [ownerRole, readerRole]);
  const creators = users.filter(({ _createsDatabases }) => _createsDatabases);
  const writers = databases.filter(hasDataGrant).map(({ writerRole }) => writerRole);
  const optionalGroups = [...writers, ...(creators.length > 0 || hasExporter ? [CREATORS] : [])];
  const names = [
    DECLARED_USERS,
    ...groups,
    ...optionalGroups,
    ...users.map(({ roleName }) => roleName),
    ...(hasExporter ? [METRICS_ROLE] : []),
  ];
  return [
    'BEGIN;',
    `
SELECT format('CREATE ROLE %s', name)
  FROM unnest('{${names}}'::text[]) AS name
  WHERE to_regrole(name) IS NULL \\gexec`,
    ...optionalGroups.map((group) => `COMMENT ON ROLE ${group} IS '${MANAGED_GROUP_COMMENT}';`),
    `
CREATE TEMPORARY TABLE users AS
  SELECT member, rolcanlogin AS had_login FROM pg_auth_members JOIN pg_roles ON pg_roles.oid = member
  WHERE roleid = '${DECLARED_USERS}'::regrole;`,
    // Databases that were removed from the program have groups too.
    `
CREATE TEMPORARY TABLE earlier_memberships AS
  SELECT roleid, member FROM pg_auth_members JOIN users USING (member)
  WHERE roleid::regrole::text = ANY ('{${groups}}')
    OR roleid::regrole::text IN (SELECT datname || suffix FROM pg_database, unnest('{_owner,_reader}'::text[]) AS suffix)
    OR shobj_description(roleid, 'pg_authid') = '${MANAGED_GROUP_COMMENT}';`,
    "SELECT format('ALTER ROLE %s NOLOGIN', member::regrole) FROM users \\gexec",
    `SELECT format('ALTER ROLE %s NOCREATEDB', member::regrole) FROM earlier_memberships WHERE roleid = to_regrole('${CREATORS}') \\gexec`,
    "SELECT format('REVOKE %s FROM %s', roleid::regrole, member::regrole) FROM earlier_memberships \\gexec",
    ...users.flatMap((user) => [
      `ALTER ROLE ${user.roleName} LOGIN;`,
      `GRANT ${allUserGroups(user, grantedGroups(user, databases)).join(', ')} TO ${user.roleName};`,
    ]),
    ...creators.map(({ roleName }) => `ALTER ROLE ${roleName} CREATEDB;`),
    ...(hasExporter ? EXPORTER_LOGIN : []),
    // Otherwise a later user of the same name would have this password until it gets its own.
    `
SELECT format('ALTER ROLE %s PASSWORD NULL', member::regrole) FROM users JOIN pg_authid ON oid = member
  WHERE rolpassword IS NOT NULL AND NOT (had_login AND rolcanlogin) \\gexec`,
    `
SELECT ${raiseSql('WARNING', 'the removed user %s is declared again: unless its Secret is new, its former clients can log in', 'rolname')}
  FROM users JOIN pg_roles ON oid = member WHERE rolcanlogin AND NOT had_login \\gexec`,
    // A session keeps the role that it acts as, even if its user has left that group. With `\;` psql sends both
    // statements at once, so the server ends the sessions even if the Job is killed after the commit.
    `
COMMIT \\;
SELECT pg_terminate_backend(pid) FROM pg_stat_activity
  WHERE usesysid IN (SELECT member FROM users JOIN pg_roles ON oid = member WHERE NOT rolcanlogin)
    OR usesysid IN (SELECT member FROM earlier_memberships WHERE NOT pg_has_role(member, roleid, 'MEMBER'));`,
  ];
}

function databaseSql(
  database: PostgresDatabase,
  declared: SetupDeclarations,
  major: number,
  hasImports: boolean,
): string[] {
  const { hasOperator, users, captures } = declared;
  const { databaseName: name, ownerRole, readerRole } = database;
  const statements: string[] = [];
  if (!hasOperator) statements.push(createDatabaseSql(database, major));
  if (!hasOperator && !hasImportSource(database)) statements.push(`ALTER DATABASE ${name} OWNER TO ${ownerRole};`);
  statements.push(`\\connect ${name}`);
  if (!hasOperator) statements.push(...createExtensionsSql(database));
  statements.push(...setVariablesSql(database, users));
  if (hasImports) statements.push(hasImportSource(database) ? '\\ir until-imported.sql' : '\\set is_open true');
  statements.push(...applyGrantsSql(database, !hasOperator));
  if (hasImportSource(database)) statements.push(...ALLOW_IMPORT);
  if (captures) statements.push(...setUpCapturesSql(name, captures, hasOperator));
  statements.push(...definerWarningSql(database));
  if (hasOperator) {
    statements.push(`\\set readers '${groupMembers(database, readerRole, users)}'`, '\\ir late-roles.sql');
  }
  return statements;
}

/** The roles with a session in this database. */
const CONNECTED_ROLES = "SELECT usesysid FROM pg_stat_activity WHERE datname = :'DBNAME'";

/**
 * Returns the FROM and WHERE clauses that select the declared users among the roles of a query, if the Job may change
 * them. With an operator, the Job's role is no member of removed users. No statement is for all users, because the work
 * would grow with databases times users.
 */
function usersAmong(query: string): string {
  return `pg_auth_members, text(member::regrole) AS name
  WHERE member = ANY (ARRAY(${query}))
    AND roleid = '${DECLARED_USERS}'::regrole AND pg_has_role(member, 'USAGE')`;
}

/**
 * Ends the sessions of users that have left the owner's group. An operator removes a user from the owner's group, but
 * does not end its sessions. It neither creates nor changes a role whose Secret is broken. So the Job continues with
 * the owners that the server has, and `:late` names the roles that differ from the declaration.
 */
const END_FORMER_OWNER_SESSIONS = `
WITH declared AS (
    SELECT name, pg_has_role(to_regrole(name), 'USAGE') IS TRUE AS is_ready
      FROM unnest(string_to_array(:'owners', ',')) AS name WHERE name <> :'owner'),
  not_removed AS (
    SELECT name FROM ${usersAmong(ACTING_AS_OWNER)} AND pg_has_role(member, :'owner', 'MEMBER')
    EXCEPT SELECT name FROM declared)
SELECT array_to_string(:'owner'::text || ARRAY(SELECT name FROM declared WHERE is_ready UNION TABLE not_removed), ',') AS owners,
  array_to_string(ARRAY(SELECT name FROM declared WHERE NOT is_ready UNION TABLE not_removed), ', ') AS late \\gset
SELECT format('SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usesysid = %s', member)
  FROM ${usersAmong(ACTING_AS_OWNER)}
    AND name <> ALL (string_to_array(:'owners', ',')) \\gexec`;

/** The direct members of this database's groups for readers and writers that are not declared in them. */
const FORMER_MEMBERS = `SELECT member FROM pg_auth_members
      WHERE roleid = :'reader'::regrole AND member::regrole::text <> ALL (string_to_array(:'readers', ','))
        OR roleid = to_regrole(:'DBNAME' || '_writer') AND member::regrole::text <> ALL (string_to_array(:'writers', ','))`;

/**
 * Fails until the operator has applied the declared roles, so that the Job tries again. The Job can't do that itself,
 * because only a superuser could revoke a group.
 */
const FAIL_IF_ROLES_PENDING = `
SELECT concat_ws(', ', nullif(:'late', ''), string_agg(name, ', ')) AS late
  FROM ${usersAmong(FORMER_MEMBERS)} \\gset
SELECT ${raiseSql('EXCEPTION', 'the operator has not applied the roles %s yet: see status.managedRolesStatus of the Cluster', ":'late'")}
  WHERE :'late' <> '' \\gexec`;

/** By default all roles may connect to a new database, and it does not inherit the privileges of its template. */
const WARN_OF_OPEN_DATABASES = `
SELECT ${raiseSql('WARNING', 'all users can connect to the database %1$I: run REVOKE ALL ON DATABASE %1$I FROM PUBLIC', 'datname')}
  FROM pg_database JOIN pg_auth_members ON member = datdba
  WHERE roleid = to_regrole('${DECLARED_USERS}') AND has_database_privilege('public', pg_database.oid, 'CONNECT') \\gexec`;
