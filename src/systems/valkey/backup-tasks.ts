import { backupQuestion, restoreCopies } from './backups';
import { script } from './files';
import { BACKUP, BACKUP_USER, initializedMap, passwordSecret, SERVER, SERVER_PORT, TLS_PATH } from './identity';
import { Images } from './images';
import { UserRules } from './users-task';
import { ValkeyOptions } from './valkey-options';
import { BackupPlan, TaskPlan, TaskWhen, WorkloadPlan } from '../../core/plan';
import { dnsName } from '../../core/platform/network';
import { MIB } from '../../core/props/bytes';
import { OPENSSL_API } from '../../render/builtin/replace-jobs';
import { tlsSecret } from '../../workloads/cluster/clients/credentials';
import { drillTask } from '../../workloads/cluster/drill';
import { headlessName } from '../../workloads/cluster/members/addresses';
import { BackupRequest, partMebibytes, storeClient } from '../../workloads/cluster/rclone';
import { inlined, sharedScript } from '../../workloads/cluster/scripts';

/** The user of the backups can copy all data, but change no key. It stores the identifier of the data as a function. */
export const BACKUP_LOGIN: UserRules = {
  userName: BACKUP_USER,
  rules: ['-@all', '+info', '+sync', '+replconf', '+function|list', '+function|load'],
  _hasPasswordSecret: false,
};

/** Returns the tasks that make the backups of a plan, look for them, and try them. */
export function backupTasks(
  request: BackupRequest,
  plan: WorkloadPlan,
  images: Images,
  { initializeAgain, config = {} }: ValkeyOptions,
): TaskPlan[] {
  const { backup } = plan;
  if (!backup) return [];
  const drill =
    backup.drill &&
    drillTask(request, plan, {
      folder: plan.name,
      scripts: [script('drill-snapshot.sh'), script('snapshots.sh')],
      arguments: Object.keys(config)
        .sort()
        .map((name) => `${name} ${config[name]}`),
      copies: restoreCopies(request),
    });
  return [
    backupTask(request, plan, backup, initializeAgain),
    findBackupTask(request, plan, backup, images.proxy, initializeAgain),
    ...(drill ? [drill] : []),
  ];
}

function backupTask(request: BackupRequest, plan: WorkloadPlan, backup: BackupPlan, again?: string): TaskPlan {
  const { store, schedule, keepDays, restoresSeconds } = backup;
  const [{ image, user, replicas, resources, ports }] = plan.components;
  const client = storeClient(request, store, plan.name);
  const headless = dnsName(plan.site, headlessName(request, SERVER));
  const servers = Array.from({ length: replicas }, (_, ordinal) => `${plan.name}-${SERVER}-${ordinal}.${headless}`);
  return {
    ...client,
    name: BACKUP,
    when: TaskWhen.SCHEDULE,
    schedule,
    timeZone: 'Etc/UTC',
    // far more than a backup needs, so that it only ends pods that hang or are never scheduled
    deadlineSeconds: Math.max(3600, 4 * restoresSeconds),
    image,
    user,
    command: ['bash', '-c', inlined(script('backup.sh'), [sharedScript('store.sh')])],
    memoryBytes: (256 + 4 * partMebibytes(request)) * MIB,
    cpuMillis: 100,
    temporaryBytes: 16 * MIB,
    scratch: { name: 'snapshot', path: '/snapshot', durable: false, bytes: resources.memoryBytes },
    environment: {
      ...client.environment,
      SERVERS: servers.join(' '),
      BACKUP_USER,
      KEEP_DAYS: String(keepDays),
      ...(again && { INITIALIZE_AGAIN: again }),
    },
    secretVariables: [
      ...client.secretVariables,
      { name: 'REDISCLI_AUTH', secretName: passwordSecret(plan.name, BACKUP_USER), key: 'password' },
    ],
    secrets: [
      { name: 'tls', secretName: tlsSecret(request, SERVER), path: TLS_PATH, key: 'ca.crt' },
      ...client.secrets,
    ],
    files: [],
    closed: true,
    // The task that looks for backups has the same labels, and connects to the port of the Service.
    uses: ports
      .filter(({ name, number }) => number === SERVER_PORT || name === plan.endpoints[0].port)
      .map(({ name }) => name),
  };
}

/**
 * It has the name of the scheduled task, and so its ServiceAccount and its NetworkPolicy, because no other ServiceAccount is known to have access
 * to the store. `image` has openssl, which Valkey's lacks.
 */
function findBackupTask(
  request: BackupRequest,
  plan: WorkloadPlan,
  backup: BackupPlan,
  image: string,
  again?: string,
): TaskPlan {
  const client = storeClient(request, backup.store, plan.name);
  const record = initializedMap(plan.name);
  return {
    ...client,
    name: BACKUP,
    when: TaskWhen.ONCE,
    image,
    user: plan.components[0].user,
    command: ['bash', '/etc/task/files/find-backup.sh'],
    memoryBytes: 256 * MIB,
    cpuMillis: 50,
    temporaryBytes: 16 * MIB,
    environment: {
      ...client.environment,
      SERVICE: `${dnsName(plan.site, `${plan.name}.${plan.namespaceName}.svc`)}:${SERVER_PORT}`,
      RECORD: record,
      QUESTION: backupQuestion(request, backup, again),
      ...(again && { INITIALIZE_AGAIN: again }),
    },
    files: [script('find-backup.sh'), sharedScript('store.sh'), sharedScript('newest-backup.sh'), OPENSSL_API],
    // `create` can't be limited to names
    permissions: [
      { apiGroup: '', resource: 'configmaps', verbs: ['create'] },
      { apiGroup: '', resource: 'configmaps', verbs: ['patch'], resourceNames: [record] },
    ],
  };
}
