import { RuleDefinition } from './rule-definition';
import { ChangeClass } from '../change-class';
import { manualScalingOf } from '../manual-scaling';
import { isOurs } from '../ours';
import { hasFullCopies, membersText, restoresState, scalingOf } from '../scaling';
import { Change } from '../world';

export const SCALE_OUT: RuleDefinition = {
  id: 'change/scale-out',
  class: ChangeClass.DATA_MOVEMENT,
  proves: "New members of this library's systems start empty, and get load only after data was moved to them.",
  source:
    'Kafka, Basic Operations, Expanding your cluster: https://kafka.apache.org/42/operations/basic-kafka-operations/ (new servers "will not automatically be assigned any data partitions")',
  judge: (change, open) => {
    const scaling = scalingOf(change, open);
    if (!scaling || !isOurs(change.after) || scaling.added.length === 0 || scaling.removed.length > 0) return [];
    const then = describeDataMove(change);
    const todo = `${membersText(scaling.added)} ${scaling.added.length === 1 ? 'starts' : 'start'} empty${then}`;
    return scaling.fields.map((field) => ({ ...field, todo }));
  },
};

function describeDataMove(change: Change): string {
  if (restoresState(change.after)) return ', and the system moves work there and restores its state';
  return hasFullCopies(change.after!)
    ? ', and each copies all data'
    : `: ${manualScalingOf(change.after)?.afterGrowth ?? 'move data there if the system does not do it automatically'}`;
}
