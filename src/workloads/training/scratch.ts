import { Size } from 'cdk8s';
import { ContainerResources } from 'cdk8s-plus-27';
import { TrainingJobProps } from './training-props';
import { refuse } from '../../core/guarantees/message';
import { SitePlan } from '../../core/plan';
import { admittedVolumeBytes } from '../../core/platform/limits';
import { resolveDiskBytes, ResourceRequest, resolveResources } from '../../core/props/resources';

/**
 * The default limit of /tmp. A pod that fills the disk of its node is also evicted, but that eviction does not count as
 * a failure.
 */
const DEFAULT_TMP_BYTES = Size.gibibytes(50).toKibibytes() * 1024;

/** The declared resources of a pod, with the disk space that it reserves for /tmp. */
export interface PodResources extends ResourceRequest {
  readonly ephemeralStorageBytes?: number;
}

/** Converts the resources of a worker or of another role. `what`: the prop, for messages. */
export function resolvePodResources(
  path: string,
  resources: ContainerResources | undefined,
  what: string,
): PodResources {
  return {
    ...resolveResources(path, { ...resources, ephemeralStorage: undefined }, what),
    ephemeralStorageBytes: resolveDiskBytes(path, resources, what),
  };
}

/**
 * Returns the disk space that a worker reserves. A node may lack more than the default size of /tmp, so such a limit is
 * reserved too. `declared`: the bytes of `resources.ephemeralStorage`.
 */
export function resolveReservedBytes(
  path: string,
  { temporaryStorage }: TrainingJobProps,
  declared?: number,
): number | undefined {
  if (temporaryStorage === undefined) return declared;
  if (declared !== undefined) {
    refuse({
      path,
      what: 'temporaryStorage',
      problem: 'resources.ephemeralStorage already sets the size of /tmp',
      change: 'remove temporaryStorage',
    });
  }
  const bytes = temporaryStorage.toKibibytes() * 1024;
  return bytes > DEFAULT_TMP_BYTES ? bytes : undefined;
}

/** Returns the limit of /tmp. */
export function resolveTmpBytes(
  site: SitePlan,
  { temporaryStorage, accelerators }: TrainingJobProps,
  reserved?: number,
): number {
  if (temporaryStorage) return temporaryStorage.toKibibytes() * 1024;
  return reserved ?? (accelerators ? DEFAULT_TMP_BYTES : admittedVolumeBytes(site, DEFAULT_TMP_BYTES));
}
