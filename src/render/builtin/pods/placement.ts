import { exclusiveAffinity } from './exclusive-placement';
import { withNodeRequirements } from './node-affinity';
import type * as k8s from '../../../core/manifests/k8s';
import {
  ComponentKind,
  ComponentPlan,
  Domain,
  PlacementPlan,
  SitePlan,
  UpdateStrategy,
  WorkloadPlan,
} from '../../../core/plan';
import { KARPENTER_SPOT } from '../../../core/props/nodes';
import { selectorLabels, componentsSelector } from '../names';

/*
 * `DoNotSchedule` alone is not enough. The skew is relative to the emptiest eligible domain, so on a single node all
 * members can run together with skew 0. If `minDomains` is larger than the number of domains, the minimum
 * counts as 0, and `maxSkew` becomes a limit per domain. This also allows a member to restart in a surviving zone while
 * another zone is down.
 * Source: Kubernetes, Pod Topology Spread Constraints, minDomains (on by default since 1.27).
 */

/** Returns a `minDomains` that is larger than the number of domains that the pods can use. */
export function unreachableMinDomains(plan: WorkloadPlan, over: Domain, replicas: number): number {
  return over === Domain.ZONE && plan.site.zones.length > 0 ? plan.site.zones.length + 1 : replicas + 1;
}

function minDomains(plan: WorkloadPlan, { even, domain }: PlacementPlan, replicas: number): number {
  return even ? plan.site.zones.length : unreachableMinDomains(plan, domain, replicas);
}

export function topologyKey(plan: WorkloadPlan, over: Domain): string {
  return over === Domain.ZONE ? plan.site.zoneLabel : plan.site.hostLabel;
}

/**
 * Whether old and new pods of a Deployment exist at the same time during a rolling update. If they were counted
 * together, a hard limit would leave no place for new pods and block the update, so the label `pod-template-hash`
 * separates them.
 */
function rollsBySurge(component: ComponentPlan): boolean {
  return component.kind === ComponentKind.DEPLOYMENT && component.update.strategy === UpdateStrategy.SURGE;
}

/** A limit of one pod per node is rendered as anti-affinity, which more tools support. */
function rendersAsAntiAffinity(component: ComponentPlan, placement: PlacementPlan): boolean {
  return placement.domain === Domain.HOST && placement.maxPods === 1 && !rollsBySurge(component);
}

/** Whether the pods of a component are kept apart by anti-affinity. */
export function hasAntiAffinity(component: ComponentPlan): boolean {
  return (
    component.exclusiveTopologyKey !== undefined ||
    (component.placement ?? []).some((placement) => rendersAsAntiAffinity(component, placement))
  );
}

function affinityTerm(
  plan: WorkloadPlan,
  matchLabels: Record<string, string>,
  placement: PlacementPlan,
): k8s.PodAffinityTerm {
  return {
    labelSelector: { matchLabels },
    topologyKey: topologyKey(plan, placement.domain),
  };
}

function podAntiAffinity(
  plan: WorkloadPlan,
  component: ComponentPlan,
  labels: Record<string, string>,
): k8s.PodAntiAffinity | undefined {
  const onePerNode = (component.placement ?? []).filter((placement) => rendersAsAntiAffinity(component, placement));
  const hard = onePerNode.filter((placement) => placement.required);
  const soft = onePerNode.filter((placement) => !placement.required);
  if (onePerNode.length === 0) return undefined;
  return {
    preferredDuringSchedulingIgnoredDuringExecution:
      soft.length === 0
        ? undefined
        : soft.map((placement) => ({ weight: 100, podAffinityTerm: affinityTerm(plan, labels, placement) })),
    requiredDuringSchedulingIgnoredDuringExecution:
      hard.length === 0 ? undefined : hard.map((placement) => affinityTerm(plan, labels, placement)),
  };
}

/**
 * Renders the affinity that keeps pods in one topology domain or on one node. The first pod may start on any node,
 * because it matches its own term.
 */
function podAffinity(
  plan: WorkloadPlan,
  { name, affinityTopologyKey }: ComponentPlan,
  labels: Record<string, string>,
): k8s.PodAffinity | undefined {
  const terms: k8s.PodAffinityTerm[] = [];
  if (affinityTopologyKey !== undefined) {
    terms.push({ labelSelector: { matchLabels: labels }, topologyKey: affinityTopologyKey });
  }
  if (plan.onOneNode?.includes(name)) {
    terms.push({
      labelSelector: componentsSelector(plan, plan.onOneNode),
      topologyKey: topologyKey(plan, Domain.HOST),
    });
  }
  return terms.length === 0 ? undefined : { requiredDuringSchedulingIgnoredDuringExecution: terms };
}

/**
 * Restricts members to the zones of the plan, because the limits only cover those, and keeps steady pods off
 * interruptible nodes.
 */
function nodeAffinity({ site }: WorkloadPlan, component: ComponentPlan): k8s.NodeAffinity | undefined {
  const byZone =
    site.zones.length > 0 &&
    (component.placement ?? []).some((placement) => placement.required && placement.domain === Domain.ZONE);
  const zones: k8s.NodeSelectorRequirement[] = byZone
    ? [{ key: site.zoneLabel, operator: 'In', values: [...site.zones].sort() }]
    : [];
  const avoidsSpotNodes = component.steady && !site.interruptible?.onRequest;
  const terms = (avoidsSpotNodes ? nonSpotNodeTerms(site) : [[]]).map((term) => ({
    matchExpressions: [...zones, ...term],
  }));
  return byZone || avoidsSpotNodes
    ? { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: terms } }
    : undefined;
}

/**
 * Returns the node selector terms that exclude spot nodes. A node matches if it lacks Karpenter's spot label and at
 * least one of the platform's.
 */
function nonSpotNodeTerms({ interruptible }: SitePlan): k8s.NodeSelectorRequirement[][] {
  const notInRequirements = (labels: Record<string, string> = {}) =>
    Object.entries(labels).map(([key, value]): k8s.NodeSelectorRequirement => ({
      key,
      operator: 'NotIn',
      values: [value],
    }));
  const [karpenter] = notInRequirements(KARPENTER_SPOT);
  const platformRequirements = notInRequirements(interruptible?.labels);
  return platformRequirements.length === 0 || platformRequirements.some(({ key }) => key === karpenter.key)
    ? [[karpenter]]
    : platformRequirements.map((label) => [label, karpenter]);
}

/**
 * Renders the node affinity, pod affinity and anti-affinity of a component. `labels`: the selector of the pods, if they
 * are not labelled by this library.
 */
export function affinity(
  plan: WorkloadPlan,
  component: ComponentPlan,
  labels = selectorLabels(plan, component.name),
): k8s.Affinity | undefined {
  const planned = { nodeAffinity: nodeAffinity(plan, component) };
  const nodes = withNodeRequirements(planned, component.pod?.nodeAffinity)?.nodeAffinity;
  if (component.exclusiveTopologyKey !== undefined) {
    return { nodeAffinity: nodes, ...exclusiveAffinity(plan, component.exclusiveTopologyKey) };
  }
  const pods = podAntiAffinity(plan, component, labels);
  const together = podAffinity(plan, component, labels);
  return nodes || pods || together ? { nodeAffinity: nodes, podAffinity: together, podAntiAffinity: pods } : undefined;
}

export function topologySpread(
  plan: WorkloadPlan,
  component: ComponentPlan,
  labels = selectorLabels(plan, component.name),
): k8s.TopologySpreadConstraint[] | undefined {
  const constraints = (component.placement ?? [])
    .filter((placement) => !rendersAsAntiAffinity(component, placement))
    .map((placement): k8s.TopologySpreadConstraint => ({
      labelSelector: { matchLabels: labels },
      matchLabelKeys: rollsBySurge(component) ? ['pod-template-hash'] : undefined,
      maxSkew: placement.even ? 1 : placement.maxPods,
      minDomains: placement.required ? minDomains(plan, placement, component.replicas) : undefined,
      topologyKey: topologyKey(plan, placement.domain),
      whenUnsatisfiable: placement.required ? 'DoNotSchedule' : 'ScheduleAnyway',
    }));
  return constraints.length > 0 ? constraints : undefined;
}
