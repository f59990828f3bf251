import { backupSearchKey, copiesPerRestore, isRecorded } from './backups';
import { script } from './files';
import {
  BACKUP_USER,
  FILE_BACKUP_USER,
  initializedConfigMap,
  passwordSecret,
  SERVER,
  SERVER_PORT,
  TLS_PATH,
  VALKEY_USER,
} from './identity';
import { Images } from './images';
import { UserRules } from './users-task';
import { ValkeyOptions } from './valkey-options';
import { TaskPlan, WorkloadPlan } from '../../core/plan';
import { dnsName } from '../../core/platform/network';
import { majorOf } from '../../core/props/version';
import { plainScriptText } from '../../render/builtin/script-text';
import { newestBackupTask, scheduledBackupTask } from '../../workloads/cluster/backup-tasks';
import { tlsSecretName } from '../../workloads/cluster/clients/credentials';
import { drillTask } from '../../workloads/cluster/drill';
import { headlessDnsName } from '../../workloads/cluster/members/addresses';
import { BackupRequest } from '../../workloads/cluster/rclone';
import { recordTask } from '../../workloads/cluster/record-task';
import { sharedScriptFile } from '../../workloads/cluster/scripts';

/** The user of the backups can copy all data, but change no key. It stores the identifier of the data as a function. */
const BACKUP_LOGIN: UserRules = {
  userName: BACKUP_USER,
  rules: ['-@all', '+info', '+sync', '+replconf', '+function|list', '+function|load'],
  _hasPasswordSecret: false,
};

/**
 * The user that copies snapshots of Valkey 9 and later. `valkey-cli --rdb` names no version, so Valkey 9.1 streams the
 * format of version 8 to it, and fails at a hash whose fields expire. Without REPLCONF the client can't ask for a
 * stream, and gets a file in the server's own format.
 */
const FILE_BACKUP_LOGIN: UserRules = {
  userName: FILE_BACKUP_USER,
  rules: ['-@all', '+sync'],
  _hasPasswordSecret: false,
};

function needsFileBackups({ version }: ValkeyOptions): boolean {
  return majorOf(version.version) >= 9;
}

/** Returns the users of the backups. */
export function backupLogins(options: ValkeyOptions): UserRules[] {
  return needsFileBackups(options) ? [BACKUP_LOGIN, FILE_BACKUP_LOGIN] : [BACKUP_LOGIN];
}

/**
 * Returns the tasks that make the backups of a plan, look up the newest one, and run the restore drill. Without
 * backups, a task only records that the cluster has data.
 */
export function backupTasks(
  request: BackupRequest,
  plan: WorkloadPlan,
  images: Images,
  options: ValkeyOptions,
): TaskPlan[] {
  const { initializeAgain, config = {} } = options;
  const { backup } = plan;
  if (!backup) return isRecorded(request, backup) ? [initializedTask(plan, images.script, initializeAgain)] : [];
  const drill =
    backup.drill &&
    drillTask(request, plan, {
      folder: plan.name,
      scripts: [script('drill-snapshot.sh'), script('snapshots.sh')],
      arguments: Object.keys(config)
        .sort()
        .map((name) => `${name} ${config[name]}`),
      restorePasses: copiesPerRestore(request),
    });
  return [
    backupTask(request, plan, options),
    backupSearchTask(request, plan, images.proxy, initializeAgain),
    ...(drill ? [drill] : []),
  ];
}

function initializedTask({ name }: WorkloadPlan, image: string, initializeAgain?: string): TaskPlan {
  const configMapName = initializedConfigMap(name);
  const task = recordTask({ image, runAsUser: VALKEY_USER, serviceName: name, configMapName, initializeAgain });
  // The script is a separate file, because the other Jobs share openssl-api.sh, and their image has openssl.
  return {
    ...task,
    environment: { ...task.environment, USES_SSL_CLIENT: 'true' },
    files: [...task.files, { name: 'ssl-client.sh', content: plainScriptText('ssl-client.sh') }],
  };
}

function backupTask(request: BackupRequest, plan: WorkloadPlan, options: ValkeyOptions): TaskPlan {
  const [{ replicas, resources, ports }] = plan.components;
  const headless = dnsName(plan.site, headlessDnsName(request, SERVER));
  const servers = Array.from({ length: replicas }, (_, ordinal) => `${plan.name}-${SERVER}-${ordinal}.${headless}`);
  const password = (name: string, user: string) => ({
    name,
    secretName: passwordSecret(plan.name, user),
    key: 'password',
  });
  const environment: Record<string, string> = { SERVERS: servers.join(' '), BACKUP_USER };
  const secretVariables = [password('REDISCLI_AUTH', BACKUP_USER)];
  if (needsFileBackups(options)) {
    environment.FILE_BACKUP_USER = FILE_BACKUP_USER;
    secretVariables.push(password('FILE_BACKUP_PASSWORD', FILE_BACKUP_USER));
  }
  return scheduledBackupTask(request, plan, {
    script: script('backup.sh'),
    memoryMebibytes: 256,
    minDeadlineSeconds: 3600,
    initializeAgain: options.initializeAgain,
    scratch: { name: 'snapshot', path: '/snapshot', persistent: false, bytes: resources.memoryBytes },
    environment,
    secretVariables,
    secrets: [{ name: 'tls', secretName: tlsSecretName(request, SERVER), path: TLS_PATH, key: 'ca.crt' }],
    // The task that looks for backups has the same labels, and connects to the port of the Service.
    uses: ports
      .filter(({ name, containerPort }) => containerPort === SERVER_PORT || name === plan.endpoints[0].port)
      .map(({ name }) => name),
  });
}

/**
 * Returns the task that looks up the newest backup, for servers with empty volumes. `image` has openssl, which Valkey's
 * lacks.
 */
function backupSearchTask(
  request: BackupRequest,
  plan: WorkloadPlan,
  image: string,
  initializeAgain?: string,
): TaskPlan {
  const configMapName = initializedConfigMap(plan.name);
  const task = newestBackupTask(request, plan, {
    script: script('find-backup.sh'),
    image,
    configMapName,
    initializeAgain,
    environment: {
      SERVICE: `${dnsName(plan.site, `${plan.name}.${plan.namespaceName}.svc`)}:${SERVER_PORT}`,
      INITIALIZED_MAP: configMapName,
      QUESTION: backupSearchKey(request, plan.backup!, initializeAgain),
    },
  });
  return { ...task, files: [...task.files, sharedScriptFile('initialized.sh')] };
}
