import { WorkloadPlan } from '../../../../core/plan';
import { SETUP_ROLE } from '../../identity';
import { CLOSED_SCHEMA } from '../identity';

/*
 * After the loss of the Kubernetes cluster, the operator initializes an empty database even if the store has the
 * backups of the lost one. The plugin then refuses to archive the WAL, but clients are served, and a full backup of the
 * empty database becomes the newest one in the store.
 *
 * So a new cluster with backups is closed to clients and to backups until the plugin has archived one of its WAL files.
 * The setup Job then opens it (open-cluster.sh). Clusters that exist already, or that start from a backup, don't run
 * these statements.
 */

/**
 * Each login fails, because this setting names a library that does not exist. The name is the error that clients see.
 * The operator would undo other ways to refuse a login, because it manages the roles, their groups and pg_hba.conf.
 */
const BLOCKING_SETTING = 'session_preload_libraries';
const REFUSAL = 'this new cluster is closed until its log is archived: read the log of its setup Job';

/** The operator, the standbys and the setup Job must still log in. */
const EXEMPT_SCOPES = ['DATABASE postgres', 'ROLE postgres', `ROLE ${SETUP_ROLE}`];

/**
 * Returns `open`, `waiting` or `failing`. Kubernetes would change `$$` in the command of the operator's Job, so the
 * quotes have a tag.
 */
const OPEN_FUNCTION = `CREATE FUNCTION ${CLOSED_SCHEMA}.open() RETURNS text LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $body$
BEGIN
  IF (SELECT archived_count > 0 FROM pg_stat_archiver) THEN
${['ROLE ALL', ...EXEMPT_SCOPES].map((scope) => `    ALTER ${scope} RESET ${BLOCKING_SETTING};`).join('\n')}
    DROP SCHEMA ${CLOSED_SCHEMA} CASCADE;
    RETURN 'open';
  END IF;
  IF NOT EXISTS (SELECT FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready') THEN
    PERFORM pg_switch_wal();
  END IF;
  RETURN (SELECT CASE WHEN last_failed_time > pg_postmaster_start_time() THEN 'failing' ELSE 'waiting' END FROM pg_stat_archiver);
END $body$`;

/**
 * Barman calls this function in place of the built-in one. It waits, because the operator does not repeat a failed
 * backup.
 */
const DELAYED_BACKUP_FUNCTION = `CREATE FUNCTION ${CLOSED_SCHEMA}.pg_backup_start(label text, fast boolean) RETURNS pg_lsn LANGUAGE plpgsql AS $body$
BEGIN
  WHILE EXISTS (SELECT FROM pg_namespace WHERE nspname = '${CLOSED_SCHEMA}') LOOP
    PERFORM pg_sleep(1);
  END LOOP;
  RETURN pg_catalog.pg_backup_start(label, fast);
END $body$`;

/** Makes barman-cloud-backup find that function. Without the schema, the search path is Barman's default. */
export const BACKUP_CONNECTION = `--dbname=user=postgres dbname=postgres options=-csearch_path=${CLOSED_SCHEMA},pg_catalog`;

/** Returns the statements that the superuser runs in the database `postgres` after initdb. */
export function closingStatements({ backup }: WorkloadPlan): string[] | undefined {
  return (
    backup && [
      `CREATE SCHEMA ${CLOSED_SCHEMA}`,
      `GRANT USAGE ON SCHEMA ${CLOSED_SCHEMA} TO ${SETUP_ROLE}`,
      OPEN_FUNCTION,
      DELAYED_BACKUP_FUNCTION,
      ...EXEMPT_SCOPES.map((scope) => `ALTER ${scope} SET ${BLOCKING_SETTING} FROM CURRENT`),
      `ALTER ROLE ALL SET ${BLOCKING_SETTING} = '${REFUSAL}'`,
    ]
  );
}
