import type * as k8s from '../../../core/manifests/k8s';
import { asItems } from '../../../core/manifests/value';
import { ComponentPlan, SitePlan } from '../../../core/plan';
import { effectiveCpuLimitMillis } from '../../../core/platform/limits';
import { byteQuantity, cpuQuantity, parseQuantity } from '../quantity';

/*
 * The CPU limits and the ephemeral storage that a platform demands of all containers. Declared values stay.
 */

const EPHEMERAL_STORAGE = 'ephemeral-storage';
/** The request of a container that has none. Kubernetes would otherwise reserve the whole limit. */
const DEFAULT_CPU_REQUEST_MILLIS = 50;

/** Returns the resources of a container with the platform's CPU limit. */
export function withCpuLimit<Resources extends k8s.ResourceRequirements | undefined>(
  site: SitePlan,
  resources: Resources,
): Resources | k8s.ResourceRequirements {
  const { limits, requests }: k8s.ResourceRequirements = resources ?? {};
  if (!site.admission?.limits || limits?.cpu !== undefined) return resources;
  const cpuMillis =
    requests?.cpu === undefined ? DEFAULT_CPU_REQUEST_MILLIS : Math.round(parseQuantity(requests.cpu)! * 1000);
  return {
    ...resources,
    limits: { ...limits, cpu: cpuQuantity(effectiveCpuLimitMillis(site, { cpuMillis })!) },
    requests: { ...requests, cpu: cpuQuantity(cpuMillis) },
  };
}

/**
 * Returns the resources of a container with the platform's ephemeral storage. `volumeBytes`: the sizes of the volumes
 * on the node's disk, which count too.
 */
export function withDiskLimit<Resources extends k8s.ResourceRequirements | undefined>(
  { admission }: SitePlan,
  resources: Resources,
  volumeBytes = 0,
): Resources | k8s.ResourceRequirements {
  const { limits, requests }: k8s.ResourceRequirements = resources ?? {};
  if (!admission?.limits || limits?.[EPHEMERAL_STORAGE] !== undefined) return resources;
  const { ephemeralStorageBytes } = admission.limits;
  const requested = parseQuantity(requests?.[EPHEMERAL_STORAGE]) ?? ephemeralStorageBytes;
  const limit = Math.max(requested, ephemeralStorageBytes + volumeBytes);
  const request = admission.maxEphemeralStorageBytes === undefined ? requested : limit;
  return {
    ...resources,
    limits: { ...limits, [EPHEMERAL_STORAGE]: byteQuantity(limit) },
    requests: { ...requests, [EPHEMERAL_STORAGE]: byteQuantity(request) },
  };
}

/** Returns the resources of a container with both limits. */
export function withContainerLimits<Resources extends k8s.ResourceRequirements | undefined>(
  site: SitePlan,
  resources: Resources,
  volumeBytes = 0,
): Resources | k8s.ResourceRequirements {
  return withDiskLimit(site, withCpuLimit(site, resources), volumeBytes);
}

/**
 * Returns the spec of a pod with limits for all containers. The kubelet compares the volumes with the sum of the
 * limits, so the first container covers them.
 */
export function withPodLimits(site: SitePlan, spec: k8s.PodSpec): k8s.PodSpec {
  if (!site.admission?.limits) return spec;
  const onDisk = asItems(spec.volumes).filter(({ emptyDir }) => emptyDir && emptyDir.medium !== 'Memory');
  const volumeBytes = onDisk.reduce((sum, { emptyDir }) => sum + (parseQuantity(emptyDir?.sizeLimit) ?? 0), 0);
  const limitContainer = (container: k8s.Container, coveredBytes = 0): k8s.Container => ({
    ...container,
    resources: withContainerLimits(site, container.resources, coveredBytes),
  });
  return {
    ...spec,
    containers: asItems(spec.containers).map((container, at) => limitContainer(container, at === 0 ? volumeBytes : 0)),
    ...(spec.initContainers && {
      initContainers: asItems(spec.initContainers).map((container) => limitContainer(container)),
    }),
  };
}

/** Returns the declared sizes of a component's volumes on the node's disk, for pods that an operator creates. */
export function nodeDiskVolumeBytes({ volumes = [] }: ComponentPlan): number {
  return volumes
    .filter(({ persistent, inMemory }) => !persistent && !inMemory)
    .reduce((sum, volume) => sum + (volume.bytes ?? 0), 0);
}

/** Whether a container has a limit of ephemeral storage. */
export function hasDiskLimit({ resources }: k8s.Container): boolean {
  return resources?.limits?.[EPHEMERAL_STORAGE] !== undefined;
}
