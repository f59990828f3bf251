import { ContainerResources } from 'cdk8s-plus-27';
import { resolveResources } from '../../core/props/resources';
import { byteQuantity, cpuQuantity } from '../../render/builtin/quantity';
import { Quantities } from '../vendor/controller-settings';

/** Formats the resources of a container for manifests. */
export function resourceQuantities(path: string, resources: ContainerResources | undefined): Quantities | undefined {
  if (resources === undefined) return undefined;
  const {
    cpuMillis,
    cpuLimitMillis,
    memoryBytes,
    memoryRequestBytes = memoryBytes,
  } = resolveResources(path, resources);
  const memory = (bytes?: number) => bytes !== undefined && { memory: byteQuantity(bytes) };
  return {
    limits: { ...(cpuLimitMillis !== undefined && { cpu: cpuQuantity(cpuLimitMillis) }), ...memory(memoryBytes) },
    requests: { ...(cpuMillis !== undefined && { cpu: cpuQuantity(cpuMillis) }), ...memory(memoryRequestBytes) },
  };
}
