import { BatchRequest } from './batch-application';
import { BatchJobProps } from './batch-job-props';
import { refuse } from '../../core/guarantees/message';
import { WorkloadPlan } from '../../core/plan';
import { afterPlan, checkAfterIsAllowed } from '../../render/after';

/** Returns the work that a job waits for. */
export function resolveBatchAfter(
  path: string,
  namespaceName: string,
  props: BatchJobProps,
): Pick<BatchRequest, 'after'> {
  const { after, scriptImage } = props;
  if (after === undefined) {
    if (scriptImage !== undefined) {
      refuse({ path, what: 'scriptImage', problem: 'it has no effect without after', change: 'remove scriptImage' });
    }
    return {};
  }
  checkAfterIsAllowed(path, props.schedule !== undefined, props.suspended);
  return { after: afterPlan(path, namespaceName, { construct: after, plan: after.plan }, props) };
}

/** @throws if the application has ignored `after` */
export function checkPlanHonoursAfter({ path, after }: BatchRequest, { system, components }: WorkloadPlan): void {
  if (!after || components.some(({ job }) => job?.after)) return;
  refuse({
    path,
    what: 'after',
    problem: `the application for ${system} lets none of its components wait, so the job would start immediately`,
    change: 'remove after, or let planBatch() of the application copy request.after to finish.after of a component',
  });
}
