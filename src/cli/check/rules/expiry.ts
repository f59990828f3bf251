import { ChangeRule } from './rule-definition';
import { Effect } from '../../../core/changes/known-kind';
import { ChangeClass } from '../risk/change-class';
import { judgementsWithEffect } from '../systems/known-kinds';

export const EXPIRY: ChangeRule = {
  id: 'change/expiry',
  class: ChangeClass.DESTROYS_DATA,
  proves:
    'A system keeps its data as long as before: no changed setting lets it delete records that it would have kept, such as a shorter retention of a topic or another cleanup policy.',
  source:
    'Kafka, Topic Configs, cleanup.policy, retention.bytes and retention.ms: https://kafka.apache.org/43/configuration/topic-configs/',
  judge: (change, remaining, diff) => judgementsWithEffect(Effect.RETENTION_SHORTENED, change, remaining, diff),
};
