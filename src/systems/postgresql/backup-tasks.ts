import { adminLogin } from './admin-login';
import { PORT } from './identity';
import { partMebibytes, storeClient } from './rclone';
import { script } from './scripts';
import { BackupPlan, ComponentPlan, RestorePlan, TaskPlan, TaskWhen, WorkloadPlan } from '../../core/plan';
import { MIB } from '../../core/props/bytes';
import { PlanRequest } from '../../workloads/cluster/engine';

/** The task that dumps all databases into the store, without an operator. */
export function backupTask(request: PlanRequest, plan: WorkloadPlan, { store, schedule, keepDays, restoresSeconds }: BackupPlan): TaskPlan {
  const [{ image, user }] = plan.components;
  const client = storeClient(request, store, plan.name);
  const login = adminLogin(plan);
  return {
    ...client,
    name: 'backup',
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
    environment: { ...client.environment, ...login.environment, KEEP_DAYS: String(keepDays) },
    secrets: login.secrets,
    files: [],
    closed: true,
    uses: [PORT.name],
  };
}

/** Makes the server fill an empty volume from a backup. */
export function withRestore(request: PlanRequest, server: ComponentPlan, { store, source, before }: RestorePlan): ComponentPlan {
  const client = storeClient(request, store, source);
  return {
    ...server,
    ...client,
    environment: { ...server.environment, ...client.environment, ...before && { BEFORE: before.replace(/[-:]/g, '') } },
    files: [...server.files!, script('restore.sh')],
  };
}
