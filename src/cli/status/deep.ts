/* Runs health checks in the servers of a system, with `kubectl exec`. */

import { crashedProcessProblems } from './crashes';
import { faultProblem, StatusProblem } from './report';
import { ServerLogs } from './server-logs';
import { Evidence, findMembers } from './system';
import { ClusterView, findLiveDefinition } from './view';
import { volumeProblems } from './volumes';
import { namespaceOf } from '../../core/manifests/kube-object';
import { Fault, HealthCheck, CheckOutput, findFact, findVolumeFault, serverArguments } from '../../support/model/live';
import { System } from '../../support/model/system';
import { FORBIDDEN, Kubectl, KubectlResult } from '../cluster/kubectl';
import { valueOrUndefined } from '../cluster/lists';

/** The refusals of `kubectl exec` by RBAC, by a policy of admission, and by a proxy without streams. */
const REFUSAL = new RegExp(`^${FORBIDDEN}$|denied (the )?request|Upgrade request required`);

/** Asks the servers. It remembers those that the user may not ask, so that `--wait` does not fill the audit log. */
export class HealthChecks {
  private readonly refused = new Set<string>();

  /** `isRequired`: whether a refusal, or the lack of health checks, makes the state unknown. */
  public constructor(
    private readonly kubectl: Kubectl,
    private readonly isRequired: boolean,
  ) {}

  /** Runs the health checks in the Ready members of a system, or returns the reason for not asking them. */
  public async run(system: System, view: ClusterView, logs: ServerLogs): Promise<KubectlResult<Evidence>> {
    const live = findLiveDefinition(system);
    if (!live?.deepHealth) return this.leaveUnasked(system, logs, 'no health checks');
    const key = `${namespaceOf(system.objects[0])} ${system.family} ${system.name}`;
    const members = findMembers(system, view) ?? [];
    const ready = members.filter(({ isReady }) => isReady);
    const checks = this.refused.has(key) ? [] : live.deepHealth.checks(ready, system);
    const results = await Promise.all(checks.map((check) => runHealthCheck(this.kubectl, check)));
    if (!this.isRequired && results.every((result) => 'failure' in result && REFUSAL.test(result.failure))) {
      this.refused.add(key);
      return { failure: 'exec is forbidden' };
    }
    const answers = results.flatMap((result) => valueOrUndefined(result) ?? []);
    const obstacle = answers.map((output) => findFact(output, 'unasked')).find(Boolean);
    if (obstacle) return this.leaveUnasked(system, logs, obstacle);
    const outputs = await Promise.all(answers.map((output) => logs.withLoggedFacts(output, live)));
    const isComplete = outputs.length === checks.length;
    const faults = live.deepHealth.faults({ system, members, outputs, isComplete, inventory: view.inventory });
    const withVolumeFault = new Set(outputs.filter(findVolumeFault).map(({ member }) => member.name));
    const problems = [
      ...faults.map((fault) => ({ ...faultProblem(fault), isRootCause: withVolumeFault.has(fault.member ?? '') })),
      ...outputs.flatMap((output) => volumeProblems(output, live, view)),
      ...outputs.flatMap((output) => crashedProcessProblems(output, view)),
      ...results.flatMap((result, i) => ('failure' in result ? [failedCheckProblem(checks[i], result.failure)] : [])),
    ];
    const membersWith = (effect: Fault['effect']) =>
      new Set(faults.filter((fault) => fault.effect === effect).flatMap(({ member }) => member ?? []));
    const users = outputs.flatMap(({ facts }) => facts.get('user') ?? []);
    return { value: { impaired: membersWith('impaired'), endangered: membersWith('endangered'), users, problems } };
  }

  private async leaveUnasked(system: System, logs: ServerLogs, reason: string): Promise<KubectlResult<Evidence>> {
    if (!this.isRequired) return { failure: reason };
    const evidence = await logs.search(system, reason);
    const text = `its servers can't be asked: ${reason}`;
    const next = 'name only the other systems, or omit --deep';
    const problem: StatusProblem = { state: 'unknown', subjects: [], text, next, isFinal: true };
    return { value: { ...evidence, problems: [...evidence.problems, problem] } };
  }
}

async function runHealthCheck(
  kubectl: Kubectl,
  { candidates, script, args = [], timeoutSeconds }: HealthCheck,
): Promise<KubectlResult<CheckOutput>> {
  let failure = 'no member is Ready';
  for (const member of candidates) {
    const output = await kubectl.run({
      args: ['exec', ...serverArguments(member), '--', 'bash', '-c', script, 'status', ...args],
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

function failedCheckProblem({ candidates }: HealthCheck, failure: string): StatusProblem {
  const next = REFUSAL.test(failure) ? 'see docs/commands/status.md#permissions, or omit --deep' : undefined;
  return {
    state: 'unknown',
    subjects: candidates.map(({ name }) => name),
    text: `could not be asked: ${failure}`,
    next,
  };
}
