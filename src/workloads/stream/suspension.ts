import { suspendedAlert } from './alerts';
import { StreamRequest } from './stream-application';
import { refuse } from '../../core/guarantees/message';
import { ComponentKind, ComponentPlan, WorkloadPlan } from '../../core/plan';

/**
 * Returns the plan with the alerts of a suspended processor, if it is suspended.
 * @throws if the application has ignored `suspended`
 */
export function withSuspension({ path, suspended }: StreamRequest, plan: WorkloadPlan): WorkloadPlan {
  if (!suspended) return plan;
  if (!plan.components.some(isStopped)) {
    refuse({
      path,
      what: 'suspended',
      problem: `the application for ${plan.system} stops none of its components, so the processor would continue to run`,
      change:
        'remove suspended, or let plan() of the application copy request.suspended to suspended of its components',
    });
  }
  const { monitoring } = plan;
  if (!monitoring || monitoring.alerts.length === 0) return plan;
  // Without any alert the rules would not be rendered, and a tool that does not prune would leave the former ones.
  const [runbooks] = monitoring.alerts[0].runbook.split('#');
  return { ...plan, monitoring: { ...monitoring, alerts: [suspendedAlert(runbooks)] } };
}

function isStopped({ kind, suspended, job }: ComponentPlan): boolean {
  return (kind === ComponentKind.JOB ? job?.suspended : suspended) ?? false;
}
