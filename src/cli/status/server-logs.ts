/*
 * Searches the logs of Ready members: for refused writes and users, for their own troubles if they can't be asked, and
 * for those of other members.
 */

import { AT_RISK_SECONDS } from './crashes';
import { MAX_LOGS } from './logs';
import { faultProblem, StatusEntry, StatusProblem } from './report';
import { Evidence, findMembers } from './system';
import { ClusterView, findLiveDefinition, MINUTE } from './view';
import { KubeObject } from '../../core/manifests/kube-object';
import { groupByKeys } from '../../core/manifests/lookups';
import { hideSecrets } from '../../core/secrets/hide-secrets';
import {
  CheckOutput,
  findStartTime,
  LiveDefinition,
  LogSign,
  RunningPod,
  serverArguments,
} from '../../support/model/live';
import { System } from '../../support/model/system';
import { Kubectl, KubectlResult } from '../cluster/kubectl';

const LIMITS = ['--since=1h', '--tail=1000', '--limit-bytes=2000000'];

/** A full /dev/shm causes the same error. */
const FULL_VOLUME = /^(?!.*shared memory).*: No space left on device/;

/** Fewer refusals in a minute may be a person's slips. */
const MIN_REFUSALS = 3;

interface LogLine {
  readonly time: string;
  readonly text: string;
}

/** Reads each log once. */
export class ServerLogs {
  private readonly logs = new Map<KubeObject | undefined, Promise<LogLine[] | undefined>>();
  private peersRead = 0;

  public constructor(
    private readonly kubectl: Kubectl,
    private readonly view: ClusterView,
  ) {}

  /**
   * Returns the troubles that the Ready members have logged lately. A log does not show that a trouble lasts, so the
   * system is only at risk. Its lines may contain data, and are not printed. `reason`: why the members were not asked.
   */
  public async search(system: System, reason: string): Promise<Evidence> {
    const { view } = this;
    const live = findLiveDefinition(system);
    const signs: LogSign[] = [
      {
        pattern: FULL_VOLUME,
        text: 'its volume is full',
        runbook: live?.runbooks.volume ?? 'docs/tasks/maintain.md#resize-a-volume',
      },
      ...(live?.logSigns ?? []),
    ];
    const ready = (findMembers(system, view) ?? []).filter(({ isReady }) => isReady);
    const logs = await Promise.all(ready.map((member) => this.read(member)));
    const problems = ready.flatMap(({ name }, i) => {
      const recent = (logs[i] ?? []).filter(({ time }) => view.secondsSince(time) < AT_RISK_SECONDS).reverse();
      return signs.flatMap(({ pattern, text, runbook }): StatusProblem[] => {
        const line = recent.find((one) => pattern.test(one.text));
        if (!line) return [];
        const logged = `has logged ${view.formatAgo(line.time)} that ${text}`;
        return [faultProblem({ effect: 'warning', member: name, text: logged, runbook })];
      });
    });
    return { problems, impaired: new Set(), unasked: { reason, hasReadLogs: logs.every(Boolean) } };
  }

  /**
   * Explains the members that run but don't serve with the logs of the others, of which it reads at most `MAX_LOGS`
   * for all systems. `impaired`: the Ready members that have failed their health check.
   */
  public async explain(entry: StatusEntry, system: System, impaired: ReadonlySet<string>): Promise<StatusEntry> {
    const live = findLiveDefinition(system);
    if (!live?.findFaultInPeerLog || entry.state === 'healthy') return entry;
    const running = (findMembers(system, this.view) ?? []).filter(findStartTime);
    const causes: StatusProblem[] = [];
    for (const member of running.filter(({ name, isReady }) => !isReady || impaired.has(name))) {
      for (const peer of running.filter((other) => other !== member && other.isReady)) {
        const fault = live.findFaultInPeerLog(member, peer, await this.readPeer(peer, findStartTime(member)!));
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

  /** Adds the errors that the clients of a member have got in the last minute. */
  public async withLoggedFacts({ member, facts }: CheckOutput, { loggedFacts }: LiveDefinition): Promise<CheckOutput> {
    if (!loggedFacts) return { member, facts };
    const lines = ((await this.read(member)) ?? []).filter(({ time }) => this.view.secondsSince(time) <= MINUTE);
    const all = new Map(facts);
    for (const [key, pattern] of Object.entries(loggedFacts)) {
      const values = lines.flatMap(({ text }) => pattern.exec(text)?.[1] ?? []);
      if (values.length > 0) all.set(key, values);
    }
    return { member, facts: all };
  }

  /**
   * The refusals of declared users put the system at risk, because an application probably fails. Those of unknown and
   * revoked users are remarks.
   */
  public async findRefusals(system: System, objects: readonly KubeObject[], found: Evidence): Promise<StatusProblem[]> {
    const refusals = findLiveDefinition(system)?.refusals;
    if (!refusals) return [];
    const { pattern, text } = refusals;
    const users = refusals.declaredUsers?.(objects) ?? found.users ?? [];
    const ready = (findMembers(system, this.view) ?? []).filter(({ isReady }) => isReady);
    const since = new Date(this.view.now - MINUTE * 1000).toISOString();
    const logs = await Promise.all(ready.map((member) => this.readPeer(member, since)));
    return [...groupByKeys(logs.flat(), (line) => pattern.exec(line)?.slice(1) ?? [])]
      .filter(([, lines]) => lines.length >= MIN_REFUSALS)
      .map(([user, lines]) => ({
        state: users.includes(user) ? 'at-risk' : 'healthy',
        subjects: [`the user ${user}`],
        text: `${text} ${lines.length} times in the last minute`,
        next: 'see docs/troubleshooting.md#authentication-failed-or-permission-denied',
      }));
  }

  private async readPeer(peer: RunningPod, since: string): Promise<string[]> {
    if (!this.logs.has(peer.object) && this.peersRead++ >= MAX_LOGS) return [];
    const lines = (await this.read(peer)) ?? [];
    return lines.filter(({ time }) => Date.parse(time) >= Date.parse(since)).map(({ text }) => text);
  }

  private read(member: RunningPod): Promise<LogLine[] | undefined> {
    const log =
      this.logs.get(member.object) ??
      this.kubectl.request(['logs', ...serverArguments(member), '--timestamps', ...LIMITS]).then(parseLog);
    this.logs.set(member.object, log);
    return log;
  }
}

function parseLog(result: KubectlResult<string>): LogLine[] | undefined {
  if ('failure' in result) return undefined;
  return [...result.value.matchAll(/^(\S+) (.*)$/gm)].map(([, time, text]) => ({ time, text }));
}
