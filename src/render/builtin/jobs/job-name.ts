import { ComponentPlan, WorkloadPlan } from '../../../core/plan';
import { podOwnerName } from '../names';

/**
 * The placeholder for the name of the Job in the variables of indexed work on a schedule. Each start is a Job with
 * another name.
 */
export const JOB_PLACEHOLDER = '{job-name}';

/** The variable with that name. */
export const JOB_NAME_VARIABLE = 'RUN_ID';

/** Whether the component's variables may contain the placeholder. */
export function needsJobName({ job, ranks, sweep }: ComponentPlan): boolean {
  return job?.schedule !== undefined && (ranks !== undefined || sweep !== undefined);
}

/** Returns the name of the component's Job, which is the first part of its pods' host names, or the placeholder. */
export function jobName(plan: WorkloadPlan, component: ComponentPlan): string {
  return needsJobName(component) ? JOB_PLACEHOLDER : podOwnerName(plan, component);
}

/** Turns each placeholder in the value of a variable into a reference to the Job's name. */
export function withJobNameReference(component: ComponentPlan, value: string): string {
  return needsJobName(component) ? value.split(JOB_PLACEHOLDER).join(`$(${JOB_NAME_VARIABLE})`) : value;
}
