import { jobName } from './job-name';
import { stallVariables } from './stall-probe';
import { sweepVariables } from './sweep';
import { ComponentPlan, WorkloadPlan } from '../../../core/plan';
import { partName } from '../names';
import { LATE_REFERENCES_SCRIPT, lateNames } from '../pods/late-references';
import { plainScriptText } from '../script-text';

/** The exit code of wait-for-pods.sh if a pod has no address in time. Shells use it for a command that can't be run. */
const EXIT_NOT_STARTED = 126;

/** The exit code of run.sh if a pod was stopped after it had filled /tmp. It is the number of the error EDQUOT. */
const EXIT_DISK_FULL = 122;

/** The exit code of `timeout`, which stops a trial at its deadline. */
const EXIT_TIMED_OUT = 124;

const KIB = 1024;

/** Whether run.sh starts the command: to correct the exit code, to wait for other pods, or to set variables. */
export function needsRunScript(component: ComponentPlan): boolean {
  const { command, job, copiedVariables, runHooks, setup, sweep } = component;
  return (
    command !== undefined &&
    (job?.zeroWhenStopped ||
      (copiedVariables ?? runHooks ?? setup ?? sweep ?? job?.stall) !== undefined ||
      waitsForPods(component))
  );
}

/** Whether each pod waits for the others before it starts the command. */
export function waitsForPods({ ranks, replicas }: ComponentPlan): boolean {
  return ranks?.startSeconds !== undefined && replicas > 1;
}

function detectsFullTmp({ job, temporaryBytes }: ComponentPlan): boolean {
  return job?.zeroWhenStopped === true && temporaryBytes !== undefined;
}

/**
 * Returns the exit codes that fail the job, and those that count as a failure even if the pod was evicted, including
 * the codes of run.sh and its helper scripts.
 */
export function failingExitCodes(component: ComponentPlan): { fatal: number[]; counted: number[] } {
  const fatal = [
    ...(component.job?.fatalExitCodes ?? []),
    ...(component.ranks?.startSeconds === undefined ? [] : [EXIT_NOT_STARTED]),
    ...(component.sweep?.trialSeconds === undefined ? [] : [EXIT_TIMED_OUT]),
  ];
  return { fatal, counted: detectsFullTmp(component) && !fatal.includes(EXIT_DISK_FULL) ? [EXIT_DISK_FULL] : [] };
}

/** Returns the command, started by run.sh if needed. */
export function commandWithRunScript(component: ComponentPlan): string[] | undefined {
  if (!needsRunScript(component)) return component.command;
  const scripts = [
    ...(component.copiedVariables ? ['copy-variables.sh'] : []),
    ...(component.sweep ? ['trial.sh'] : []),
    ...(lateNames(component).length > 0 ? [LATE_REFERENCES_SCRIPT] : []),
    ...(component.setup === undefined ? [] : ['setup.sh']),
    ...(waitsForPods(component) ? ['wait-for-pods.sh'] : []),
    ...(component.job?.stall ? ['stalled.sh'] : []),
    'run.sh',
  ];
  return ['sh', '-c', (component.runHooks ?? '') + scripts.map(plainScriptText).join(''), 'run', ...component.command!];
}

/** Returns the environment variables of run.sh and its helper scripts. */
export function runScriptVariables(plan: WorkloadPlan, component: ComponentPlan): Record<string, string> {
  if (!needsRunScript(component)) return {};
  const { copiedVariables, temporaryBytes } = component;
  const service = partName(plan, component.name);
  return {
    ...(copiedVariables && {
      RUN_COPIES: Object.entries(copiedVariables)
        .map((names) => names.join('='))
        .sort()
        .join(' '),
    }),
    ...(component.sweep && sweepVariables(component.sweep, component.termination?.gracePeriodSeconds)),
    ...(component.setup !== undefined && { RUN_SETUP: component.setup }),
    ...stallVariables(component),
    ...(detectsFullTmp(component) && { RUN_TEMPORARY_KIB: String(Math.floor(temporaryBytes! / KIB)) }),
    ...(waitsForPods(component) &&
      waitForPodsVariables(component, `${jobName(plan, component)}-0.${service}`, service)),
  };
}

/**
 * Returns the variables of wait-for-pods.sh. If there are several roles, only the first pod needs all others, because
 * they serve it.
 * @param hasFirst whether the pod with index 0 of this template is the first pod of the job
 */
export function waitForPodsVariables(
  component: ComponentPlan,
  firstHost: string,
  service: string,
  hasFirst = true,
): Record<string, string> {
  const { startPods = component.replicas, startSeconds, roles } = component.ranks!;
  return {
    RUN_FIRST: firstHost,
    RUN_PODS: String(hasFirst ? startPods : 1),
    RUN_PODS_OTHERS: String(roles.length > 1 ? 1 : startPods),
    RUN_SERVICE: service,
    RUN_START_SECONDS: String(startSeconds),
  };
}
