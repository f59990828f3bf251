import { ResourcePlan } from '../../../core/plan';
import { MIB } from '../../../core/props/bytes';

/** Half of a container's memory, rounded down to a mebibyte, and at most `maxBytes`. */
export function halfOfMemory(memoryBytes: number, maxBytes: number): number {
  return Math.min(maxBytes, Math.floor(memoryBytes / 2 / MIB) * MIB);
}

/**
 * Options of a Java server. The heap has its full size from the start, because memory that it takes later is missing in
 * the page cache. A server that runs out of memory exits, because it would otherwise remain a member that doesn't
 * answer.
 */
export function heapOptions(resources: ResourcePlan): string {
  const mebibytes = Math.floor((resources.heapBytes ?? 0) / MIB);
  return `-Xms${mebibytes}m -Xmx${mebibytes}m -XX:+ExitOnOutOfMemoryError`;
}
