import { Ordinals, ordinalsOf } from './workload';
import { annotationOf, KubeObject } from '../../../core/manifests/kube-object';
import { SUSPENDED_ANNOTATION } from '../../../render/builtin/annotations/member-state';

/** Whether the object is a StatefulSet that this library rendered for `suspended`. */
export function isSuspended(object: KubeObject | undefined): boolean {
  return /^\d{1,9}$/.test(annotationOf(object, SUSPENDED_ANNOTATION) ?? '') && ordinalsOf(object).count === 0;
}

/** Returns the ordinals of a StatefulSet's members. Those of a suspended one have no pods. */
export function memberOrdinals(object: KubeObject | undefined): Ordinals {
  const ordinals = ordinalsOf(object);
  return isSuspended(object) ? { ...ordinals, count: Number(annotationOf(object, SUSPENDED_ANNOTATION)) } : ordinals;
}
