import { ContainerResources } from 'cdk8s-plus-27';
import { resourcesOf } from '../../core/props/resources';
import { bytes, cpu } from '../../render/builtin/quantity';
import { Quantities } from '../vendor/controller-choice';

/** Formats the resources of a container for manifests. */
export function quantities(path: string, resources: ContainerResources | undefined): Quantities | undefined {
  if (resources === undefined) return undefined;
  const { cpuMillis, cpuLimitMillis, memoryBytes } = resourcesOf(path, resources);
  const memory: Record<string, string> = memoryBytes === undefined ? {} : { memory: bytes(memoryBytes) };
  return {
    limits: { ...(cpuLimitMillis !== undefined && { cpu: cpu(cpuLimitMillis) }), ...memory },
    requests: { ...(cpuMillis !== undefined && { cpu: cpu(cpuMillis) }), ...memory },
  };
}
