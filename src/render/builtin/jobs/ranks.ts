import { jobName } from './job-name';
import { commandWithRunScript } from './run-script';
import { ComponentPlan, WorkloadPlan } from '../../../core/plan';
import { partName } from '../names';
import { plainScriptText } from '../script-text';

/** The variables of a component's pods. A Job has only one template for all of its pods. */
interface RankVariables {
  /** Variables with plain values. */
  readonly plain: Record<string, string>;
  /** Variables with `{index}` in their values, a placeholder for the pod's index. */
  readonly indexed: Record<string, string>;
}

/** Whether there are several roles. A script in each pod then determines the pod's role. */
function hasSeveralRoles({ ranks }: ComponentPlan): boolean {
  return (ranks?.roles.length ?? 0) > 1;
}

/** Replaces `{host:N}` by the host name that the headless Service gives to the pod with index N. */
function withHostNames(plan: WorkloadPlan, component: ComponentPlan, value: string): string {
  return value.replace(
    /\{host:(\d+)\}/g,
    (_, index) => `${jobName(plan, component)}-${index}.${partName(plan, component.name)}`,
  );
}

/** Returns the variables by which the pods find each other. */
export function rankVariables(plan: WorkloadPlan, component: ComponentPlan): RankVariables {
  const { ranks } = component;
  if (!ranks) return { plain: {}, indexed: {} };
  const resolveHosts = (variables: Record<string, string> = {}) =>
    Object.fromEntries(Object.entries(variables).map(([name, value]) => [name, withHostNames(plan, component, value)]));
  const [first, ...others] = ranks.roles;
  if (others.length === 0) {
    return { plain: {}, indexed: { ...resolveHosts(ranks.environment), ...resolveHosts(first.environment) } };
  }
  const variables = [...new Set(ranks.roles.flatMap(({ environment }) => Object.keys(environment ?? {})))].sort();
  // a variable that only some roles have is empty for the others
  const forRoles = ranks.roles.flatMap(({ name, environment }) =>
    variables.map((variable) => [`${variable}_${name}`, resolveHosts(environment)[variable] ?? '']),
  );
  return {
    plain: {
      ...Object.fromEntries(forRoles),
      RANK_ROLES: ranks.roles.map(({ name, replicas }) => `${name}:${replicas}`).join(' '),
      RANK_VARIABLES: variables.join(' '),
    },
    indexed: resolveHosts(ranks.environment),
  };
}

/** Returns the names of the variables that the ranks and their roles declare. */
export function rankVariableNames({ ranks }: ComponentPlan): string[] {
  const environments = [ranks?.environment, ...(ranks?.roles ?? []).map(({ environment }) => environment)];
  return [...new Set(environments.flatMap((variables) => Object.keys(variables ?? {})))];
}

/** Whether the pods need a variable with their index. */
export function needsIndex(component: ComponentPlan): boolean {
  const { indexedEnvironment, ranks } = component;
  return (
    hasSeveralRoles(component) ||
    Object.keys({ ...indexedEnvironment, ...ranks?.environment, ...ranks?.roles[0].environment }).length > 0
  );
}

/**
 * Returns the command of a pod. With several roles, a script sets the variables of the pod's role before it runs the
 * command.
 */
export function podCommand(component: ComponentPlan): string[] | undefined {
  const command = commandWithRunScript(component);
  if (!hasSeveralRoles(component)) return command;
  return ['sh', '-c', plainScriptText('rank.sh'), 'rank', ...command!];
}
