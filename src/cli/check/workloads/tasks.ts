import { groupKindOf, KubeObject, labelOf, objectNameOf } from '../../../core/manifests/kube-object';
import { at, asMaps } from '../../../core/manifests/value';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import { COMPONENT_LABEL, JOB_SELECTOR_VARIABLE } from '../../../render/builtin/names';

/**
 * The names of a task's Job and of the ConfigMap with its scripts end with a hash of their content:
 * `events-topics-1fff107ca6`.
 */
const HASHED_NAME = /^(.+)-[0-9a-f]{10}$/;
const TASK_KINDS = ['batch/Job', 'ConfigMap'];

/**
 * Returns the same key for two objects if one replaces the other, because a changed task is a new object. Returns
 * undefined for objects that are not part of a task.
 */
export function taskKey(object: KubeObject): string | undefined {
  const kind = groupKindOf(object);
  const { name, namespace } = objectNameOf(object);
  const baseName = HASHED_NAME.exec(name)?.[1];
  if (baseName === undefined || !TASK_KINDS.includes(kind) || !isLibraryObject(object)) return undefined;
  return [kind, namespace, baseName, labelOf(object, COMPONENT_LABEL)].join('\n');
}

/**
 * Whether the name contains a hash of the object's content, so that the library never writes other content under the
 * same name.
 */
export function isNamedByContent(object: KubeObject): boolean {
  return taskKey(object) !== undefined;
}

/** Whether `after` is the Job or ConfigMap that replaces `before` because their task changed. */
export function isReplacedTask(before: KubeObject, after: KubeObject): boolean {
  const key = taskKey(before);
  return key !== undefined && key === taskKey(after) && objectNameOf(before).name !== objectNameOf(after).name;
}

/** Whether a Job deletes the Jobs of the task's other declarations, so that none of them remains as a finished Job. */
export function deletesEarlierJobs(job: KubeObject): boolean {
  const containers = asMaps(at(job, 'spec', 'template', 'spec', 'containers'));
  return containers.some(({ env }) => asMaps(env).some(({ name }) => name === JOB_SELECTOR_VARIABLE));
}
