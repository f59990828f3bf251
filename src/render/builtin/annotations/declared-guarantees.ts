import { Failure, GuaranteeFacts, WorkloadPlan } from '../../../core/plan';
import { ZONE_LABEL } from '../../../core/platform/site';
import { sortedJson } from '../content-hash';

/** The annotation with the guarantees as JSON, which `cdk8s-data status` compares with the running system. */
export const GUARANTEES_ANNOTATION = 'cdk8s-data/guarantees';

/** The content of that annotation. */
export interface DeclaredGuarantees extends Pick<
  GuaranteeFacts,
  'survives' | 'servesDuringMaintenance' | 'recoveryPointSeconds'
> {
  /** The node label with the zone, unless it is the usual one. */
  readonly zoneLabel?: string;
}

/**
 * Returns the annotation for an object that defines members, if there is such a guarantee. It is in no pod template, so
 * it restarts nothing.
 */
export function guaranteesAnnotation({ guarantees, site }: WorkloadPlan): Record<string, string> {
  const { survives, servesDuringMaintenance, recoveryPointSeconds } = guarantees;
  if (survives === Failure.NONE && !servesDuringMaintenance && recoveryPointSeconds === undefined) return {};
  const zoneLabel = site.zoneLabel === ZONE_LABEL ? undefined : site.zoneLabel;
  const declared: DeclaredGuarantees = { survives, servesDuringMaintenance, recoveryPointSeconds, zoneLabel };
  return { [GUARANTEES_ANNOTATION]: sortedJson(declared) };
}
