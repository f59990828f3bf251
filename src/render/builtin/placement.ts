import { exclusiveAffinity } from './exclusive';
import { selector, selectorOf } from './names';
import type * as k8s from '../../core/manifests/k8s';
import {
  ComponentLife,
  ComponentPlan,
  Domain,
  PlacementPlan,
  SitePlan,
  UpdateOrder,
  WorkloadPlan,
} from '../../core/plan';
import { KARPENTER_SPOT } from '../../core/props/nodes';

/*
 * `DoNotSchedule` alone is not enough. The skew is relative to the emptiest eligible domain, so on a single node all
 * members can run together with skew 0. If `minDomains` is larger than the number of domains, the minimum
 * counts as 0, and `maxSkew` becomes a limit per domain. This also allows a member to restart in a surviving zone while
 * another zone is down.
 * Source: Kubernetes, Pod Topology Spread Constraints, minDomains (on by default since 1.27).
 */

/** A number of domains that is never reached. */
export function unreachableDomains(plan: WorkloadPlan, over: Domain, replicas: number): number {
  return over === Domain.ZONE && plan.site.zones.length > 0 ? plan.site.zones.length + 1 : replicas + 1;
}

function minDomains(plan: WorkloadPlan, { even, over }: PlacementPlan, replicas: number): number {
  return even ? plan.site.zones.length : unreachableDomains(plan, over, replicas);
}

export function topologyKey(plan: WorkloadPlan, over: Domain): string {
  return over === Domain.ZONE ? plan.site.zoneLabel : plan.site.hostLabel;
}

/**
 * Old and new pods of a Deployment exist at the same time during a rolling update. If they were counted together, a hard limit would leave
 * no place for new pods and block the update. This label separates them.
 */
function rollsBySurge(component: ComponentPlan): boolean {
  return component.life === ComponentLife.STATELESS && component.update.order === UpdateOrder.SURGE;
}

/** A limit of one pod per node is rendered as anti-affinity, which more tools support. */
function isApart(component: ComponentPlan, placement: PlacementPlan): boolean {
  return placement.over === Domain.HOST && placement.atMost === 1 && !rollsBySurge(component);
}

/** Whether the pods of a component are kept apart by anti-affinity. */
export function hasAntiAffinity(component: ComponentPlan): boolean {
  return (
    component.exclusiveBy !== undefined ||
    (component.placement ?? []).some((placement) => isApart(component, placement))
  );
}

function affinityTerm(
  plan: WorkloadPlan,
  matchLabels: Record<string, string>,
  placement: PlacementPlan,
): k8s.PodAffinityTerm {
  return {
    labelSelector: { matchLabels },
    topologyKey: topologyKey(plan, placement.over),
  };
}

function podAntiAffinity(
  plan: WorkloadPlan,
  component: ComponentPlan,
  labels: Record<string, string>,
): k8s.PodAntiAffinity | undefined {
  const apart = (component.placement ?? []).filter((placement) => isApart(component, placement));
  const hard = apart.filter((placement) => placement.hard);
  const soft = apart.filter((placement) => !placement.hard);
  if (apart.length === 0) return undefined;
  return {
    preferredDuringSchedulingIgnoredDuringExecution:
      soft.length === 0
        ? undefined
        : soft.map((placement) => ({ weight: 100, podAffinityTerm: affinityTerm(plan, labels, placement) })),
    requiredDuringSchedulingIgnoredDuringExecution:
      hard.length === 0 ? undefined : hard.map((placement) => affinityTerm(plan, labels, placement)),
  };
}

/** The first pod may start on any node, because it matches its own term. */
function podAffinity(
  plan: WorkloadPlan,
  { name, togetherBy }: ComponentPlan,
  labels: Record<string, string>,
): k8s.PodAffinity | undefined {
  const terms: k8s.PodAffinityTerm[] = [];
  if (togetherBy !== undefined) terms.push({ labelSelector: { matchLabels: labels }, topologyKey: togetherBy });
  if (plan.onOneNode?.includes(name)) {
    terms.push({ labelSelector: selectorOf(plan, plan.onOneNode), topologyKey: topologyKey(plan, Domain.HOST) });
  }
  return terms.length === 0 ? undefined : { requiredDuringSchedulingIgnoredDuringExecution: terms };
}

/** Restricts members to the zones of the plan, because the limits only cover those, and keeps steady pods off interruptible nodes. */
function nodeAffinity({ site }: WorkloadPlan, component: ComponentPlan): k8s.NodeAffinity | undefined {
  const byZone =
    site.zones.length > 0 &&
    (component.placement ?? []).some((placement) => placement.hard && placement.over === Domain.ZONE);
  const zones: k8s.NodeSelectorRequirement[] = byZone
    ? [{ key: site.zoneLabel, operator: 'In', values: [...site.zones].sort() }]
    : [];
  const steady = component.steady && !site.interruptible?.onRequest;
  const terms = (steady ? steadyTerms(site) : [[]]).map((term) => ({ matchExpressions: [...zones, ...term] }));
  return byZone || steady
    ? { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: terms } }
    : undefined;
}

/** Returns the terms of which a node that is not interruptible matches one: it lacks Karpenter's label, and one of the platform's labels. */
function steadyTerms({ interruptible }: SitePlan): k8s.NodeSelectorRequirement[][] {
  const lacking = (labels: Record<string, string> = {}) =>
    Object.entries(labels).map(([key, value]): k8s.NodeSelectorRequirement => ({
      key,
      operator: 'NotIn',
      values: [value],
    }));
  const [karpenter] = lacking(KARPENTER_SPOT);
  const own = lacking(interruptible?.labels);
  return own.length === 0 || own.some(({ key }) => key === karpenter.key)
    ? [[karpenter]]
    : own.map((label) => [label, karpenter]);
}

/** `labels`: the selector of the pods, if they are not labelled by this library. */
export function affinity(
  plan: WorkloadPlan,
  component: ComponentPlan,
  labels = selector(plan, component.name),
): k8s.Affinity | undefined {
  const nodes = nodeAffinity(plan, component);
  if (component.exclusiveBy !== undefined) {
    return { nodeAffinity: nodes, ...exclusiveAffinity(plan, component.exclusiveBy) };
  }
  const pods = podAntiAffinity(plan, component, labels);
  const together = podAffinity(plan, component, labels);
  return nodes || pods || together ? { nodeAffinity: nodes, podAffinity: together, podAntiAffinity: pods } : undefined;
}

export function topologySpread(
  plan: WorkloadPlan,
  component: ComponentPlan,
  labels = selector(plan, component.name),
): k8s.TopologySpreadConstraint[] | undefined {
  const constraints = (component.placement ?? [])
    .filter((placement) => !isApart(component, placement))
    .map((placement): k8s.TopologySpreadConstraint => ({
      labelSelector: { matchLabels: labels },
      matchLabelKeys: rollsBySurge(component) ? ['pod-template-hash'] : undefined,
      maxSkew: placement.even ? 1 : placement.atMost,
      minDomains: placement.hard ? minDomains(plan, placement, component.replicas) : undefined,
      topologyKey: topologyKey(plan, placement.over),
      whenUnsatisfiable: placement.hard ? 'DoNotSchedule' : 'ScheduleAnyway',
    }));
  return constraints.length > 0 ? constraints : undefined;
}
