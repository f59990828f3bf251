import { ContainerResources } from 'cdk8s-plus-27';
import { resolveResources } from '../../core/props/resources';
import { byteQuantity, cpuQuantity } from '../../render/builtin/quantity';
import { Quantities } from '../vendor/controller-settings';

/** Formats the resources of a container for manifests. */
export function resourceQuantities(path: string, resources: ContainerResources | undefined): Quantities | undefined {
  if (resources === undefined) return undefined;
  const { cpuMillis, cpuLimitMillis, memoryBytes } = resolveResources(path, resources);
  const memory: Record<string, string> = memoryBytes === undefined ? {} : { memory: byteQuantity(memoryBytes) };
  return {
    limits: { ...(cpuLimitMillis !== undefined && { cpu: cpuQuantity(cpuLimitMillis) }), ...memory },
    requests: { ...(cpuMillis !== undefined && { cpu: cpuQuantity(cpuMillis) }), ...memory },
  };
}
