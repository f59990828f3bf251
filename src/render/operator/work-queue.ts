import { Construct } from 'constructs';
import { QueuePlan, SitePlan, WorkloadPlan } from '../../core/plan';

/**
 * A queue in which work waits: `Kueue.existing({ ... }).queue('research')`.
 */
export interface IWorkQueue {
  /**
   * Returns the plan of the queue for work in a namespace.
   * @throws if the queue controller does not manage the namespace, or does not support the Kubernetes version
   * @internal
   */
  _queue(path: string, namespaceName: string, site: SitePlan): QueuePlan;
  /**
   * Renders the additional objects that the queue needs, if any. Called when the work has been rendered.
   * @internal
   */
  _attach(scope: Construct, plan: WorkloadPlan): void;
}
