import { Lazy } from 'cdk8s';
import { IConstruct } from 'constructs';
import { unescapeDollars } from './builtin/pods/variable-expansion';
import { formatMessage } from '../core/guarantees/message';
import { PlanVerification } from '../core/guarantees/verify';
import { annotationOf, KubeObject } from '../core/manifests/kube-object';
import {
  annotationBytes,
  hasServerSideApplyOption,
  dataBytes,
  fitsClientSideApply,
  MAX_ANNOTATION_BYTES,
  MAX_DATA_BYTES,
  objectBytes,
} from '../core/manifests/size';
import { SYNC_OPTIONS } from '../core/manifests/sync-options';
import { Fields, isMap, asMaps } from '../core/manifests/value';
import { PlannedObject } from '../core/manifests/write/planned-object';
import { MIB } from '../core/props/bytes';

interface Limit {
  readonly bytes: number;
  /** The effect of more bytes, for messages. */
  readonly effect: string;
  /** Whether an administrator can raise it, so that a larger declaration may work. */
  readonly configurable?: boolean;
}

/** MAX_ARG_STRLEN with pages of 4 KiB, without the closing null byte: execve(2). */
const EXEC_STRING_LIMIT: Limit = { bytes: 128 * 1024 - 1, effect: "Linux can't start the container" };
/** A quarter of the default stack limit: execve(2). */
const EXEC_TOTAL_LIMIT: Limit = {
  bytes: 2 * MIB,
  effect: "by default Linux can't start the container",
  configurable: true,
};
const DATA_LIMIT: Limit = { bytes: MAX_DATA_BYTES, effect: 'the API server refuses it' };
const ANNOTATIONS_LIMIT: Limit = { bytes: MAX_ANNOTATION_BYTES, effect: 'the API server refuses it' };
/** The default of etcd's --max-request-bytes. */
const ETCD_LIMIT: Limit = { bytes: 1.5 * MIB, effect: 'etcd may refuse it', configurable: true };
/** MaxRequestBodyBytes in pkg/server/config.go of k8s.io/apiserver. */
const API_REQUEST_LIMIT: Limit = { bytes: 3 * MIB, effect: 'the API server refuses it' };

/** Shorter objects are within all limits, because a character has at most 3 bytes in UTF-8, and 6 in JSON. */
const SAFE_LENGTH = MAX_ANNOTATION_BYTES / 6 - 1000;

const SHRINK_REMEDY =
  'move large values of your own into an image or into a ConfigMap of pods.mounts. ' +
  'If it lists topics, databases, users or connectors, declare the newest in a second cluster';

/** The size of a part of an object. */
interface Measurement {
  readonly part: string;
  readonly bytes: number;
  readonly limit: Limit;
}

/** Compares the objects of a workload with the limits of Linux and Kubernetes. */
export function validateObjectSizes(workload: IConstruct): PlanVerification {
  const verdict: PlanVerification = { errors: [], warnings: [] };
  for (const object of workload.node.findAll()) {
    if (!isPlannedObject(object) || textLength(object.content()) < SAFE_LENGTH) continue;
    const manifest: KubeObject = object.toJson();
    const location = { path: workload.node.path, what: `${object.kind} ${object.nameWithoutHash}` };
    const exceeded = measureManifest(manifest).filter(({ bytes, limit }) => bytes > limit.bytes);
    for (const { part, bytes, limit } of exceeded) {
      const problem = `the size of ${part} is ${formatByteCount(bytes)}, and ${limit.effect} above ${formatByteCount(limit.bytes)}`;
      (limit.configurable ? verdict.warnings : verdict.errors).push(
        formatMessage({ ...location, problem, change: SHRINK_REMEDY }),
      );
    }
    // the library's own annotation does not show that the user applies on the server
    const userAppliesServerSide = hasServerSideApplyOption(manifest) && !(SYNC_OPTIONS in object.renderedAnnotations);
    if (exceeded.every(({ limit }) => limit.configurable) && !userAppliesServerSide && !fitsClientSideApply(manifest)) {
      const problem = `with ${formatByteCount(objectBytes(manifest))} it does not fit into the annotation of client-side apply`;
      verdict.warnings.push(formatMessage({ ...location, problem, change: serverSideApplyRemedy(object, manifest) }));
    }
  }
  return verdict;
}

/**
 * Whether a construct is a `PlannedObject`. `instanceof` can't tell, because cdk8s makes it true for every ApiObject.
 */
function isPlannedObject(construct: IConstruct): construct is PlannedObject {
  return PlannedObject.prototype.isPrototypeOf(construct);
}

/** Counts the characters of keys and values. Unlike `toJson()`, it copies nothing and calls no resolver. */
function textLength(value: unknown): number {
  if (value === null || typeof value !== 'object') return String(value).length + 1;
  if (value instanceof Lazy) return textLength(value.produce());
  if (Array.isArray(value)) return value.reduce((sum, item) => sum + textLength(item), 1);
  // only cdk8s can resolve other tokens
  if (value.constructor !== Object) return Infinity;
  let length = 1;
  for (const key in value) length += key.length + 1 + textLength((value as Fields)[key]);
  return length;
}

function measureManifest(manifest: KubeObject): Measurement[] {
  if (['ConfigMap', 'Secret'].includes(manifest.kind) && dataBytes(manifest) > DATA_LIMIT.bytes) {
    return [{ part: 'its data', bytes: dataBytes(manifest), limit: DATA_LIMIT }];
  }
  const bytes = objectBytes(manifest);
  const measurements: Measurement[] = [
    { part: 'the object', bytes, limit: bytes > API_REQUEST_LIMIT.bytes ? API_REQUEST_LIMIT : ETCD_LIMIT },
  ];
  // custom resources have their containers and templates in many places
  for (const fields of nestedMaps(manifest)) {
    measurements.push(...measureEnvAndArgs(fields));
    if (isMap(fields.annotations)) {
      measurements.push({
        part: 'its annotations',
        bytes: annotationBytes(fields.annotations),
        limit: ANNOTATIONS_LIMIT,
      });
    }
  }
  return measurements;
}

function nestedMaps(value: unknown): Fields[] {
  if (Array.isArray(value)) return value.flatMap(nestedMaps);
  return isMap(value) ? [value, ...Object.values(value).flatMap(nestedMaps)] : [];
}

/** Measures the variables and arguments in a map, if it describes a container. */
function measureEnvAndArgs({ name, env, envVars, command = [], args = [] }: Fields): Measurement[] {
  const strings: Measurement[] = [];
  const add = (part: string, text: string) =>
    strings.push({ part, bytes: Buffer.byteLength(unescapeDollars(text)), limit: EXEC_STRING_LIMIT });
  for (const variable of asMaps(env ?? envVars)) {
    add(`the variable ${variable.name}`, `${variable.name}=${variable.value ?? ''}`);
  }
  // an operator may pass other `args` than those of a named container in a file
  if (typeof name === 'string') {
    [command, args].flat().forEach((text, at) => add(`argument ${at} of the container ${name}`, String(text)));
  }
  if (strings.length === 0) return [];
  // each string also needs a null byte and a pointer
  const bytes = strings.reduce((sum, string) => sum + string.bytes + 1 + 8, 0);
  return [...strings, { part: "a container's variables and arguments", bytes, limit: EXEC_TOTAL_LIMIT }];
}

function serverSideApplyRemedy({ kind, nameWithoutHash }: PlannedObject, manifest: KubeObject): string {
  if (hasServerSideApplyOption(manifest)) return 'use kubectl apply --server-side, as Argo CD and Flux do for it';
  const options = [annotationOf(manifest, SYNC_OPTIONS), 'ServerSideApply=true'].filter(Boolean).join(',');
  return (
    'use kubectl apply --server-side. For Argo CD, and to end this warning, write ' +
    `object('${kind}', '${nameWithoutHash}').metadata.addAnnotation('${SYNC_OPTIONS}', '${options}')`
  );
}

function formatByteCount(bytes: number): string {
  return `${bytes.toLocaleString('en')} bytes`;
}
