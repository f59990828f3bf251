import { CassandraUser } from './cassandra-user';
import {
  ADMIN,
  ADMIN_PATH,
  adminSecret,
  CASSANDRA_USER,
  CONTENTS_FILE,
  CQL_PORT,
  DATACENTER,
  NODE,
  ringRecord,
  SETUP,
  TLS_PATH,
} from './identity';
import { script } from './scripts';
import { TaskPlan, TaskWhen, WorkloadPlan } from '../../core/plan';
import { MIB } from '../../core/props/bytes';
import { replacingJobs } from '../../render/builtin/replace-jobs';

/** The keyspaces and roles in contents.json. */
export interface Contents {
  /** The statements of each keyspace's schema. */
  readonly keyspaces: Record<string, string[]>;
  /** For each user, the roles that are granted to it. */
  readonly users: Record<string, string[]>;
}

/** Writes a map with one entry in each line. */
function lines(map: Record<string, string | string[]>): string {
  return Object.entries(map)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, value]) => `\n  "${name}": ${JSON.stringify(value)}`)
    .join(',');
}

function contentsJson(contents: Contents, users: CassandraUser[]): string {
  const secrets = (own: boolean) =>
    Object.fromEntries(
      users.filter((user) => user._hasOwnSecret === own).map((user) => [user.userName, user.secretName]),
    );
  const maps = Object.entries({ ...contents, generated: secrets(false), ownSecrets: secrets(true) });
  return `{${maps.map(([name, map]) => `"${name}": {${lines(map)}}`).join(',\n')}}\n`;
}

/** Lets the task fail after its work while the ring still has members that are declared as decommissioned. */
function checkingDecommissioned({ name, components: [{ draining = [] }] }: WorkloadPlan, task: TaskPlan): TaskPlan {
  if (draining.length === 0) return task;
  const record = ringRecord(name);
  return {
    ...task,
    command: ['sh', '-c', `${task.command.join(' ')} && exec python3 /etc/task/files/decommissioned.py`],
    environment: {
      ...task.environment,
      DECOMMISSIONED: draining.map((ordinal) => `${name}-${NODE}-${ordinal}`).join(' '),
      RING: record,
    },
    files: [...task.files, script('decommissioned.py')],
    permissions: [
      ...(task.permissions ?? []),
      { apiGroup: '', resource: 'configmaps', verbs: ['get'], resourceNames: [record] },
    ],
  };
}

/** The task that creates keyspaces, roles and their permissions. */
export function setupTask(plan: WorkloadPlan, contents: Contents, users: CassandraUser[]): TaskPlan {
  const {
    components: [{ image }],
    groups: [{ copies }],
    certificates: [{ secretName }],
  } = plan;
  const replacing = replacingJobs(plan, SETUP);
  return checkingDecommissioned(plan, {
    name: SETUP,
    when: TaskWhen.ONCE,
    image,
    command: ['python3', '/etc/task/files/contents.py'],
    user: CASSANDRA_USER,
    memoryBytes: 256 * MIB,
    cpuMillis: 100,
    temporaryBytes: 16 * MIB,
    environment: {
      ADMIN,
      COPIES: String(copies),
      DATACENTER,
      HOME: '/run/task',
      HOST: `${plan.name}.${plan.namespaceName}.svc`,
      ...replacing.environment,
    },
    files: [
      script('common.py'),
      script('contents.py'),
      { name: CONTENTS_FILE, content: contentsJson(contents, users) },
    ],
    secrets: [
      { name: 'tls', secretName, path: TLS_PATH, key: 'ca.crt' },
      { name: 'admin', secretName: adminSecret(plan.name), path: ADMIN_PATH },
      ...[...users]
        .sort((a, b) => (a.userName < b.userName ? -1 : 1))
        .map((user, at) => ({
          name: `password-${at}`,
          secretName: user.secretName,
          path: `/etc/users/${user.userName}`,
          // A pod that waits for a Secret revokes nothing.
          optional: true,
        })),
    ],
    permissions: replacing.permissions,
    exclusive: true,
    closed: true,
    uses: [CQL_PORT.name],
  });
}
