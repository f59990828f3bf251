import { refuse, warn } from '../../../core/guarantees/message';
import type * as k8s from '../../../core/manifests/k8s';
import { PodMount, PodOptions, SitePlan } from '../../../core/plan';
import { isPlatformDefault } from '../../../core/platform/defaults';

/* The volumes, and the files from Secrets and ConfigMaps, that the user adds to pods. */

const volumeName = (index: number) => `pods-mount-${index}`;

/**
 * Renders the user's volumes. Those of files keep the default mode, because the pods of operators may have no group for
 * volumes.
 */
export function addedVolumes(pod: PodOptions | undefined): k8s.Volume[] {
  const files = (pod?.mounts ?? []).map(({ secretName, configMapName, keys }, index) => {
    const items = keys && { items: keys.map((key) => ({ key, path: key })) };
    const source: Omit<k8s.Volume, 'name'> =
      secretName === undefined
        ? { configMap: { name: configMapName, ...items } }
        : { secret: { secretName, ...items } };
    return { name: volumeName(index), ...source };
  });
  return [...files, ...(pod?.addedVolumes ?? [])];
}

/** Renders the mounts of these volumes. */
export function addedMounts(pod: PodOptions | undefined): k8s.VolumeMount[] {
  const files = (pod?.mounts ?? []).map(({ path }, index): k8s.VolumeMount => ({
    name: volumeName(index),
    mountPath: path,
    readOnly: true,
  }));
  return [...files, ...(pod?.addedVolumeMounts ?? [])];
}

/** The mounts that an operator supports. */
export interface MountLimit {
  readonly allows: (mount: PodMount) => boolean;
  /** The limit as a sentence: `Strimzi mounts files only below /mnt`. */
  readonly problem: string;
  /** Returns the props with which a mount is allowed. */
  readonly allowedProps: (mount: PodMount) => string;
}

/**
 * @throws if the operator does not support a mount of the construct. A default mount of the platform only causes a
 * warning, because it is meant for other pods too.
 */
export function checkMountLimit(
  path: string,
  site: SitePlan,
  pod: PodOptions | undefined,
  { allows, problem, allowedProps }: MountLimit,
): void {
  for (const mount of (pod?.mounts ?? []).filter((one) => !allows(one))) {
    const what = `pods.mounts ${mount.path}`;
    if (!isPlatformDefault(site.pods?.mounts, mount)) {
      refuse({ path, what, problem, change: `write ${allowedProps(mount)}` });
    }
    const source = ({ secretName, configMapName }: PodMount) => `${secretName}/${configMapName}`;
    if (pod!.mounts!.some((other) => allows(other) && source(other) === source(mount))) continue;
    warn('platform/mount-omitted', {
      path,
      what,
      problem: `${problem}, so its pods lack this folder of the platform`,
      change: `add a mount of the same object with ${allowedProps(mount)} to the pods of this construct`,
    });
  }
}

/** Returns the additions with only those mounts that an operator supports. */
export function withSupportedMounts(pod: PodOptions | undefined, { allows }: MountLimit): PodOptions | undefined {
  return pod && { ...pod, mounts: pod.mounts?.filter(allows) };
}
