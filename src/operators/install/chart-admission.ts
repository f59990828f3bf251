import { Fields, asMap } from '../../core/manifests/value';
import { SitePlan } from '../../core/plan';
import { withContainerLimits, withDiskLimit } from '../../render/builtin/pods/limits';
import { cpuQuantity, parseQuantity } from '../../render/builtin/quantity';
import { OperatorChart } from '../vendor/entry';

/* The values with which the pods of a chart meet the demands of a platform. */

/** Returns the values with the platform's limits for each container of the chart. */
export function withChartLimits(
  site: SitePlan,
  { resourcePaths = [], limitedResourcePaths = [] }: OperatorChart,
  values: Fields,
): Fields {
  if (!site.admission?.limits) return values;
  const minCpuMillis = JSON.stringify(values).includes('"podAntiAffinity"')
    ? site.admission.minAntiAffinityCpuMillis
    : undefined;
  const withCpuAndDisk = resourcePaths.reduce(
    (all, path) =>
      updateAtPath(all, path, (declared) => withContainerLimits(site, withMinCpuRequest(declared, minCpuMillis))),
    values,
  );
  return limitedResourcePaths.reduce(
    (all, path) => updateAtPath(all, path, (declared) => withDiskLimit(site, declared)),
    withCpuAndDisk,
  );
}

/** Returns the paths of the chart's defaults that the platform would reject. */
export function rejectedDefaultPaths({ admission }: SitePlan, { fixedIdPaths = [] }: OperatorChart): string[] {
  return admission?.assignsUsers ? fixedIdPaths : [];
}

/**
 * Returns values that remove defaults of a chart:
 * https://helm.sh/docs/chart_template_guide/values_files/#deleting-a-default-key
 */
export function nullValues(paths: string[]): Fields {
  return paths.reduce((all, path) => updateAtPath(all, path, () => null), {});
}

/**
 * Raises the CPU request to `millis`. Resources with a CPU limit stay unchanged, because the request must not exceed
 * it.
 */
function withMinCpuRequest(resources: Fields | undefined, millis: number | undefined): Fields | undefined {
  const requested = 1000 * (parseQuantity(resources?.requests?.cpu) ?? 0);
  if (millis === undefined || requested >= millis || resources?.limits?.cpu !== undefined) return resources;
  return { ...resources, requests: { ...resources?.requests, cpu: cpuQuantity(millis) } };
}

function updateAtPath(values: Fields, path: string, change: (value: Fields | undefined) => unknown): Fields {
  const [key, ...rest] = path.split('.');
  return {
    ...values,
    [key]: rest.length === 0 ? change(values[key]) : updateAtPath(asMap(values[key]), rest.join('.'), change),
  };
}
