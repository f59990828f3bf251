import { isOurs } from './ours';
import { kindOf, KubeObject, labelOf, nameOf } from '../../core/manifests/kube-object';
import { at, mapsOf } from '../../core/manifests/value';
import { COMPONENT_LABEL } from '../../render/builtin/names';
import { JOBS_VARIABLE } from '../../render/builtin/replace-jobs';

/** The names of a task's Job and of the ConfigMap with its scripts end with a hash of their content: `events-topics-1fff107ca6`. */
const HASHED = /^(.+)-[0-9a-f]{10}$/;
const KINDS = ['batch/Job', 'ConfigMap'];

/**
 * Returns the same key for two objects if one replaces the other, because a changed task is a new object. Returns undefined for objects that
 * are not part of a task.
 */
export function taskKey(object: KubeObject): string | undefined {
  const kind = kindOf(object);
  const { name, namespace } = nameOf(object);
  const plain = HASHED.exec(name)?.[1];
  if (plain === undefined || !KINDS.includes(kind) || !isOurs(object)) return undefined;
  return [kind, namespace, plain, labelOf(object, COMPONENT_LABEL)].join('\n');
}

/** Whether the name contains a hash of the object's content, so that the library never writes other content under the same name. */
export function isNamedByContent(object: KubeObject): boolean {
  return taskKey(object) !== undefined;
}

/** Whether one object replaces the other. */
export function isReplacedTask(before: KubeObject, after: KubeObject): boolean {
  const key = taskKey(before);
  return key !== undefined && key === taskKey(after) && nameOf(before).name !== nameOf(after).name;
}

/** Whether a Job has deleted those of all other declarations, so that none of them is left as a finished Job. */
export function deletesEarlierJobs(job: KubeObject): boolean {
  const containers = mapsOf(at(job, 'spec', 'template', 'spec', 'containers'));
  return containers.some(({ env }) => mapsOf(env).some(({ name }) => name === JOBS_VARIABLE));
}
