import { ChangeRule } from './rule-definition';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import { Change } from '../diff/manifest-diff';
import { ChangeClass } from '../risk/change-class';
import { findManualScaling } from '../systems/known-kinds';
import { hasFullCopies, formatMemberOrdinals, restoresState, findScaling } from '../workloads/scaling';

export const SCALE_OUT: ChangeRule = {
  id: 'change/scale-out',
  class: ChangeClass.DATA_MOVEMENT,
  proves: "New members of this library's systems start empty, and get load only after data was moved to them.",
  source:
    'Kafka, Basic Operations, Expanding your cluster: https://kafka.apache.org/42/operations/basic-kafka-operations/ (new servers "will not automatically be assigned any data partitions")',
  judge: (change, remaining) => {
    const scaling = findScaling(change, remaining);
    if (!scaling || !isLibraryObject(change.after) || scaling.added.length === 0 || scaling.removed.length > 0) {
      return [];
    }
    const dataMove = describeDataMove(change);
    const remedy = `${formatMemberOrdinals(scaling.added)} ${scaling.added.length === 1 ? 'starts' : 'start'} empty${dataMove}`;
    return scaling.fields.map((field) => ({ ...field, remedy }));
  },
};

function describeDataMove(change: Change): string {
  if (restoresState(change.after)) return ', and the system moves work there and restores its state';
  return hasFullCopies(change.after!)
    ? ', and each copies all data'
    : `: ${findManualScaling(change.after)?.stepsAfterScaleOut ?? 'move data there if the system does not do it automatically'}`;
}
