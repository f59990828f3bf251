import { LAGGING_ALERT_NAME } from './alerts';
import { StreamRequest } from './stream-application';
import { StreamProcessorProps } from './stream-processor-props';
import { refuse } from '../../core/guarantees/message';
import { WorkloadPlan } from '../../core/plan';
import { checkWholeSeconds } from '../../core/props/values';

/** Returns `maxLag` for the request. @throws without `metrics` */
export function resolveMaxLag(
  path: string,
  { maxLag, metrics }: StreamProcessorProps,
): Pick<StreamRequest, 'maxLagSeconds'> {
  if (maxLag === undefined) return {};
  if (!metrics) {
    refuse({
      path,
      what: 'maxLag',
      problem: 'it is the threshold of an alert, and the processor has no metrics',
      change: 'write metrics: Metrics.ofSystem()',
    });
  }
  return { maxLagSeconds: checkWholeSeconds(path, 'maxLag', maxLag, 'Duration.minutes(10)') };
}

/** @throws if the application has ignored `maxLag` */
export function checkLagAlert(
  { path, maxLagSeconds, suspended }: StreamRequest,
  { system, monitoring }: WorkloadPlan,
): void {
  if (maxLagSeconds === undefined || suspended || monitoring?.alerts.some(({ name }) => name === LAGGING_ALERT_NAME)) {
    return;
  }
  refuse({
    path,
    what: 'maxLag',
    problem: `the application for ${system} has no alert for it`,
    change: `remove maxLag, or let plan() of the application add an alert with the name ${LAGGING_ALERT_NAME} for request.maxLagSeconds`,
  });
}
