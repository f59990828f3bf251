import { posix } from 'path';
import type * as k8s from '../../../../core/manifests/k8s';
import { PodPlan } from '../../../../core/plan';
import { MountLimit, withinLimit } from '../../../../render/builtin/pod-mounts';

/** The only folder into which the operator mounts Secrets and ConfigMaps: ProjectedVolumeDirectory in its package postgres. */
const FOLDER = '/projected';

/** A projected volume has subfolders only for keys that it lists. */
export const MOUNT_LIMIT: MountLimit = {
  allows: ({ path, keys }) => path === FOLDER || (path.startsWith(`${FOLDER}/`) && keys !== undefined),
  problem: `CloudNativePG mounts files only in ${FOLDER}, or in a folder below it if keys lists them`,
  instead: ({ path, keys }) => `path: '${keys ? posix.join(FOLDER, posix.basename(path)) : FOLDER}'`,
};

/** Renders the user's files as the field `projectedVolumeTemplate`. */
export function projectedVolume(pod: PodPlan | undefined): k8s.ProjectedVolumeSource | undefined {
  const sources = (withinLimit(pod, MOUNT_LIMIT)?.mounts ?? []).map(
    ({ path, secretName, configMapName, keys }): k8s.VolumeProjection => {
      const items = keys?.map((key) => ({ key, path: posix.join(posix.relative(FOLDER, path), key) }));
      return secretName === undefined
        ? { configMap: { items, name: configMapName } }
        : { secret: { items, name: secretName } };
    },
  );
  return sources.length > 0 ? { sources } : undefined;
}
