import { posix } from 'path';
import type * as k8s from '../../../../core/manifests/k8s';
import { PodOptions } from '../../../../core/plan';
import { MountLimit, withSupportedMounts } from '../../../../render/builtin/volumes/pod-mounts';

/**
 * The only folder into which the operator mounts Secrets and ConfigMaps: ProjectedVolumeDirectory in its package
 * postgres.
 */
export const PROJECTED_PATH = '/projected';

/**
 * The paths at which the operator can mount the user's files. A projected volume has subfolders only for keys that it
 * lists.
 */
export const MOUNT_LIMIT: MountLimit = {
  allows: ({ path, keys }) => path === PROJECTED_PATH || (path.startsWith(`${PROJECTED_PATH}/`) && keys !== undefined),
  problem: `CloudNativePG mounts files only in ${PROJECTED_PATH}, or in a folder below it if keys lists them`,
  allowedProps: ({ path, keys }) =>
    `path: '${keys ? posix.join(PROJECTED_PATH, posix.basename(path)) : PROJECTED_PATH}'`,
};

/** Renders the user's files and those of the library as the field `projectedVolumeTemplate`. */
export function projectedVolume(
  pod: PodOptions | undefined,
  ownSources: k8s.VolumeProjection[],
): k8s.ProjectedVolumeSource | undefined {
  const userSources = (withSupportedMounts(pod, MOUNT_LIMIT)?.mounts ?? []).map(
    ({ path, secretName, configMapName, keys }): k8s.VolumeProjection => {
      const items = keys?.map((key) => ({ key, path: posix.join(posix.relative(PROJECTED_PATH, path), key) }));
      return secretName === undefined
        ? { configMap: { items, name: configMapName } }
        : { secret: { items, name: secretName } };
    },
  );
  const sources = [...userSources, ...ownSources];
  return sources.length > 0 ? { sources } : undefined;
}
