import { CONTROLLER_KIND, KAFKA_KIND } from './members';
import { TOPIC_KIND } from './topic';
import { KnownKind } from '../../../../core/changes/known-kind';
import { GROUP } from '../../confluent/release';

/**
 * The effects of changes to Confluent's resources, according to the sources in docs/kafka/confluent.md. The operator
 * was not run.
 */
export const CONFLUENT_KINDS: Record<string, KnownKind> = {
  [`${GROUP}/KRaftController`]: CONTROLLER_KIND,
  [`${GROUP}/Kafka`]: KAFKA_KIND,
  [`${GROUP}/KafkaRestClass`]: {
    deletionEffect: 'the operator can no longer change or delete the topics that refer to it',
  },
  [`${GROUP}/KafkaTopic`]: TOPIC_KIND,
};
