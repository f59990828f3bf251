import { adminLogin } from './admin-login';
import { BACKUP, initializedSecret, newestBackupMap, PORT } from './identity';
import { script } from './scripts';
import { BackupPlan, ComponentPlan, FilePlan, RestorePlan, TaskPlan, TaskWhen, WorkloadPlan } from '../../core/plan';
import { MIB } from '../../core/props/bytes';
import { contentHash } from '../../render/builtin/content-hash';
import { OPENSSL_API } from '../../render/builtin/replace-jobs';
import { BackupRequest, partMebibytes, storeClient } from '../../workloads/cluster/rclone';
import { sharedScript } from '../../workloads/cluster/scripts';

/** The task that dumps all databases into the store, without an operator. */
export function backupTask(request: BackupRequest, plan: WorkloadPlan, backup: BackupPlan, again?: string): TaskPlan {
  const { store, schedule, keepDays, restoresSeconds } = backup;
  const [{ image, user }] = plan.components;
  const client = storeClient(request, store, plan.name);
  const login = adminLogin(plan);
  return {
    ...client,
    name: BACKUP,
    when: TaskWhen.SCHEDULE,
    schedule,
    timeZone: 'Etc/UTC',
    // far more than a dump needs, so that it only ends pods that hang or are never scheduled
    deadlineSeconds: Math.max(12 * 3600, 4 * restoresSeconds),
    image,
    user,
    // A ConfigMap with the script could be pruned while a Job needs it. That Job would then wait forever, and block all later backups.
    command: ['bash', '-c', script('backup.sh').content],
    memoryBytes: (384 + 4 * partMebibytes(request)) * MIB,
    cpuMillis: 100,
    temporaryBytes: 16 * MIB,
    environment: {
      ...client.environment,
      ...login.environment,
      KEEP_DAYS: String(keepDays),
      ...(again && { INITIALIZE_AGAIN: again }),
    },
    secrets: [...login.secrets, ...client.secrets],
    files: [],
    closed: true,
    uses: [PORT.name],
  };
}

/**
 * The task that reports the newest backup to a server with an empty volume. It has the name of the scheduled task, and so its ServiceAccount and its
 * NetworkPolicy, because no other ServiceAccount is known to have access to the store.
 */
export function findBackupTask(
  request: BackupRequest,
  plan: WorkloadPlan,
  backup: BackupPlan,
  again?: string,
): TaskPlan {
  const [{ image, user }] = plan.components;
  const client = storeClient(request, backup.store, plan.name);
  const answers = newestBackupMap(plan.name);
  return {
    ...client,
    name: BACKUP,
    when: TaskWhen.ONCE,
    image,
    user,
    command: ['bash', '/etc/task/files/find-backup.sh'],
    memoryBytes: 256 * MIB,
    cpuMillis: 50,
    temporaryBytes: 16 * MIB,
    environment: {
      ...client.environment,
      NEWEST_BACKUP: answers,
      QUESTION: backupQuestion(request, backup, again).content,
      ...(again && { INITIALIZE_AGAIN: again }),
    },
    secrets: [
      {
        name: 'initialized',
        secretName: initializedSecret(plan.name, again),
        path: '/etc/postgresql/initialized',
        optional: true,
      },
      ...client.secrets,
    ],
    files: [script('find-backup.sh'), sharedScript('store.sh'), sharedScript('newest-backup.sh'), OPENSSL_API],
    // `create` can't be limited to names
    permissions: [
      { apiGroup: '', resource: 'configmaps', verbs: ['create'] },
      { apiGroup: '', resource: 'configmaps', verbs: ['patch'], resourceNames: [answers] },
    ],
  };
}

/** The file with the key under which the server expects the answer of that task. Only an empty volume needs it, so a change restarts nothing. */
export function backupQuestion(request: BackupRequest, { store }: BackupPlan, again?: string): FilePlan {
  const { BACKUPS } = storeClient(request, store, request.name).environment;
  return { name: 'backup-question', content: contentHash([BACKUPS, again], 10), rolls: false };
}

/** Makes the server fill an empty volume from a backup. */
export function withRestore(
  request: BackupRequest,
  server: ComponentPlan,
  { store, source, before }: RestorePlan,
): ComponentPlan {
  const client = storeClient(request, store, source);
  return {
    ...server,
    ...client,
    environment: {
      ...server.environment,
      ...client.environment,
      ...(before && { BEFORE: before.replace(/[-:]/g, '') }),
    },
    secrets: [...server.secrets!, ...client.secrets],
    files: [...server.files!, script('restore.sh')],
  };
}
