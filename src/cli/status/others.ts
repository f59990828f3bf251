/*
 * The state of everything but the data systems in the cluster: existing systems, streams, jobs, and applications.
 */

import { componentOf, isSetupJob } from './constructs';
import { killedContainerProblems } from './crashes';
import { missingObjectProblems } from './missing';
import { diagnosePod, objectProblem } from './pods';
import { StatusEntry, Findings, StatusProblem, mergeFindings, worstState } from './report';
import { runsToCompletion } from './resources';
import { commonFindings } from './system';
import { currentJobs, scheduleProblems } from './tasks';
import { ClusterView, newestFirst, ObjectGroup } from './view';
import { jobState, readyPodCount, desiredReplicas, workloadProblems } from './workloads';
import { findConstructOf, isLastingJob, systemTitle } from '../../catalogue/systems';
import { ExistingMarker } from '../../core/manifests/existing';
import { annotationOf, KubeObject, labelOf, objectNameOf } from '../../core/manifests/kube-object';
import { SUSPENDED_ANNOTATION } from '../../render/builtin/annotations/member-state';
import { isLibraryObject } from '../../render/builtin/library-objects';
import { NAME_LABEL } from '../../render/builtin/names';
import { hasEnded, isBeingDeleted, resourceHealth } from '../../support/model/read/health';
import { isPodReady } from '../model/read/running';

/** Returns the entry for a system outside of the cluster. Only the Jobs that this library runs for it are judged. */
export function externalEntry(group: ObjectGroup, marker: KubeObject, view: ClusterView): StatusEntry {
  const { system, address, adminAddress, level } = marker.data as ExistingMarker;
  const { problems } = mergeFindings(
    missingFindings(group, view),
    commonFindings(group, view),
    podFindings(group, view),
  );
  return {
    type: 'external',
    name: group.name,
    namespace: group.namespace,
    title: systemTitle(system),
    state: worstState(['external', ...problems.map(({ state }) => state)]),
    summary: [
      `at ${address}, which is not contacted`,
      ...(adminAddress ? [`Jobs at ${adminAddress}`] : []),
      `level ${level}`,
    ],
    problems,
  };
}

function missingFindings(group: ObjectGroup, view: ClusterView): Findings {
  return { summary: [], problems: missingObjectProblems(group, view) };
}

/** Whether a group is a data system of this library without servers. */
export function lacksServers({ system, externalMarker, objects }: ObjectGroup): boolean {
  // the model may not recognize a server with another image
  if (system || externalMarker || objects.some((one) => one.kind === 'StatefulSet' && desiredReplicas(one) > 0)) {
    return false;
  }
  return isLibraryObject(objects[0]) && findConstructOf(objects[0])?.type === 'data';
}

/** Returns the entry for such a system. It is never healthy, whatever its Jobs have done. */
export function serverlessEntry(group: ObjectGroup, view: ClusterView): StatusEntry {
  const { name, namespace, objects } = group;
  const { title, components = {} } = findConstructOf(objects[0])!;
  const { problems } = mergeFindings(
    missingFindings(group, view),
    podFindings(group, view),
    commonFindings(group, view),
  );
  const members = objects
    .filter((object) => object.kind === 'Pod' && Object.hasOwn(components, componentOf(object) ?? ''))
    .map((pod) => ({
      name: objectNameOf(pod).name,
      role: componentOf(pod)!,
      node: pod.spec?.nodeName,
      isReady: isPodReady(pod, view.inventory),
    }));
  const state = worstState(problems.map((problem) => problem.state));
  const unknown: StatusProblem = { state: 'unknown', subjects: [], text: "its servers can't be read" };
  return {
    type: 'system',
    name,
    namespace,
    title,
    state: worstState([state, 'unknown']),
    summary: [members.length > 0 ? `${members.filter(({ isReady }) => isReady).length} Ready` : 'no server'],
    problems: state === 'healthy' ? [unknown, ...problems] : problems,
    members,
  };
}

/** Returns the entry for a stream, a batch job or a training job of this library, or for any other workload. */
export function workEntry(group: ObjectGroup, view: ClusterView): StatusEntry {
  const { name, namespace, objects } = group;
  const [first] = objects;
  const runs = currentRuns(group, view);
  const { summary, problems } = mergeFindings(
    { summary: runs.map((run) => describeRun(run, view)), problems: [] },
    missingFindings(group, view),
    podFindings(group, view),
    commonFindings(group, view),
  );
  const isStopped = objects.some(
    (one) => one.apiVersion === 'apps/v1' && desiredReplicas(one) > 0 && readyPodCount(one, view) === 0,
  );
  const hasFailed = runs.some((run) => runState(run) === 'failed');
  return {
    type: isLibraryObject(first) ? 'work' : 'workload',
    name,
    namespace,
    title: systemTitle((isLibraryObject(first) ? labelOf(first, NAME_LABEL) : undefined) ?? first.kind),
    state: isStopped || hasFailed ? 'down' : worstState(problems.map(({ state }) => state)),
    summary: [...new Set(summary)],
    problems,
    isRunning: runs.some((run) => runState(run) === 'running' && !isLastingJob(run)),
  };
}

/** Returns the current Jobs and training resources, and the last Job of each schedule. */
function currentRuns({ objects }: ObjectGroup, view: ClusterView): KubeObject[] {
  const custom = objects.filter(
    (object) => object.apiVersion !== 'batch/v1' && runsToCompletion(object) && !view.ownerOf(object),
  );
  if (custom.length > 0) return newestFirst(custom).slice(0, 1);
  const scheduled = objects
    .filter(({ kind }) => kind === 'CronJob')
    .flatMap((one) => view.ownedBy(one, 'Job').slice(0, 1));
  return [...currentJobs(objects, view).filter((job) => !isSetupJob(job)), ...scheduled];
}

function runState(run: KubeObject): ReturnType<typeof jobState> {
  if (run.apiVersion === 'batch/v1') return jobState(run);
  const health = resourceHealth(run);
  if (health === 'ready') return 'complete';
  if (health === 'failed') return 'failed';
  return run.spec?.suspend || run.spec?.runPolicy?.suspend ? 'suspended' : 'running';
}

function describeRun(run: KubeObject, view: ClusterView): string {
  const { startTime, completionTime } = run.status ?? {};
  switch (runState(run)) {
    case 'complete':
      return completionTime ? `completed ${view.formatAgo(completionTime)}` : 'completed';
    case 'failed':
      return 'failed';
    case 'suspended':
      return 'suspended, or waits in a queue';
    case 'running':
      return startTime ? `running, started ${view.formatAgo(startTime)}` : 'running';
  }
}

function podFindings({ objects }: ObjectGroup, view: ClusterView): Findings {
  const workloads = objects.filter(({ apiVersion }) => apiVersion === 'apps/v1');
  const cronJobs = objects.filter(({ kind }) => kind === 'CronJob');
  const wanted = workloads.reduce((sum, workload) => sum + desiredReplicas(workload), 0);
  const ready = workloads.reduce((sum, workload) => sum + readyPodCount(workload, view), 0);
  const summary = cronJobs.map(({ spec }) => (spec.suspend ? 'not scheduled' : `scheduled at ${spec.schedule}`));
  if (workloads.length > 0) summary.push(wanted > 0 ? `${ready} of ${wanted} Ready` : 'suspended');
  return {
    summary,
    problems: [
      ...workloads.flatMap((workload) => findScaledToZeroProblems(workload) ?? workloadProblems(workload, view)),
      ...cronJobs.flatMap((cronJob) => scheduleProblems(cronJob, view)),
      ...objects
        .filter(({ kind }) => kind === 'Pod')
        .flatMap((pod) => [...unreadyPodProblems(pod, view), ...killedContainerProblems(pod, view)]),
    ],
  };
}

/** Reports a StatefulSet of this library that is scaled to 0 without being suspended. */
function findScaledToZeroProblems(workload: KubeObject): StatusProblem[] | undefined {
  const isScaled = workload.kind === 'StatefulSet' && isLibraryObject(workload) && desiredReplicas(workload) === 0;
  if (!isScaled || annotationOf(workload, SUSPENDED_ANNOTATION) !== undefined) return undefined;
  return [{ ...objectProblem(workload, { text: 'is scaled to 0', next: 'apply the manifests again' }), state: 'down' }];
}

/**
 * Returns the problem of a pod that is not Ready. This covers the pods that operators and Spark's driver create, and
 * JobManagers.
 */
function unreadyPodProblems(pod: KubeObject, view: ClusterView): StatusProblem[] {
  if (hasEnded(pod) || isBeingDeleted(pod) || isPodReady(pod, view.inventory)) return [];
  const cause = diagnosePod(pod, view);
  return cause.isStarting && !isLastingJob(pod) ? [] : [objectProblem(pod, cause)];
}
