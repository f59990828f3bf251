import { jobReplacement } from './replace-jobs';
import { Duty, FilePlan, TaskPlan, TaskKind, WorkloadPlan } from '../../../core/plan';
import { plainScriptText } from '../script-text';

/** Several tasks of the same Job. The renderer treats them as a single task. */
export interface SharedTask extends TaskPlan {
  /** The tasks of which only the newest version may run. */
  readonly exclusiveTasks: string[];
}

/** The scripts that run the tasks. */
const RUNNER_SCRIPTS: FilePlan[] = ['task.sh', 'tasks.sh'].map((name) => ({ name, content: plainScriptText(name) }));

/** Combines the tasks of a Job into one task with the Job's name. */
export function combineTasks(plan: WorkloadPlan, job: string, tasks: TaskPlan[]): SharedTask {
  const inOrder = [...tasks].sort((a, b) => runOrder(a) - runOrder(b));
  const exclusiveTasks = tasks.filter(({ exclusive }) => exclusive).map(({ name }) => name);
  const [{ image, runAsUser, pod }] = tasks;
  const replacement = exclusiveTasks.length > 0 ? jobReplacement(plan, job, exclusiveTasks[0]) : undefined;
  return {
    name: job,
    kind: TaskKind.JOB,
    image,
    runAsUser,
    pod,
    command: ['bash', '/etc/task/files/tasks.sh', ...inOrder.map(({ name }) => name)],
    memoryBytes: Math.max(...tasks.map(({ memoryBytes }) => memoryBytes)),
    cpuMillis: Math.max(...tasks.map(({ cpuMillis }) => cpuMillis ?? 0)) || undefined,
    temporaryBytes: Math.max(...tasks.map(({ temporaryBytes = 0 }) => temporaryBytes)) || undefined,
    environment: Object.assign({}, ...tasks.map(({ environment }) => environment), replacement?.environment),
    listVariables: uniqueBy(
      tasks.flatMap(({ listVariables = [] }) => listVariables),
      String,
    ),
    files: distinctFiles([...RUNNER_SCRIPTS, ...(replacement?.files ?? []), ...tasks.flatMap(({ files }) => files)]),
    secrets: uniqueBy(
      tasks.flatMap(({ secrets = [] }) => secrets),
      ({ name }) => name,
    ),
    configMaps: uniqueBy(
      tasks.flatMap(({ configMaps = [] }) => configMaps),
      ({ name }) => name,
    ),
    borrowed: uniqueBy(
      tasks.flatMap(({ borrowed = [] }) => borrowed),
      ({ name }) => name,
    ),
    permissions: [...tasks.flatMap(({ permissions = [] }) => permissions), ...(replacement?.permissions ?? [])],
    fatalExitCodes: uniqueBy(
      tasks.flatMap(({ fatalExitCodes = [] }) => fatalExitCodes),
      String,
    ),
    uses: uniqueBy(
      tasks.flatMap(({ uses = [] }) => uses),
      String,
    ),
    stores: tasks.flatMap(({ stores = [] }) => stores),
    destinations: tasks.flatMap(({ destinations = [] }) => destinations),
    createdConfigMaps: tasks.flatMap(({ createdConfigMaps = [] }) => createdConfigMaps),
    exclusive: exclusiveTasks.length > 0,
    deniesIngress: tasks.some(({ deniesIngress }) => deniesIngress),
    exclusiveTasks,
  };
}

/**
 * Returns the position of a task in its Job. Users come first, because revocations are the most urgent. Clients wait
 * for users and for resources such as topics, so tasks that take long run last.
 */
function runOrder({ duty, takesLong }: TaskPlan): number {
  if (takesLong) return 3;
  if (duty === Duty.PRINCIPALS) return 0;
  return duty === Duty.CONTENTS ? 1 : 2;
}

/**
 * Removes files that are equal in name and content. Different files with the same name stay, so that the renderer
 * reports them.
 */
function distinctFiles(files: FilePlan[]): FilePlan[] {
  return files.filter(
    (file, i) => files.findIndex(({ name, content }) => name === file.name && content === file.content) === i,
  );
}

function uniqueBy<T>(values: T[], key: (value: T) => string): T[] {
  return [...new Map(values.map((value) => [key(value), value])).values()];
}
