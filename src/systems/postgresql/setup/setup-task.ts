import { SetupDeclarations, setupFiles } from './setup-sql';
import { FilePlan, ApiPermission, TaskPlan, TaskKind, WorkloadPlan } from '../../../core/plan';
import { MIB } from '../../../core/props/bytes';
import { majorOf } from '../../../core/props/version';
import { contentHash } from '../../../render/builtin/content-hash';
import { OPENSSL_API_SCRIPT, jobReplacement } from '../../../render/builtin/tasks/replace-jobs';
import { withSecretOwner } from '../../../render/builtin/tasks/secret-owner';
import { isLongList } from '../../../render/builtin/tasks/task-lists';
import { adminLogin, setupLogin, triggerSecrets } from '../clients/admin-login';
import {
  initializedSecret,
  METRICS,
  METRICS_ROLE,
  metricsSecret,
  newestBackupConfigMap,
  PORT,
  SETUP,
} from '../identity';
import { PostgresDatabase } from '../postgres-database';
import { PostgresUser } from '../postgres-user';
import { script } from '../scripts';

/** The declarations that the setup task applies. */
interface SetupOptions extends SetupDeclarations {
  readonly initializeAgain?: string;
}

/**
 * The task that creates passwords and sets the permissions in each database. Without an operator it also creates roles,
 * databases and extensions, and records that the volume has data.
 */
export function setupTask(plan: WorkloadPlan, setup: SetupOptions): TaskPlan {
  return plan.pair?.isPrimary === false ? replicaSiteTask(plan, setup) : primarySiteTask(plan, setup);
}

/**
 * Returns the setup task of a replica site. A replica site only needs the Secrets, and the operator creates the
 * password of this task when it promotes the site. The task keeps the files with SQL, from which `check` reads the
 * databases.
 */
function replicaSiteTask(plan: WorkloadPlan, setup: SetupOptions): TaskPlan {
  const task = primarySiteTask(plan, setup);
  return {
    ...task,
    environment: { ...task.environment, OTHER_SITE: plan.pair!.otherName },
    secretVariables: [],
    files: task.files.map((file) =>
      file.name === 'open-cluster.sh' ? { ...file, content: script('replica-site.sh').content } : file,
    ),
  };
}

/** A user whose password the task creates or sets. */
type PasswordUser = Pick<PostgresUser, 'roleName' | 'secretName' | '_hasOwnSecret'> &
  Partial<Pick<PostgresUser, '_options'>>;

/** The parts of the task that depend on the kind of its server. */
export type SetupServer = Required<
  Pick<TaskPlan, 'image' | 'runAsUser' | 'environment' | 'secrets' | 'secretVariables'>
> & {
  /** Whether the task sets the passwords in the server. Otherwise an operator does. */
  readonly setsPasswords: boolean;
  /** The script that setup.sh includes as open-cluster.sh. */
  readonly openClusterScript?: string;
  /** The SQL files, and any other files that psql needs for this server. */
  readonly sql: FilePlan[];
  readonly permissions?: ApiPermission[];
  readonly createdSecrets?: string[];
};

function primarySiteTask(plan: WorkloadPlan, setup: SetupOptions): TaskPlan {
  const { hasOperator, databases, initializeAgain } = setup;
  const hasExporter = plan.components.some(({ name }) => name === METRICS);
  const users = [
    ...setup.users,
    ...(hasExporter ? [{ roleName: METRICS_ROLE, secretName: metricsSecret(plan.name), _hasOwnSecret: false }] : []),
  ];
  const [{ image, runAsUser }] = plan.components;
  const sql = setupFiles({ ...setup, hasExporter }, majorOf(plan.version));
  const server = {
    image,
    runAsUser,
    sql,
    ...(hasOperator ? operatorSetupServer(plan, setup) : builtinSetupServer(plan, initializeAgain)),
  };
  return { ...setupScriptTask(plan, server, databases, users), uses: [PORT.name] };
}

function operatorSetupServer(
  plan: WorkloadPlan,
  { captures = [] }: SetupOptions,
): Omit<SetupServer, 'image' | 'runAsUser' | 'sql'> {
  const login = setupLogin(plan);
  return {
    ...login,
    environment: { ...login.environment, CLUSTER: plan.name, ...restoreVariable(plan) },
    secrets: [...login.secrets, ...triggerSecrets(plan, captures)],
    setsPasswords: false,
    openClusterScript: 'open-cluster.sh',
  };
}

/**
 * Returns a variable that changes with `restore`, because a cluster that is created again from a backup needs new Jobs.
 */
export function restoreVariable({ restore, backup }: WorkloadPlan): Record<string, string> {
  return restore ? { RESTORE: contentHash([restore, backup?.store], 10) } : {};
}

function builtinSetupServer(
  plan: WorkloadPlan,
  initializeAgain?: string,
): Omit<SetupServer, 'image' | 'runAsUser' | 'sql'> {
  const login = adminLogin(plan);
  const initialized = initializedSecret(plan.name, initializeAgain);
  const newestBackup = newestBackupConfigMap(plan.name);
  return {
    ...login,
    environment: { ...login.environment, INITIALIZED: initialized, NEWEST_BACKUP: newestBackup },
    setsPasswords: true,
    permissions: [{ apiGroup: '', resource: 'configmaps', verbs: ['delete'], resourceNames: [newestBackup] }],
    createdSecrets: [initialized],
  };
}

/** Returns the task that runs setup.sh on a declared or existing server. */
export function setupScriptTask(
  plan: WorkloadPlan,
  server: SetupServer,
  databases: readonly PostgresDatabase[],
  users: readonly PasswordUser[],
): TaskPlan {
  const { image, runAsUser, setsPasswords, openClusterScript, permissions = [], createdSecrets = [] } = server;
  const replacement = jobReplacement(plan, SETUP);
  const passwords = users.map(({ roleName, secretName }, index) => ({
    name: `password-${index}`,
    secretName,
    path: `/etc/postgresql/users/${roleName}`,
    // Otherwise a missing Secret would block the pod, and the Job would revoke no privileges.
    optional: true,
  }));
  const generatedUsers = users.filter(({ _hasOwnSecret }) => !_hasOwnSecret);
  const generated = formatSecretList(generatedUsers);
  const ownSecrets = setsPasswords ? formatSecretList(users.filter(({ _hasOwnSecret }) => _hasOwnSecret)) : '';
  const successors = users.filter(({ _options }) => setsPasswords && _options?.successorOf !== undefined);
  const generatedSecrets = generatedUsers.map(({ secretName }) => secretName);
  const task: TaskPlan = {
    name: SETUP,
    kind: TaskKind.JOB,
    image,
    runAsUser,
    command: ['bash', '/etc/task/files/setup.sh'],
    memoryBytes: 64 * MIB,
    cpuMillis: 50,
    temporaryBytes: 16 * MIB,
    environment: {
      ...server.environment,
      ...replacement.environment,
      ...(databases.length > 0 && { DATABASES: databases.map(({ databaseName }) => databaseName).join(' ') }),
      ...(generated !== '' && { GENERATED: generated }),
      ...(ownSecrets !== '' && { OWN_SECRETS: ownSecrets }),
      ...(successors.length > 0 && { SUCCESSORS: successors.map(({ roleName }) => roleName).join(' ') }),
    },
    listVariables: ['GENERATED', 'OWN_SECRETS'],
    secrets: [...server.secrets, ...(setsPasswords ? passwords : [])],
    secretVariables: server.secretVariables,
    files: [
      script('setup.sh'),
      ...(openClusterScript === undefined ? [] : [{ ...script(openClusterScript), name: 'open-cluster.sh' }]),
      OPENSSL_API_SCRIPT,
      ...server.sql,
    ],
    permissions: [
      // `create` can't be limited to names, but it does not allow reading or changing Secrets
      { apiGroup: '', resource: 'secrets', verbs: ['create'] },
      ...permissions,
      ...replacement.permissions,
    ],
    createdSecrets: [...generatedSecrets, ...createdSecrets],
    exclusive: true,
    deniesIngress: true,
  };
  return withSecretOwner(task, plan, generatedSecrets);
}

/**
 * Returns the entries `<role>=<Secret>` of the users. A long list has an entry on each line, so that it can be split
 * into ConfigMaps.
 */
function formatSecretList(users: readonly PasswordUser[]): string {
  const entries = users.map(({ roleName, secretName }) => `${roleName}=${secretName}`);
  const singleLine = entries.join(' ');
  return isLongList(singleLine) ? `${entries.join('\n')}\n` : singleLine;
}
