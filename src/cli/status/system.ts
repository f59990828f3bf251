/*
 * The state of one data system.
 */

import { crashedContainerProblems, killedContainerProblems } from './crashes';
import { manualChangeRemarks } from './manual-changes';
import { missingObjectProblems } from './missing';
import { stopAnnotationProblems, stoppedOperatorProblems } from './operators';
import { Forecast, Loss } from './outlook';
import { pendingRestartFindings } from './pending-restart';
import { diagnosePod, claimsOfPod, objectProblem } from './pods';
import {
  DrainVerdict,
  StatusEntry,
  Findings,
  NO_FINDINGS,
  Outlook,
  StatusProblem,
  mergeFindings,
  worstState,
} from './report';
import { certificateFindings, resourceProblems } from './resources';
import { findRepeatSearchStep, scheduledBackups, scheduleFindings, setupFindings } from './tasks';
import { ClusterView, findLiveDefinition, ObjectGroup } from './view';
import { isRollingOut, desiredReplicas, workloadProblems } from './workloads';
import { formatCount } from '../../core/guarantees/words';
import { annotationOf, KubeObject, objectNameOf } from '../../core/manifests/kube-object';
import { Failure } from '../../core/plan';
import { RISKS_ANNOTATION } from '../../render/builtin/annotations/accepted-risks';
import { isLibraryObject } from '../../render/builtin/library-objects';
import { LiveDefinition, RunningPod } from '../../support/model/live';
import { isBeingDeleted } from '../../support/model/read/health';
import { System } from '../../support/model/system';
import { PODS } from '../cluster/lists';
import { findReasonNotToJudge, Surroundings } from '../model/judge/setup';
import { readDeclaredGuarantees } from '../model/read/declared-guarantees';
import { hasKnownZones, runningPods } from '../model/read/running';

/** What the health checks of a system, or else the logs of its Ready members, have shown. */
export interface Evidence {
  readonly unasked?: StatusEntry['unasked'];
  /** The names of the Ready members that count as down. */
  readonly impaired: ReadonlySet<string>;
  /** The names of the members that still serve, but count as down after a loss or a drain. */
  readonly endangered?: ReadonlySet<string>;
  /** The users that the servers permit to log in, apart from administrators. */
  readonly users?: readonly string[];
  readonly problems: readonly StatusProblem[];
}

const DECLARED_LOSSES: Readonly<Record<string, readonly Loss[]>> = {
  [Failure.NODE]: ['node'],
  [Failure.ZONE]: ['zone', 'node'],
};

/** Returns the members of a system with their Pods, or undefined if they are not known. */
export function findMembers(system: System, view: ClusterView): RunningPod[] | undefined {
  return view.hasRead(PODS) && !findReasonNotToJudge(system) ? runningPods(system, view.inventory, true) : undefined;
}

/** Returns the findings that all entries of this library have: their Jobs, custom resources and certificates. */
export function commonFindings({ objects }: ObjectGroup, view: ClusterView, live?: LiveDefinition): Findings {
  const problems = [
    ...stoppedOperatorProblems(objects, view),
    ...objects.flatMap((object) => [...stopAnnotationProblems(object, view, live), ...resourceProblems(object, view)]),
  ];
  const resources = { summary: [], problems };
  return mergeFindings(setupFindings(objects, view, live?.runbooks), resources, certificateFindings(objects, view));
}

export function systemEntry(
  group: ObjectGroup,
  system: System,
  surroundings: Surroundings,
  view: ClusterView,
  evidence?: Evidence,
): StatusEntry {
  const { name, namespace, objects } = group;
  const live = findLiveDefinition(system);
  const members = findMembers(system, view);
  const backups = scheduledBackups(objects, view) ?? live?.backups?.read(system.objects[0], view.inventory);
  const { recoveryPointSeconds } = readDeclaredGuarantees(system.objects);
  const availability = members
    ? judgeAvailability(group, system, members, surroundings, view, evidence)
    : unknownAvailability(group, system, view);
  const { summary, problems } = mergeFindings(
    availability,
    pendingRestartFindings(objects, view, live),
    scheduleFindings(objects, view, backups, recoveryPointSeconds, live?.runbooks),
    commonFindings(group, view, live),
    isLibraryObject(system.objects[0]) ? unreadCertificateFindings(view) : NO_FINDINGS,
  );
  const ready = members?.filter(({ isReady }) => isReady) ?? [];
  const state = worstState(problems.map((problem) => problem.state));
  return {
    ...availability,
    type: 'system',
    name,
    namespace,
    title: [system.title, system.version].filter(Boolean).join(' '),
    state,
    summary,
    problems: [...problems, ...manualChangeRemarks(objects, view, state !== 'healthy')],
    members: members?.map((pod) => ({
      name: pod.name,
      role: pod.pool.role,
      node: pod.node,
      zone: pod.zone,
      isReady: pod.isReady,
    })),
    wasAsked: evidence !== undefined && !evidence.unasked,
    unasked: evidence?.unasked,
    commands: {
      client: ready.length > 0 ? live?.clientArguments(ready, system) : undefined,
      backup: backups?.startArguments,
    },
    repeatSearch: findRepeatSearchStep(objects, view),
    volumeRunbook: live?.runbooks.volume,
  };
}

function unreadCertificateFindings({ unread }: ClusterView): Findings {
  if (!unread.some(({ resource }) => resource === 'certificates.cert-manager.io')) return NO_FINDINGS;
  return { summary: [], problems: [{ state: 'unknown', subjects: [], text: "its Certificates can't be read" }] };
}

type Availability = Findings & Pick<StatusEntry, 'survives' | 'drains'>;

function unknownAvailability(group: ObjectGroup, system: System, view: ClusterView): Availability {
  const reason = view.hasRead(PODS) ? 'its pods were not found by their names or labels' : "its pods can't be read";
  return {
    summary: [],
    problems: [
      ...missingObjectProblems(group, view),
      { state: 'unknown', subjects: [], text: findReasonNotToJudge(system)?.reason ?? reason },
    ],
  };
}

function judgeAvailability(
  group: ObjectGroup,
  system: System,
  members: readonly RunningPod[],
  surroundings: Surroundings,
  view: ClusterView,
  evidence?: Evidence,
): Availability {
  const { impaired = new Set<string>(), endangered = new Set<string>() } = evidence ?? {};
  const forecast = new Forecast(system, surroundings, members, new Set([...impaired, ...endangered]));
  const { present } = endangered.size > 0 ? new Forecast(system, surroundings, members, impaired) : forecast;
  const serverProblems = evidence?.problems ?? [];
  const missing = missingObjectProblems(group, view);
  const causes = [
    ...missing,
    ...serverProblems,
    ...memberProblems(group, members, view),
    ...deletedClaimProblems(members, view),
    ...members.flatMap(({ object }) => (object ? killedContainerProblems(object, view) : [])),
    ...members.flatMap(({ object }) => (object ? crashedContainerProblems(object, view) : [])),
  ];
  const isBlocked = causes.some(({ state }) => state === 'down');
  const survives = isBlocked ? undefined : { node: forecast.afterLoss('node'), zone: forecast.afterLoss('zone') };
  const verdict = survives && (findPresentProblem(present) ?? findGuaranteeProblem(system, forecast, survives, view));
  const serves = survives && present.verdict === 'serves';
  return {
    summary: [describeReadyMembers(members, impaired), ...(serves ? [describeSurvival(survives)] : [])],
    problems: [...(verdict ? [{ ...verdict, isSymptom: true }] : []), ...causes],
    survives,
    drains: drainVerdicts(group, system, members, forecast, view, evidence, missing),
  };
}

function describeReadyMembers(members: readonly RunningPod[], impaired: ReadonlySet<string>): string {
  const ready = members.filter(({ isReady }) => isReady);
  const zones = new Set(ready.map(({ zone }) => zone)).size;
  const where = hasKnownZones(members) && ready.length > 1 ? ` in ${formatCount(zones, 'zone')}` : '';
  const failing = impaired.size > 0 ? `, but the health checks fail for ${impaired.size}` : '';
  return `${ready.length} of ${members.length} Ready${where}${failing}`;
}

function describeSurvival(survives: Record<Loss, Outlook>): string {
  const loss = (['zone', 'node'] as const).find((one) => survives[one].keepsServing);
  if (loss === undefined) {
    return survives.node.verdict === 'unknown' ? 'may not survive a lost node' : 'survives no lost node';
  }
  return `survives a lost ${loss}${survives[loss].verdict === 'serves' ? '' : ', but may lose the last writes'}`;
}

function findPresentProblem({ verdict, reason }: Forecast['present']): StatusProblem | undefined {
  if (verdict === 'serves') return undefined;
  if (verdict === 'unknown') return { state: 'at-risk', subjects: [], text: `it may not serve; ${reason}` };
  return { state: 'down', subjects: [], text: reason.replace(/; [^;]* down already$/, '') };
}

/**
 * Reports a loss that the system should survive, but would not in its present state. Without declared guarantees, it
 * should survive what a healthy system with its manifests survives.
 */
function findGuaranteeProblem(
  system: System,
  forecast: Forecast,
  survives: Record<Loss, Outlook>,
  { unread }: ClusterView,
): StatusProblem | undefined {
  const declared = DECLARED_LOSSES[readDeclaredGuarantees(system.objects).survives ?? ''];
  const failing = (declared ?? DECLARED_LOSSES[Failure.ZONE]).filter((loss) => !survives[loss].keepsServing);
  const loss = failing.find((one) => declared !== undefined || forecast.afterLossIfHealthy(one).keepsServing);
  if (loss === undefined) return undefined;
  const isUncertain = survives[loss].verdict === 'unknown' || unread.some(({ isNeeded }) => isNeeded);
  if (isUncertain && forecast.allAreAvailable) {
    return { state: 'unknown', subjects: [], text: `may not survive the loss of a ${loss}: ${survives[loss].reason}` };
  }
  const hasRisks = system.objects.some((object) => annotationOf(object, RISKS_ANNOTATION) !== undefined);
  const isAccepted = hasRisks && forecast.allAreAvailable && !forecast.afterLossIfHealthy(loss).keepsServing;
  const text = `serves, but would not survive the loss of a ${loss}, as ${declared ? 'declared' : 'its manifests would'}`;
  const reason = forecast.allAreAvailable ? `: ${survives[loss].reason}` : '';
  return { state: isAccepted ? 'healthy' : 'at-risk', subjects: [], text: text + reason };
}

function workloadsOf({ objects }: ObjectGroup): KubeObject[] {
  return objects.filter(({ apiVersion }) => apiVersion === 'apps/v1');
}

function memberProblems(group: ObjectGroup, members: readonly RunningPod[], view: ClusterView): StatusProblem[] {
  const fromWorkloads = workloadsOf(group).flatMap((workload): StatusProblem[] => {
    // the model omits a workload without replicas
    const isStopped = isLibraryObject(workload) && workload.kind === 'StatefulSet' && desiredReplicas(workload) === 0;
    if (!isStopped) return workloadProblems(workload, view);
    return [
      { ...objectProblem(workload, { text: 'is scaled to 0', next: 'apply the manifests again' }), state: 'down' },
    ];
  });
  const fromOperatorPods = members
    .filter(({ pool, isReady }) => pool.demand && !isReady)
    .map(({ name, object }): StatusProblem =>
      object
        ? objectProblem(object, diagnosePod(object, view))
        : { state: 'at-risk', subjects: [name], text: 'has no pod', isSymptom: true },
    );
  return [...fromWorkloads, ...fromOperatorPods];
}

function deletedClaimsOf({ object }: RunningPod, view: ClusterView): KubeObject[] {
  return object && !isBeingDeleted(object) ? claimsOfPod(object, view).filter(isBeingDeleted) : [];
}

/** Returns a problem for each member whose PVC was deleted. Kubernetes keeps such a PVC only while a pod uses it. */
function deletedClaimProblems(members: readonly RunningPod[], view: ClusterView): StatusProblem[] {
  return members.flatMap((member) =>
    deletedClaimsOf(member, view).map((claim): StatusProblem => ({
      state: 'at-risk',
      subjects: [member.name],
      text: `loses its volume when it stops, because the PVC ${objectNameOf(claim).name} was deleted`,
      next: 'see docs/troubleshooting.md#keep-the-volume-of-a-deleted-pvc',
    })),
  );
}

/** Judges the drain of each node with the model, and adds the obstacles that the model does not cover. */
function drainVerdicts(
  group: ObjectGroup,
  system: System,
  members: readonly RunningPod[],
  forecast: Forecast,
  view: ClusterView,
  evidence: Evidence | undefined,
  missing: readonly StatusProblem[],
): DrainVerdict[] {
  const serverProblems = evidence?.problems ?? [];
  const findObstacle = (node: string): string | undefined => {
    const membersOnNode = members.filter((member) => member.node === node);
    if (membersOnNode.some((member) => deletedClaimsOf(member, view).length > 0)) {
      return 'a member there would lose its deleted PVC';
    }
    if (!membersOnNode.some(({ isReady }) => isReady)) return undefined;
    const obstacle = missing.find(({ preventsRestart }) => preventsRestart);
    if (obstacle) return `${obstacle.subjects[0]} does not exist, so a member may not start again`;
    if (serverProblems.some(({ state }) => state === 'down')) return 'its servers report that writes fail';
    if (evidence?.endangered?.size && forecast.present.verdict !== 'serves') {
      return 'it depends on members with a full volume, which may not start again';
    }
    if (serverProblems.some(({ state }) => state === 'unknown')) return 'its servers could not be asked';
    const isUpdated =
      members.length > 1 && workloadsOf(group).some((one) => one.kind === 'StatefulSet' && isRollingOut(one));
    return isUpdated ? 'a rolling update restarts its members, whatever the PDB allows' : undefined;
  };
  return forecast.judgeDrains(!readDeclaredGuarantees(system.objects).servesDuringMaintenance).map((drain) => {
    const reason = drain.isSafe ? findObstacle(drain.node) : undefined;
    return reason === undefined ? drain : { ...drain, isSafe: false, reason };
  });
}
