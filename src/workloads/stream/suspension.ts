import { suspendedAlert } from './alerts';
import { StreamRequest } from './stream-request';
import { WorkloadPlan } from '../../core/plan';

/** Returns the plan with the alerts of a suspended processor, if it is suspended. */
export function withSuspension({ suspended }: StreamRequest, plan: WorkloadPlan): WorkloadPlan {
  if (!suspended) return plan;
  const { monitoring } = plan;
  if (!monitoring || monitoring.alerts.length === 0) return plan;
  // Without any alert the rules would not be rendered, and a tool that does not prune would leave the former ones.
  const [runbooks] = monitoring.alerts[0].runbook.split('#');
  return { ...plan, monitoring: { ...monitoring, alerts: [suspendedAlert(runbooks)] } };
}
