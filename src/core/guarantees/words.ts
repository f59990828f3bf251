import { Failure, GroupPlan, PromisePlan, WorkloadPlan } from '../plan';

/** The hint for work without checkpoints. */
export const DECLARE_CHECKPOINTS =
  'declare a store for checkpoints (in a StreamProcessor, state: ObjectStore.s3({ ... }) or another store)';

/** Names the pods of a group: `broker pods`, or `pods` if the workload has only one kind. */
export function describeGroupPods(plan: WorkloadPlan, group: GroupPlan, noun = 'pods'): string {
  return plan.components.length === 1 ? noun : `${group.components.join(' and ')} ${noun}`;
}

/** The hint to enlarge a group, with the engine's prop if the plan names it. */
export function suggestMorePods(plan: WorkloadPlan, group: GroupPlan, pods: number): string {
  return group.moreBy ?? `run ${pods} ${describeGroupPods(plan, group)}`;
}

/** Returns how a value is written in a program: `Delivery.EXACTLY_ONCE`. */
export function formatEnumConstant(type: string, value: string): string {
  return `${type}.${String(value).toUpperCase().replace(/[/-]/g, '_')}`;
}

/** Formats a number with its noun: `1 copy`, `3 copies`. */
export function formatCount(n: number, singular: string, plural: string = `${singular}s`): string {
  return `${n} ${n === 1 ? singular : plural}`;
}

/** The failure in words, such as `a node`. */
export function describeLostDomain(failure: Failure): string {
  switch (failure) {
    case Failure.NONE:
      return 'nothing';
    case Failure.NODE:
      return 'a node';
    case Failure.ZONE:
      return 'a zone';
  }
}

/** The hint to lower the guarantee `survives` by one step. */
export function suggestLowerSurvives(promise: PromisePlan): string {
  return `lower the guarantee to survives: Failure.${promise.survives === Failure.ZONE ? 'NODE' : 'NONE'}`;
}

/** Formats bytes, such as `1.5 GiB`. */
export function formatMiBOrGiB(n: number): string {
  const mebi = n / 2 ** 20;
  return mebi >= 1024 ? `${roundToHundredths(mebi / 1024)} GiB` : `${roundToHundredths(mebi)} MiB`;
}

function roundToHundredths(n: number): number {
  return Math.round(n * 100) / 100;
}
