import { Difference } from './difference';
import { isUnder, pathOf } from './path';
import { ordinalsOf } from './workload';
import { kindOf, KubeObject } from '../../core/manifests/kube-object';
import { at } from '../../core/manifests/value';

/** Whether the pods of an object are replaced automatically when its template changes. */
export function rollsByItself(object: KubeObject): boolean {
  const spec = object.spec;
  switch (kindOf(object)) {
    case 'apps/StatefulSet':
      return at(spec, 'updateStrategy', 'type') !== 'OnDelete' && partitionOf(object) < end(object);
    case 'apps/DaemonSet':
      return at(spec, 'updateStrategy', 'type') !== 'OnDelete';
    case 'apps/Deployment':
      return at(spec, 'paused') !== true;
    default:
      return false;
  }
}

/** Returns the partition. Pods with lower ordinals keep their template. */
function partitionOf(object: KubeObject): number {
  return Number(at(object, 'spec', 'updateStrategy', 'rollingUpdate', 'partition') ?? 0);
}

function end(object: KubeObject): number {
  const { first, count } = ordinalsOf(object);
  return first + count;
}

/** Whether pods that kept an older template are replaced after this change. */
export function startsToRoll(before: KubeObject, after: KubeObject): boolean {
  return rollsByItself(after) && (!rollsByItself(before) || partitionOf(after) < partitionOf(before));
}

const OF_A_POD = ['spec.containers.*.image', 'spec.initContainers.*.image'].map(pathOf);

/** Whether the change restarts a container of a Pod that has no controller. */
export function isOfPod({ path }: Difference): boolean {
  return OF_A_POD.some((field) => isUnder(path, field));
}
