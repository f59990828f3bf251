/*
 * Reads the records of rights from manifests, and finds the clusters and workloads that lack one.
 */

import { findConstructOf, systemTitle } from '../../catalogue/systems';
import {
  ACCESS_RECORD_FORMAT,
  ACCESS_RECORD_LABEL,
  accessRecordName,
  accessRecordPartName,
  Right,
} from '../../core/manifests/access-record';
import type * as k8s from '../../core/manifests/k8s';
import { KubeObject, labelOf, objectNameOf } from '../../core/manifests/kube-object';
import { groupByKeys } from '../../core/manifests/lookups';
import { containersOfPod, podSpecsIn } from '../../core/manifests/pod-specs';
import { asMaps, at, isMap } from '../../core/manifests/value';
import { isLibraryObject } from '../../render/builtin/library-objects';
import { INSTANCE_LABEL, NAME_LABEL } from '../../render/builtin/names';
import { readExternalSystem } from '../command/external';
import { isSupporting } from '../status/constructs';

/** A cluster, a job or another workload that has a record, or needs one. */
export interface Subject {
  /** Such as `PostgreSQL shop/db` or `Deployment shop/web`. */
  readonly title: string;
  /** Whether it is a construct of this library. For other workloads, a missing record is only inferred. */
  readonly isConstruct: boolean;
  /** Its objects, without the record. */
  readonly objects: readonly KubeObject[];
  readonly rights: readonly Right[];
  /** The reason why its rights are unknown. */
  readonly unknown?: string;
}

const NO_RECORD = 'no record of rights';

export function isAccessRecord(object: KubeObject): boolean {
  return object.kind === 'ConfigMap' && labelOf(object, ACCESS_RECORD_LABEL) === 'true';
}

/** Returns the subjects of manifests that are applied together, by keys that are the same in other manifests. */
export function readSubjects(objects: readonly KubeObject[]): Map<string, Subject> {
  const records = groupByKeys(objects.filter(isAccessRecord), (part) => [constructKey(part) ?? recordKey(part)]);
  const others = objects.filter((object) => !isAccessRecord(object));
  const subjects = new Map<string, Subject>();
  const add = (key: string, subject: Pick<Subject, 'title' | 'isConstruct' | 'objects'>) =>
    subjects.set(key, { ...subject, ...readRecords(records.get(key)) });

  for (const [key, group] of groupByKeys(others, (object) => [constructKey(object) ?? []].flat())) {
    if (records.has(key) || group.some(needsRecord)) add(key, { title: key, isConstruct: true, objects: group });
  }
  const configMaps = new Set(others.filter(({ kind }) => kind === 'ConfigMap').map((one) => qualifiedName(one)));
  const unknownClusters = new Set(
    [...subjects].flatMap(([key, { unknown }]) => (unknown ? key.split(' ').pop()! : [])),
  );
  // The program of a cluster writes the ConfigMaps of its own grants beside their workloads.
  const mayBeSharedUser = (workload: KubeObject, configMap: string) => {
    const [, cluster, namespace] = configMap.split('.');
    return !configMaps.has(qualifiedName(workload, configMap)) || unknownClusters.has(`${namespace}/${cluster}`);
  };
  for (const object of others.filter((one) => !isLibraryObject(one))) {
    const key = qualifiedName(object, accessRecordName(objectNameOf(object).name, object.kind));
    const showsGrant = (pod: k8s.PodSpec) =>
      hasBucket(pod) || foreignConfigMaps(pod).some((name) => mayBeSharedUser(object, name));
    if (records.has(key) || podSpecsIn(object.spec).some(showsGrant)) {
      add(key, { title: `${object.kind} ${qualifiedName(object)}`, isConstruct: false, objects: [object] });
    }
  }
  for (const key of records.keys()) {
    if (!subjects.has(key)) add(key, { title: key, isConstruct: false, objects: [] });
  }
  return subjects;
}

function qualifiedName(object: KubeObject, name = objectNameOf(object).name): string {
  const { namespace } = objectNameOf(object);
  return namespace === undefined ? name : `${namespace}/${name}`;
}

/** Returns the title of the construct to which an object belongs. */
function constructKey(object: KubeObject): string | undefined {
  const [system, name] = [labelOf(object, NAME_LABEL), labelOf(object, INSTANCE_LABEL)];
  if (!isLibraryObject(object) || system === undefined || name === undefined) return undefined;
  return `${systemTitle(system)} ${qualifiedName(object, name)}`;
}

/** Returns the qualified name of the first part of a record. */
function recordKey(part: KubeObject): string {
  return qualifiedName(part).replace(/-\d+$/, '');
}

/**
 * Whether an object shows that its construct is declared here. Admission policies, objects for clients in other
 * namespaces, and those that the runs of a job share have the labels of a construct too.
 */
function needsRecord(object: KubeObject): boolean {
  if (object.kind === 'StatefulSet' || readExternalSystem(object)) return true;
  const shape = findConstructOf(object);
  if (shape === undefined || objectNameOf(object).namespace === undefined) return false;
  if (shape.type === 'data') return object.kind === shape.resource;
  return !isSupporting(object) && !object.apiVersion.startsWith('monitoring.coreos.com/');
}

/** Whether a pod has the variables of a bucket's grant. */
function hasBucket(pod: k8s.PodSpec): boolean {
  return containersOfPod(pod).some(({ env }) => {
    const names = asMaps(env).map(({ name }) => String(name));
    return names.some((name) => name.endsWith('BUCKET_URL') && names.includes(name.replace(/URL$/, 'NAME')));
  });
}

/** Returns the ConfigMaps `<user>.<cluster>.<namespace>` that a pod mounts for users of other namespaces. */
function foreignConfigMaps(pod: k8s.PodSpec): string[] {
  const mounts = containersOfPod(pod).flatMap(({ volumeMounts }) => asMaps(volumeMounts));
  return mounts.flatMap(({ name, mountPath }) => {
    const [, cluster] = /^\/etc\/[^/]+\/([^/]+)\/config$/.exec(String(mountPath)) ?? [];
    if (cluster === undefined) return [];
    const volume = asMaps(pod.volumes).find((one) => one.name === name);
    const configMap = String(at(volume, 'configMap', 'name'));
    return configMap.split('.')[1] === cluster ? configMap : [];
  });
}

/** Reads the records of a subject. A declared and an existing cluster with the same name have one each. */
function readRecords(parts: KubeObject[] | undefined): Pick<Subject, 'rights' | 'unknown'> {
  const unknown = (reason: string) => ({ rights: [], unknown: reason });
  if (parts === undefined) return unknown(NO_RECORD);
  const partsByName = new Map(parts.map((part) => [qualifiedName(part), part]));
  const rights: Right[] = [];
  for (const name of new Set(parts.map(recordKey))) {
    const count = Number(at(partsByName.get(name), 'data', 'parts'));
    for (let index = 0; index === 0 || index < count; index++) {
      const partName = accessRecordPartName(name, index);
      const part = partsByName.get(partName);
      if (part === undefined) return unknown(`an incomplete record of rights, without the ConfigMap ${partName}`);
      if (at(part, 'data', 'format') !== ACCESS_RECORD_FORMAT) {
        return unknown('a record of rights in another format, which needs a newer cdk8s-data');
      }
      const parsed = parseRights(at(part, 'data', 'rights') ?? '');
      if (parsed === undefined || !(count >= 1)) {
        return unknown(`a damaged record of rights in the ConfigMap ${partName}`);
      }
      rights.push(...parsed);
    }
  }
  return { rights };
}

function parseRights(text: unknown): Right[] | undefined {
  if (typeof text !== 'string') return undefined;
  try {
    const values: unknown[] = text
      .split('\n')
      .filter(Boolean)
      .map((line) => JSON.parse(line));
    return values.every(isRight) ? values : undefined;
  } catch {
    return undefined;
  }
}

function isRight(value: unknown): value is Right {
  if (!isMap(value)) return false;
  const { system, server, user, principal, type, name, unlimited, workloads, actions, implied = [] } = value;
  const isText = (one: unknown) => typeof one === 'string';
  return (
    isText(system) &&
    [server, user, principal, type, name, unlimited].every((one) => one === undefined || isText(one)) &&
    [workloads, actions, implied].every((list) => Array.isArray(list) && list.every(isText))
  );
}
