import { VolumePlan } from '../../../core/plan';
import { StorageRequest } from '../engine';

/** The volume `data` of a member, mounted at `path`. */
export function dataVolume(path: string, { bytes, persistent, retain, storageClass }: StorageRequest): VolumePlan {
  return {
    name: 'data',
    path,
    bytes,
    persistent,
    ...(persistent && { retain }),
    storageClass,
  };
}
