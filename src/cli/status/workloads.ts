/*
 * The state of StatefulSets, Deployments and Jobs.
 */

import { Cause, diagnosePod, logSource, objectProblem } from './pods';
import { StatusProblem } from './report';
import { ClusterView } from './view';
import { formatCount } from '../../core/guarantees/words';
import { KubeObject, objectNameOf } from '../../core/manifests/kube-object';
import { at, asMaps } from '../../core/manifests/value';
import {
  findCondition,
  hasEnded,
  isBeingDeleted,
  isStatusOutdated,
  isConditionTrue,
} from '../../support/model/read/health';
import { isPodReady, podsOfWorkload } from '../model/read/running';

export function desiredReplicas(workload: KubeObject): number {
  return Number(at(workload, 'spec', 'replicas') ?? 1);
}

export function readyPodCount(workload: KubeObject, { inventory }: ClusterView): number {
  return podsOfWorkload(workload, inventory).filter((pod) => isPodReady(pod, inventory)).length;
}

/** Returns the problems of a StatefulSet or Deployment. */
export function workloadProblems(workload: KubeObject, view: ClusterView): StatusProblem[] {
  const pods = podsOfWorkload(workload, view.inventory);
  const missing = desiredReplicas(workload) - pods.length;
  const lacksReadyPods = readyPodCount(workload, view) < desiredReplicas(workload);
  const problems = pods
    .filter((pod) => !isPodReady(pod, view.inventory) && (lacksReadyPods || !isBeingDeleted(pod)))
    .map((pod) => objectProblem(pod, diagnosePod(pod, view)));
  if (missing > 0) {
    problems.push(objectProblem(workload, creationCause(workload, `lacks ${formatCount(missing, 'pod')}`, view)));
  }
  if (problems.length === 0 && isRollingOut(workload)) {
    problems.push(objectProblem(workload, { text: 'is being updated' }));
  }
  return problems;
}

/**
 * Whether a rolling update is in progress. With `OnDelete`, a partition or a pause, old pods stay on purpose, and don't
 * count.
 */
export function isRollingOut(workload: KubeObject): boolean {
  const { spec, status } = workload;
  if (isStatusOutdated(workload)) return true;
  const strategy = at(spec, 'updateStrategy');
  if (strategy?.type === 'OnDelete' || at(strategy, 'rollingUpdate', 'partition') > 0 || spec?.paused) return false;
  return status?.observedGeneration !== undefined && (status.updatedReplicas ?? 0) < desiredReplicas(workload);
}

const CREATION_REMEDIES: readonly [RegExp, string][] = [
  [/exceeded quota/, 'raise the ResourceQuota, or lower resources; the pods are then created'],
  [/failed quota/, 'write containerLimits: {} in the platform, or add a LimitRange with defaults'],
  [/violates PodSecurity/, 'call PodSecurity.restrict() for your workloads, or lower the level of the namespace'],
];

function creationCause(workload: KubeObject, text: string, view: ClusterView): Cause {
  const message =
    findCondition(workload, 'ReplicaFailure')?.message ?? view.findLatestWarning(workload, 'FailedCreate');
  if (message === undefined) return { text };
  const reason = message.replace(/^.*is forbidden: /s, '');
  return { text: `${text}: ${reason}`, next: CREATION_REMEDIES.find(([pattern]) => pattern.test(reason))?.[1] };
}

export function jobState(job: KubeObject): 'complete' | 'failed' | 'suspended' | 'running' {
  if (isConditionTrue(job, 'Complete')) return 'complete';
  if (isConditionTrue(job, 'Failed')) return 'failed';
  return job.spec?.suspend ? 'suspended' : 'running';
}

/**
 * Returns the problems of the pods of a Job that has not completed: those that can't start, or else the last one that
 * failed.
 */
export function jobPodProblems(job: KubeObject, view: ClusterView): StatusProblem[] {
  const pods = view.ownedBy(job, 'Pod');
  const active = pods.filter((pod) => !hasEnded(pod) && !isBeingDeleted(pod));
  const stuck = active
    .filter((pod) => !isPodReady(pod, view.inventory))
    .map((pod) => ({ pod, cause: diagnosePod(pod, view) }))
    .filter(({ cause }) => !cause.isStarting);
  if (stuck.length > 0) return stuck.map(({ pod, cause }) => objectProblem(pod, cause));
  if (active.length > 0) return [];
  const failed = findLastPodFailure(job, view);
  if (failed) return [failed];
  const isRefused = pods.length === 0 && view.findLatestWarning(job, 'FailedCreate') !== undefined;
  return isRefused ? [objectProblem(job, creationCause(job, 'has no pod', view))] : [];
}

function findLastPodFailure(job: KubeObject, view: ClusterView): StatusProblem | undefined {
  const pod = view.ownedBy(job, 'Pod').find(({ status }) => status?.phase === 'Failed');
  return pod && objectProblem(pod, diagnosePod(pod, view));
}

/**
 * Returns the problems of a Job that has failed, or should have completed by now. `effect` is a clause that says what
 * is missing until it completes.
 */
export function failedOrPendingJobProblems(
  job: KubeObject,
  view: ClusterView,
  effect: string = '',
  nextStep?: string,
): StatusProblem[] {
  const baseProblem = { state: 'at-risk', subjects: [`the Job ${objectNameOf(job).name}`] } as const;
  const podProblems = jobPodProblems(job, view);
  const failure = findCondition(job, 'Failed');
  if (failure?.status === 'True') {
    return [
      { ...baseProblem, text: `has failed (${failure.reason})${effect}`, next: nextStep, isFinal: true },
      ...podProblems,
    ];
  }
  const pending = { ...baseProblem, text: `has not completed${effect}`, isSymptom: true };
  const failed = findLastPodFailure(job, view);
  if (podProblems.length > 0 || failed) {
    return [pending, ...(podProblems.length > 0 ? podProblems : [failed as StatusProblem])];
  }
  const running = view.ownedBy(job, 'Pod').find(({ status }) => status?.phase === 'Running');
  return [{ ...pending, log: running && logSource(running, asMaps(running.spec.containers)[0]) }];
}

/** Returns the problems of a Job that may run for long: its failure or that of its pods, but not that it still runs. */
export function longRunningJobProblems(job: KubeObject, view: ClusterView, nextStep?: string): StatusProblem[] {
  const state = jobState(job);
  if (state === 'failed') return failedOrPendingJobProblems(job, view, '', nextStep);
  return state === 'running' ? jobPodProblems(job, view) : [];
}
