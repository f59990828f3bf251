import { isLibraryObject } from './library-objects';
import { MANUAL_SCALING } from '../../../catalogue/manual-scaling';
import { ManualScaling } from '../../../core/changes/manual-scaling';
import { KubeObject, labelOf } from '../../../core/manifests/kube-object';
import { NAME_LABEL } from '../../../render/builtin/names';

/** Returns the scaling instructions of the object's system, if its members must be drained by hand. */
export function findManualScaling(object: KubeObject | undefined): ManualScaling | undefined {
  return isLibraryObject(object) ? MANUAL_SCALING.get(labelOf(object, NAME_LABEL)) : undefined;
}
