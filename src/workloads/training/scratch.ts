import { Size } from 'cdk8s';
import { ContainerResources } from 'cdk8s-plus-27';
import { TrainingJobProps } from './training-props';
import { refuse, warn } from '../../core/guarantees/message';
import { bytes as inWords } from '../../core/guarantees/words';
import { SitePlan } from '../../core/plan';
import { admittedVolumeBytes } from '../../core/platform/limits';
import { diskBytesOf, ResourceRequest, resourcesOf } from '../../core/props/resources';
import { required } from '../../core/props/values';

/** The default limit of /tmp. A pod that fills the disk of its node is also evicted, but that eviction does not count as a failure. */
const TEMPORARY_BYTES = Size.gibibytes(50).toKibibytes() * 1024;

/** The declared resources of a pod, with the disk space that it reserves for /tmp. */
export interface PodResources extends ResourceRequest {
  readonly diskBytes?: number;
}

/** Converts the resources of a worker or of another role. `what`: the prop, for messages. */
export function podResourcesOf(path: string, resources: ContainerResources | undefined, what: string): PodResources {
  return {
    ...resourcesOf(path, { ...resources, ephemeralStorage: undefined }, what),
    diskBytes: diskBytesOf(path, resources, what),
  };
}

/** Returns the limit of /tmp. `reserved`: the bytes of `resources.ephemeralStorage`. */
export function temporaryBytesOf(
  path: string,
  site: SitePlan,
  { temporaryStorage, accelerators }: TrainingJobProps,
  reserved?: number,
): number {
  if (temporaryStorage === undefined) {
    return reserved ?? (accelerators ? TEMPORARY_BYTES : admittedVolumeBytes(site, TEMPORARY_BYTES));
  }
  const what = 'temporaryStorage';
  const bytes = required(path, what, temporaryStorage, 'toKibibytes', 'Size.gibibytes(50)').toKibibytes() * 1024;
  if (reserved !== undefined) {
    refuse({
      path,
      what,
      problem: 'resources.ephemeralStorage already sets the size of /tmp',
      change: 'remove temporaryStorage',
    });
  }
  if (bytes > TEMPORARY_BYTES) {
    warn({
      path,
      what,
      problem: `${inWords(bytes)} are only a limit, so the pods can get nodes with a smaller disk, and are evicted when they fill it`,
      change: `with the next run, replace it with ephemeralStorage: { limit: Size.gibibytes(${Math.ceil(bytes / 2 ** 30)}) } in resources, which reserves the space`,
    });
  }
  return bytes;
}
