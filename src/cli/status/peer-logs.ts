/*
 * Explains a member that runs but does not serve with the logs of the other members.
 */

import { faultProblem } from './deep';
import { MAX_LOGS } from './logs';
import { StatusEntry, StatusProblem } from './report';
import { findMembers } from './system';
import { ClusterView, findLiveDefinition } from './view';
import { namespaceOf } from '../../core/manifests/kube-object';
import { asMaps, at } from '../../core/manifests/value';
import { hideSecrets } from '../../core/secrets/hide-secrets';
import { RunningPod, serverContainerName } from '../../support/model/live';
import { System } from '../../support/model/system';
import { Kubectl } from '../cluster/kubectl';
import { valueOrUndefined } from '../cluster/lists';

const LIMITS = ['--since=1h', '--tail=1000', '--limit-bytes=500000'];

/** Returns when the server's container has started, or undefined if it does not run. */
function findStartTime({ object }: RunningPod): string | undefined {
  const container = asMaps(object?.status?.containerStatuses).find(({ name }) => name === serverContainerName(object));
  return at(container, 'state', 'running', 'startedAt');
}

/** Reads each log once, and at most `MAX_LOGS` for all systems. */
export class PeerLogs {
  private readonly logs = new Map<string, Promise<string>>();

  public constructor(
    private readonly kubectl: Kubectl,
    private readonly view: ClusterView,
  ) {}

  /** Adds the causes before the symptoms of their members. `impaired`: the Ready members that `--deep` has faulted. */
  public async explain(entry: StatusEntry, system: System, impaired?: ReadonlySet<string>): Promise<StatusEntry> {
    const live = findLiveDefinition(system);
    if (!live?.findFaultInPeerLog || entry.state === 'healthy') return entry;
    const running = (findMembers(system, this.view) ?? []).filter(findStartTime);
    const causes: StatusProblem[] = [];
    for (const member of running.filter(({ name, isReady }) => !isReady || impaired?.has(name))) {
      for (const peer of running.filter((other) => other !== member && other.isReady)) {
        const fault = live.findFaultInPeerLog(member, peer, await this.readSince(peer, findStartTime(member)!));
        if (fault) {
          causes.push({ ...faultProblem(fault), lastWords: fault.line ? [hideSecrets(fault.line)] : [] });
        }
      }
    }
    const isExplained = ({ subjects }: StatusProblem) => causes.some((cause) => subjects.includes(cause.subjects[0]));
    const first = entry.problems.findIndex(isExplained);
    const problems = [...entry.problems];
    problems.splice(Math.max(first, 0), 0, ...causes);
    return { ...entry, problems };
  }

  private async readSince(peer: RunningPod, time: string): Promise<string[]> {
    const lines = [...(await this.read(peer)).matchAll(/^(\S+) (.*)$/gm)];
    return lines.filter(([, loggedAt]) => Date.parse(loggedAt) >= Date.parse(time)).map(([, , line]) => line);
  }

  private async read({ name, object, pool }: RunningPod): Promise<string> {
    const target = [`--namespace=${namespaceOf(pool.source)}`, name, `--container=${serverContainerName(object)}`];
    const key = target.join(' ');
    if (!this.logs.has(key) && this.logs.size < MAX_LOGS) {
      const request = this.kubectl.request(['logs', ...target, '--timestamps', ...LIMITS]);
      this.logs.set(
        key,
        request.then((result) => valueOrUndefined(result) ?? ''),
      );
    }
    return (await this.logs.get(key)) ?? '';
  }
}
