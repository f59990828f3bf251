import { TARGET, createdByUserCondition, RELATIONS } from './catalog';
import { PRINT_REFRESH } from './materialized-views';
import { LIMITED_IN_TARGET, NAMESAKE_WARNINGS, PRINT_NAMESAKE_PRIVILEGES } from './namesakes';
import { POLICY_WARNINGS, PRINT_POLICY_CHANGES } from './policies';
import { SOURCE_ROLES, GRANTEES_OF_TARGET, MAP_ROLES, MAP_ROLES_FILE, UNMAPPED_ROLES_WARNING } from './roles';
import { DEFAULT_PRIVILEGES_WARNING, LARGE_OBJECTS_WARNING, PRINT_ACCESS } from './source-privileges';
import { NO_TRANSACTION_TIMEOUT } from './sql';
import { FilePlan } from '../../../core/plan';
import { IDENTITY_TRIGGER } from '../identity';
import { sqlFile } from '../setup/sql-file';

/*
 * The SQL with which import.sh inspects the source. It needs no superuser, and changes nothing. Each line of a report
 * begins with `obstacle` or `warning`.
 */

/*
 * The warnings of settings that the source has for its database or its roles, and the target lacks.
 */

/** The settings that apply in this database. `role` is empty for those of all roles. */
const SETTINGS = `(SELECT DISTINCT ON (role, name) coalesce(rolname::text, '') AS role, name, substr(setting, length(name) + 2) AS value
    FROM pg_db_role_setting LEFT JOIN pg_roles ON pg_roles.oid = setrole, unnest(setconfig) AS setting, split_part(setting, '=', 1) AS name
    WHERE setdatabase IN (0, (SELECT oid FROM pg_database WHERE datname = current_database())) AND name <> 'role'
    ORDER BY role, name, setdatabase DESC) AS settings`;

const SETTINGS_OF_TARGET = `(SELECT coalesce(json_agg(settings), '[]') FROM ${SETTINGS})`;

/**
 * The search path of each login that loses its own. `$user` does not find a schema with the login's name if its
 * sessions act as the owners' group, or if its clients get another user. Such a path is suggested for the database.
 */
const SEARCH_PATHS = `
  SELECT CASE WHEN level IS NULL THEN '' ELSE name END, name, 'search_path',
      CASE WHEN loses_schema THEN replace(path, '"$user"', quote_ident(name)) ELSE path END
    FROM ${SOURCE_ROLES},
      LATERAL (SELECT (SELECT value FROM settings WHERE role = roles.name AND name = 'search_path') AS own_path,
        coalesce(level, 'owner') = 'owner' AND name IN (SELECT nspname FROM pg_namespace) AS loses_schema) AS own,
      coalesce(own_path, (SELECT value FROM settings WHERE role = '' AND name = 'search_path'), '"$user", public') AS path
    WHERE can_login AND has_access AND (level IS NOT NULL OR owns_tables OR NOT is_super)
      AND (own_path IS NOT NULL OR loses_schema AND strpos(path, '"$user"') > 0)`;

/** The values of custom settings are not printed, because applications keep keys in them. */
const SETTINGS_WARNING = `
WITH settings AS (SELECT * FROM ${SETTINGS}),
  lost (role, source_role, name, value) AS (
    SELECT role, role, name, value FROM settings
      WHERE role = '' OR name <> 'search_path' AND role IN (SELECT name FROM ${SOURCE_ROLES} WHERE level IS NOT NULL AND has_access)
    UNION ALL ${SEARCH_PATHS})
SELECT format('warning: the setting %1$s of %2$s is not copied. Write config: { %3$s: %4$L } in %5$s, or run: ALTER %6$s SET %1$s = %7$s;',
    name, CASE source_role WHEN '' THEN 'the source' ELSE format('the source''s role %I', source_role) END,
    CASE WHEN name ~ '\\.' THEN quote_literal(name) ELSE name END, shown,
    CASE role WHEN '' THEN format('addDatabase(%L)', :'database') ELSE format('addUser(%L)', replace(role, '_', '-')) END,
    CASE role WHEN '' THEN '' ELSE format('ROLE %I IN ', role) END || format('DATABASE %I', :'database'),
    CASE WHEN name = 'search_path' THEN replace(shown, '""', '''''') ELSE quote_literal(shown) END)
  FROM ${TARGET}, lost, LATERAL (SELECT CASE WHEN name ~ '\\.' THEN '<value>' ELSE value END AS shown) AS printed
  WHERE NOT EXISTS (SELECT FROM jsonb_to_recordset(target -> 'settings') AS here (role text, name text, value text)
    WHERE here.name = lost.name AND (here.role = lost.role AND lost.role = lost.source_role
      OR here.value = lost.value AND (here.role = '' OR lost.role = '')))
  ORDER BY source_role, name;`;

/*
 * The objects of the source that only a superuser can create, and that the import leaves out with a warning.
 */

/** Returns the condition that the owner of the database owns a type in the copy. An array belongs to its element. */
function isOwnType(type: string): string {
  return `EXISTS (SELECT FROM pg_type WHERE ${type} IN (oid, typarray) AND ${createdByUserCondition('pg_type')}
        AND NOT EXISTS (SELECT FROM pg_type AS element WHERE element.typarray = pg_type.oid))`;
}

/** A cast needs the owner of one of its types, and without a function a superuser. */
const CASTS = `(SELECT castmethod, castfunc, castcontext, format('CAST (%s AS %s)', castsource::regtype, casttarget::regtype) AS name, oid AS cast_oid FROM pg_cast
    WHERE ${createdByUserCondition('pg_cast')} AND (castmethod = 'b' OR NOT (${isOwnType('castsource')} OR ${isOwnType('casttarget')}))) AS casts`;

const EVENT_TRIGGERS = `pg_event_trigger WHERE :'omits_event_triggers' AND evtname <> '${IDENTITY_TRIGGER}'
  AND ${createdByUserCondition('pg_event_trigger')}`;

/**
 * Prints patterns for the lines of `pg_restore --list`, which begin with a number, the catalog and the OID. The event
 * trigger of a capture is omitted silently, with its schema, because the setup Job installs its own.
 */
const PRINT_OMITTED_ENTRIES = `
SELECT format('^[0-9]+; %s %s ', 'pg_cast'::regclass::oid, cast_oid) FROM ${CASTS}
UNION SELECT '^[0-9; ]+ COMMENT - ' || regexp_replace(name, '[].[(){}*+?|^$]', '\\\\\\&', 'g') FROM ${CASTS}
UNION SELECT '^[0-9; ]+ (SCHEMA -|FUNCTION|EVENT TRIGGER -) ${IDENTITY_TRIGGER} '
UNION SELECT '^[0-9; ]+ (COMMENT - )?EVENT TRIGGER ' FROM ${EVENT_TRIGGERS};`;

const CASTS_WARNING = `
SELECT format('warning: the %1$s is not copied, because only a superuser can create it. To create it, run: CREATE %1$s %2$s%3$s;', name,
    CASE castmethod WHEN 'b' THEN 'WITHOUT FUNCTION' WHEN 'i' THEN 'WITH INOUT' ELSE 'WITH FUNCTION ' || castfunc::regprocedure END,
    CASE castcontext WHEN 'i' THEN ' AS IMPLICIT' WHEN 'a' THEN ' AS ASSIGNMENT' END)
  FROM ${CASTS} ORDER BY 1;`;

const EVENT_TRIGGERS_WARNING = `
SELECT format('warning: the event trigger %1$I is not copied. To create it, run: CREATE EVENT TRIGGER %1$I ON %2$I%3$s EXECUTE FUNCTION %4$s;%5$s',
    evtname, evtevent, (SELECT ' WHEN TAG IN (' || string_agg(quote_literal(tag), ', ') || ')' FROM unnest(evttags) AS tag), evtfoid::regprocedure,
    format(' ALTER EVENT TRIGGER %I %s;', evtname,
      CASE evtenabled WHEN 'D' THEN 'DISABLE' WHEN 'A' THEN 'ENABLE ALWAYS' WHEN 'R' THEN 'ENABLE REPLICA' ELSE 'ENABLE' END))
  FROM ${EVENT_TRIGGERS} ORDER BY 1;`;

const OMITTED_OBJECTS_WARNINGS = [CASTS_WARNING, EVENT_TRIGGERS_WARNING];

/** The byte sequences of UTF-8, from RFC 3629, section 4. In SQL_ASCII a regular expression matches bytes. */
const TAIL = '[\\x80-\\xbf]';
const UTF8 = `^(?:${[
  '[\\x01-\\x7f]',
  `[\\xc2-\\xdf]${TAIL}`,
  `\\xe0[\\xa0-\\xbf]${TAIL}`,
  `[\\xe1-\\xec\\xee\\xef]${TAIL}{2}`,
  `\\xed[\\x80-\\x9f]${TAIL}`,
  `\\xf0[\\x90-\\xbf]${TAIL}{2}`,
  `[\\xf1-\\xf3]${TAIL}{3}`,
  `\\xf4[\\x80-\\x8f]${TAIL}{2}`,
].join('|')})*$`;

const OBSTACLE =
  'obstacle: the source has the encoding SQL_ASCII, and %s values in %s.%I are not valid UTF-8. If they are Latin-1, run in the source: %s';

/**
 * Reports the columns of a source in SQL_ASCII that the target would reject. That encoding accepts any bytes, so the
 * check reads each table once. It skips the types without text, such as numbers and dates.
 */
const ENCODING_CHECK = `
SELECT format('SELECT format(%L, invalid, %L, attname, repair) FROM (SELECT unnest(ARRAY[%s]) AS invalid, unnest(%L::text[]) AS attname, unnest(%L::text[]) AS repair FROM ONLY %s) AS columns WHERE invalid > 0',
    '${OBSTACLE}', name,
    string_agg(format('count(*) FILTER (WHERE %s)', is_invalid), ', ' ORDER BY attnum), array_agg(attname ORDER BY attnum),
    array_agg(format('UPDATE ONLY %1$s SET %2$I = convert_from(convert(convert_to(%2$I::text, ''SQL_ASCII''), ''LATIN1'', ''UTF8''), ''SQL_ASCII'')::%3$s WHERE %4$s;',
      name, attname, atttypid::regtype, is_invalid) ORDER BY attnum), name)
  FROM ${RELATIONS} JOIN pg_attribute ON attrelid = relations.oid JOIN pg_type ON pg_type.oid = atttypid,
    format('%I::text !~ %L', attname, E'${UTF8.replace(/\\/g, '\\\\')}') AS is_invalid
  WHERE current_setting('server_encoding') = 'SQL_ASCII' AND relkind = 'r' AND attnum > 0
    AND typcategory NOT IN ('B', 'D', 'G', 'I', 'N', 'T', 'V') AND typname NOT IN ('bytea', 'uuid')
    AND has_schema_privilege(relnamespace, 'USAGE') AND has_table_privilege(relations.oid, 'SELECT')
  GROUP BY name ORDER BY name \\gexec`;

/** The order of text in a database. The columns for ICU and the built-in provider have other names in each version. */
const LOCALE = `(SELECT coalesce(fields ->> 'datlocale', fields ->> 'daticulocale', fields ->> 'datcollate')
    FROM pg_database, to_json(pg_database) AS fields WHERE datname = current_database())`;

/** Runs on the target, and prints the value of `:target`. The write-ahead log needs space on the same volume. */
const DESCRIBE_TARGET = `
SELECT json_build_object(
  'major', current_setting('server_version_num')::int / 10000,
  'free_bytes', greatest(0, :volume_bytes - pg_size_bytes(current_setting('max_wal_size'))
    - (SELECT sum(pg_database_size(oid)) FROM pg_database WHERE has_database_privilege(oid, 'CONNECT'))),
  'locks', current_setting('max_locks_per_transaction')::int * current_setting('max_connections')::int,
  'locale', ${LOCALE},
  'roles', ARRAY(SELECT rolname FROM pg_roles),
  'grantees', ${GRANTEES_OF_TARGET},
  'settings', ${SETTINGS_OF_TARGET},
  'limited', ${LIMITED_IN_TARGET},
  'foreign_schemas', ARRAY(SELECT nspname FROM pg_namespace
    WHERE oid >= 16384 AND nspname !~ '^pg_' AND NOT (has_schema_privilege(:'owner', oid, 'CREATE') AND has_schema_privilege(:'owner', oid, 'USAGE'))),
  'collations', ARRAY(SELECT DISTINCT collname FROM pg_collation),
  'installed', (SELECT json_object_agg(extname, extnamespace::regnamespace::text) FROM pg_extension),
  'available', ARRAY(SELECT name FROM pg_available_extensions),
  'trusted', ARRAY(SELECT name FROM pg_available_extension_versions JOIN pg_available_extensions USING (name)
    WHERE version = default_version AND (trusted OR NOT superuser)));`;

const COPIED_EXTENSIONS = "pg_extension WHERE extname <> ALL (string_to_array(:'omitted', ','))";

const VERSION_CHECK = `
SELECT format('obstacle: the source runs PostgreSQL %1$s, which is newer than this cluster. Declare a cluster with version %1$s.', major)
  FROM ${TARGET}, div(current_setting('server_version_num')::int, 10000) AS major
  WHERE major > (target ->> 'major')::int;`;

/** A database is imported only once, so an import from a wrong, empty one, such as `postgres`, must not succeed. */
const EMPTY_SOURCE_CHECK = `
SELECT format('obstacle: the database %s of the source has no tables. Correct importFrom.database, or remove importFrom.', current_database())
  WHERE NOT EXISTS (SELECT FROM ${RELATIONS});`;

const SIZE_CHECK = `
SELECT CASE WHEN bytes > free_bytes
    THEN format('obstacle: the source has %s, but the volume has room for %s. Declare a larger storage.', pg_size_pretty(bytes), pg_size_pretty(free_bytes))
    ELSE format('the source has %s', pg_size_pretty(bytes)) END
  FROM pg_database_size(current_database()) AS bytes, (SELECT (:'target'::jsonb ->> 'free_bytes')::numeric AS free_bytes) AS volume;`;

const LOCKS_CHECK = `
SELECT format('obstacle: one transaction must lock %s tables and indexes, but this cluster has %s locks. Raise max_locks_per_transaction in its config.', needed, target ->> 'locks')
  FROM ${TARGET}, (SELECT count(*) AS needed FROM pg_class WHERE oid >= 16384) AS relations
  WHERE needed > (target ->> 'locks')::int;`;

/**
 * Reports the extensions of the source that the target can't provide. The dump creates the trusted extensions itself.
 */
const EXTENSIONS_CHECK = `
SELECT format('obstacle: the extension %s %s', extname, problem) FROM (
  SELECT extname, CASE
      WHEN NOT target -> 'available' ? extname THEN 'is not in the image of this cluster. Declare an image with it, or add it to importFrom.omittedExtensions.'
      WHEN target -> 'installed' ->> extname <> schema
        THEN format('is in the schema %s, but here in %s. Add it to importFrom.omittedExtensions, or write %s. If the setup Job can''t move it, run: %s%s',
          schema, target -> 'installed' ->> extname, declaration,
          CASE WHEN schema NOT IN ('public', 'pg_catalog') THEN format('CREATE SCHEMA IF NOT EXISTS %s AUTHORIZATION %I; ', schema, :'owner') END,
          format(CASE WHEN extrelocatable THEN 'ALTER EXTENSION %I SET SCHEMA %s;' ELSE 'DROP EXTENSION %1$I CASCADE; CREATE EXTENSION %1$I SCHEMA %2$s;' END, extname, schema))
      WHEN NOT target -> 'installed' ? extname AND NOT target -> 'trusted' ? extname
        THEN format('needs a superuser. Add it to extensions%s, or add it to importFrom.omittedExtensions.', CASE WHEN schema <> 'public' THEN ' and write ' || declaration END)
    END AS problem
    FROM ${TARGET}, (SELECT *, extnamespace::regnamespace::text AS schema FROM ${COPIED_EXTENSIONS}) AS copied,
      format('extensionSchemas: { %s: %L }', CASE WHEN extname ~ '^\\w+$' THEN extname ELSE quote_literal(extname) END, (parse_ident(schema))[1]) AS declaration
) AS extensions WHERE problem IS NOT NULL ORDER BY 1;`;

/** Reports the schemas that exist in the target, and in which the dump could not create the source's objects. */
const SCHEMAS_CHECK = `
SELECT format('obstacle: the schema %1$I exists here, but %2$I can''t create objects in it. To permit that, run: GRANT ALL ON SCHEMA %1$I TO %2$I;', nspname, :'owner')
  FROM ${TARGET}, pg_namespace
  WHERE target -> 'foreign_schemas' ? nspname AND EXISTS (SELECT FROM pg_depend AS contained
    WHERE refclassid = 'pg_namespace'::regclass AND refobjid = pg_namespace.oid AND deptype = 'n'
      AND classid IN ('pg_class'::regclass, 'pg_proc'::regclass, 'pg_type'::regclass)
      AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = contained.classid AND objid = contained.objid AND deptype = 'e'))
  ORDER BY 1;`;

const COLLATIONS_CHECK = `
SELECT DISTINCT format('obstacle: the image of this cluster lacks the collation %I. Declare an image with it.', collname)
  FROM ${TARGET}, pg_depend JOIN pg_collation ON refclassid = 'pg_collation'::regclass AND refobjid = pg_collation.oid
  WHERE deptype = 'n' AND collnamespace = 'pg_catalog'::regnamespace AND NOT target -> 'collations' ? collname;`;

const POLICIES_CHECK = `
SELECT format('obstacle: the policy %I on %s names the role %I, which this cluster lacks. Declare it with addUser().', polname, polrelid::regclass, rolname)
  FROM ${TARGET}, pg_policy JOIN pg_roles ON pg_roles.oid = ANY (polroles)
  WHERE NOT target -> 'roles' ? rolname ORDER BY 1;`;

const READ_ACCESS_CHECK = `
SELECT format('obstacle: %s %s: %s. Use a login that can read all data.', current_user, problem, string_agg(name, ', ' ORDER BY name)) FROM (
  SELECT name, CASE
      WHEN NOT has_schema_privilege(relnamespace, 'USAGE') OR NOT has_table_privilege(oid, 'SELECT') THEN 'may not read'
      WHEN row_security_active(oid) THEN 'is limited by row-level security in'
    END AS problem
    FROM ${RELATIONS} WHERE relkind IN ('r', 'p', 'S')
  UNION ALL SELECT count(*)::text, 'may not read this many large objects' FROM pg_largeobject_metadata
    WHERE NOT pg_has_role(lomowner, 'USAGE')
      AND NOT EXISTS (SELECT FROM aclexplode(lomacl) WHERE privilege_type = 'SELECT' AND (grantee = 0 OR pg_has_role(grantee, 'USAGE')))
    HAVING count(*) > 0
) AS objects WHERE problem IS NOT NULL GROUP BY problem ORDER BY 1;`;

/** Returns a query for the objects of users in a catalog. */
function userObjectsQuery(catalog: string, condition = 'true'): string {
  return `SELECT pg_describe_object('${catalog}'::regclass, oid, 0) FROM ${catalog}
    WHERE ${condition} AND ${createdByUserCondition(catalog)}`;
}

/**
 * The condition for functions that only a superuser can create. It excludes the constructors of range types, which are
 * part of their type.
 */
const UNTRUSTED_FUNCTION = `(proleakproof OR prolang IN (SELECT oid FROM pg_language WHERE NOT lanpltrusted)) AND prokind <> 'a'
      AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_proc'::regclass AND objid = pg_proc.oid AND deptype = 'i')`;

const SUPERUSER_OBJECTS_CHECK = `
SELECT format('obstacle: only a superuser can create the %s. Drop it in the source, or copy the database with pg_dump.', object) FROM (
  ${[
    userObjectsQuery('pg_foreign_data_wrapper'),
    userObjectsQuery('pg_foreign_server'),
    userObjectsQuery('pg_opclass'),
    userObjectsQuery('pg_proc', UNTRUSTED_FUNCTION),
  ].join('\n  UNION ALL ')}
) AS objects (object) ORDER BY 1;`;

const EVENT_TRIGGERS_CHECK = `
SELECT format('obstacle: only a superuser can create the %s. Write importFrom.omitsEventTriggers: true.', object)
  FROM (${userObjectsQuery('pg_event_trigger', `NOT :'omits_event_triggers' AND evtname <> '${IDENTITY_TRIGGER}'`)}) AS objects (object) ORDER BY 1;`;

/** The differences that don't stop the import. */
const WARNINGS = [
  `
SELECT format('warning: the source sorts text by the locale %s, and this database by %s.', locale, target ->> 'locale')
  FROM ${TARGET}, ${LOCALE} AS source (locale)
  WHERE replace(lower(locale), '-', '') <> replace(lower(target ->> 'locale'), '-', '');`,
  `
SELECT format('warning: rows that were added to %s are not copied, because the table belongs to the extension %s.', unnest(extconfig)::regclass, extname)
  FROM ${COPIED_EXTENSIONS};`,
  SETTINGS_WARNING,
  "SELECT format('warning: the publication %I is not copied.', pubname) FROM pg_publication;",
  `
SELECT format('warning: the subscription %I is not copied.', subname)
  FROM pg_subscription JOIN pg_database ON pg_database.oid = subdbid WHERE datname = current_database();`,
  ...OMITTED_OBJECTS_WARNINGS,
  UNMAPPED_ROLES_WARNING,
  ...NAMESAKE_WARNINGS,
  ...POLICY_WARNINGS,
  DEFAULT_PRIVILEGES_WARNING,
  LARGE_OBJECTS_WARNING,
];

/** The number of rows that were ever changed. A session reports its changes within seconds, and when it ends. */
const CHANGED_ROW_COUNT = `(SELECT coalesce(sum(n_tup_ins + n_tup_upd + n_tup_del), 0) FROM pg_stat_all_tables
    WHERE relid = 'pg_largeobject'::regclass OR relid IN (SELECT oid FROM ${RELATIONS}))`;

/** The roles with which RDS, Cloud SQL, Azure and Neon monitor each database. */
const PROVIDER_ROLES = ['rdsadmin', 'cloudsqladmin', 'azuresu', 'cloud_admin'];
const STOP_WRITERS = 'Stop its clients, or write importFrom.acceptsWriters: true to lose their later changes.';

/**
 * Reports signs that clients write to the source. An idle session counts too, because it may write after the snapshot.
 */
const WRITER_CHECKS = [
  `
SELECT format('obstacle: %s may write to the source, and is connected from %s. ${STOP_WRITERS}', usename,
    string_agg(DISTINCT coalesce(host(client_addr), nullif(application_name, ''), 'a hidden address'), ', '))
  FROM pg_stat_activity
  WHERE datname = current_database() AND application_name <> current_setting('application_name') AND usename <> ALL ('{${PROVIDER_ROLES}}')
    AND EXISTS (SELECT FROM ${RELATIONS}
      WHERE pg_has_role(usesysid, relowner, 'MEMBER') OR has_table_privilege(usesysid, oid, 'INSERT, UPDATE, DELETE, TRUNCATE'))
  GROUP BY usename ORDER BY 1;`,
  `
SELECT 'obstacle: rows of the source have changed since this Job began. ${STOP_WRITERS}'
  WHERE ${CHANGED_ROW_COUNT} <> :changes;`,
  `
SELECT 'obstacle: the source is a standby, which does not show the writers of its primary. Import from the primary, or write importFrom.acceptsWriters: true.'
  WHERE pg_is_in_recovery();`,
];

/**
 * Begins each session of psql on the source, in the snapshot `:snapshot` if that is set. It repeats the options of the
 * connection, because a pooler may drop them. They end with the transaction, so no other client of a pooler gets them.
 */
const BEGIN = [
  'BEGIN ISOLATION LEVEL REPEATABLE READ, READ ONLY;',
  '\\if :{?snapshot}',
  "SET TRANSACTION SNAPSHOT :'snapshot';",
  '\\endif',
  'SET LOCAL search_path = pg_catalog;',
  'SET LOCAL ROLE NONE;',
  'SET LOCAL quote_all_identifiers = off;',
  `
SELECT set_config(name, '0', true) FROM pg_settings
  WHERE name IN ('statement_timeout', 'lock_timeout', 'transaction_timeout', 'idle_in_transaction_session_timeout', 'jit') \\g /dev/null`,
];

/** import.sh sends this custom setting with the options of its connections. */
const POOLER_WARNING = `
SELECT 'warning: a pooler such as PgBouncer is in front of the source, and drops the options of connections, so the Job sets them in each transaction.'
    ' Its idle sessions count as writers, and in transaction mode the empty search_path of pg_dump can reach other clients. Write the address of the server itself in importFrom.host and port.'
  WHERE current_setting('cdk8s_data.has_options', true) IS DISTINCT FROM 'on';`;

/** The target may have keywords that the source lacks. */
const QUOTE_ALL_NAMES = 'SET LOCAL quote_all_identifiers = on;';

/** Writes a call of `compare_rows()` for each table into the file `:counts`, and prints the name of the snapshot. */
const SNAPSHOT = [
  "SET LOCAL lock_timeout = '10min';",
  '\\set ECHO errors',
  '\\out :counts',
  `
SELECT format('SELECT format(%L, %L, count(*)) FROM ONLY %s', 'CALL pg_temp.compare_rows(%L, %s);', name, name)
  FROM (SELECT name FROM ${RELATIONS} WHERE relkind = 'r' UNION ALL SELECT 'pg_catalog.pg_largeobject_metadata') AS tables \\gexec`,
  '\\out',
  'SELECT pg_export_snapshot();',
];

/** Options of pg_dump. The owner of the database may not write to the tables of extensions. */
const EXTENSION_TABLES = "SELECT '--exclude-table-data=' || unnest(extconfig)::regclass FROM pg_extension;";

/** The files with which import.sh inspects the source. */
export const SOURCE_FILES: readonly FilePlan[] = [
  sqlFile('describe-target.sql', [NO_TRANSACTION_TIMEOUT, DESCRIBE_TARGET]),
  sqlFile('begin-source.sql', BEGIN),
  MAP_ROLES_FILE,
  sqlFile('obstacles.sql', [
    POOLER_WARNING,
    SIZE_CHECK,
    EMPTY_SOURCE_CHECK,
    VERSION_CHECK,
    LOCKS_CHECK,
    EXTENSIONS_CHECK,
    SCHEMAS_CHECK,
    COLLATIONS_CHECK,
    POLICIES_CHECK,
    READ_ACCESS_CHECK,
    SUPERUSER_OBJECTS_CHECK,
    EVENT_TRIGGERS_CHECK,
    ENCODING_CHECK,
    MAP_ROLES,
    ...WARNINGS,
  ]),
  sqlFile('changes.sql', [`SELECT ${CHANGED_ROW_COUNT};`]),
  sqlFile('writers.sql', WRITER_CHECKS),
  sqlFile('snapshot.sql', SNAPSHOT),
  sqlFile('extension-tables.sql', [EXTENSION_TABLES]),
  sqlFile('omitted-objects.sql', [PRINT_OMITTED_ENTRIES]),
  sqlFile('views.sql', [MAP_ROLES, QUOTE_ALL_NAMES, PRINT_POLICY_CHANGES, PRINT_REFRESH]),
  sqlFile('access.sql', [MAP_ROLES, QUOTE_ALL_NAMES, ...PRINT_ACCESS, ...PRINT_NAMESAKE_PRIVILEGES]),
];
