import { stringifyJson } from './json-text';
import { annotationOf, KubeObject } from './kube-object';
import { SYNC_OPTIONS } from './sync-options';
import { at, Fields, asMap } from './value';

/**
 * The most bytes that all values of a ConfigMap or a Secret may have together: MaxSecretSize in pkg/apis/core/types.go.
 */
export const MAX_DATA_BYTES = 1024 * 1024;

/**
 * The most bytes that all annotations of an object may have: TotalAnnotationSizeLimitB in apimachinery,
 * pkg/api/validation/objectmeta.go.
 */
export const MAX_ANNOTATION_BYTES = 256 * 1024;

/** The annotation in which `kubectl apply` stores the whole object, unless it applies on the server. */
const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

/** The bytes of all values of a ConfigMap or a Secret. */
export function dataBytes(object: KubeObject): number {
  const base64Bytes = (field: string) =>
    Object.values(asMap(at(object, field))).reduce((sum, value) => sum + Buffer.byteLength(String(value), 'base64'), 0);
  const textBytes = (field: string) =>
    Object.values(asMap(at(object, field))).reduce((sum, value) => sum + Buffer.byteLength(String(value)), 0);
  return object.kind === 'Secret'
    ? base64Bytes('data') + textBytes('stringData')
    : textBytes('data') + base64Bytes('binaryData');
}

/** The bytes of an object as kubectl encodes it. Go writes each of `<`, `>` and `&` as an escape of six bytes. */
export function objectBytes(object: KubeObject): number {
  const json = stringifyJson(object);
  return Buffer.byteLength(json) + 5 * (json.match(/[<>&]/g)?.length ?? 0);
}

/** The bytes of the keys and values of annotations. */
export function annotationBytes(annotations: Fields): number {
  return Object.entries(annotations).reduce((sum, [key, value]) => sum + Buffer.byteLength(`${key}${value}`), 0);
}

/** Whether the annotations are within their limit after `kubectl apply` has added its own, with a final line break. */
export function fitsClientSideApply(object: KubeObject): boolean {
  const annotations = { ...asMap(at(object, 'metadata', 'annotations')), [LAST_APPLIED]: '\n' };
  return annotationBytes(annotations) + objectBytes(object) <= MAX_ANNOTATION_BYTES;
}

/** Whether an annotation makes Argo CD apply the object on the server. */
export function hasServerSideApplyOption(object: KubeObject): boolean {
  return (annotationOf(object, SYNC_OPTIONS) ?? '').includes('ServerSideApply=true');
}

/** Whether `kubectl apply` needs `--server-side` for the object, and no annotation makes Argo CD use it. */
export function needsServerSideApply(object: KubeObject): boolean {
  return !hasServerSideApplyOption(object) && !fitsClientSideApply(object);
}
