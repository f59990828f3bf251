import { SOURCE_FILES } from './source-sql';
import { targetFiles } from './sql';
import { TaskPlan, TaskKind, WorkloadPlan } from '../../../core/plan';
import { MIB } from '../../../core/props/bytes';
import { contentHash } from '../../../render/builtin/content-hash';
import { currentJobConfigMapName, partName, TASK_HASH_LENGTH } from '../../../render/builtin/names';
import { OPENSSL_API_SCRIPT } from '../../../render/builtin/tasks/replace-jobs';
import { adminLogin, setupLogin } from '../clients/admin-login';
import { TaskLogin } from '../existing/address';
import { IMPORT, importRecordName, PORT } from '../identity';
import { PostgresDatabaseOptions } from '../postgres-database';
import { EXIT_REFUSED, script } from '../scripts';
import { parseSettingBytes } from '../settings/settings-check';
import { restoreVariable } from '../setup/setup-task';

const MAX_JOB_NAME_LENGTH = 63;

interface ImportRequest {
  readonly database: string;
  readonly options: PostgresDatabaseOptions;
  readonly sourceLogin: TaskLogin;
  readonly hasOperator: boolean;
  readonly initializeAgain?: string;
}

/**
 * Returns the task that imports one database. It does not depend on users and grants, so that a change of these does
 * not interrupt it.
 */
export function importTask(
  plan: WorkloadPlan,
  { database, options, sourceLogin, hasOperator, initializeAgain }: ImportRequest,
): TaskPlan {
  const [{ image, runAsUser, volumes, settings }] = plan.components;
  const [dataVolume, walVolume] = volumes!;
  // The Job reserves max_wal_size, which takes no space beside the data if the WAL has its own volume.
  const volumeBytes = dataVolume.bytes! + (walVolume ? parseSettingBytes(settings!.max_wal_size, MIB) : 0);
  const { extensions = [] } = options;
  const name = taskName(plan, database);
  const target = hasOperator ? setupLogin(plan) : adminLogin(plan);
  const record = importRecordName(plan.name, database);
  const current = currentJobConfigMapName(plan, name);
  return {
    name,
    kind: TaskKind.JOB,
    image,
    runAsUser,
    command: ['bash', '/etc/task/files/import.sh'],
    // pg_dump and psql each hold a few copies of the largest row.
    memoryBytes: 1024 * MIB,
    cpuMillis: 100,
    // for the schema
    temporaryBytes: 256 * MIB,
    environment: {
      ...target.environment,
      ...sourceLogin.environment,
      DATABASE: database,
      ...(extensions.length > 0 && { EXTENSIONS: extensions.join(',') }),
      VOLUME_BYTES: String(volumeBytes),
      RECORD_MAP: record,
      CURRENT_MAP: current,
      // With these, a cluster that has lost its data gets a new Job, whose log explains why the database is closed.
      ...(initializeAgain !== undefined && { INITIALIZE_AGAIN: initializeAgain }),
      ...restoreVariable(plan),
    },
    secrets: [...target.secrets, ...sourceLogin.secrets],
    secretVariables: [...target.secretVariables, ...sourceLogin.secretVariables],
    borrowed: sourceLogin.borrowed,
    destinations: sourceLogin.destinations,
    files: [script('import.sh'), OPENSSL_API_SCRIPT, ...targetFiles(hasOperator), ...SOURCE_FILES],
    permissions: [
      // `create` can't be limited to names
      { apiGroup: '', resource: 'configmaps', verbs: ['create'] },
      { apiGroup: '', resource: 'configmaps', verbs: ['get'], resourceNames: [current, record] },
      { apiGroup: '', resource: 'configmaps', verbs: ['patch'], resourceNames: [record] },
    ],
    fatalExitCodes: [EXIT_REFUSED],
    exclusive: true,
    deniesIngress: true,
    uses: [PORT.name],
  };
}

/**
 * Returns the name of a database's import task. A database whose name would make that of the Job too long is named by a
 * hash.
 */
function taskName(plan: WorkloadPlan, database: string): string {
  const name = `${IMPORT}-${database.replace(/_/g, '-')}`;
  const fits = partName(plan, name).length + 1 + TASK_HASH_LENGTH <= MAX_JOB_NAME_LENGTH;
  return fits ? name : `${IMPORT}-${contentHash(database, 6)}`;
}
