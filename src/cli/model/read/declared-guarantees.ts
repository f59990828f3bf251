import { tryParseJson } from '../../../core/manifests/json-text';
import { annotationOf, KubeObject } from '../../../core/manifests/kube-object';
import { asMap } from '../../../core/manifests/value';
import { DeclaredGuarantees, GUARANTEES_ANNOTATION } from '../../../render/builtin/annotations/declared-guarantees';

/** Returns the guarantees that this library has written into the objects of a system. Other systems have none. */
export function readDeclaredGuarantees(objects: readonly KubeObject[]): Partial<DeclaredGuarantees> {
  return asMap(tryParseJson(objects.map((object) => annotationOf(object, GUARANTEES_ANNOTATION)).find(Boolean)));
}
