import { memberChanges } from './members';
import { processorRenameChanges, stateChanges } from './state';
import { CompareSystems, findSameSystem } from '../../../../core/changes/system-change';

/** Reports how changed manifests affect the state and the tasks of programs. */
export const kafkaStreamsChanges: CompareSystems = (previous, next) => {
  const added = next.filter((one) => !findSameSystem(one, previous));
  return previous.flatMap((before) => {
    const after = findSameSystem(before, next);
    const changes = after
      ? [...stateChanges(before, after), ...memberChanges(before, after)]
      : processorRenameChanges(before, added);
    return changes.map((change) => ({
      kind: 'StreamProcessor',
      name: before.name,
      namespace: before.namespace,
      ...change,
    }));
  });
};
