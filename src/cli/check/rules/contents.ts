import { ChangeRule } from './rule-definition';
import { Effect } from '../../../core/changes/known-kind';
import { ChangeClass } from '../risk/change-class';
import { judgementsWithEffect } from '../systems/known-kinds';

export const CONTENTS: ChangeRule = {
  id: 'change/contents',
  class: ChangeClass.IN_PLACE,
  proves:
    'Changes of topics, permissions and other resources inside of a system that lose no data, but that clients or operators should know about.',
  source:
    "Kafka, Basic Operations, Modifying topics: https://kafka.apache.org/43/operations/basic-kafka-operations/ (additional partitions don't move existing records)",
  judge: (change, remaining, diff) => judgementsWithEffect(Effect.CONTENTS_CHANGED, change, remaining, diff),
};
