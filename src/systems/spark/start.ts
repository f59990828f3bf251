import { join } from 'path';
import { EXECUTOR } from './identity';
import { keepsExecutors } from './settings';
import { sortedKeys } from '../../core/manifests/value';
import { ComponentPlan, PodFact, ProgramPlan } from '../../core/plan';
import { documentedFolder, scriptFolder, withoutComments } from '../../core/script/script-folder';
import { COMPONENT_LABEL, INSTANCE_LABEL, NAME_LABEL } from '../../render/builtin/names';

/*
 * The command of a driver without an operator. All settings are arguments, so the image's own spark-defaults.conf still applies.
 */

const SCRIPTS = join(__dirname, 'scripts');
const script = scriptFolder(SCRIPTS);

/** The variable with the manifest of the executors. */
export const EXECUTOR_POD = 'EXECUTOR_POD';
/** The variable that selects the executors of earlier drivers. It is absent if the user keeps them. */
export const EARLIER_EXECUTORS = 'EARLIER_EXECUTORS';
/** The variables that only the scripts read. */
export const SCRIPT_VARIABLES = [EARLIER_EXECUTORS, EXECUTOR_POD, 'POD_NAME', 'SPARK_DRIVER_BIND_ADDRESS'];

/** A driver to start. */
interface Start {
  readonly name: string;
  readonly namespaceName: string;
  readonly image: string;
  readonly program: ProgramPlan;
  readonly settings: Record<string, string>;
  /** Runs of a schedule can be active at the same time, so their drivers delete only executors that have ended. */
  readonly scheduled: boolean;
}

/** Returns the command of the driver, and the variables of its scripts. */
export function startOf(start: Start): Required<Pick<ComponentPlan, 'command' | 'environment' | 'podVariables'>> {
  const {
    name,
    namespaceName,
    image,
    program: { archive, entry, arguments: words },
    scheduled,
  } = start;
  const deletes = !keepsExecutors(start.settings);
  const scripts = [
    ...(deletes ? ['delete-executors.sh'] : []),
    ...(scheduled ? ['scheduled-time.sh'] : []),
    'start-driver.sh',
  ];
  const settings: Record<string, string> = {
    'spark.app.name': name,
    ...start.settings,
    'spark.kubernetes.container.image': image,
    'spark.kubernetes.namespace': namespaceName,
  };
  return {
    command: [
      ...bash(scripts),
      '--master=k8s://https://kubernetes.default.svc',
      ...sortedKeys(settings).map((key) => `--conf=${key}=${settings[key]}`),
      ...(entry === undefined ? [] : [`--class=${entry}`]),
      archive!,
      ...words,
    ],
    environment: deletes ? { [EARLIER_EXECUTORS]: earlierExecutors(start) } : {},
    podVariables: { POD_NAME: PodFact.NAME, SPARK_DRIVER_BIND_ADDRESS: PodFact.ADDRESS },
  };
}

/** Returns the command of a driver that Spark creates in cluster mode. It deletes the executors of earlier drivers, and keeps Spark's arguments. */
export function cleaningCommand(): string[] {
  return bash(['delete-executors.sh', 'entry-point.sh']);
}

function bash(scripts: string[]): string[] {
  return ['bash', '-c', withoutComments(scripts.map(script).join(''), documentedFolder(SCRIPTS)), 'start-driver'];
}

function earlierExecutors({ name, namespaceName, scheduled }: Start): string {
  const labels = `${NAME_LABEL}=spark,${INSTANCE_LABEL}=${name},${COMPONENT_LABEL}=${EXECUTOR}`;
  return `/api/v1/namespaces/${namespaceName}/pods?labelSelector=${labels}${scheduled ? '&fieldSelector=status.phase!=Pending,status.phase!=Running' : ''}`;
}
