import { BackupRequest, uploadPartMebibytes, rcloneClient } from './rclone';
import { recordPermissions } from './record-task';
import { inlineSourcedScripts, sharedScriptFile } from './scripts';
import { BackupPlan, ComponentPlan, FilePlan, RestorePlan, TaskPlan, TaskKind, WorkloadPlan } from '../../core/plan';
import { MIB } from '../../core/props/bytes';
import { folderOwner } from '../../core/store/folder-owner';
import { BACKUP_TASK } from '../../render/backup-schedules';
import { contentHash } from '../../render/builtin/content-hash';
import { OPENSSL_API_SCRIPT } from '../../render/builtin/tasks/replace-jobs';

/*
 * The pods that write, find and restore the backups of clusters that copy them with rclone.
 */

/** The scripts that keep a folder to one writer. */
export const OWNER_SCRIPTS = ['store.sh', 'folder-owner.sh', 'installation.sh'];
/** Kubernetes publishes its root CA in each namespace. installation.sh tells Kubernetes clusters apart by it. */
export const KUBERNETES_CA = { name: 'kubernetes-ca', configMapName: 'kube-root-ca.crt', path: '/etc/kubernetes-ca' };

/** The parts of the scheduled backup that depend on the system. */
interface SystemBackup extends Pick<
  TaskPlan,
  'environment' | 'secrets' | 'secretVariables' | 'scratch' | 'uses' | 'fatalExitCodes'
> {
  /** The script, which sources the `OWNER_SCRIPTS` and retention.sh. */
  readonly script: FilePlan;
  /** The memory of the pod, without the buffers of uploads. */
  readonly memoryMebibytes: number;
  readonly minDeadlineSeconds: number;
  readonly initializeAgain?: string;
}

/** Returns the scheduled task of a plan with backups. It runs in the image of the server. */
export function scheduledBackupTask(request: BackupRequest, plan: WorkloadPlan, system: SystemBackup): TaskPlan {
  const { store, schedule, keepDays, restoresSeconds } = plan.backup!;
  const { secrets = [], secretVariables = [], scratch, initializeAgain } = system;
  const [{ image, runAsUser }] = plan.components;
  const client = rcloneClient(request, store, plan.name);
  return {
    ...client,
    name: BACKUP_TASK,
    kind: TaskKind.CRON_JOB,
    schedule,
    timeZone: 'Etc/UTC',
    // far more than a backup needs, so that it only ends pods that hang or are never scheduled
    activeDeadlineSeconds: Math.max(system.minDeadlineSeconds, 4 * restoresSeconds),
    image,
    runAsUser,
    command: [
      'bash',
      '-c',
      inlineSourcedScripts(system.script, [...OWNER_SCRIPTS, 'retention.sh'].map(sharedScriptFile)),
    ],
    fatalExitCodes: system.fatalExitCodes,
    memoryBytes: (system.memoryMebibytes + 4 * uploadPartMebibytes(request)) * MIB,
    cpuMillis: 100,
    temporaryBytes: 16 * MIB,
    scratch,
    environment: {
      ...client.environment,
      ...system.environment,
      FOLDER_OWNER: folderOwner(plan),
      KEEP_DAYS: String(keepDays),
      ...(initializeAgain && { INITIALIZE_AGAIN: initializeAgain }),
    },
    secretVariables: [...client.secretVariables, ...secretVariables],
    secrets: [...secrets, ...client.secrets],
    configMaps: [KUBERNETES_CA],
    files: [],
    deniesIngress: true,
    uses: system.uses,
  };
}

/** The parts of the search for the newest backup that depend on the system. */
interface SystemBackupSearch extends Pick<TaskPlan, 'environment' | 'secrets'> {
  /** The script, which sources newest-backup.sh. */
  readonly script: FilePlan;
  /** An image with bash and openssl. */
  readonly image: string;
  /** The ConfigMap into which the script writes its answer. */
  readonly configMapName: string;
  readonly initializeAgain?: string;
}

/**
 * Returns the task that reports the newest backup to a server with an empty volume. It has the name of the scheduled
 * task, and so its ServiceAccount and its NetworkPolicy, because no other one is known to have access to the store.
 */
export function newestBackupTask(request: BackupRequest, plan: WorkloadPlan, system: SystemBackupSearch): TaskPlan {
  const { script, image, configMapName, secrets = [], initializeAgain } = system;
  const client = rcloneClient(request, plan.backup!.store, plan.name);
  const restoredFolder =
    plan.restore && rcloneClient(request, plan.restore.store, plan.restore.source).environment.BACKUPS;
  return {
    ...client,
    name: BACKUP_TASK,
    kind: TaskKind.JOB,
    image,
    runAsUser: plan.components[0].runAsUser,
    command: ['bash', `/etc/task/files/${script.name}`],
    memoryBytes: 256 * MIB,
    cpuMillis: 50,
    temporaryBytes: 16 * MIB,
    environment: {
      ...client.environment,
      ...system.environment,
      FOLDER_OWNER: folderOwner(plan),
      ...(initializeAgain && restoredFolder === client.environment.BACKUPS && { RESTORES_OWN_BACKUP: 'true' }),
      ...(initializeAgain && { INITIALIZE_AGAIN: initializeAgain }),
    },
    secrets: [...secrets, ...client.secrets],
    configMaps: [KUBERNETES_CA],
    files: [script, ...[...OWNER_SCRIPTS, 'newest-backup.sh'].map(sharedScriptFile), OPENSSL_API_SCRIPT],
    permissions: recordPermissions(configMapName),
  };
}

/**
 * Returns the hash in the ConfigMap key to which `newestBackupTask()` writes its result, so that the Job of an older
 * declaration can't overwrite it.
 */
export function backupSearchHash(request: BackupRequest, { store }: BackupPlan, initializeAgain?: string): string {
  return contentHash([rcloneClient(request, store, request.name).environment.BACKUPS, initializeAgain], 10);
}

/** Gives a server rclone, and the variables that select the backup for an empty volume. */
export function withRestoreClient(request: BackupRequest, server: ComponentPlan, restore: RestorePlan): ComponentPlan {
  const { store, source, before } = restore;
  const { secrets = [], secretVariables = [] } = server;
  const client = rcloneClient(request, store, source);
  return {
    ...server,
    ...client,
    environment: {
      ...server.environment,
      ...client.environment,
      ...(before && { BEFORE: before.replace(/[-:]/g, '') }),
    },
    secretVariables: [...secretVariables, ...client.secretVariables],
    secrets: [...secrets, ...client.secrets],
  };
}
