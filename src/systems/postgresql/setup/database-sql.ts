import { localeProvider } from './locale';
import { PostgresDatabase } from '../postgres-database';
import { PostgresUser } from '../postgres-user';
import { raiseSql, sqlFile } from './sql-file';
import { FilePlan } from '../../../core/plan';

/*
 * The SQL that the setup Jobs of declared and existing servers run in each database.
 */

/** The parts of the SQL that differ between declared and existing servers. */
export interface ServerVariant {
  /**
   * Returns the FROM and WHERE clauses of a query with the columns `member` and `name`. They select the program's users
   * among the roles that `query` returns, if the Job may change them.
   */
  readonly usersAmong: (query: string) => string;
  /** Whether a database may be closed until its import. The SQL of each database then sets `:is_open`. */
  readonly hasImports: boolean;
}

/** The comment that records that `initSql` has run. A dump contains it too. */
const INIT_SQL_COMMENT = 'cdk8s-data has run initSql';

/** Returns the statement that creates a database unless it exists. Each of the `extraClauses` begins with a space. */
export function createDatabaseSql(
  { databaseName: name, _options: { locale } }: PostgresDatabase,
  major: number,
  extraClauses = '',
): string {
  const localeClauses =
    locale === undefined
      ? ''
      : ` TEMPLATE template0 LOCALE_PROVIDER ${localeProvider(locale, major)} LOCALE ''${locale}''`;
  return `SELECT 'CREATE DATABASE ${name}${extraClauses}${localeClauses}' WHERE '${name}' NOT IN (SELECT datname FROM pg_database) \\gexec`;
}

export function createExtensionsSql({ _options: { extensions = [] } }: PostgresDatabase): string[] {
  return extensions.map((extension) => `CREATE EXTENSION IF NOT EXISTS "${extension}" SCHEMA public CASCADE;`);
}

/** Returns the roles of the users that have one of a database's groups. */
export function groupMembers(database: PostgresDatabase, group: string, users: readonly PostgresUser[]): string[] {
  return users.filter((user) => database._groupByUser.get(user) === group).map(({ roleName }) => roleName);
}

/** Returns the variables that the included files read. */
export function setVariablesSql(database: PostgresDatabase, users: readonly PostgresUser[]): string[] {
  const { ownerRole, readerRole, writerRole } = database;
  return [
    `\\set owner ${ownerRole}`,
    `\\set reader ${readerRole}`,
    `\\set owners ${[ownerRole, ...groupMembers(database, ownerRole, users)]}`,
    `\\set writers '${groupMembers(database, writerRole, users)}'`,
  ];
}

/** Returns the statements that set the permissions in a database, and run its `initSql`. */
export function applyGrantsSql(database: PostgresDatabase, isSuperuser: boolean): string[] {
  return [
    '\\ir rights.sql',
    ...(hasDataGrant(database) ? [`\\set writer ${database.writerRole}`, '\\ir data-rights.sql'] : []),
    ...(hasInitSql(database) ? runInitSql(database, isSuperuser) : []),
  ];
}

/** Returns the statement that warns of `SECURITY DEFINER` functions, if the database has readers. */
export function definerWarningSql(database: PostgresDatabase): string[] {
  return hasReadGrant(database) ? ['\\ir definer-functions.sql'] : [];
}

/** The files that the statements above include, each as a list that is empty if no database needs it. */
interface IncludedFiles {
  readonly rights: FilePlan[];
  readonly definerFunctions: FilePlan[];
  readonly dataRights: FilePlan[];
  readonly initSql: FilePlan[];
}

/**
 * Returns the files that the SQL of each database includes. `privilegesPreamble`: further statements at the beginning
 * of rights.sql.
 */
export function includedFiles(
  databases: readonly PostgresDatabase[],
  server: ServerVariant,
  privilegesPreamble: string[],
): IncludedFiles {
  return {
    rights: databases.length > 0 ? [sqlFile('rights.sql', [...privilegesPreamble, ...privilegesSql(server)])] : [],
    definerFunctions: databases.some(hasReadGrant)
      ? [sqlFile('definer-functions.sql', [WARN_OF_DEFINER_FUNCTIONS])]
      : [],
    dataRights: databases.some(hasDataGrant) ? [sqlFile('data-rights.sql', writerPrivilegesSql(server))] : [],
    // The semicolon is on a separate line, because the text may end with a comment.
    initSql: databases.filter(hasInitSql).map(({ databaseName, _options }) =>
      sqlFile(
        `${databaseName}.init.sql`,
        _options.initSql!.flatMap((sql) => [sql, ';']),
      ),
    ),
  };
}

function hasInitSql({ _options: { initSql = [] } }: PostgresDatabase): boolean {
  return initSql.length > 0;
}

function hasReadGrant({ _groupByUser, readerRole }: PostgresDatabase): boolean {
  return _groupByUser.isGranted(readerRole);
}

/** Whether the database has the group for `grantReadWriteData()`. */
export function hasDataGrant({ _groupNames, writerRole }: PostgresDatabase): boolean {
  return _groupNames.includes(writerRole);
}

function ifDatabaseOpen(hasImports: boolean, statement: string): string[] {
  return hasImports ? ['\\if :is_open', statement, '\\endif'] : [statement];
}

/** The users whose new sessions in this database act as its owner. */
export const ACTING_AS_OWNER = `SELECT setrole FROM pg_db_role_setting JOIN pg_database ON oid = setdatabase
      WHERE datname = :'DBNAME' AND 'role=' || :'owner' = ANY (setconfig)`;

/** The roles that own an object in this database. Default privileges are not reassigned. */
const OWNING_OBJECTS = `SELECT refobjid FROM pg_shdepend JOIN pg_database ON oid = dbid
      WHERE datname = :'DBNAME' AND deptype = 'o' AND classid <> 'pg_default_acl'::regclass`;

/** The roles that must act as the owner in this database, and those that act as any role there. */
const WITH_ROLE_SETTING = `SELECT unnest(string_to_array(:'owners', ','))::regrole::oid
      UNION SELECT setrole FROM pg_db_role_setting JOIN pg_database ON oid = setdatabase, unnest(setconfig) AS setting
      WHERE datname = :'DBNAME' AND setting LIKE 'role=%'`;

/**
 * The permissions in one database. Only its owner can alter a table, so the sessions of the users in `:owners` act as
 * the database's owner, and share its objects. A session can leave that role, so each of them also passes the
 * permissions for its own objects on to the groups.
 * https://www.postgresql.org/docs/17/sql-alterdefaultprivileges.html
 */
function privilegesSql({ usersAmong, hasImports }: ServerVariant): string[] {
  return [
    'REVOKE ALL ON DATABASE :DBNAME FROM PUBLIC;',
    // exporters of metrics connect to all databases
    ...ifDatabaseOpen(hasImports, 'GRANT CONNECT ON DATABASE :DBNAME TO :reader, pg_monitor;'),
    ...[
      ['TABLES', 'SELECT'],
      ['SEQUENCES', 'SELECT'],
      ['SCHEMAS', 'USAGE'],
    ].flatMap(([objects, readPrivilege]) => [
      `ALTER DEFAULT PRIVILEGES FOR ROLE :owners GRANT ALL ON ${objects} TO :owner;`,
      `ALTER DEFAULT PRIVILEGES FOR ROLE :owners GRANT ${readPrivilege} ON ${objects} TO :reader;`,
    ]),
    // REASSIGN OWNED would also move whole databases, so their owners are omitted. Users with a grant for data keep
    // their temporary tables and large objects.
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
    // Objects that were created before these defaults have no permissions yet. Permissions that people have changed are
    // kept.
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
}

/**
 * Warns of `SECURITY DEFINER` functions that readers can call. By default all roles may call a function. Applications
 * may rely on that, so the Job only reports it.
 */
const WARN_OF_DEFINER_FUNCTIONS = `
SELECT ${raiseSql('WARNING', 'readers of %s can call %s with the privileges of its owner: if it changes data, revoke EXECUTE on it from PUBLIC', ":'DBNAME', oid::regprocedure")}
  FROM pg_proc
  WHERE prosecdef AND proowner = :'owner'::regrole AND prorettype <> 'trigger'::regtype
    AND has_function_privilege('public', oid, 'EXECUTE') \\gexec`;

/** Without TRUNCATE, which ignores row-level security. */
const ROW_PRIVILEGES = 'SELECT, INSERT, UPDATE, DELETE';

/** Gives the group `:writer` its permissions on the objects that `:owners` have. */
export const GRANT_EXISTING_DATA = [
  `
SELECT format('GRANT %s ON %s TO %s', CASE relkind WHEN 'S' THEN 'USAGE, SELECT' ELSE '${ROW_PRIVILEGES}' END, oid::regclass, :'writer')
  FROM pg_class
  WHERE relkind IN ('r', 'p', 'v', 'm', 'f', 'S') AND relpersistence <> 't'
    AND relowner::regrole::text = ANY (string_to_array(:'owners', ',')) \\gexec`,
  `
SELECT format('GRANT USAGE ON SCHEMA %I TO %s', nspname, :'writer')
  FROM pg_namespace
  WHERE nspowner::regrole::text = ANY (string_to_array(:'owners', ',')) \\gexec`,
];

/**
 * The privileges of the group `:writer`. Existing objects get them only the first time, so that privileges that people
 * revoke stay revoked.
 */
function writerPrivilegesSql({ hasImports }: ServerVariant): string[] {
  return [
    'BEGIN;',
    ...ifDatabaseOpen(hasImports, 'GRANT CONNECT, TEMPORARY ON DATABASE :DBNAME TO :writer;'),
    "SELECT NOT EXISTS (SELECT FROM pg_default_acl, aclexplode(defaclacl) WHERE grantee = :'writer'::regrole) AS is_new_group \\gset",
    `ALTER DEFAULT PRIVILEGES FOR ROLE :owners GRANT ${ROW_PRIVILEGES} ON TABLES TO :writer;`,
    'ALTER DEFAULT PRIVILEGES FOR ROLE :owners GRANT USAGE, SELECT ON SEQUENCES TO :writer;',
    'ALTER DEFAULT PRIVILEGES FOR ROLE :owners GRANT USAGE ON SCHEMAS TO :writer;',
    '\\if :is_new_group',
    ...GRANT_EXISTING_DATA,
    '\\endif',
    'COMMIT;',
  ];
}

/**
 * Runs `initSql` unless a comment records it. Without an operator the session is that of a superuser, so the comment is
 * on the owner's role, where users can't remove it. An operator would remove it there.
 */
function runInitSql({ databaseName: name, ownerRole }: PostgresDatabase, isSuperuser: boolean): string[] {
  const [object, oid, catalog] = isSuperuser
    ? [`ROLE ${ownerRole}`, `'${ownerRole}'::regrole`, 'pg_authid']
    : [`DATABASE ${name}`, `(SELECT oid FROM pg_database WHERE datname = '${name}')`, 'pg_database'];
  return [
    `SELECT shobj_description(${oid}, '${catalog}') IS DISTINCT FROM '${INIT_SQL_COMMENT}' AS cdk8s_data_first \\gset`,
    '\\if :cdk8s_data_first',
    'BEGIN;',
    `COMMENT ON ${object} IS '${INIT_SQL_COMMENT}';`,
    `SET LOCAL ROLE ${ownerRole};`,
    'SET LOCAL search_path = public;',
    `\\ir ${name}.init.sql`,
    'COMMIT;',
    '\\endif',
  ];
}
