import {
  Audience,
  ComponentPlan,
  EndpointPlan,
  GroupPlan,
  LossEffect,
  ProgressPlan,
  Takeover,
  WorkloadPlan,
} from '../plan';

/** Returns the components of a group. Their pods are its members. */
export function componentsOf(plan: WorkloadPlan, group: GroupPlan): ComponentPlan[] {
  return plan.components.filter((component) => group.components.includes(component.name));
}

/** Returns the groups that the component's pods belong to. */
export function groupsOf(plan: WorkloadPlan, component: ComponentPlan): GroupPlan[] {
  return plan.groups.filter((group) => group.components.includes(component.name));
}

/** Whether the pods of a component hold a system's data. */
export function holdsData(plan: WorkloadPlan, component: ComponentPlan): boolean {
  return groupsOf(plan, component).some(({ holdsState }) => holdsState);
}

/** Returns the number of pods in the group, over all its components. */
export function countGroupMembers(plan: WorkloadPlan, group: GroupPlan): number {
  return componentsOf(plan, group).reduce((sum, component) => sum + component.replicas, 0);
}

/**
 * Whether the group replicates data, so that other members replace a lost copy.
 * Otherwise its pods are interchangeable and have no state.
 */
export function replicatesData(group: GroupPlan): boolean {
  return group.holdsState || group.takeover !== Takeover.NOT_NEEDED;
}

/**
 * Whether the work of the group stops when any pod is lost, and continues when the pod has been replaced, as in a gang
 * of stateless workers. More pods don't change that, so rules about numbers don't apply.
 */
export function pausesOnPodLoss(group: GroupPlan): boolean {
  return !replicatesData(group) && group.lossOfOne !== LossEffect.NOTHING;
}

/** Whether the group is a gang: several members, all of which are needed for the work. */
export function isGang(plan: WorkloadPlan, group: GroupPlan): boolean {
  return (
    group.lossOfOne === LossEffect.START_OVER &&
    group.servesWith >= countGroupMembers(plan, group) &&
    countGroupMembers(plan, group) > 1
  );
}

/** Whether the members make a last checkpoint when they stop, from which the work restarts. */
export function makesLastCheckpoint({ lossOfOne, progress }: GroupPlan): boolean {
  return (
    lossOfOne === LossEffect.START_OVER &&
    progress !== undefined &&
    progress.keptOutside &&
    progress.everySeconds !== undefined
  );
}

/** Returns how the pods of each component stop, if its plan says so. */
export function terminations(plan: WorkloadPlan) {
  return plan.components.flatMap((component) => {
    const { name, termination } = component;
    const makesCheckpoint = groupsOf(plan, component).some(makesLastCheckpoint);
    return termination ? [{ name, makesCheckpoint, ...termination }] : [];
  });
}

/** Returns the groups with several members. Groups that only pause when a member is lost are omitted. */
export function redundantGroups(plan: WorkloadPlan): GroupPlan[] {
  return plan.groups.filter((group) => !pausesOnPodLoss(group) && countGroupMembers(plan, group) > 1);
}

/** Returns the endpoints for clients. Endpoints whose ports only accept the workload's own pods are omitted. */
export function clientFacingEndpoints(plan: WorkloadPlan): EndpointPlan[] {
  return plan.endpoints.filter(
    ({ component, port }) =>
      plan.components.find(({ name }) => name === component)?.ports.find(({ name }) => name === port)?.audience !==
      Audience.PEERS,
  );
}

/** Returns the regular checkpoints of all groups that store them outside of the pods. */
export function durableCheckpoints(plan: WorkloadPlan): (ProgressPlan & { readonly everySeconds: number })[] {
  return plan.groups.flatMap(({ progress }) => {
    const everySeconds = progress?.keptOutside ? progress.everySeconds : undefined;
    return progress && everySeconds !== undefined ? [{ ...progress, everySeconds }] : [];
  });
}

/** Returns the checkpoint intervals in seconds. */
export function durableCheckpointIntervals(plan: WorkloadPlan): number[] {
  return durableCheckpoints(plan).map(({ everySeconds }) => everySeconds);
}
