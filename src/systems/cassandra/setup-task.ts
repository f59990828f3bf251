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
  ringRecordName,
  SETUP,
  TLS_PATH,
} from './identity';
import { script } from './scripts';
import { TaskPlan, TaskKind, WorkloadPlan } from '../../core/plan';
import { MIB } from '../../core/props/bytes';
import { jobReplacement } from '../../render/builtin/tasks/replace-jobs';

/** The keyspaces and roles in contents.json. */
export interface KeyspacesAndUsers {
  /** The statements of each keyspace's schema. */
  readonly keyspaces: Record<string, string[]>;
  /** For each user, the roles that are granted to it. */
  readonly users: Record<string, string[]>;
}

/** Writes a map with one entry in each line. */
function formatJsonEntries(map: Record<string, string | string[]>): string {
  return Object.entries(map)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, value]) => `\n  "${name}": ${JSON.stringify(value)}`)
    .join(',');
}

function contentsJson(contents: KeyspacesAndUsers, users: CassandraUser[]): string {
  const secretsByUser = (hasOwnSecret: boolean) =>
    Object.fromEntries(
      users.filter((user) => user._hasOwnSecret === hasOwnSecret).map((user) => [user.userName, user.secretName]),
    );
  const maps = Object.entries({ ...contents, generated: secretsByUser(false), ownSecrets: secretsByUser(true) });
  return `{${maps.map(([name, map]) => `"${name}": {${formatJsonEntries(map)}}`).join(',\n')}}\n`;
}

/** Lets the task fail after its work while the ring still has members that are declared as decommissioned. */
function withDecommissionCheck({ name, components: [{ draining = [] }] }: WorkloadPlan, task: TaskPlan): TaskPlan {
  if (draining.length === 0) return task;
  const record = ringRecordName(name);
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
export function setupTask(plan: WorkloadPlan, contents: KeyspacesAndUsers, users: CassandraUser[]): TaskPlan {
  const {
    components: [{ image }],
    groups: [{ copies }],
    certificates: [{ secretName }],
  } = plan;
  const replacement = jobReplacement(plan, SETUP);
  return withDecommissionCheck(plan, {
    name: SETUP,
    kind: TaskKind.JOB,
    image,
    command: ['python3', '/etc/task/files/contents.py'],
    runAsUser: CASSANDRA_USER,
    memoryBytes: 256 * MIB,
    cpuMillis: 100,
    temporaryBytes: 16 * MIB,
    environment: {
      ADMIN,
      COPIES: String(copies),
      DATACENTER,
      HOME: '/run/task',
      HOST: `${plan.name}.${plan.namespaceName}.svc`,
      ...replacement.environment,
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
        .map((user, index) => ({
          name: `password-${index}`,
          secretName: user.secretName,
          path: `/etc/users/${user.userName}`,
          // Otherwise a missing Secret would block the pod, and the Job would revoke no permissions.
          optional: true,
        })),
    ],
    permissions: replacement.permissions,
    exclusive: true,
    deniesIngress: true,
    uses: [CQL_PORT.name],
  });
}
