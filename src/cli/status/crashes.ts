/*
 * Reports crashes and kills for memory, after which a container runs again.
 */

import { diagnosePod } from './pods';
import { StatusProblem } from './report';
import { ClusterView, DAY, MINUTE } from './view';
import { formatCount } from '../../core/guarantees/words';
import { KubeObject, objectNameOf } from '../../core/manifests/kube-object';
import { asMaps, at, Fields } from '../../core/manifests/value';
import { CheckOutput, findFact, findStartTime } from '../../support/model/live';
import { isPodReady } from '../model/read/running';

/** For this time, a crash puts its system at risk. Afterwards it is a remark, so that `--wait` can end. */
export const AT_RISK_SECONDS = 10 * MINUTE;
/** For this time, the servers of a new pod may give up because the other members are not there yet. */
const FIRST_START_SECONDS = 5 * MINUTE;
/** The exit codes of a stop on request, as for a renewed certificate: success, SIGINT and SIGTERM. */
const ORDERLY_EXIT_CODES = [0, 130, 143];
/** A server that has crashed may stop again within this time, as a former primary does to follow its successor. */
const SHORT_RUN_SECONDS = MINUTE;
const MIN_SIGNAL_EXIT_CODE = 128;
const MEMORY_STEP = 'see docs/troubleshooting.md#oomkilled-or-outofmemoryerror';

function pastProblem(pod: KubeObject, text: string, time: unknown, view: ClusterView, next: string): StatusProblem {
  const seconds = Math.max(0, view.secondsSince(time));
  const state = seconds < AT_RISK_SECONDS ? 'at-risk' : 'healthy';
  const secondsAgo = isPodReady(pod, view.inventory) ? seconds : undefined;
  return { state, subjects: [objectNameOf(pod).name], text, next, secondsAgo };
}

/** Returns the ends of the last day after which a container was restarted. The kubelet keeps only the last one. */
function recentTerminations(pod: KubeObject, view: ClusterView): Fields[] {
  return [...asMaps(pod.status?.initContainerStatuses), ...asMaps(pod.status?.containerStatuses)]
    .filter(({ state }) => state?.running)
    .map(({ name, lastState, restartCount }): Fields => ({ ...at(lastState, 'terminated'), name, restartCount }))
    .filter(({ finishedAt }) => view.secondsSince(finishedAt) < DAY);
}

export function killedContainerProblems(pod: KubeObject, view: ClusterView): StatusProblem[] {
  return recentTerminations(pod, view)
    .filter(({ reason }) => reason === 'OOMKilled')
    .map(({ name, finishedAt }) => {
      const text = `was killed for memory ${view.formatAgo(finishedAt)} (container ${name})`;
      return pastProblem(pod, text, finishedAt, view, MEMORY_STEP);
    });
}

/** Returns the crashes of a member's containers, apart from crash loops, kills for memory and failed first starts. */
export function crashedContainerProblems(pod: KubeObject, view: ClusterView): StatusProblem[] {
  if (!isPodReady(pod, view.inventory) && !diagnosePod(pod, view).isStarting) return [];
  const isFailedStart = ({ exitCode, finishedAt }: Fields) =>
    exitCode < MIN_SIGNAL_EXIT_CODE &&
    view.secondsSince(pod.status.startTime) - view.secondsSince(finishedAt) < FIRST_START_SECONDS;
  return recentTerminations(pod, view).flatMap((end) => {
    if (ORDERLY_EXIT_CODES.includes(end.exitCode)) return hiddenCrashProblems(pod, end, view);
    if (end.reason === 'OOMKilled' || isFailedStart(end)) return [];
    const text = `has crashed ${view.formatAgo(end.finishedAt)} (container ${end.name}, exit code ${end.exitCode})`;
    const logs = view.formatKubectl('logs', pod, objectNameOf(pod).name, '-c', end.name, '--previous');
    return [pastProblem(pod, text, end.finishedAt, view, `read its log: ${logs}`)];
  });
}

/** An orderly stop just after a restart has replaced the kubelet's record of the cause of that restart. */
function hiddenCrashProblems(pod: KubeObject, end: Fields, view: ClusterView): StatusProblem[] {
  const { name, restartCount, startedAt, finishedAt } = end;
  const isShort = view.secondsSince(startedAt) - view.secondsSince(finishedAt) < SHORT_RUN_SECONDS;
  if (!(restartCount > 1 && isShort)) return [];
  const text = `has restarted twice ${view.formatAgo(startedAt)}, probably after a crash (container ${name})`;
  return [pastProblem(pod, text, startedAt, view, 'see docs/troubleshooting.md#a-server-has-crashed')];
}

/**
 * Returns the crash from which a server has recovered in its container, and the kills that its cgroup has counted. The
 * counter has no times, so the last kill is dated by that recovery, or else by the start of the container.
 */
export function crashedProcessProblems(output: CheckOutput, view: ClusterView): StatusProblem[] {
  const { name, object: pod } = output.member;
  const kills = Number(findFact(output, 'oom-kills'));
  const [startedAt, recoveredAt] = [findStartTime(output.member), findFact(output, 'recovered-at')];
  const recovery = `has recovered from a crash ${view.formatAgo(recoveredAt)}`;
  if (!pod) return [];
  if (kills > 0) {
    const since = startedAt === undefined ? '' : ` since its start ${view.formatAgo(startedAt)}`;
    const loss = `has lost ${formatCount(kills, 'process', 'processes')} for lack of memory${since}`;
    return [
      pastProblem(pod, recoveredAt ? `${loss}, and ${recovery}` : loss, recoveredAt ?? startedAt, view, MEMORY_STEP),
    ];
  }
  if (!(view.secondsSince(recoveredAt) < DAY)) return [];
  return [pastProblem(pod, recovery, recoveredAt, view, `read its log: ${view.formatKubectl('logs', pod, name)}`)];
}
