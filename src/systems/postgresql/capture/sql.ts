import { CAPTURE_PREFIX } from '../../../core/flow/capture';

/*
 * The SQL that creates publications, and drops and watches slots, for psql. The connector creates its slot itself,
 * because its snapshot must begin there.
 */

/** A reader of the WAL, with the fields that the server's Jobs need. */
export interface Capture {
  /** The name of its slot and of its publication. */
  readonly slot: string;
  readonly database: string;
  /** The role as which its connector logs in. */
  readonly role: string;
  readonly tables: string[];
  /** Whether the WAL must contain all columns of the old rows (`REPLICA IDENTITY FULL`). */
  readonly wholeRows: boolean;
}

/**
 * The declared tables, each with the reason why it can't be published. A table is `keyless` if PostgreSQL can't
 * identify its rows in the log.
 */
const TABLES = `
WITH found AS (
  SELECT name, class.oid, relkind, relpersistence, relreplident,
      NOT EXISTS (SELECT FROM pg_index WHERE indrelid = class.oid AND indisvalid AND indimmediate
        AND CASE relreplident WHEN 'i' THEN indisreplident WHEN 'n' THEN false ELSE indisprimary END) AS keyless
    FROM unnest(string_to_array(:'tables', ',')) AS name
    LEFT JOIN (pg_class AS class JOIN pg_namespace AS schema ON schema.oid = relnamespace) ON nspname || '.' || relname = name
), tables AS (
  SELECT *, CASE
      WHEN oid IS NULL THEN 'does not exist'
      WHEN relkind NOT IN ('r', 'p') OR relpersistence <> 'p' THEN 'is no logged table'
      WHEN relkind = 'p' AND (keyless OR relreplident = 'i') THEN 'is partitioned and needs a primary key, or updates of new partitions would fail'
      WHEN (keyless OR :whole_rows) AND current_setting('server_version_num')::int >= 180000
        AND EXISTS (SELECT FROM pg_attribute WHERE attrelid = oid AND attgenerated <> '')
        THEN 'has generated columns, and needs a primary key and no wholeRows, or its updates would fail'
    END AS problem
    FROM found
)`;

/**
 * Publishes the tables of one capture. A new publication waits until all its tables are there, so that the snapshot
 * contains them all. PostgreSQL refuses updates and deletions in a published table without a key, unless it logs whole
 * rows: https://www.postgresql.org/docs/17/logical-replication-publication.html
 */
const PUBLISH = [
  'BEGIN;',
  // The queries of the application wait behind a statement that waits for a lock.
  "SET LOCAL lock_timeout = '1s';",
  `${TABLES}
SELECT coalesce(string_agg(oid::text, ',') FILTER (WHERE problem IS NULL), '') AS usable,
    coalesce(string_agg(oid::text, ',') FILTER (WHERE problem IS NULL AND (keyless OR :whole_rows)), '') AS whole,
    string_agg(name || ' ' || problem, '; ') AS problems,
    count(problem) > 0 AS has_problems,
    count(problem) = 0 OR :'slot' IN (SELECT pubname FROM pg_publication) AS publishes
  FROM tables \\gset`,
  '\\if :has_problems',
  '\\warn :slot can not publish all tables: :problems',
  '\\endif',
  '\\if :publishes',
  `
SELECT format('ALTER TABLE %s REPLICA IDENTITY FULL', oid::regclass)
  FROM pg_class
  WHERE relreplident <> 'f' AND relkind IN ('r', 'p')
    AND (oid = ANY (string_to_array(:'whole', ',')::oid[]) OR pg_partition_root(oid) = ANY (string_to_array(:'whole', ',')::oid[])) \\gexec`,
  `
SELECT format('CREATE PUBLICATION %I WITH (publish_via_partition_root = true)', :'slot')
  WHERE :'slot' NOT IN (SELECT pubname FROM pg_publication) \\gexec`,
  // Without ONLY, the tables that inherit from it would be published too, and may have no key.
  `
SELECT format('ALTER PUBLICATION %I ADD TABLE ONLY %s', :'slot', id::regclass)
  FROM unnest(string_to_array(:'usable', ',')::oid[]) AS id
  WHERE id NOT IN (SELECT prrelid FROM pg_publication_rel JOIN pg_publication AS publication ON publication.oid = prpubid WHERE pubname = :'slot') \\gexec`,
  '\\endif',
  'COMMIT;',
];

/** The tables in the publication of a capture. */
const PUBLISHED = `pg_publication_rel JOIN pg_publication AS publication ON publication.oid = prpubid AND pubname = :'slot'
  JOIN pg_class AS class ON class.oid = prrelid JOIN pg_namespace AS schema ON schema.oid = relnamespace`;

const UNPUBLISH = `
SELECT format('ALTER PUBLICATION %I DROP TABLE ONLY %s', :'slot', prrelid::regclass)
  FROM ${PUBLISHED}
  WHERE nspname || '.' || relname <> ALL (string_to_array(:'tables', ',')) \\gexec`;

/** Prints a line for each sign that a capture has lost changes, or soon will. */
const REPORT = [
  `
SELECT :'slot' || ' did not publish ' || name || ', which may have been created again, so earlier changes of it are missing'
  FROM unnest(string_to_array(:'tables', ',')) AS name
  WHERE :'slot' IN (SELECT pubname FROM pg_publication) AND name IN (SELECT schemaname || '.' || tablename FROM pg_tables)
    AND name NOT IN (SELECT nspname || '.' || relname FROM ${PUBLISHED});`,
  `
SELECT :'slot' || problem FROM (
  SELECT CASE
      WHEN slot_name IS NULL THEN ' does not exist: its connector has not started, or the slot was lost'
      WHEN wal_status = 'lost' THEN ' is lost, because its connector was away for too long'
      WHEN safe_wal_size < pg_size_bytes(current_setting('max_slot_wal_keep_size')) / 2
        THEN ' is lost after ' || pg_size_pretty(safe_wal_size) || ' more of log, unless its connector catches up'
    END AS problem
    FROM (SELECT) AS one LEFT JOIN pg_replication_slots ON slot_name = :'slot'
) AS slot WHERE problem IS NOT NULL;`,
];

/** The files that the statements of this module include. */
export const PUBLISH_FILE = { name: 'publish.sql', parts: PUBLISH };
export const REPORT_FILE = { name: 'report.sql', parts: REPORT };

/**
 * On a standby, drops the slots that it kept from its time as the primary. They keep PostgreSQL from synchronizing the
 * slots of the same name:
 * https://github.com/cloudnative-pg/cloudnative-pg/issues/9969. A declared slot stays unless it is `usable` on the
 * primary, because it may be the last copy.
 */
export const DROP_STALE_SLOTS = `
SELECT 'dropped the stale slot ' || slot_name || ' of the standby ' || host(inet_server_addr()) || pg_drop_replication_slot(slot_name)
  FROM pg_replication_slots
  WHERE pg_is_in_recovery() AND starts_with(slot_name, '${CAPTURE_PREFIX}') AND NOT synced AND NOT active
    AND (slot_name = ANY (string_to_array(:'usable', ',')) OR slot_name <> ALL (string_to_array(:'declared', ',')));`;

/** Returns the psql commands that set `:slot`, `:tables` and `:whole_rows` for the included files. */
export function captureVariables({ slot, tables, wholeRows }: Capture): string[] {
  return [`\\set slot ${slot}`, `\\set tables ${tables}`, `\\set whole_rows ${wholeRows}`];
}

/**
 * Returns the statements of the scheduled task for one capture, which report problems and publish missing tables. They
 * remove no table, because a run of an earlier declaration may still be active.
 */
export function watchCaptureSql(capture: Capture): string[] {
  return [
    `\\connect ${capture.database}`,
    ...captureVariables(capture),
    `\\ir ${REPORT_FILE.name}`,
    `\\ir ${PUBLISH_FILE.name}`,
  ];
}

/**
 * Returns the statements of the setup Job for one database. It needs the captures of the whole cluster, because slots
 * of removed databases must be dropped too.
 */
export function setUpCapturesSql(
  database: string,
  clusterCaptures: readonly Capture[],
  hasOperator: boolean,
): string[] {
  const databaseCaptures = clusterCaptures.filter((capture) => capture.database === database);
  return [
    // The server does not start with a logical slot and a lower `wal_level`, so the setting must outlast the
    // declaration.
    ...(hasOperator || clusterCaptures.length === 0 ? [] : ['ALTER SYSTEM SET wal_level = logical;']),
    ...(hasOperator ? [] : databaseCaptures.map(({ role }) => `ALTER ROLE ${role} REPLICATION BYPASSRLS;`)),
    dropOtherPublicationsSql(CAPTURE_PREFIX, databaseCaptures),
    ...dropOtherSlotsSql(CAPTURE_PREFIX, clusterCaptures),
    ...(hasOperator || clusterCaptures.length > 0 ? [] : ['ALTER SYSTEM RESET wal_level;']),
    ...databaseCaptures.flatMap((capture) => [...captureVariables(capture), ...PUBLISH_EXACTLY]),
  ];
}

/** Leaves only the declared tables in the publication of the capture that the variables describe. */
export const PUBLISH_EXACTLY = [UNPUBLISH, `\\ir ${PUBLISH_FILE.name}`];

/**
 * Drops the publications that are not declared. Without its publication, a connector that still runs can't create its
 * slot again.
 */
export function dropOtherPublicationsSql(prefix: string, databaseCaptures: readonly Capture[]): string {
  return `
SELECT format('DROP PUBLICATION %I', pubname) FROM pg_publication
  WHERE starts_with(pubname, '${prefix}') AND pubname <> ALL ('{${databaseCaptures.map(({ slot }) => slot)}}') \\gexec`;
}

/** Drops the slots that are not declared, in all databases. */
export function dropOtherSlotsSql(prefix: string, clusterCaptures: readonly Capture[]): string[] {
  const undeclaredSlots = `pg_replication_slots
  WHERE starts_with(slot_name, '${prefix}') AND database || '.' || slot_name <> ALL ('{${clusterCaptures.map((one) => `${one.database}.${one.slot}`)}}')`;
  return [
    `SELECT pg_terminate_backend(active_pid, 10000) FROM ${undeclaredSlots};`,
    `SELECT pg_drop_replication_slot(slot_name) FROM ${undeclaredSlots};`,
  ];
}
