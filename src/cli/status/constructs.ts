/*
 * The objects that every declaration of a construct has, and the roles of the objects in a cluster.
 */

import { isLastingJob } from '../../catalogue/systems';
import { KubeObject, labelOf, objectNameOf } from '../../core/manifests/kube-object';
import { at } from '../../core/manifests/value';
import { isLibraryObject } from '../../render/builtin/library-objects';
import { COMPONENT_LABEL, TASK_HASH_LENGTH } from '../../render/builtin/names';

export function componentOf(object: KubeObject): string | undefined {
  return labelOf(object, COMPONENT_LABEL);
}

export const HASH_SUFFIX = new RegExp(`-[0-9a-f]{${TASK_HASH_LENGTH}}$`);

/** Whether a Job is one of this library that applies a declaration, and then ends. */
export function isSetupJob(job: KubeObject): boolean {
  return isLibraryObject(job) && HASH_SUFFIX.test(objectNameOf(job).name) && !isLastingJob(job);
}

export function isHeadlessService(object: KubeObject): boolean {
  return object.kind === 'Service' && at(object, 'spec', 'clusterIP') === 'None';
}

/** The kinds that create no pods. Any other kind with the labels of a construct may be a workload. */
const SUPPORTING_KINDS = new Set([
  'Certificate',
  'ConfigMap',
  'Issuer',
  'NetworkPolicy',
  'PersistentVolumeClaim',
  'Pod',
  'PodDisruptionBudget',
  'Role',
  'RoleBinding',
  'Service',
  'ServiceAccount',
]);

export function isSupporting({ kind }: KubeObject): boolean {
  return SUPPORTING_KINDS.has(kind);
}
