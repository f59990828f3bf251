import { celReplicas, PolicyOrBinding } from './admission-policy';
import { statefulSetUpdatePolicy } from './update-policy';
import type * as k8s from '../../../core/manifests/k8s';
import { Duty, WorkloadPlan } from '../../../core/plan';
import { scaleInGuardName, selectorLabels } from '../names';

/*
 * The policy of scale-in-guard.ts only checks that members were declared as draining. With this one the API server also
 * refuses to remove them until the Job that moves their data is complete. Each of these Jobs is a parameter of the
 * policy, and all must be complete.
 *
 * The change that lowers the replicas has a new Job, which tools apply after the StatefulSet. After a refusal that Job
 * replaces the one that drains. It can't complete while undeclared members run, so the next attempt is refused too.
 */

const IS_COMPLETE =
  "has(params.status.conditions) && params.status.conditions.exists(c, c.type == 'Complete' && c.status == 'True')";

const VALIDATION: k8s.Validation = {
  expression: `${celReplicas('object')} >= ${celReplicas('oldObject')} || ${IS_COMPLETE}`,
  messageExpression:
    "'the Job ' + params.metadata.name + ' is not complete, so the members to remove may still hold data: " +
    "keep the former replicas and draining, apply, and lower replicas when the Job of that change is complete'",
};

/** Renders the policy and its binding, if components have drainsFirst and a task moves their data. */
export function drainGuard(plan: WorkloadPlan): PolicyOrBinding[] {
  const guarded = plan.components.filter((component) => component.drainsFirst);
  const task = plan.tasks.find(({ duty }) => duty === Duty.REBALANCE);
  if (guarded.length === 0 || !task) return [];
  return statefulSetUpdatePolicy(plan, {
    name: `${scaleInGuardName(plan)}-drained`,
    components: guarded,
    checks: { paramKind: { apiVersion: 'batch/v1', kind: 'Job' }, validations: [VALIDATION] },
    // With Deny, all changes of the StatefulSet would be refused while no Job exists.
    paramRef: {
      namespace: plan.namespaceName,
      parameterNotFoundAction: 'Allow',
      selector: { matchLabels: selectorLabels(plan, task.job ?? task.name) },
    },
  });
}
