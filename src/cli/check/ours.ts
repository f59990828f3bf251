import { annotationOf, KubeObject, labelOf } from '../../core/manifests/kube-object';
import { ASKS_ANNOTATION } from '../../render/builtin/change-marks';
import { MANAGED_BY_LABEL, MANAGER } from '../../render/builtin/names';

/** Whether this library rendered the object, so that its labels and annotations have the library's meaning. */
export function isOurs(object: KubeObject | undefined): boolean {
  return labelOf(object, MANAGED_BY_LABEL) === MANAGER;
}

/** Returns the hint how to change the object in the program, if the object has one. */
export function asksOf(object: KubeObject | undefined): string | undefined {
  return isOurs(object) ? annotationOf(object, ASKS_ANNOTATION) : undefined;
}
