import { ConfigMapMountPlan } from '../../../core/plan';
import { PlanRequest, StorageRequest } from '../../../workloads/cluster/engine';
import { initializedConfigMap } from '../identity';

/** The folder in which empty-volume.sh looks for the record. Strimzi mounts files only below /mnt. */
const RECORD_PATH = '/mnt/cdk8s-data/initialized';

/**
 * Returns the mount of the record that the cluster had data, if these members must not start empty on their own.
 * Separate controllers on built-in objects need none, because an empty one is no voter until a leader has added it.
 */
export function recordMounts(
  { name, operatorName }: PlanRequest,
  { roles, storage }: { readonly roles: string[]; readonly storage: StorageRequest },
): ConfigMapMountPlan[] {
  const joinsQuorum = operatorName === undefined && !roles.includes('broker');
  if (joinsQuorum || !storage.persistent || !storage.retain) return [];
  return [
    { name: 'cdk8s-data-initialized', configMapName: initializedConfigMap(name), path: RECORD_PATH, optional: true },
  ];
}
