import { ComponentPlan, Domain, WorkloadPlan } from '../../../../core/plan';
import { orNone } from '../../../../core/plan/absent';
import { SINGLE_RACK } from '../../identity';
import { rackZones } from '../../ring';

/** A rack of a K8ssandraCluster. */
interface Rack {
  readonly name: string;
  readonly nodeAffinityLabels?: Record<string, string>;
}

/**
 * Renders a rack for each zone, or one for all members. The operator has no node selector, but requires all of a rack's
 * labels.
 */
export function racks(plan: WorkloadPlan): Rack[] {
  const zones = rackZones(plan);
  const selector = plan.components[0].pod?.nodeSelector;
  return zones.length === 0
    ? [{ name: SINGLE_RACK, nodeAffinityLabels: orNone({ ...selector }) }]
    : zones.map((zone) => ({ name: zone, nodeAffinityLabels: { ...selector, [plan.site.zoneLabel]: zone } }));
}

/**
 * Whether members may share nodes. By default the operator keeps the members of all clusters in a namespace apart, and
 * it permits sharing only with a limit on CPU: ValidateSingleDatacenter of cass-operator.
 */
export function canShareNodes({ placement = [], resources }: ComponentPlan): boolean {
  return placement.some(({ over, hard }) => over === Domain.HOST && !hard) && resources.cpuLimitMillis !== undefined;
}
