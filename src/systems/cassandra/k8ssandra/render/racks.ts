import type * as k8s from '../../../../core/manifests/k8s';
import { ComponentPlan, Domain, WorkloadPlan } from '../../../../core/plan';
import { orNone } from '../../../../core/plan/absent';
import { withNodeSelector } from '../../../../render/builtin/pods/node-affinity';
import { podSpecAdditions } from '../../../../render/builtin/pods/pod-additions';
import { SINGLE_RACK } from '../../identity';
import { rackZones } from '../../ring';

/** A rack of a K8ssandraCluster. */
interface Rack {
  readonly name: string;
  readonly affinity?: k8s.Affinity;
  readonly nodeAffinityLabels?: Record<string, string>;
}

/**
 * Renders a rack for each zone, or one for all members. The operator has no node selector, but requires all of a rack's
 * labels.
 */
export function racks(plan: WorkloadPlan): Rack[] {
  const zones = rackZones(plan);
  const { affinity, nodeSelector } = podSpecAdditions(plan.components[0].pod);
  // The operator joins an affinity and the labels by "or", so a rack has only one of the two.
  const rack = (name: string, labels: Record<string, string>): Rack =>
    affinity ? { name, affinity: withNodeSelector(affinity, labels) } : { name, nodeAffinityLabels: orNone(labels) };
  return zones.length === 0
    ? [rack(SINGLE_RACK, { ...nodeSelector })]
    : zones.map((zone) => rack(zone, { ...nodeSelector, [plan.site.zoneLabel]: zone }));
}

/**
 * Whether members may share nodes. By default the operator keeps the members of all clusters in a namespace apart, and
 * it permits sharing only with a limit on CPU: ValidateSingleDatacenter of cass-operator.
 */
export function canShareNodes({ placement = [], resources }: ComponentPlan): boolean {
  return (
    placement.some(({ domain, required }) => domain === Domain.HOST && !required) &&
    resources.cpuLimitMillis !== undefined
  );
}
