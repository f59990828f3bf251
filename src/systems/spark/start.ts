import { join } from 'path';
import { EXECUTOR } from './identity';
import { keepsExecutors } from './settings';
import { sortedKeys } from '../../core/manifests/value';
import { ComponentPlan, PodField, ProgramPlan } from '../../core/plan';
import { strippedScriptReader } from '../../core/script/script-folder';
import { COMPONENT_LABEL, INSTANCE_LABEL, NAME_LABEL } from '../../render/builtin/names';
import { LATE_REFERENCES_SCRIPT } from '../../render/builtin/pods/late-references';
import { plainScriptText } from '../../render/builtin/script-text';

/*
 * The command of a driver without an operator. All settings are arguments, so the image's own spark-defaults.conf still
 * applies.
 */

const script = strippedScriptReader(join(__dirname, 'scripts'));

/** The variable with the manifest of the executors. */
export const EXECUTOR_POD = 'EXECUTOR_POD';
/** The variable that selects the executors of earlier drivers. It is absent if the user keeps them. */
const EARLIER_EXECUTORS = 'EARLIER_EXECUTORS';
/** The variable with the time for which a run was scheduled. */
export const SCHEDULED_TIME = 'SCHEDULED_TIME';
/** The variable of check-queries.sh. It is absent if the user accepts unnamed queries. */
export const CHECKPOINT_LISTING = 'CHECKPOINT_LISTING';
/** The variable of check-files.sh. It is absent if the user accepts the loss of local files. */
export const WATCHED_FILES = 'WATCHED_FILES';
/** The variables that only the scripts of a driver without an operator read. */
export const CLIENT_MODE_VARIABLES = [EXECUTOR_POD, 'POD_NAME', 'SPARK_DRIVER_BIND_ADDRESS'];
/** The variables that each enable a script, also on the operator. */
const ENABLING_VARIABLES = [EARLIER_EXECUTORS, CHECKPOINT_LISTING, WATCHED_FILES];
/** The variables that only the scripts read. */
export const SCRIPT_VARIABLES = [...ENABLING_VARIABLES, ...CLIENT_MODE_VARIABLES];

/** A driver to start. */
interface DriverStart {
  readonly name: string;
  readonly namespaceName: string;
  readonly image: string;
  readonly program: ProgramPlan;
  readonly settings: Record<string, string>;
  /**
   * Whether the job has a schedule. Runs of a schedule can be active at the same time, so their drivers delete only
   * executors that have ended.
   */
  readonly scheduled: boolean;
  /** Whether the arguments or the variables refer to the time of the run. */
  readonly refersToScheduledTime: boolean;
  /** The variables of the checks that the driver runs. */
  readonly checks: Record<string, string>;
}

/** Returns the command of the driver, and the variables of its scripts. */
export function driverStartFields(
  start: DriverStart,
): Pick<ComponentPlan, 'command' | 'userWords' | 'lateVariables' | 'environment' | 'fieldRefs'> {
  const {
    name,
    namespaceName,
    image,
    program: { archive, entry, arguments: programArguments },
    scheduled,
  } = start;
  const environment = {
    ...(!keepsExecutors(start.settings) && { [EARLIER_EXECUTORS]: earlierExecutorsApiPath(start) }),
    ...start.checks,
  };
  const scripts = [
    ...(scheduled ? [script('scheduled-time.sh')] : []),
    ...(start.refersToScheduledTime ? [plainScriptText(LATE_REFERENCES_SCRIPT)] : []),
    script('start-driver.sh'),
  ];
  const settings: Record<string, string> = {
    'spark.app.name': name,
    ...start.settings,
    'spark.kubernetes.container.image': image,
    'spark.kubernetes.namespace': namespaceName,
  };
  return {
    command: [
      ...inlineScriptsCommand(environment, scripts),
      '--master=k8s://https://kubernetes.default.svc',
      ...sortedKeys(settings).map((key) => `--conf=${key}=${settings[key]}`),
      ...(entry === undefined ? [] : [`--class=${entry}`]),
      archive!,
      ...programArguments,
    ],
    userWords: programArguments.length,
    ...(start.refersToScheduledTime && { lateVariables: [SCHEDULED_TIME] }),
    environment,
    fieldRefs: { POD_NAME: PodField.NAME, SPARK_DRIVER_BIND_ADDRESS: PodField.IP },
  };
}

/**
 * Returns the command of a driver that Spark creates in cluster mode, which keeps Spark's arguments. With no script to
 * run, the driver needs none.
 */
export function clusterModeCommand(environment: Record<string, string>): string[] | undefined {
  return ENABLING_VARIABLES.some((name) => name in environment) ? inlineScriptsCommand(environment, []) : undefined;
}

/** Returns a command with the scripts that the variables enable, around those that prepare the arguments. */
function inlineScriptsCommand(environment: Record<string, string>, preparations: string[]): string[] {
  const scripts = [
    ...(EARLIER_EXECUTORS in environment ? [script('delete-executors.sh')] : []),
    ...(CHECKPOINT_LISTING in environment ? [script('check-queries.sh')] : []),
    ...preparations,
    script(WATCHED_FILES in environment ? 'check-files.sh' : 'entry-point.sh'),
  ];
  return ['bash', '-c', scripts.join(''), 'start-driver'];
}

function earlierExecutorsApiPath({ name, namespaceName, scheduled }: DriverStart): string {
  const labels = `${NAME_LABEL}=spark,${INSTANCE_LABEL}=${name},${COMPONENT_LABEL}=${EXECUTOR}`;
  return `/api/v1/namespaces/${namespaceName}/pods?labelSelector=${labels}${scheduled ? '&fieldSelector=status.phase!=Pending,status.phase!=Running' : ''}`;
}
