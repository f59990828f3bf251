import { ComponentPlan } from '../../core/plan';

export const NVIDIA_GPU_RESOURCE = 'nvidia.com/gpu';
const GPUS = [NVIDIA_GPU_RESOURCE, 'amd.com/gpu'];
/** The extended resources that `Accelerator` requests. A worker can also have network devices. */
const ACCELERATORS = [...GPUS, 'google.com/tpu', 'aws.amazon.com/neuron'];

/** Returns the number of accelerators of one worker. */
export function acceleratorsPerWorker({ resources: { extendedResources = {} } }: ComponentPlan): number {
  return ACCELERATORS.reduce((sum, resource) => sum + Number(extendedResources[resource] ?? 0), 0);
}

export function hasGpus({ resources: { extendedResources = {} } }: ComponentPlan): boolean {
  return GPUS.some((resource) => resource in extendedResources);
}

/**
 * Returns the number of pods that train together with the resources of a worker. Each trial of a sweep trains alone.
 */
export function countWorkers({ ranks }: ComponentPlan): number {
  return ranks?.roles.filter((role) => !role.resources).reduce((sum, role) => sum + role.replicas, 0) ?? 1;
}
