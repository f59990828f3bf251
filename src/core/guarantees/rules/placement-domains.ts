import { each, wholePlan, RuleDefinition } from './rule-definition';
import { ComponentPlan, Domain, Failure, GroupPlan, WorkloadPlan } from '../../plan';
import { affinityPermits, findSelectedValues } from '../../plan/node-labels';
import { fix } from '../fix';
import { redundantGroups, replicatesData } from '../groups';
import { hardPlacementLimit } from '../loss';

export const PLACEMENT_DOMAINS: RuleDefinition = {
  id: 'placement/domains',
  proves:
    'Members that must not fail together run on different nodes and, with `survives: ZONE`, in different zones: a hard placement limits the pods per ' +
    'node and per zone, and the zones are known, are permitted by the node affinity, and have room for all pods.',
  source:
    'Kubernetes, Pod Topology Spread Constraints: https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/ ' +
    '(skew counts only eligible domains, so on one node all members land together at skew 0; a soft constraint is a preference); ' +
    'Kubernetes, Inter-pod affinity and anti-affinity: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/',
  checks: [
    each(zoneAffinities, {
      isMet: ({ excluded }) => excluded.length === 0,
      problem: ({ name, excluded }, { site }) =>
        `the ${name} pods are distributed over all ${site.zones.length} zones of the platform, but the node affinity excludes ${excluded.join(', ')}`,
      inProps: ({ label }) => [fix`remove ${label} from pods.nodeAffinity`],
    }),
    each(nodeAffinities, {
      isMet: ({ replicas, room }) => room >= replicas,
      problem: ({ name, replicas, nodes, room }) =>
        `the node affinity permits only ${nodes.join(', ')}, where ${room} of the ${replicas} ${name} pods can be scheduled`,
      inProps: (_, { site }) => [fix`remove ${site.hostLabel} from pods.nodeAffinity`],
    }),
    each(redundantComponents, {
      appliesTo: (_, { guarantees }) => guarantees.survives !== Failure.NONE,
      isMet: (component, plan) =>
        maxPods(component, Domain.HOST) <= (holdsCopies(plan, component) ? 1 : component.replicas - 1),
      problem: (component) => describeWeakPlacement(component, Domain.HOST),
    }),
    wholePlan({
      appliesTo: ({ guarantees }) => guarantees.survives === Failure.ZONE,
      isMet: ({ site }) => site.zones.length >= 2,
      problem: ({ groups, site: { zones } }) =>
        `survives: Failure.ZONE needs ${groups.some(({ votes }) => votes) ? 'three' : 'two'} zones or more, ` +
        `but ${zones.length === 0 ? 'the zones of the platform are not declared' : `the platform has only one zone, ${zones[0]}`}`,
    }),
    each(
      (plan) =>
        plan.guarantees.survives === Failure.ZONE && plan.site.zones.length >= 2 ? redundantComponents(plan) : [],
      {
        // For pods with copies, other rules calculate the limit.
        isMet: (component, plan) =>
          maxPods(component, Domain.ZONE) <= component.replicas - (holdsCopies(plan, component) ? 0 : 1),
        problem: (component) => describeWeakPlacement(component, Domain.ZONE),
      },
      {
        appliesTo: ({ pod }, { site }) => pod?.nodeSelector?.[site.zoneLabel] !== undefined,
        isMet: (component) => maxPods(component, Domain.ZONE) >= component.replicas,
        problem: (component, { site }) =>
          `the node selector keeps the ${component.name} pods in the zone ${component.pod!.nodeSelector![site.zoneLabel]}, where only ${maxPods(component, Domain.ZONE)} of the ${component.replicas} can be scheduled`,
        inProps: (_, { site }) => [fix`remove ${site.zoneLabel} from pods.nodeSelector`],
      },
      {
        isMet: (component, { site }) => maxPods(component, Domain.ZONE) * site.zones.length >= component.replicas,
        problem: (component, { site: { zones } }) =>
          `only ${maxPods(component, Domain.ZONE) * zones.length} of the ${component.replicas} ${component.name} pods can be scheduled (${maxPods(component, Domain.ZONE)} in each of ${zones.length} zones)`,
      },
    ),
  ],
};

function maxPods(component: ComponentPlan, domain: Domain): number {
  return hardPlacementLimit(component, domain) ?? Infinity;
}

function redundantGroupsOf(plan: WorkloadPlan, { name }: ComponentPlan): GroupPlan[] {
  return redundantGroups(plan).filter(({ components }) => components.includes(name));
}

/** Returns the components that must keep some of their pods when the failure happens. */
function redundantComponents(plan: WorkloadPlan): ComponentPlan[] {
  return plan.components.filter((component) => component.replicas > 1 && redundantGroupsOf(plan, component).length > 0);
}

/** Otherwise its pods are interchangeable, and must only not all run in one domain. */
function holdsCopies(plan: WorkloadPlan, component: ComponentPlan): boolean {
  return redundantGroupsOf(plan, component).some(replicatesData);
}

/** Returns the zones that each label of a node affinity excludes. The limits per zone and the racks count on all. */
function zoneAffinities({ components, site: { zones, zoneLabel } }: WorkloadPlan) {
  return components
    .filter((component) => hardPlacementLimit(component, Domain.ZONE) !== undefined)
    .flatMap(({ name, pod }) => {
      // Drivers of volumes repeat the zone in their own labels, such as topology.ebs.csi.aws.com/zone.
      const onZones = (pod?.nodeAffinity ?? []).filter(
        ({ key, values = [] }) =>
          key === zoneLabel || (key.endsWith('/zone') && values.some((value) => zones.includes(value))),
      );
      return [...new Set(onZones.map(({ key }) => key))].map((label) => ({
        name,
        label,
        excluded: zones.filter((zone) => !affinityPermits(pod, label, zone)),
      }));
    });
}

/** Returns the components with a node affinity that lists nodes, and how many of their pods fit on these. */
function nodeAffinities({ components, site: { hostLabel } }: WorkloadPlan) {
  return components.flatMap((component) => {
    const { name, pod, replicas } = component;
    const nodes = findSelectedValues({ nodeAffinity: pod?.nodeAffinity }, hostLabel);
    const perNode = hardPlacementLimit(component, Domain.HOST) ?? replicas;
    return nodes ? [{ name, replicas, nodes, room: nodes.length * perNode }] : [];
  });
}

function describeWeakPlacement(component: ComponentPlan, over: Domain): string {
  const soft = (component.placement ?? []).some((p) => p.domain === over && !p.required);
  const cap = hardPlacementLimit(component, over);
  const name = over === Domain.ZONE ? 'zone' : 'node';
  const together = `${component.name} pods may run ${over === Domain.ZONE ? 'in one zone' : 'on one node'} and fail together`;
  if (cap !== undefined) {
    return `up to ${cap} ${together}`;
  }
  return `${soft ? `the limit per ${name} is only a preference` : `there is no limit per ${name}`}, so all ${component.replicas} ${together}`;
}
