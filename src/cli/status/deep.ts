/* Runs health checks in the servers of a system, with `kubectl exec`. */

import { killedProcessProblems } from './memory';
import { StatusProblem } from './report';
import { DeepResult, findMembers } from './system';
import { ClusterView, findLiveDefinition } from './view';
import { namespaceOf } from '../../core/manifests/kube-object';
import {
  Fault,
  HealthCheck,
  CheckOutput,
  healthCheckScript,
  RunningPod,
  serverContainerName,
} from '../../support/model/live';
import { System } from '../../support/model/system';
import { FORBIDDEN, Kubectl, KubectlResult } from '../cluster/kubectl';
import { valueOrUndefined } from '../cluster/lists';

/** Runs the health checks of a system. Returns undefined if it has none, or no Ready member. */
export async function runHealthChecks(
  kubectl: Kubectl,
  system: System,
  view: ClusterView,
): Promise<DeepResult | undefined> {
  const deepHealth = findLiveDefinition(system)?.deepHealth;
  const members = findMembers(system, view) ?? [];
  const ready = members.filter(({ isReady }) => isReady);
  if (!deepHealth || ready.length === 0) return undefined;
  const checks = deepHealth.checks(ready, system);
  const results = await Promise.all(checks.map((check) => runHealthCheck(kubectl, check)));
  const outputs = results.flatMap((result) => valueOrUndefined(result) ?? []);
  const isComplete = outputs.length === checks.length;
  const faults = deepHealth.faults({ system, members, outputs, isComplete, inventory: view.inventory });
  const failures = results.flatMap((result, i) =>
    'failure' in result ? [failedCheckProblem(checks[i], result.failure)] : [],
  );
  const unasked = ready.filter((member) => !outputs.some((output) => output.member === member));
  const counters = isComplete ? await Promise.all(unasked.map((member) => readKillCounter(kubectl, member))) : [];
  const kills = [...outputs, ...counters.flat()].flatMap((output) => killedProcessProblems(output, view));
  return {
    members,
    impaired: new Set(faults.flatMap(({ effect, member }) => (effect === 'impaired' && member ? [member] : []))),
    problems: [...faults.map(faultProblem), ...kills, ...failures],
  };
}

/** Counts the kills for memory in a member that has no health check of its own. A failure proves no fault. */
async function readKillCounter(kubectl: Kubectl, member: RunningPod): Promise<CheckOutput[]> {
  const check = { candidates: [member], script: healthCheckScript(), timeoutSeconds: 20 };
  const result = await runHealthCheck(kubectl, check);
  return 'value' in result ? [result.value] : [];
}

async function runHealthCheck(
  kubectl: Kubectl,
  { candidates, script, args = [], timeoutSeconds }: HealthCheck,
): Promise<KubectlResult<CheckOutput>> {
  let failure = 'no member is Ready';
  for (const member of candidates) {
    const targetArgs = [
      `--namespace=${namespaceOf(member.pool.source)}`,
      member.name,
      `--container=${serverContainerName(member.object)}`,
    ];
    const output = await kubectl.run({
      args: ['exec', ...targetArgs, '--', 'bash', '-c', script, 'status', ...args],
      timeoutSeconds,
    });
    if ('value' in output) return { value: { member, facts: parseFacts(output.value) } };
    failure = output.failure;
  }
  return { failure };
}

/** Parses lines of the form `key value`, and returns all values of each key. */
function parseFacts(output: string): Map<string, string[]> {
  const facts = new Map<string, string[]>();
  for (const [, key, value] of output.matchAll(/^(\S+) ?(.*)$/gm)) {
    if (!facts.has(key)) facts.set(key, []);
    facts.get(key)?.push(value.trim());
  }
  return facts;
}

export function faultProblem({ effect, member, text, next, runbook }: Fault): StatusProblem {
  return {
    state: effect === 'blocked' ? 'down' : 'at-risk',
    subjects: member ? [member] : [],
    text,
    next: `${next === undefined ? '' : `${next}; `}see ${runbook}`,
  };
}

function failedCheckProblem({ candidates }: HealthCheck, failure: string): StatusProblem {
  const next = failure === FORBIDDEN ? 'see docs/commands/status.md#permissions, or omit --deep' : undefined;
  return {
    state: 'unknown',
    subjects: candidates.map(({ name }) => name),
    text: `could not be asked: ${failure}`,
    next,
  };
}
