import { nodeDiskVolumeBytes } from './builtin/pods/limits';
import { hasAntiAffinity } from './builtin/pods/placement';
import { Problem } from '../core/guarantees/message';
import { formatMiBOrGiB as inWords } from '../core/guarantees/words';
import { ComponentKind, ComponentPlan, WorkloadPlan } from '../core/plan';

/* The demands of a managed platform on the sizes of pods. They apply to built-in objects and to operators. */

/** With this node label a pod on GKE Autopilot selects machines that have other limits. */
const COMPUTE_CLASS = 'cloud.google.com/compute-class';

/**
 * Returns the plan with the minimum CPU that the platform demands of pods with anti-affinity. `hasOperator`: operators
 * add anti-affinity to all members themselves.
 */
export function withPlatformMinCpu(plan: WorkloadPlan, hasOperator: boolean): WorkloadPlan {
  const minCpuMillis = plan.site.admission?.minAntiAffinityCpuMillis;
  if (minCpuMillis === undefined) return plan;
  const needsMinCpu = (component: ComponentPlan) =>
    hasAntiAffinity(component) || (hasOperator && component.kind === ComponentKind.STATEFUL_SET);
  return {
    ...plan,
    components: plan.components.map((component) =>
      needsMinCpu(component) ? withMinCpuRequest(minCpuMillis, component) : component,
    ),
  };
}

/** Raises the CPU of the main container until all containers of the pod together request the minimum. */
function withMinCpuRequest(minCpuMillis: number, component: ComponentPlan): ComponentPlan {
  const { resources, sidecars = [], addedContainers = [] } = component;
  const cpuMillis = [...sidecars, ...addedContainers.map((added) => added.resources)].reduce(
    (rest, sidecar) => rest - (sidecar.cpuMillis ?? 0),
    minCpuMillis,
  );
  if ((resources.cpuMillis ?? resources.cpuLimitMillis ?? 0) >= cpuMillis) return component;
  const cpuLimitMillis = resources.cpuLimitMillis && Math.max(resources.cpuLimitMillis, cpuMillis);
  return { ...component, resources: { ...resources, cpuMillis, cpuLimitMillis } };
}

/**
 * Returns the reasons for which the platform would reject pods. They are warnings, because its rules change with its
 * versions.
 */
export function admissionWarnings(plan: WorkloadPlan): Omit<Problem, 'path'>[] {
  return plan.components
    .filter(({ pod }) => pod?.nodeSelector?.[COMPUTE_CLASS] === undefined)
    .flatMap((component) => [
      ...ephemeralStorageWarnings(plan, component),
      ...acceleratorModelWarnings(plan, component),
    ]);
}

function ephemeralStorageWarnings(
  { site: { admission } }: WorkloadPlan,
  component: ComponentPlan,
): Omit<Problem, 'path'>[] {
  const { name, sidecars = [], addedContainers = [], temporaryBytes = 0, resources } = component;
  if (admission?.maxEphemeralStorageBytes === undefined || resources.extendedResources) return [];
  const requestedBytes =
    (admission.limits?.ephemeralStorageBytes ?? 0) * (1 + sidecars.length + addedContainers.length) +
    nodeDiskVolumeBytes(component) +
    temporaryBytes;
  return requestedBytes <= admission.maxEphemeralStorageBytes
    ? []
    : [
        {
          what: `ephemeral storage of ${name}`,
          problem: `the pods request ${inWords(requestedBytes)}, and the platform rejects more than ${inWords(admission.maxEphemeralStorageBytes)}`,
          change: `declare less, or keep the data on a persistent volume, or select larger machines with '${COMPUTE_CLASS}' in pods.nodeSelector`,
        },
      ];
}

function acceleratorModelWarnings(
  { site }: WorkloadPlan,
  { name, resources: { extendedResources = {} }, pod }: ComponentPlan,
): Omit<Problem, 'path'>[] {
  if (!site.admission?.needsAcceleratorModel) return [];
  return (site.accelerators ?? [])
    .filter(
      ({ resource, modelLabel }) => resource in extendedResources && pod?.nodeSelector?.[modelLabel!] === undefined,
    )
    .map(({ resource }) => ({
      what: `accelerators of ${name}`,
      problem: `the platform rejects pods that request ${resource} without its model`,
      change: 'write the model in accelerators',
    }));
}
