import { CA_FILE, TaskLogin } from './address';
import { ACCEPTS_TRANSACTION_MODE, SESSION_FILE, withSessionSettings } from './session-sql';
import { failIfRowsAreHiddenSql, ProgramDeclarations, existingSetupFiles } from './setup-sql';
import { FilePlan, TaskPlan, WorkloadPlan } from '../../../core/plan';
import {
  Capture,
  captureVariables,
  PUBLICATION_OPTIONS,
  PUBLISH_FILE,
  REPORT_FILE,
  reportLossesSql,
} from '../capture/sql';
import { CAPTURES_TASK } from '../capture/task';
import { createTriggerFile } from '../capture/trigger-sql';
import { ServerAddress } from '../clients/connection';
import { EXIT_REFUSED } from '../scripts';
import { setupScriptTask } from '../setup/setup-task';
import { sqlFile } from '../setup/sql-file';

/** How a Job reaches an existing server. */
export interface JobAccess {
  readonly image: string;
  readonly address: ServerAddress;
  readonly login: TaskLogin;
  /** The database of its first connection. */
  readonly database: string;
  /** Whether it may run through a pooler that keeps no settings of a session. */
  readonly acceptsTransactionMode: boolean;
}

/** The user `postgres` of the official image. */
export const JOB_USER = 999;

const SERVICE = 'existing';
const SERVICE_FILE = 'pg_service.conf';

/**
 * Returns libpq's connection service file with the address and the TLS settings of the server. The scripts set the TLS
 * variables of a declared cluster, and a service takes precedence over variables.
 * https://www.postgresql.org/docs/17/libpq-pgservice.html
 */
function serviceFile({ address: { host, port, sslMode }, database }: JobAccess): FilePlan {
  const settings = [
    `host=${host}`,
    `port=${port}`,
    `dbname=${database}`,
    `sslmode=${sslMode}`,
    `sslrootcert=${CA_FILE}`,
  ];
  return { name: SERVICE_FILE, content: `[${SERVICE}]\n${settings.join('\n')}\n` };
}

function connectionFields({
  image,
  login,
  acceptsTransactionMode,
}: JobAccess): TaskLogin & Pick<TaskPlan, 'image' | 'runAsUser'> {
  const environment = {
    ...login.environment,
    PGSERVICE: SERVICE,
    PGSERVICEFILE: `/etc/task/files/${SERVICE_FILE}`,
    ...(acceptsTransactionMode && { [ACCEPTS_TRANSACTION_MODE]: 'true' }),
  };
  return { ...login, image, runAsUser: JOB_USER, environment };
}

const PLAIN_PASSWORD = sqlFile('plain-password.sql', [
  '\\getenv password NEW_PASSWORD',
  "ALTER ROLE :role PASSWORD :'password';",
]);

/** Returns the task that creates the databases, users and privileges. */
export function existingSetupTask(
  plan: WorkloadPlan,
  access: JobAccess,
  managed: ProgramDeclarations,
  hashesPasswords: boolean,
): TaskPlan {
  const { borrowed, destinations, environment, ...login } = connectionFields(access);
  const server = {
    ...login,
    environment: { ...environment, ...(!hashesPasswords && { PLAIN_PASSWORDS: 'true' }) },
    setsPasswords: true,
    openClusterScript: 'existing-server.sh',
    sql: [
      serviceFile(access),
      SESSION_FILE,
      ...existingSetupFiles(managed).map(withSessionSettings),
      ...(hashesPasswords ? [] : [PLAIN_PASSWORD]),
    ],
  };
  const task = setupScriptTask(plan, server, managed.databases, managed.users);
  return { ...task, borrowed, destinations, fatalExitCodes: [EXIT_REFUSED] };
}

/**
 * Prints a line if a slot retains more than half of its limit. The limit `retainedWal` applies even if the server has
 * no `max_slot_wal_keep_size`.
 */
const REPORT_RETAINED_WAL = `
SELECT slot_name || ' retains ' || pg_size_pretty(bytes) || ' of write-ahead log, which is more than half of retainedWal: start its connector, or remove the capture'
  FROM pg_replication_slots, pg_wal_lsn_diff(pg_current_wal_lsn(), restart_lsn) AS bytes
  WHERE slot_name = :'slot' AND bytes > :retained_bytes / 2;`;

const REPORT_MISSING_PUBLICATION = `
SELECT :'slot' || ' has no publication: run CREATE PUBLICATION ' || :'slot' || ' FOR TABLE ' || :'tables' || ' WITH ('
    || ${PUBLICATION_OPTIONS} || ')'
  WHERE :'slot' NOT IN (SELECT pubname FROM pg_publication);`;

/** The captures of an existing server. */
export interface WatchedCaptures {
  readonly captures: readonly Capture[];
  readonly maxRetainedBytes: number;
  /** Whether the task logs in as the administrator. Otherwise it has the login of the captures, and changes nothing. */
  readonly isManaged: boolean;
}

/**
 * Returns the task that fails if a slot is in danger or endangers the server, and that publishes tables which were
 * created after the setup.
 */
export function existingCapturesTask(access: JobAccess, watched: WatchedCaptures): TaskPlan {
  const sql = watched.captures.map((capture) =>
    sqlFile(`${capture.slot}.capture.sql`, watchCaptureSql(capture, watched)),
  );
  return {
    ...CAPTURES_TASK,
    ...connectionFields(access),
    files: [
      ...CAPTURES_TASK.files,
      serviceFile(access),
      // Without an administrator the task shares a pool with the clients, which must never get its settings.
      ...(watched.isManaged ? [SESSION_FILE, createTriggerFile(false), ...sql.map(withSessionSettings)] : sql),
    ],
  };
}

function watchCaptureSql(capture: Capture, { maxRetainedBytes, isManaged }: WatchedCaptures): string[] {
  return [
    `\\connect ${capture.database}`,
    ...captureVariables(capture),
    `\\set retained_bytes ${maxRetainedBytes}`,
    `\\ir ${REPORT_FILE.name}`,
    REPORT_RETAINED_WAL,
    failIfRowsAreHiddenSql(isManaged ? `'${capture.role}'` : 'session_user'),
    isManaged ? `\\ir ${PUBLISH_FILE.name}` : REPORT_MISSING_PUBLICATION,
    ...reportLossesSql(capture),
  ];
}
