import { batchChanges, replacedRunChanges } from './batch';
import { streamChanges, readStream } from './stream';
import { CompareSystems, findSameSystem } from '../../../../core/changes/system-change';

/** Reports how changed manifests affect the checkpoints of stream processors, and the runs of batch jobs. */
export const sparkChanges: CompareSystems = (previous, next) => {
  const added = next.filter((system) => !findSameSystem(system, previous));
  const addedStream = added.find(readStream);
  return previous.flatMap((system) => {
    const after = findSameSystem(system, next);
    if (readStream(system)) return streamChanges(system, after, addedStream);
    return after ? batchChanges(system, after) : replacedRunChanges(system, added);
  });
};
