import { CONNECTOR_FILE, REST_PORT, WORKER } from './identity';
import { script } from './scripts';
import { ContentPlan, Duty, FilePlan, SecretMountPlan, TaskPlan, TaskWhen, WorkloadPlan } from '../../../core/plan';
import { dnsName } from '../../../core/platform/network';
import { MIB } from '../../../core/props/bytes';
import { FREQUENT_TASK } from '../../../workloads/cluster/frequent-task';
import { headlessName } from '../../../workloads/cluster/members/addresses';

/** The exit code of task.sh if a retry is useless. */
const REFUSED = 3;

/** The tasks only need bash, and use the image that the nodes already have. */
function task(
  plan: WorkloadPlan,
  name: string,
  environment: Record<string, string> = {},
  files: FilePlan[] = [],
): Omit<TaskPlan, 'when'> {
  const [{ image, user }] = plan.components;
  return {
    name,
    duty: Duty.CONTENTS,
    image,
    user,
    command: ['bash', `/etc/task/files/${name}.sh`],
    memoryBytes: 64 * MIB,
    cpuMillis: 50,
    temporaryBytes: 16 * MIB,
    environment: { CONNECT_HOST: dnsName(plan.site, headlessName(plan, WORKER)), ...environment },
    files: [script('rest.sh'), script(`${name}.sh`), ...files],
    closed: true,
    uses: [REST_PORT.name],
  };
}

/** The task that makes the declared connectors the only ones. `secrets`: those that the workers mount. */
export function connectorsTask(plan: WorkloadPlan, connectors: ContentPlan[], secrets: SecretMountPlan[]): TaskPlan {
  const environment = { MEMBER_DIR: '/run/task', CURRENT_FILE: '/etc/task/current/name' };
  const files = connectors.map(connectorFile);
  for (const { name, suspended } of connectors) {
    if (suspended) files.push({ name: `${name}.suspended`, content: 'true\n' });
  }
  return {
    ...task(plan, 'connectors', environment, files),
    // The workers start without these, so the task looks whether they exist.
    secrets: secrets.filter(({ optional }) => optional),
    when: TaskWhen.ONCE,
    job: 'sync',
    exclusive: true,
    fatalExitCodes: [REFUSED],
  };
}

/** The task that restarts failed connectors and tasks, which Kafka Connect never does. */
export function restartTask(plan: WorkloadPlan): TaskPlan {
  return { ...task(plan, 'restart'), ...FREQUENT_TASK, schedule: '*/2 * * * *', deadlineSeconds: 300 };
}

function connectorFile({ name, settings }: ContentPlan): FilePlan {
  const all: Record<string, string> = { ...settings, name };
  return { name: `${name}${CONNECTOR_FILE}`, content: `${JSON.stringify(all, Object.keys(all).sort(), 1)}\n` };
}
