/*
 * Reports the objects of a construct that the cluster lacks. An object of a kind that can't be listed is not missing.
 */

import { componentOf, isHeadlessService, isSupporting } from './constructs';
import { isMainWorkload } from './leftovers';
import { Need, readNeeds } from './needs';
import { StatusProblem } from './report';
import { findFinishedCreators, rerunJobsStep } from './secrets';
import { ClusterView, ObjectGroup } from './view';
import { findConstructOf } from '../../catalogue/systems';
import { KubeObject, objectNameOf } from '../../core/manifests/kube-object';
import { groupByKeys } from '../../core/manifests/lookups';
import { isLibraryObject } from '../../render/builtin/library-objects';
import { ConstructSupport } from '../../support/system-support';
import { findSecretCreators } from '../model/read/created-secrets';
import { isKeysJob, RESTORE_KEYS } from '../model/read/generated-secrets';
import { isPodReady } from '../model/read/running';

const APPLY_AGAIN = 'apply the manifests again';

export function missingObjectProblems(group: ObjectGroup, view: ClusterView): StatusProblem[] {
  const missing = readNeeds(group, view).filter(({ kind, name, witness }) => view.lacks(kind, name, witness));
  const distinct = [...groupByKeys(missing, ({ kind, name }) => [`${kind} ${name}`]).values()];
  return [...missingWorkloadProblems(group, view), ...distinct.flatMap(([need]) => needProblems(need, view))];
}

function needProblems(need: Need, view: ClusterView): StatusProblem[] {
  const { kind, name, effect, witness, state = 'at-risk', isForStart, mayBeObsolete } = need;
  const obsolete = `; if you have removed it from the program, delete the ${witness.kind} ${objectNameOf(witness).name}`;
  const problem = {
    state,
    subjects: [`the ${kind.replace(/^.*\//, '')} ${name}`],
    text: `does not exist, so ${effect}`,
    next: APPLY_AGAIN + (mayBeObsolete ? obsolete : ''),
    isAbsence: true,
    preventsRestart: isForStart && witness.kind !== 'CronJob' && witness.kind !== 'Job',
  };
  if (kind !== 'Secret') return [problem];
  if (findSecretCreators(name, witness, view.inventory).length === 0) return [{ ...problem, next: 'create it' }];
  // a controller or a pending Job is about to create it, and has its own findings
  const jobs = findFinishedCreators(name, witness, view);
  if (jobs.length === 0) return [];
  if (isKeysJob(jobs[0])) return [{ ...problem, next: RESTORE_KEYS }];
  const next = `restore it from a copy; for a new password, which the running pods don't have, ${rerunJobsStep(jobs, view)}`;
  return [{ ...problem, next }];
}

function missingWorkloadProblems(group: ObjectGroup, view: ClusterView): StatusProblem[] {
  const ours = group.objects.filter(isLibraryObject);
  if (ours.length === 0 || group.externalMarker || !view.isComplete) return [];
  const shape = findConstructOf(ours[0]);
  const problem = (subject: string, component?: string): StatusProblem => {
    // `kubectl delete --cascade=orphan` leaves the pods
    const hasPods = ours.some(
      (one) => one.kind === 'Pod' && componentOf(one) === component && isPodReady(one, view.inventory),
    );
    return {
      state: hasPods ? 'at-risk' : 'down',
      subjects: [subject],
      text: `does not exist${hasPods ? ', so nothing replaces its pods' : ''}`,
      isAbsence: true,
      preventsRestart: true,
      next: `${APPLY_AGAIN}; to finish an uninstall, see docs/tasks/maintain.md#uninstall-a-cluster`,
    };
  };
  if (!group.system && !ours.some((object) => isMainWorkload(object) || isHeadlessService(object))) {
    if (!view.hasReadOperators) {
      return [{ state: 'unknown', subjects: [], text: "its operator's resources can't be read" }];
    }
    return [problem(describeMainResource(group, shape))];
  }
  return findMissingComponents(group, ours, shape).map((component) =>
    problem(`the ${kindOfComponent(component, group, shape)} ${group.name}-${component}`, component),
  );
}

function describeMainResource({ name, objects }: ObjectGroup, shape?: ConstructSupport): string {
  if (objects.some(({ kind }) => kind === 'KRaftController')) return `the Kafka ${name}-broker`;
  const [[component, kind] = []] = Object.entries(shape?.components ?? {});
  const candidates = [shape?.resource && `the ${shape.resource} ${name}`, kind && `the ${kind} ${name}-${component}`];
  return candidates.filter(Boolean).join(' or ') || `the workload of ${name}`;
}

/** Returns the components without a workload. A headless Service has the name of its component's workload. */
function findMissingComponents(
  { name, system }: ObjectGroup,
  ours: readonly KubeObject[],
  shape?: ConstructSupport,
): string[] {
  // a move to an operator may leave the Services
  const withService = (ours.some(({ kind }) => kind === shape?.resource) ? [] : ours)
    .filter((object) => isHeadlessService(object) && objectNameOf(object).name === `${name}-${componentOf(object)}`)
    .flatMap((service) => componentOf(service) ?? []);
  const present = ours.filter((object) => !isSupporting(object)).map(componentOf);
  // a member may have both roles, and the resource of an operator has no component
  const lacksRole = (role: string) => !system?.pools.some((pool) => pool.role.includes(role));
  const roles = system && shape?.componentKinds ? Object.keys(shape.components ?? {}).filter(lacksRole) : [];
  return [...new Set([...withService, ...roles])].filter((component) => !present.includes(component));
}

function kindOfComponent(component: string, { system }: ObjectGroup, shape?: ConstructSupport): string {
  const [operator] = system?.objects[0].apiVersion.split('/') ?? [];
  return shape?.componentKinds?.[operator] ?? shape?.components?.[component] ?? 'workload';
}
