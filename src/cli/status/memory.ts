/*
 * Reports processes that the kernel has killed for memory, in pods that are Ready again.
 */

import { StatusProblem } from './report';
import { ClusterView, DAY, MINUTE } from './view';
import { formatCount } from '../../core/guarantees/words';
import { KubeObject, objectNameOf } from '../../core/manifests/kube-object';
import { asMaps, at } from '../../core/manifests/value';
import { CheckOutput, findFact, serverContainerName } from '../../support/model/live';

/** For this time, a kill puts its system at risk. Afterwards it is a remark, so that `--wait` can end. */
const AT_RISK_SECONDS = 10 * MINUTE;
const NEXT_STEP = 'see docs/troubleshooting.md#oomkilled-or-outofmemoryerror';

function killProblem(pod: KubeObject, text: string, secondsAgo: number): StatusProblem {
  const state = secondsAgo < AT_RISK_SECONDS ? 'at-risk' : 'healthy';
  return { state, subjects: [objectNameOf(pod).name], text, next: NEXT_STEP };
}

/** Returns the kills of the last day after which a container was restarted. The kubelet keeps only the last one. */
export function killedContainerProblems(pod: KubeObject, view: ClusterView): StatusProblem[] {
  const statuses = [...asMaps(pod.status?.initContainerStatuses), ...asMaps(pod.status?.containerStatuses)];
  return statuses.flatMap(({ name, state, lastState }) => {
    const { reason, finishedAt } = at(lastState, 'terminated') ?? {};
    const secondsAgo = view.secondsSince(finishedAt);
    if (reason !== 'OOMKilled' || !state?.running || !(secondsAgo < DAY)) return [];
    return killProblem(pod, `was killed for memory ${view.formatAgo(finishedAt)} (container ${name})`, secondsAgo);
  });
}

/**
 * Returns the kills that the cgroup of a running server has counted. The counter has no times, so the last kill is
 * dated by the server's recovery from a crash, or else by the start of the container.
 */
export function killedProcessProblems(output: CheckOutput, view: ClusterView): StatusProblem[] {
  const kills = Number(findFact(output, 'oom-kills'));
  const pod = output.member.object;
  if (!(kills > 0) || !pod) return [];
  const container = asMaps(pod.status?.containerStatuses).find(({ name }) => name === serverContainerName(pod));
  const startedAt = at(container, 'state', 'running', 'startedAt');
  const recoveredAt = findFact(output, 'recovered-at');
  const since = startedAt === undefined ? '' : ` since its start ${view.formatAgo(startedAt)}`;
  const recovery = recoveredAt === undefined ? '' : `, and has recovered from a crash ${view.formatAgo(recoveredAt)}`;
  const text = `has lost ${formatCount(kills, 'process', 'processes')} for lack of memory${since}${recovery}`;
  return [killProblem(pod, text, view.secondsSince(recoveredAt ?? startedAt))];
}
