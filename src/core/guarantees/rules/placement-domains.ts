import { RuleViolation, RuleDefinition } from './rule-definition';
import { ComponentPlan, Domain, Failure, WorkloadPlan } from '../../plan';
import { affinityPermits, findSelectedValues } from '../../plan/node-labels';
import { fix } from '../fix';
import { componentsOf, redundantGroups, replicatesData } from '../groups';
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
  check: (plan) => {
    const { survives } = plan.guarantees;
    const findings = [...validatePermittedZones(plan), ...validatePermittedNodes(plan)];
    if (survives !== Failure.NONE) {
      for (const { component, maxPerNode } of requiredPlacementLimits(plan)) {
        findings.push(...validateNodePlacement(component, maxPerNode));
      }
    }
    if (survives === Failure.ZONE) {
      findings.push(...validateZonePlacement(plan));
    }
    return findings;
  },
};

interface PlacementLimits {
  readonly component: ComponentPlan;
  /**
   * 1 if each pod holds copies. For interchangeable pods: one less than all, so that they don't all run on one node.
   */
  readonly maxPerNode: number;
  /**
   * For pods with copies other rules calculate the limit. For interchangeable pods: one less than all, so that they
   * don't all run in one zone.
   */
  readonly maxPerZone: number;
}

/** Returns the limits for the components of groups that must keep some of their members when the failure happens. */
function requiredPlacementLimits(plan: WorkloadPlan): PlacementLimits[] {
  const groups = redundantGroups(plan);
  return plan.components
    .filter((component) => component.replicas > 1)
    .flatMap((component) => {
      const componentGroups = groups.filter((group) => componentsOf(plan, group).includes(component));
      if (componentGroups.length === 0) {
        return [];
      }
      const holdsCopies = componentGroups.some(replicatesData);
      return [
        {
          component,
          maxPerNode: holdsCopies ? 1 : component.replicas - 1,
          maxPerZone: holdsCopies ? component.replicas : component.replicas - 1,
        },
      ];
    });
}

/** The limits per zone, the racks and the other rules all count on each zone of the platform. */
function validatePermittedZones({ components, site: { zones, zoneLabel } }: WorkloadPlan): RuleViolation[] {
  return components
    .filter((component) => hardPlacementLimit(component, Domain.ZONE) !== undefined)
    .flatMap(({ name, pod }) => {
      // Drivers of volumes repeat the zone in their own labels, such as topology.ebs.csi.aws.com/zone.
      const onZones = (pod?.nodeAffinity ?? []).filter(
        ({ key, values = [] }) =>
          key === zoneLabel || (key.endsWith('/zone') && values.some((value) => zones.includes(value))),
      );
      return [...new Set(onZones.map(({ key }) => key))].flatMap((label) => {
        const excluded = zones.filter((zone) => !affinityPermits(pod, label, zone));
        if (excluded.length === 0) return [];
        return {
          problem: `the ${name} pods are distributed over all ${zones.length} zones of the platform, but the node affinity excludes ${excluded.join(', ')}`,
          inProps: [fix`remove ${label} from pods.nodeAffinity`],
        };
      });
    });
}

function validatePermittedNodes({ components, site: { hostLabel } }: WorkloadPlan): RuleViolation[] {
  return components.flatMap((component) => {
    const { name, pod, replicas } = component;
    const nodes = findSelectedValues({ nodeAffinity: pod?.nodeAffinity }, hostLabel);
    const perNode = hardPlacementLimit(component, Domain.HOST) ?? replicas;
    if (!nodes || nodes.length * perNode >= replicas) return [];
    return {
      problem: `the node affinity permits only ${nodes.join(', ')}, where ${nodes.length * perNode} of the ${replicas} ${name} pods can be scheduled`,
      inProps: [fix`remove ${hostLabel} from pods.nodeAffinity`],
    };
  });
}

function validateNodePlacement(component: ComponentPlan, maxPerNode: number): RuleViolation[] {
  const cap = hardPlacementLimit(component, Domain.HOST);
  if (cap !== undefined && cap <= maxPerNode) {
    return [];
  }
  return [
    {
      problem: describeWeakPlacement(component, Domain.HOST),
    },
  ];
}

function validateZonePlacement(plan: WorkloadPlan): RuleViolation[] {
  const zoneCount = plan.site.zones.length;
  if (zoneCount < 2) {
    return [
      {
        problem:
          `survives: Failure.ZONE needs ${plan.groups.some(({ votes }) => votes) ? 'three' : 'two'} zones or more, ` +
          `but ${zoneCount === 0 ? 'the zones of the platform are not declared' : `the platform has only one zone, ${plan.site.zones[0]}`}`,
      },
    ];
  }
  return requiredPlacementLimits(plan).flatMap(({ component, maxPerZone }): RuleViolation[] => {
    const cap = hardPlacementLimit(component, Domain.ZONE);
    if (cap === undefined || cap > maxPerZone) {
      return [
        {
          problem: describeWeakPlacement(component, Domain.ZONE),
        },
      ];
    }
    const pinned = component.pod?.nodeSelector?.[plan.site.zoneLabel];
    if (pinned !== undefined && cap < component.replicas) {
      return [
        {
          problem: `the node selector keeps the ${component.name} pods in the zone ${pinned}, where only ${cap} of the ${component.replicas} can be scheduled`,
          inProps: [fix`remove ${plan.site.zoneLabel} from pods.nodeSelector`],
        },
      ];
    }
    if (cap * zoneCount < component.replicas) {
      return [
        {
          problem: `only ${cap * zoneCount} of the ${component.replicas} ${component.name} pods can be scheduled (${cap} in each of ${zoneCount} zones)`,
        },
      ];
    }
    return [];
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
