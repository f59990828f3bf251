import { Rule } from '../../core/guarantees/rule';
import { ClaimAccess, ComponentPlan, Failure, WorkloadPlan } from '../../core/plan';

/**
 * Returns the plan in which the pods that share a ReadWriteOnce PVC run on the same node. That is only possible if no
 * failure must be survived. A program that accepts the risk `storage/shared` places the pods itself.
 */
export function withPodsOnOneNode(plan: WorkloadPlan): WorkloadPlan {
  if (plan.guarantees.survives !== Failure.NONE) return plan;
  if (plan.acceptedRisks.some(({ rule }) => rule === Rule.STORAGE_SHARED.id)) return plan;

  const claims = (plan.claims ?? []).filter(({ access }) => access === ClaimAccess.ONE_NODE).map(({ name }) => name);
  const sharing = new Set(
    claims
      .map((claim) => componentsThatMount(plan, claim))
      .filter(hasSeveralPods)
      .flat(),
  );
  const mustSpread = [...sharing].some(({ placement = [] }) => placement.some(({ required }) => required));
  if (sharing.size === 0 || mustSpread) return plan;
  return { ...plan, onOneNode: [...sharing].map(({ name }) => name) };
}

function componentsThatMount({ components }: WorkloadPlan, claim: string): ComponentPlan[] {
  return components.filter(({ shared = [] }) => shared.some((volume) => volume.claimName === claim));
}

function hasSeveralPods(components: ComponentPlan[]): boolean {
  return components.reduce((sum, { replicas }) => sum + replicas, 0) > 1;
}
