import { adminLogin, setupLogin } from './admin-login';
import { initializedSecret, METRICS, METRICS_ROLE, metricsSecret, newestBackupMap, PORT, SETUP } from './identity';
import { script } from './scripts';
import { Declared, setupFiles } from './setup-sql';
import { TaskPlan, TaskWhen, WorkloadPlan } from '../../core/plan';
import { MIB } from '../../core/props/bytes';
import { majorOf } from '../../core/props/version';
import { contentHash } from '../../render/builtin/content-hash';
import { OPENSSL_API, replacingJobs } from '../../render/builtin/replace-jobs';

/** The declarations that the setup task applies. */
interface Setup extends Declared {
  readonly initializeAgain?: string;
}

/**
 * The task that creates passwords and sets the permissions in each database. Without an operator it also creates roles, databases and extensions,
 * and records that the volume has data.
 */
export function setupTask(plan: WorkloadPlan, setup: Setup): TaskPlan {
  return plan.pair?.isPrimary === false ? replicaTask(plan, setup) : primaryTask(plan, setup);
}

/**
 * A replica site only needs the Secrets, and the operator creates the password of this task when it promotes the site. The task keeps the files
 * with SQL, from which `check` reads the databases.
 */
function replicaTask(plan: WorkloadPlan, setup: Setup): TaskPlan {
  const task = primaryTask(plan, setup);
  return {
    ...task,
    environment: { ...task.environment, OTHER_SITE: plan.pair!.otherName },
    secretVariables: [],
    files: task.files.map((file) =>
      file.name === 'open-cluster.sh' ? { ...file, content: script('replica-site.sh').content } : file,
    ),
  };
}

function primaryTask(plan: WorkloadPlan, setup: Setup): TaskPlan {
  const { operated, databases, initializeAgain } = setup;
  const hasExporter = plan.components.some(({ name }) => name === METRICS);
  const users = [
    ...setup.users,
    ...(hasExporter ? [{ roleName: METRICS_ROLE, secretName: metricsSecret(plan.name), _hasOwnSecret: false }] : []),
  ];
  const [{ image, user }] = plan.components;
  const login = operated ? setupLogin(plan) : adminLogin(plan);
  const replacing = replacingJobs(plan, SETUP);
  const passwords = operated
    ? []
    : users.map(({ roleName, secretName }, at) => ({
        name: `password-${at}`,
        secretName,
        path: `/etc/postgresql/users/${roleName}`,
        // A pod that waits for a Secret revokes nothing.
        optional: true,
      }));
  const listSecrets = (own: boolean) =>
    users
      .filter(({ _hasOwnSecret }) => _hasOwnSecret === own)
      .map(({ roleName, secretName }) => `${roleName}=${secretName}`);
  const generated = listSecrets(false);
  const ownSecrets = operated ? [] : listSecrets(true);
  const createdSecrets = users.filter(({ _hasOwnSecret }) => !_hasOwnSecret).map(({ secretName }) => secretName);
  if (!operated) createdSecrets.push(initializedSecret(plan.name, initializeAgain));
  return {
    name: SETUP,
    when: TaskWhen.ONCE,
    image,
    user,
    command: ['bash', '/etc/task/files/setup.sh'],
    memoryBytes: 64 * MIB,
    cpuMillis: 50,
    temporaryBytes: 16 * MIB,
    environment: {
      ...login.environment,
      ...replacing.environment,
      ...(databases.length > 0 && { DATABASES: databases.map(({ databaseName }) => databaseName).join(' ') }),
      ...(generated.length > 0 && { GENERATED: generated.join(' ') }),
      ...(ownSecrets.length > 0 && { OWN_SECRETS: ownSecrets.join(' ') }),
      ...(operated
        ? { CLUSTER: plan.name, ...(plan.restore && { RESTORE: contentHash([plan.restore, plan.backup?.store], 10) }) }
        : { INITIALIZED: initializedSecret(plan.name, initializeAgain), NEWEST_BACKUP: newestBackupMap(plan.name) }),
    },
    secrets: [...login.secrets, ...passwords],
    secretVariables: login.secretVariables,
    files: [
      script('setup.sh'),
      ...(operated ? [script('open-cluster.sh')] : []),
      OPENSSL_API,
      ...setupFiles({ ...setup, hasExporter }, majorOf(plan.version)),
    ],
    permissions: [
      // `create` can't be limited to names, but it does not allow reading or changing Secrets
      { apiGroup: '', resource: 'secrets', verbs: ['create'] },
      ...(operated
        ? []
        : [{ apiGroup: '', resource: 'configmaps', verbs: ['delete'], resourceNames: [newestBackupMap(plan.name)] }]),
      ...replacing.permissions,
    ],
    createdSecrets,
    exclusive: true,
    closed: true,
    uses: [PORT.name],
  };
}
