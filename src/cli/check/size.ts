import { jsonText } from '../../core/manifests/json-text';
import { annotationOf, KubeObject } from '../../core/manifests/kube-object';
import { at, mapOf } from '../../core/manifests/value';

/** The most bytes that all values of a ConfigMap or a Secret may have together: MaxSecretSize in pkg/apis/core/types.go. */
export const MOST_DATA = 1024 * 1024;

/** The most bytes that all annotations of an object may have: TotalAnnotationSizeLimitB in apimachinery, pkg/api/validation/objectmeta.go. */
const MOST_ANNOTATIONS = 256 * 1024;

/** The annotation in which `kubectl apply` stores the whole object, unless it applies on the server. */
const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

/** The bytes of all values of a ConfigMap or a Secret. */
export function dataBytes(object: KubeObject): number {
  const encoded = (field: string) =>
    Object.values(mapOf(at(object, field))).reduce((sum, value) => sum + Buffer.byteLength(String(value), 'base64'), 0);
  const plain = (field: string) =>
    Object.values(mapOf(at(object, field))).reduce((sum, value) => sum + Buffer.byteLength(String(value)), 0);
  return object.kind === 'Secret' ? encoded('data') + plain('stringData') : plain('data') + encoded('binaryData');
}

/** The bytes of all annotations after `kubectl apply` has added its own. */
function appliedAnnotationBytes(object: KubeObject): number {
  const others = Object.entries(mapOf(at(object, 'metadata', 'annotations'))).filter(([key]) => key !== LAST_APPLIED);
  const own = Buffer.byteLength(jsonText(object)) + 1 + LAST_APPLIED.length;
  return others.reduce((sum, [key, value]) => sum + Buffer.byteLength(key) + Buffer.byteLength(String(value)), own);
}

/** Whether `kubectl apply` needs `--server-side` for the object, and no annotation makes Argo CD use it. */
export function needsServerSideApply(object: KubeObject): boolean {
  const options = annotationOf(object, 'argocd.argoproj.io/sync-options') ?? '';
  return !options.includes('ServerSideApply=true') && appliedAnnotationBytes(object) > MOST_ANNOTATIONS;
}
