import { GENERATED_SECRET } from '../../../core/manifests/generated-keys';
import { groupKindOf, KubeObject, labelOf } from '../../../core/manifests/kube-object';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import { NAME_LABEL } from '../../../render/builtin/names';

/** Whether an object is the Job of a `GeneratedSecret`. */
export function isKeysJob(object: KubeObject): boolean {
  return (
    groupKindOf(object) === 'batch/Job' && isLibraryObject(object) && labelOf(object, NAME_LABEL) === GENERATED_SECRET
  );
}

/** What to do if its Secret is missing. */
export const RESTORE_KEYS =
  'restore it from your copy, because stored data may need its keys; see docs/grants.md#restore-the-copy';
