import { Capture, PUBLISH_FILE, setUpCaptures } from './capture/sql';
import { CREATORS, DECLARED_USERS, METRICS_ROLE } from './identity';
import { localeProvider } from './locale';
import { PostgresDatabase } from './postgres-database';
import { PostgresUser } from './postgres-user';
import { sqlFile } from './sql-file';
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
  /** Whether the exporter of metrics needs a login. */
  readonly hasExporter?: boolean;
  /** The readers of the log. Undefined if the cluster is not prepared for them. */
  readonly captures?: readonly Capture[];
}

/** The comment that records that `initSql` has run. A dump contains it too. */
const INITIALIZED = 'cdk8s-data has run initSql';
/** The comment on groups that only exist when a grant needs them. It tells them from groups of the same name that people have created. */
const MANAGED = 'cdk8s-data manages the declared users in this group';

/** Returns the groups of the databases for which a user has a grant. */
export function grantedGroups(user: PostgresUser, databases: readonly PostgresDatabase[]): string[] {
  return databases.flatMap(({ _groups }) => _groups.get(user) ?? []);
}

/** Returns all groups of a user. `granted`: those that give it its grants. */
export function groupsOf(user: PostgresUser, granted: string[]): string[] {
  return [DECLARED_USERS, ...(user._createsDatabases ? [CREATORS] : []), ...granted];
}

/** Returns the files that setup.sh runs, and those that they include. */
export function setupFiles(declared: Declared, major: number): FilePlan[] {
  const { operated, databases } = declared;
  return [
    ...(operated ? [] : [sqlFile('roles.sql', roles(declared))]),
    ...databases.map((database) =>
      sqlFile(`${database.databaseName}.database.sql`, inDatabase(database, declared, major)),
    ),
    ...(databases.length > 0 ? [sqlFile('rights.sql', [...(operated ? [END_FORMER_OWNERS] : []), ...RIGHTS])] : []),
    ...(operated && databases.length > 0 ? [sqlFile('late-roles.sql', [FAIL_IF_LATE])] : []),
    ...(databases.some(hasReadGrant) ? [sqlFile('definer-functions.sql', [WARN_OF_DEFINER_FUNCTIONS])] : []),
    ...(declared.users.some(({ _createsDatabases }) => _createsDatabases)
      ? [sqlFile('open-databases.sql', [WARN_OF_OPEN_DATABASES])]
      : []),
    ...(databases.some(hasDataGrant) ? [sqlFile('data-rights.sql', DATA_RIGHTS)] : []),
    ...(declared.captures?.length ? [sqlFile(PUBLISH_FILE.name, PUBLISH_FILE.parts)] : []),
    // on a separate line, because the text may end with a comment
    ...databases.filter(hasInitSql).map(({ databaseName, _options }) =>
      sqlFile(
        `${databaseName}.init.sql`,
        _options.initSql!.flatMap((sql) => [sql, ';']),
      ),
    ),
  ];
}

function hasInitSql({ _options: { initSql = [] } }: PostgresDatabase): boolean {
  return initSql.length > 0;
}

function hasReadGrant({ _groups, readerRole }: PostgresDatabase): boolean {
  return _groups.isGranted(readerRole);
}

function hasDataGrant({ _roles, writerRole }: PostgresDatabase): boolean {
  return _roles.includes(writerRole);
}

/**
 * The exporter reads statistics, and no table. As a declared user it loses its login when it is removed. The group of the creators only admits it to
 * the database `postgres`: creating databases is an attribute, which it lacks. It needs two connections for each Prometheus server.
 */
const EXPORTER_LOGIN = [
  `ALTER ROLE ${METRICS_ROLE} LOGIN CONNECTION LIMIT 6;`,
  `GRANT ${DECLARED_USERS}, ${CREATORS}, pg_read_all_stats TO ${METRICS_ROLE};`,
];

/** Creates the roles. All users lose their login and their groups, and the declared ones get them back, in one transaction. */
function roles({ databases, users, hasExporter }: Declared): string[] {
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
    ...optionalGroups.map((group) => `COMMENT ON ROLE ${group} IS '${MANAGED}';`),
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
    OR shobj_description(roleid, 'pg_authid') = '${MANAGED}';`,
    "SELECT format('ALTER ROLE %s NOLOGIN', member::regrole) FROM users \\gexec",
    `SELECT format('ALTER ROLE %s NOCREATEDB', member::regrole) FROM earlier_memberships WHERE roleid = to_regrole('${CREATORS}') \\gexec`,
    "SELECT format('REVOKE %s FROM %s', roleid::regrole, member::regrole) FROM earlier_memberships \\gexec",
    ...users.flatMap((user) => [
      `ALTER ROLE ${user.roleName} LOGIN;`,
      `GRANT ${groupsOf(user, grantedGroups(user, databases)).join(', ')} TO ${user.roleName};`,
    ]),
    ...creators.map(({ roleName }) => `ALTER ROLE ${roleName} CREATEDB;`),
    ...(hasExporter ? EXPORTER_LOGIN : []),
    // Otherwise a later user of the same name would have this password until it gets its own.
    `
SELECT format('ALTER ROLE %s PASSWORD NULL', member::regrole) FROM users JOIN pg_authid ON oid = member
  WHERE rolpassword IS NOT NULL AND NOT (had_login AND rolcanlogin) \\gexec`,
    `
SELECT ${raise('WARNING', 'the removed user %s is declared again: unless its Secret is new, its former clients can log in', 'rolname')}
  FROM users JOIN pg_roles ON oid = member WHERE rolcanlogin AND NOT had_login \\gexec`,
    // A session keeps the role that it acts as, even if its user has left that group. With `\;` psql sends both statements at once, so the server
    // ends the sessions even if the Job is killed after the commit.
    `
COMMIT \\;
SELECT pg_terminate_backend(pid) FROM pg_stat_activity
  WHERE usesysid IN (SELECT member FROM users JOIN pg_roles ON oid = member WHERE NOT rolcanlogin)
    OR usesysid IN (SELECT member FROM earlier_memberships WHERE NOT pg_has_role(member, roleid, 'MEMBER'));`,
  ];
}

function inDatabase(database: PostgresDatabase, { operated, users, captures }: Declared, major: number): string[] {
  const {
    databaseName: name,
    ownerRole,
    readerRole,
    writerRole,
    _groups: groups,
    _options: { extensions = [], locale },
  } = database;
  const membersOf = (group: string) =>
    users.filter((user) => groups.get(user) === group).map(({ roleName }) => roleName);
  const create = `CREATE DATABASE ${name}${locale === undefined ? '' : ` TEMPLATE template0 LOCALE_PROVIDER ${localeProvider(locale, major)} LOCALE ''${locale}''`}`;
  return [
    ...(operated
      ? []
      : [
          `SELECT '${create}' WHERE '${name}' NOT IN (SELECT datname FROM pg_database) \\gexec`,
          `ALTER DATABASE ${name} OWNER TO ${ownerRole};`,
        ]),
    `\\connect ${name}`,
    ...(operated
      ? []
      : extensions.map((extension) => `CREATE EXTENSION IF NOT EXISTS "${extension}" SCHEMA public CASCADE;`)),
    `\\set owner ${ownerRole}`,
    `\\set reader ${readerRole}`,
    `\\set owners ${[ownerRole, ...membersOf(ownerRole)]}`,
    `\\set writers '${membersOf(writerRole)}'`,
    '\\ir rights.sql',
    ...(hasDataGrant(database) ? [`\\set writer ${writerRole}`, '\\ir data-rights.sql'] : []),
    ...(hasInitSql(database) ? once(database, operated) : []),
    ...(captures ? setUpCaptures(name, captures, operated) : []),
    ...(hasReadGrant(database) ? ['\\ir definer-functions.sql'] : []),
    ...(operated ? [`\\set readers '${membersOf(readerRole)}'`, '\\ir late-roles.sql'] : []),
  ];
}

/** The users whose new sessions in this database act as its owner. */
const ACTING_AS_OWNER = `SELECT setrole FROM pg_db_role_setting JOIN pg_database ON oid = setdatabase
      WHERE datname = :'DBNAME' AND 'role=' || :'owner' = ANY (setconfig)`;

/** The roles that own an object in this database. Default privileges are not reassigned. */
const OWNING_OBJECTS = `SELECT refobjid FROM pg_shdepend JOIN pg_database ON oid = dbid
      WHERE datname = :'DBNAME' AND deptype = 'o' AND classid <> 'pg_default_acl'::regclass`;

/** The roles that must act as the owner in this database, and those that act as any role there. */
const WITH_ROLE_SETTING = `SELECT unnest(string_to_array(:'owners', ','))::regrole::oid
      UNION SELECT setrole FROM pg_db_role_setting JOIN pg_database ON oid = setdatabase, unnest(setconfig) AS setting
      WHERE datname = :'DBNAME' AND setting LIKE 'role=%'`;

/**
 * The declared users among the roles of a query, if the Job may change them. With an operator, it is no member of
 * removed users. No statement is for all users, because the work would grow with databases times users.
 */
function usersAmong(query: string): string {
  return `pg_auth_members, text(member::regrole) AS name
  WHERE member = ANY (ARRAY(${query}))
    AND roleid = '${DECLARED_USERS}'::regrole AND pg_has_role(member, 'USAGE')`;
}

/** Returns an expression for `\gexec` that reports a message. It quotes the values, which users may choose. */
function raise(level: 'WARNING' | 'EXCEPTION', message: string, values: string): string {
  return `format('DO %L', format('BEGIN RAISE ${level} USING MESSAGE = %L; END',
    format('${message}', ${values})))`;
}

/**
 * An operator removes a user from the owner's group, but does not end its sessions. It neither creates nor changes a
 * role whose Secret is broken. So the Job continues with the owners that the server has, and `:late` names the roles
 * that differ from the declaration.
 */
const END_FORMER_OWNERS = `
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

/** The Job fails and tries again until the operator has done its part. Only a superuser could revoke a group. */
const FAIL_IF_LATE = `
SELECT concat_ws(', ', nullif(:'late', ''), string_agg(name, ', ')) AS late
  FROM ${usersAmong(FORMER_MEMBERS)} \\gset
SELECT ${raise('EXCEPTION', 'the operator has not applied the roles %s yet: see status.managedRolesStatus of the Cluster', ":'late'")}
  WHERE :'late' <> '' \\gexec`;

/**
 * The permissions in one database. Only its owner can alter a table, so the sessions of the users in `:owners` act as the database's owner, and share its
 * objects. A session can leave that role, so each of them also passes the permissions for its own objects on to the groups.
 * https://www.postgresql.org/docs/17/sql-alterdefaultprivileges.html
 */
const RIGHTS = [
  'REVOKE ALL ON DATABASE :DBNAME FROM PUBLIC;',
  // exporters of metrics connect to all databases
  'GRANT CONNECT ON DATABASE :DBNAME TO :reader, pg_monitor;',
  ...[
    ['TABLES', 'SELECT'],
    ['SEQUENCES', 'SELECT'],
    ['SCHEMAS', 'USAGE'],
  ].flatMap(([objects, read]) => [
    `ALTER DEFAULT PRIVILEGES FOR ROLE :owners GRANT ALL ON ${objects} TO :owner;`,
    `ALTER DEFAULT PRIVILEGES FOR ROLE :owners GRANT ${read} ON ${objects} TO :reader;`,
  ]),
  // REASSIGN OWNED would also move whole databases, so their owners are omitted. Users with a grant for data keep their temporary tables and large objects.
  `
SELECT format('REASSIGN OWNED BY %s TO %s', name, :'owner')
  FROM ${usersAmong(OWNING_OBJECTS)}
    AND member NOT IN (SELECT datdba FROM pg_database)
    AND (name <> ALL (string_to_array(:'writers', ',')) OR member IN (${ACTING_AS_OWNER})) \\gexec`,
  // Without being a superuser, only a role itself may change its defaults.
  `
SELECT format('SET ROLE %s', name),
    format('ALTER ROLE %s IN DATABASE %s SET role TO %s', name, :'DBNAME',
      CASE WHEN name = ANY (string_to_array(:'owners', ',')) THEN :'owner' ELSE 'DEFAULT' END),
    'SET ROLE NONE'
  FROM ${usersAmong(WITH_ROLE_SETTING)} \\gexec`,
  // Objects that were created before these defaults have no permissions yet. Permissions that people have changed are kept.
  `
SELECT format('GRANT ALL ON %1$s TO %2$s; GRANT SELECT ON %1$s TO %3$s', oid::regclass, :'owner', :'reader')
  FROM pg_class
  WHERE relacl IS NULL AND relkind IN ('r', 'p', 'v', 'm', 'S') AND relpersistence <> 't'
    AND relowner::regrole::text = ANY (string_to_array(:'owners', ',')) \\gexec`,
  `
SELECT format('GRANT ALL ON SCHEMA %1$I TO %2$s; GRANT USAGE ON SCHEMA %1$I TO %3$s', nspname, :'owner', :'reader')
  FROM pg_namespace
  WHERE nspacl IS NULL AND nspowner::regrole::text = ANY (string_to_array(:'owners', ',')) \\gexec`,
];

/** By default all roles may call a function. Applications may rely on that, so the Job only reports it. */
const WARN_OF_DEFINER_FUNCTIONS = `
SELECT ${raise('WARNING', 'readers of %s can call %s with the privileges of its owner: if it changes data, revoke EXECUTE on it from PUBLIC', ":'DBNAME', oid::regprocedure")}
  FROM pg_proc
  WHERE prosecdef AND proowner = :'owner'::regrole AND prorettype <> 'trigger'::regtype
    AND has_function_privilege('public', oid, 'EXECUTE') \\gexec`;

/** By default all roles may connect to a new database, and it does not inherit the privileges of its template. */
const WARN_OF_OPEN_DATABASES = `
SELECT ${raise('WARNING', 'all users can connect to the database %1$I: run REVOKE ALL ON DATABASE %1$I FROM PUBLIC', 'datname')}
  FROM pg_database JOIN pg_auth_members ON member = datdba
  WHERE roleid = to_regrole('${DECLARED_USERS}') AND has_database_privilege('public', pg_database.oid, 'CONNECT') \\gexec`;

/** Without TRUNCATE, which ignores row-level security. */
const ON_ROWS = 'SELECT, INSERT, UPDATE, DELETE';

/** The permissions of the group for data. Existing objects get them only the first time, so that permissions that people revoke stay revoked. */
const DATA_RIGHTS = [
  'BEGIN;',
  'GRANT CONNECT, TEMPORARY ON DATABASE :DBNAME TO :writer;',
  "SELECT NOT EXISTS (SELECT FROM pg_default_acl, aclexplode(defaclacl) WHERE grantee = :'writer'::regrole) AS is_new_group \\gset",
  `ALTER DEFAULT PRIVILEGES FOR ROLE :owners GRANT ${ON_ROWS} ON TABLES TO :writer;`,
  'ALTER DEFAULT PRIVILEGES FOR ROLE :owners GRANT USAGE, SELECT ON SEQUENCES TO :writer;',
  'ALTER DEFAULT PRIVILEGES FOR ROLE :owners GRANT USAGE ON SCHEMAS TO :writer;',
  '\\if :is_new_group',
  `
SELECT format('GRANT %s ON %s TO %s', CASE relkind WHEN 'S' THEN 'USAGE, SELECT' ELSE '${ON_ROWS}' END, oid::regclass, :'writer')
  FROM pg_class
  WHERE relkind IN ('r', 'p', 'v', 'm', 'f', 'S') AND relpersistence <> 't'
    AND relowner::regrole::text = ANY (string_to_array(:'owners', ',')) \\gexec`,
  `
SELECT format('GRANT USAGE ON SCHEMA %I TO %s', nspname, :'writer')
  FROM pg_namespace
  WHERE nspowner::regrole::text = ANY (string_to_array(:'owners', ',')) \\gexec`,
  '\\endif',
  'COMMIT;',
];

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
    'BEGIN;',
    `COMMENT ON ${object} IS '${INITIALIZED}';`,
    `SET LOCAL ROLE ${ownerRole};`,
    'SET LOCAL search_path = public;',
    `\\ir ${name}.init.sql`,
    'COMMIT;',
    '\\endif',
  ];
}
