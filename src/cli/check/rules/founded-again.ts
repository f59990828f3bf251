import { RuleDefinition } from './rule-definition';
import { jsonText } from '../../../core/manifests/json-text';
import { KubeObject, labelOf, nameOf, nameText } from '../../../core/manifests/kube-object';
import { at, mapsOf } from '../../../core/manifests/value';
import { INSTANCE_LABEL } from '../../../render/builtin/names';
import { FOUNDING_VARIABLE } from '../../../render/builtin/prepare-container';
import { ChangeClass } from '../change-class';
import { isOurs } from '../ours';
import { templateOf } from '../workload';

export const FOUNDED_AGAIN: RuleDefinition = {
  id: 'change/founded-again',
  class: ChangeClass.DESTROYS_DATA,
  proves:
    'A system is bootstrapped only once. If another component of this library bootstrapped it again, the new members would not know the existing data.',
  source: 'By definition of the bootstrap: exactly one member bootstraps a system, once (docs/design-decisions.md).',
  judge: ({ before, after }, open, world) => {
    const record = recordOf(after);
    if (!after || record === undefined || recordOf(before) === record) return [];
    const former = world.previous.find(
      (other) => isOurs(other) && isBeside(other, after) && recordOf(other) !== undefined,
    );
    const field = open.find(({ path, is }) => path.length === 0 || jsonText([path, is]).includes(FOUNDING_VARIABLE));
    if (!former || !field) return [];
    const todo = `${nameText(nameOf(former))} bootstrapped the system, and this object would bootstrap a second one beside it: keep the components, or create a new system with another name and move to it`;
    return [{ ...field, todo }];
  },
};

/** Returns the name of the ConfigMap that records the bootstrap. Returns undefined if the members of the object don't bootstrap a system. */
export function recordOf(object: KubeObject | undefined): unknown {
  const variables = mapsOf(at(templateOf(object), 'spec', 'initContainers')).flatMap((container) =>
    mapsOf(container.env),
  );
  return variables.find(({ name }) => name === FOUNDING_VARIABLE)?.value;
}

/** Whether both objects belong to the same system. */
function isBeside(one: KubeObject, other: KubeObject): boolean {
  return (
    nameOf(one).namespace === nameOf(other).namespace && labelOf(one, INSTANCE_LABEL) === labelOf(other, INSTANCE_LABEL)
  );
}
