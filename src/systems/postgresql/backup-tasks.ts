import { adminLogin } from './admin-login';
import { initializedSecret, newestBackupMap, PORT } from './identity';
import { script } from './scripts';
import { BackupPlan, ComponentPlan, FilePlan, RestorePlan, TaskPlan, WorkloadPlan } from '../../core/plan';
import {
  newestBackupTask,
  questionHash,
  scheduledBackupTask,
  withRestoreClient,
} from '../../workloads/cluster/backup-tasks';
import { BackupRequest } from '../../workloads/cluster/rclone';

/** backup.sh ends with it if a database allows no connections. A retry would only repeat the other dumps. */
const DATABASE_OMITTED = 70;

/** Returns the task that dumps all databases into the store, and the one that finds the newest dump. */
export function backupTasks(request: BackupRequest, plan: WorkloadPlan, initializeAgain?: string): TaskPlan[] {
  if (!plan.backup) return [];
  const { environment, secrets } = adminLogin(plan);
  const configMapName = newestBackupMap(plan.name);
  return [
    scheduledBackupTask(request, plan, {
      script: script('backup.sh'),
      fatalExitCodes: [DATABASE_OMITTED],
      memoryMebibytes: 384,
      minDeadlineSeconds: 12 * 3600,
      initializeAgain,
      environment,
      secrets,
      uses: [PORT.name],
    }),
    newestBackupTask(request, plan, {
      script: script('find-backup.sh'),
      image: plan.components[0].image,
      configMapName,
      initializeAgain,
      environment: { NEWEST_BACKUP: configMapName, QUESTION: questionHash(request, plan.backup, initializeAgain) },
      secrets: [
        {
          name: 'initialized',
          secretName: initializedSecret(plan.name, initializeAgain),
          path: '/etc/postgresql/initialized',
          optional: true,
        },
      ],
    }),
  ];
}

/** The file with the key of the newest backup's name. Only an empty volume needs it, so a change restarts nothing. */
export function backupQuestion(request: BackupRequest, backup: BackupPlan, again?: string): FilePlan {
  return { name: 'backup-question', content: questionHash(request, backup, again), rolls: false };
}

/** Makes the server fill an empty volume from a backup. */
export function withRestore(request: BackupRequest, server: ComponentPlan, restore: RestorePlan): ComponentPlan {
  return withRestoreClient(request, { ...server, files: [...server.files!, script('restore.sh')] }, restore);
}
