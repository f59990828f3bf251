import { ChangeRule } from './rule-definition';
import { stringifyJson } from '../../../core/manifests/json-text';
import { KubeObject, labelOf, objectNameOf, formatObjectName } from '../../../core/manifests/kube-object';
import { at, asMaps } from '../../../core/manifests/value';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import { BOOTSTRAP_MARKER_VARIABLE, INSTANCE_LABEL } from '../../../render/builtin/names';
import { ChangeClass } from '../risk/change-class';
import { findPodTemplate } from '../workloads/workload';

export const FOUNDED_AGAIN: ChangeRule = {
  id: 'change/founded-again',
  class: ChangeClass.DESTROYS_DATA,
  proves:
    'A system is bootstrapped only once. If another component of this library bootstrapped it again, the new members would not know the existing data.',
  source: 'By definition of the bootstrap: exactly one member bootstraps a system, once (DESIGN.md).',
  judge: ({ before, after }, remaining, diff) => {
    const record = findBootstrapRecord(after);
    if (!after || record === undefined || findBootstrapRecord(before) === record) return [];
    const bootstrapper = diff.previous.find(
      (other) => isLibraryObject(other) && isSameSystem(other, after) && findBootstrapRecord(other) !== undefined,
    );
    const field = remaining.find(
      ({ path, is }) => path.length === 0 || stringifyJson([path, is]).includes(BOOTSTRAP_MARKER_VARIABLE),
    );
    if (!bootstrapper || !field) return [];
    const remedy = `${formatObjectName(objectNameOf(bootstrapper))} bootstrapped the system, and this object would bootstrap a second one beside it: keep the components, or create a new system with another name and move to it`;
    return [{ ...field, remedy }];
  },
};

/**
 * Returns the name of the ConfigMap that records the bootstrap. Returns undefined if the members of the object don't
 * bootstrap a system.
 */
export function findBootstrapRecord(object: KubeObject | undefined): unknown {
  const variables = asMaps(at(findPodTemplate(object), 'spec', 'initContainers')).flatMap((container) =>
    asMaps(container.env),
  );
  return variables.find(({ name }) => name === BOOTSTRAP_MARKER_VARIABLE)?.value;
}

/** Whether both objects belong to the same system. */
function isSameSystem(one: KubeObject, other: KubeObject): boolean {
  return (
    objectNameOf(one).namespace === objectNameOf(other).namespace &&
    labelOf(one, INSTANCE_LABEL) === labelOf(other, INSTANCE_LABEL)
  );
}
