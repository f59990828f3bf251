import { bytes, cpu, parseQuantity } from './quantity';
import type * as k8s from '../../core/manifests/k8s';
import { itemsOf } from '../../core/manifests/value';
import { ComponentPlan, SitePlan } from '../../core/plan';
import { cpuLimitOf } from '../../core/platform/limits';

/*
 * The CPU limits and the ephemeral storage that a platform demands of all containers. Declared values stay.
 */

const DISK = 'ephemeral-storage';
/** The request of a container that has none. Kubernetes would otherwise reserve the whole limit. */
const SMALL_CPU_MILLIS = 50;

/** Returns the resources of a container with the platform's CPU limit. */
export function withCpuLimit<Resources extends k8s.ResourceRequirements | undefined>(
  site: SitePlan,
  resources: Resources,
): Resources | k8s.ResourceRequirements {
  const { limits, requests }: k8s.ResourceRequirements = resources ?? {};
  if (!site.admission?.limits || limits?.cpu !== undefined) return resources;
  const cpuMillis = requests?.cpu === undefined ? SMALL_CPU_MILLIS : Math.round(parseQuantity(requests.cpu)! * 1000);
  return {
    ...resources,
    limits: { ...limits, cpu: cpu(cpuLimitOf(site, { cpuMillis })!) },
    requests: { ...requests, cpu: cpu(cpuMillis) },
  };
}

/** Returns the resources of a container with the platform's ephemeral storage. `volumeBytes`: the sizes of the volumes on the node's disk, which count too. */
export function withDiskLimit<Resources extends k8s.ResourceRequirements | undefined>(
  { admission }: SitePlan,
  resources: Resources,
  volumeBytes = 0,
): Resources | k8s.ResourceRequirements {
  const { limits, requests }: k8s.ResourceRequirements = resources ?? {};
  if (!admission?.limits || limits?.[DISK] !== undefined) return resources;
  const { diskBytes } = admission.limits;
  const requested = parseQuantity(requests?.[DISK]) ?? diskBytes;
  const limit = Math.max(requested, diskBytes + volumeBytes);
  const request = admission.mostDiskBytes === undefined ? requested : limit;
  return {
    ...resources,
    limits: { ...limits, [DISK]: bytes(limit) },
    requests: { ...requests, [DISK]: bytes(request) },
  };
}

/** Returns the resources of a container with both limits. */
export function limited<Resources extends k8s.ResourceRequirements | undefined>(
  site: SitePlan,
  resources: Resources,
  volumeBytes = 0,
): Resources | k8s.ResourceRequirements {
  return withDiskLimit(site, withCpuLimit(site, resources), volumeBytes);
}

/** Returns the spec of a pod with limits for all containers. The kubelet compares the volumes with the sum of the limits, so the first container covers them. */
export function withLimits(site: SitePlan, spec: k8s.PodSpec): k8s.PodSpec {
  if (!site.admission?.limits) return spec;
  const onDisk = itemsOf(spec.volumes).filter(({ emptyDir }) => emptyDir && emptyDir.medium !== 'Memory');
  const volumeBytes = onDisk.reduce((sum, { emptyDir }) => sum + (parseQuantity(emptyDir?.sizeLimit) ?? 0), 0);
  const withOwn = (container: k8s.Container, covered = 0): k8s.Container => ({
    ...container,
    resources: limited(site, container.resources, covered),
  });
  return {
    ...spec,
    containers: itemsOf(spec.containers).map((container, at) => withOwn(container, at === 0 ? volumeBytes : 0)),
    ...(spec.initContainers && { initContainers: itemsOf(spec.initContainers).map((container) => withOwn(container)) }),
  };
}

/** Returns the declared sizes of a component's volumes on the node's disk, for pods that an operator creates. */
export function volumeBytesOf({ volumes = [] }: ComponentPlan): number {
  return volumes
    .filter(({ durable, inMemory }) => !durable && !inMemory)
    .reduce((sum, volume) => sum + (volume.bytes ?? 0), 0);
}

/** Whether a container has a limit of ephemeral storage. */
export function hasDiskLimit({ resources }: k8s.Container): boolean {
  return resources?.limits?.[DISK] !== undefined;
}
