import { Fix, fix } from './fix';
import { storeExample } from './store-example';
import { Failure, GroupPlan, GuaranteeFacts, SitePlan, WorkloadPlan } from '../plan';

/** The interval between checkpoints that a hint suggests, unless the RPO needs a shorter one. */
export const USUAL_CHECKPOINT_SECONDS = 60;

/** The hint for a processor without checkpoints. */
export function suggestState({ platform }: SitePlan): Fix {
  return fix`write state: ${storeExample(platform)}, and release: '1' unless it has an operator`;
}

/** The hint for the interval between the checkpoints of a processor. */
export function suggestCheckpointEvery(seconds: number): Fix {
  return fix`write checkpointEvery: Duration.seconds(${seconds})`;
}

/** The hint for the time that the checkpoint of a training takes. */
export function suggestFasterCheckpoint(seconds: number): Fix {
  return fix`make checkpoints faster, and write takes: Duration.seconds(${seconds})`;
}

/** The hint for the termination grace period in a patch. */
export function suggestGracePeriod(seconds: number): Fix {
  return fix`set the grace period to ${seconds} s`;
}

/** Names the pods of a group: `broker pods`, or `pods` if the workload has only one kind. */
export function describeGroupPods(plan: WorkloadPlan, group: GroupPlan, noun = 'pods'): string {
  return plan.components.length === 1 ? noun : `${group.components.join(' and ')} ${noun}`;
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
export function suggestLowerSurvives(guarantees: GuaranteeFacts): string {
  return `write guarantees: { survives: Failure.${guarantees.survives === Failure.ZONE ? 'NODE' : 'NONE'} }`;
}

/** Formats bytes, such as `1.5 GiB`. */
export function formatMiBOrGiB(n: number): string {
  const mebi = n / 2 ** 20;
  return mebi >= 1024 ? `${roundToHundredths(mebi / 1024)} GiB` : `${roundToHundredths(mebi)} MiB`;
}

function roundToHundredths(n: number): number {
  return Math.round(n * 100) / 100;
}

const TIME_UNITS = [
  ['day', 86400],
  ['hour', 3600],
  ['minute', 60],
  ['second', 1],
] as const;

/** `64 hours`, `5 minutes and 1 second`. */
export function describeSeconds(seconds: number): string {
  const [unit, size] = TIME_UNITS.find(([, one]) => seconds >= one) ?? ['second', 1];
  const [whole, rest] = [Math.floor(seconds / size), seconds % size];
  if (rest === 0) return formatCount(whole, unit);
  if (unit === 'day' && rest % 3600 === 0) return formatCount(seconds / 3600, 'hour');
  return `${formatCount(whole, unit)} and ${describeSeconds(rest)}`;
}
