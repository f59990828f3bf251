import { CONNECTOR_FILE_SUFFIX, internalTopicName, REST_PORT, WORKER } from './identity';
import { script } from './scripts';
import { WorkersRequest } from './workers-request';
import {
  ContentPlan,
  DestinationPlan,
  Duty,
  FilePlan,
  SecretMountPlan,
  TaskPlan,
  TaskKind,
  WorkloadPlan,
} from '../../../core/plan';
import { dnsName } from '../../../core/platform/network';
import { MIB } from '../../../core/props/bytes';
import { propertiesFile } from '../../../core/props/properties-file';
import { FREQUENT_TASK } from '../../../workloads/cluster/frequent-task';
import { headlessDnsName } from '../../../workloads/cluster/members/addresses';
import { KAFKA_TOOLS } from '../setup/tasks';

/** The exit code of task.sh if a retry is useless. */
const REFUSED_EXIT_CODE = 3;

/**
 * Returns a task that runs the script `<name>.sh` against the workers' REST API. It only needs bash, so it uses the
 * workers' image, which the nodes already have.
 */
function restApiTask(
  plan: WorkloadPlan,
  name: string,
  environment: Record<string, string> = {},
  files: FilePlan[] = [],
): Omit<TaskPlan, 'kind'> {
  const [{ image, runAsUser }] = plan.components;
  return {
    name,
    duty: Duty.CONTENTS,
    image,
    runAsUser,
    command: ['bash', `/etc/task/files/${name}.sh`],
    memoryBytes: 64 * MIB,
    cpuMillis: 50,
    temporaryBytes: 16 * MIB,
    environment: { CONNECT_HOST: dnsName(plan.site, headlessDnsName(plan, WORKER)), ...environment },
    files: [script('rest.sh'), script(`${name}.sh`), ...files],
    deniesIngress: true,
    uses: [REST_PORT.name],
  };
}

/**
 * The task that creates and updates the declared connectors, and deletes all others. `secrets`: those that the workers
 * mount.
 */
export function connectorsTask(plan: WorkloadPlan, connectors: ContentPlan[], secrets: SecretMountPlan[]): TaskPlan {
  const environment = { MEMBER_DIR: '/run/task', CURRENT_FILE: '/etc/task/current/name' };
  const files = connectors.map(connectorFile);
  for (const { name, suspended } of connectors) {
    if (suspended) files.push({ name: `${name}.suspended`, content: 'true\n' });
  }
  return {
    ...restApiTask(plan, 'connectors', environment, files),
    // The workers start without the optional Secrets, so the task mounts them to check that they exist.
    secrets: secrets.filter(({ optional }) => optional),
    kind: TaskKind.JOB,
    job: 'sync',
    exclusive: true,
    fatalExitCodes: [REFUSED_EXIT_CODE],
  };
}

/** A capture or a mirror with topics that other programs could write too. */
export interface GuardedWriter {
  readonly connectorName: string;
  /** `capture <name>` or `mirror <name>`. */
  readonly riskName: string;
  /** Each topic, with a text in the keys of the offsets that the workers store when they write it. */
  readonly offsetKeys: [topicName: string, keyPart: string][];
}

/** Lets the task of the connectors check, with the workers' login, who has written a connector's topics. */
export function withWriterCheck(
  task: TaskPlan,
  { group, kafka }: WorkersRequest,
  destinations: DestinationPlan[],
  writers: GuardedWriter[],
): TaskPlan {
  if (writers.length === 0) return task;
  const { clientSettings } = kafka.server!;
  return {
    ...task,
    ...KAFKA_TOOLS,
    environment: {
      ...task.environment,
      BOOTSTRAP: clientSettings['bootstrap.servers'],
      OFFSET_TOPIC: internalTopicName(group, 'offset'),
    },
    files: [
      ...task.files,
      ...KAFKA_TOOLS.files,
      script('writer.sh'),
      { name: 'client.properties', content: propertiesFile(clientSettings) },
      ...writers.map(({ connectorName, riskName, offsetKeys }) => ({
        name: `${connectorName}.topics`,
        content: `${[riskName, ...offsetKeys.map((pair) => pair.join(' '))].join('\n')}\n`,
      })),
    ],
    secrets: [...kafka.secrets, ...task.secrets!],
    destinations,
  };
}

/** The task that restarts failed connectors and tasks, which Kafka Connect never does. */
export function restartTask(plan: WorkloadPlan): TaskPlan {
  return { ...restApiTask(plan, 'restart'), ...FREQUENT_TASK, schedule: '*/2 * * * *', activeDeadlineSeconds: 300 };
}

function connectorFile({ name, settings }: ContentPlan): FilePlan {
  const config: Record<string, string> = { ...settings, name };
  return {
    name: `${name}${CONNECTOR_FILE_SUFFIX}`,
    content: `${JSON.stringify(config, Object.keys(config).sort(), 1)}\n`,
  };
}
