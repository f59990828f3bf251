import { adminLogin, setupLogin } from './admin-login';
import { initializedSecret, METRICS, METRICS_ROLE, metricsSecret, newestBackupMap, PORT, SETUP } from './identity';
import { script } from './scripts';
import { Declared, setupFiles } from './setup-sql';
import { TaskPlan, TaskWhen, WorkloadPlan } from '../../core/plan';
import { MIB } from '../../core/props/bytes';
import { majorOf } from '../../core/props/version';
import { contentHash } from '../../render/builtin/content-hash';
import { OPENSSL_API, replacingJobs } from '../../render/builtin/replace-jobs';
import { isLongList } from '../../render/builtin/task-lists';

const WITH_LISTS = 'setup-with-lists.sh';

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
    formatList(
      users
        .filter(({ _hasOwnSecret }) => _hasOwnSecret === own)
        .map(({ roleName, secretName }) => `${roleName}=${secretName}`),
    );
  const generated = listSecrets(false);
  const ownSecrets = operated ? '' : listSecrets(true);
  const hasLongList = [generated, ownSecrets].some(isLongList);
  const createdSecrets = users.filter(({ _hasOwnSecret }) => !_hasOwnSecret).map(({ secretName }) => secretName);
  if (!operated) createdSecrets.push(initializedSecret(plan.name, initializeAgain));
  return {
    name: SETUP,
    when: TaskWhen.ONCE,
    image,
    user,
    command: ['bash', `/etc/task/files/${hasLongList ? WITH_LISTS : 'setup.sh'}`],
    memoryBytes: 64 * MIB,
    cpuMillis: 50,
    temporaryBytes: 16 * MIB,
    environment: {
      ...login.environment,
      ...replacing.environment,
      ...(databases.length > 0 && { DATABASES: databases.map(({ databaseName }) => databaseName).join(' ') }),
      ...(generated !== '' && { GENERATED: generated }),
      ...(ownSecrets !== '' && { OWN_SECRETS: ownSecrets }),
      ...(operated
        ? { CLUSTER: plan.name, ...(plan.restore && { RESTORE: contentHash([plan.restore, plan.backup?.store], 10) }) }
        : { INITIALIZED: initializedSecret(plan.name, initializeAgain), NEWEST_BACKUP: newestBackupMap(plan.name) }),
    },
    listVariables: ['GENERATED', 'OWN_SECRETS'],
    secrets: [...login.secrets, ...passwords],
    secretVariables: login.secretVariables,
    files: [
      script('setup.sh'),
      ...(hasLongList ? [script(WITH_LISTS)] : []),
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

/** A long list has an entry on each line, so that it can be split into ConfigMaps. */
function formatList(entries: string[]): string {
  const words = entries.join(' ');
  return isLongList(words) ? `${entries.join('\n')}\n` : words;
}
