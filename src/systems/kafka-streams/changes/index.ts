import { memberChanges } from './members';
import { renamed, stateChanges } from './state';
import { CompareSystems, sameSystem } from '../../../core/changes/system-change';

/** Reports how changed manifests affect the state and the tasks of programs. */
export const kafkaStreamsChanges: CompareSystems = (previous, next) =>
  previous.flatMap((was) => {
    const is = sameSystem(was, next);
    const changes = is
      ? [...stateChanges(was, is), ...memberChanges(was, is)]
      : renamed(
          was,
          next.filter((one) => !sameSystem(one, previous)),
        );
    return changes.map((change) => ({
      kind: 'StreamProcessor',
      name: was.name,
      namespace: was.namespace,
      ...change,
    }));
  });
