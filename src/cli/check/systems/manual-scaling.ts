import { isLibraryObject } from './library-objects';
import { findConstructOf } from '../../../catalogue/systems';
import { ManualScaling } from '../../../core/changes/manual-scaling';
import { KubeObject } from '../../../core/manifests/kube-object';

/** Returns the scaling instructions of the object's system, if its members must be drained by hand. */
export function findManualScaling(object: KubeObject | undefined): ManualScaling | undefined {
  return object && isLibraryObject(object) ? findConstructOf(object)?.manualScaling : undefined;
}
