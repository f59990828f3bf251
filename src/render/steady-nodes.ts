import { holdsData } from '../core/guarantees/groups';
import { refuse } from '../core/guarantees/message';
import { ComponentPlan, Failure, WorkloadPlan } from '../core/plan';
import { selectsSpotNodes, withDoNotDisrupt, spotSelectingProp } from '../core/props/nodes';

/*
 * The option `steadyNodes` of a platform. A cloud reclaims several spot nodes at once and ignores PDBs,
 * while the guarantees count on one failure at a time. Karpenter's consolidation respects the PDBs, so it only harms
 * pods that have none.
 * https://karpenter.sh/docs/concepts/disruption/
 */

/**
 * Returns the plan in which pods with data avoid spot nodes. Those without a standby are also exempt from Karpenter's
 * consolidation.
 */
export function withSteadyNodes(path: string, plan: WorkloadPlan): WorkloadPlan {
  if (!plan.site.steadyNodes) return plan;
  return {
    ...plan,
    components: plan.components.map((component) =>
      needsSteadyNodes(plan, component) ? steadyComponent(path, plan, component) : component,
    ),
  };
}

/**
 * Whether a component holds data that spot nodes would put at risk. A cache without a volume and without guarantees may
 * be lost at any time. Workers of streams and jobs have their state elsewhere.
 */
function needsSteadyNodes(plan: WorkloadPlan, component: ComponentPlan): boolean {
  const { guarantees } = plan;
  const { volumes = [] } = component;
  const hasGuarantees =
    guarantees.survives !== Failure.NONE || guarantees.keepsAcknowledgedWrites || guarantees.servesDuringMaintenance;
  return holdsData(plan, component) && (hasGuarantees || volumes.some(({ persistent }) => persistent));
}

function steadyComponent(path: string, { site, pdbs }: WorkloadPlan, component: ComponentPlan): ComponentPlan {
  const { name, replicas, pod } = component;
  if (selectsSpotNodes(site, pod)) {
    refuse({
      path,
      what: spotSelectingProp(site, pod),
      problem: `it selects spot nodes, which the ${name} pods avoid with steadyNodes, so they would never start`,
      change: 'remove these labels, or give this construct a platform with steadyNodes: false',
    });
  }
  const evictedInTurns = replicas > 1 && pdbs.some(({ components }) => components.includes(name));
  return { ...component, steady: true, ...(!evictedInTurns && { pod: withDoNotDisrupt(pod) }) };
}
