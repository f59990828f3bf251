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

/** The content of contents.json. */
export interface Contents {
  /** The statements of each keyspace's schema. */
  readonly keyspaces: Record<string, string[]>;
  /** For each user, the roles that are granted to it. */
  readonly users: Record<string, string[]>;
}

/** Writes a map with one entry in each line. */
function lines(map: Record<string, string[]>): string {
  return Object.entries(map)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, list]) => `\n  "${name}": ${JSON.stringify(list)}`)
    .join(',');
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

/**
 * The task that creates keyspaces, roles and their permissions.
 * @param passwords the Secret of each user
 */
export function setupTask(plan: WorkloadPlan, contents: Contents, passwords: Record<string, string>): TaskPlan {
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
      {
        name: CONTENTS_FILE,
        content: `{"keyspaces": {${lines(contents.keyspaces)}},\n"users": {${lines(contents.users)}}}\n`,
      },
    ],
    secrets: [
      { name: 'tls', secretName, path: TLS_PATH, key: 'ca.crt' },
      { name: 'admin', secretName: adminSecret(plan.name), path: ADMIN_PATH },
      ...Object.keys(passwords)
        .sort()
        .map((user, at) => ({ name: `password-${at}`, secretName: passwords[user], path: `/etc/users/${user}` })),
    ],
    permissions: replacing.permissions,
    exclusive: true,
    closed: true,
    uses: [CQL_PORT.name],
  });
}
