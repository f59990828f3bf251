import { Finding, RuleDefinition } from './rule-definition';
import { ComponentPlan, Domain, Failure, WorkloadPlan } from '../../plan';
import { evenShare } from '../arithmetic';
import { componentsOf, groupsOfSeveral, livesOnCopies } from '../groups';
import { hardCap } from '../loss';
import { lowerSurvives } from '../words';
import { nameZones } from '../zones';

export const PLACEMENT_DOMAINS: RuleDefinition = {
  id: 'placement/domains',
  proves:
    'Members that must not fail together run on different nodes and, with `survives: ZONE`, in different zones: a hard placement limits the pods per ' +
    'node and per zone, and the zones are known and have room for all pods.',
  source:
    'Kubernetes, Pod Topology Spread Constraints: https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/ ' +
    '(skew counts only eligible domains, so on one node all members land together at skew 0; a soft constraint is a preference); ' +
    'Kubernetes, Inter-pod affinity and anti-affinity: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/',
  check: (plan) => {
    if (plan.promise.survives === Failure.NONE) {
      return [];
    }
    const findings = survivors(plan).flatMap(({ component, mostOnHost }) => host(component, mostOnHost));
    if (plan.promise.survives !== Failure.ZONE) {
      return findings;
    }
    return [...findings, ...zones(plan)];
  },
};

interface Survivor {
  readonly component: ComponentPlan;
  /** 1 if each pod holds copies. For interchangeable pods: one less than all, so that they don't all run on one node. */
  readonly mostOnHost: number;
  /** For pods with copies other rules calculate the limit. For interchangeable pods: one less than all, so that they don't all run in one zone. */
  readonly mostInZone: number;
}

/** The components of groups that must keep some of their members when the failure happens. */
function survivors(plan: WorkloadPlan): Survivor[] {
  const groups = groupsOfSeveral(plan);
  return plan.components
    .filter((component) => component.replicas > 1)
    .flatMap((component) => {
      const own = groups.filter((group) => componentsOf(plan, group).includes(component));
      if (own.length === 0) {
        return [];
      }
      const copies = own.some(livesOnCopies);
      return [
        {
          component,
          mostOnHost: copies ? 1 : component.replicas - 1,
          mostInZone: copies ? component.replicas : component.replicas - 1,
        },
      ];
    });
}

function host(component: ComponentPlan, most: number): Finding[] {
  const cap = hardCap(component, Domain.HOST);
  if (cap !== undefined && cap <= most) {
    return [];
  }
  return [
    {
      problem: asWritten(component, Domain.HOST),
      change: `place ${component.name} with { over: Domain.HOST, atMost: ${most}, hard: true }`,
    },
  ];
}

function zones(plan: WorkloadPlan): Finding[] {
  const known = plan.site.zones.length;
  if (known < 2) {
    return [
      {
        problem:
          `survives: Failure.ZONE needs ${plan.groups.some(({ votes }) => votes) ? 'three' : 'two'} zones or more, ` +
          `but ${known === 0 ? 'the zones of the platform are not declared' : `the platform has only one zone, ${plan.site.zones[0]}`}`,
        change: `${nameZones(plan.site)}, or ${lowerSurvives(plan.promise)}`,
      },
    ];
  }
  return survivors(plan).flatMap(({ component, mostInZone }) => {
    const share = evenShare(component.replicas, known);
    const cap = hardCap(component, Domain.ZONE);
    if (cap === undefined || cap > mostInZone) {
      return [
        {
          problem: asWritten(component, Domain.ZONE),
          change: `place ${component.name} with { over: Domain.ZONE, atMost: ${share}, hard: true }`,
        },
      ];
    }
    const pinned = component.pod?.nodeSelector?.[plan.site.zoneLabel];
    if (pinned !== undefined && cap < component.replicas) {
      return [
        {
          problem: `the node selector keeps the ${component.name} pods in the zone ${pinned}, where only ${cap} of the ${component.replicas} can be scheduled`,
          change: `remove ${plan.site.zoneLabel} from pods.nodeSelector, or ${lowerSurvives(plan.promise)}`,
        },
      ];
    }
    if (cap * known < component.replicas) {
      return [
        {
          problem: `only ${cap * known} of the ${component.replicas} ${component.name} pods can be scheduled (${cap} in each of ${known} zones)`,
          change: `allow ${share} per zone`,
        },
      ];
    }
    return [];
  });
}

function asWritten(component: ComponentPlan, over: Domain): string {
  const soft = (component.placement ?? []).some((p) => p.over === over && !p.hard);
  const cap = hardCap(component, over);
  const name = over === Domain.ZONE ? 'zone' : 'node';
  const together = `${component.name} pods may run ${over === Domain.ZONE ? 'in one zone' : 'on one node'} and fail together`;
  if (cap !== undefined) {
    return `up to ${cap} ${together}`;
  }
  return `${soft ? `the limit per ${name} is only a preference` : `there is no limit per ${name}`}, so all ${component.replicas} ${together}`;
}
