import { CONTROLLERS, KAFKA } from './members';
import { TOPIC } from './topic';
import { KnownKind } from '../../../../core/changes/known-kind';
import { GROUP } from '../release';

/** The effects of changes to Confluent's resources, according to the sources in docs/kafka/confluent.md. The operator was not run. */
export const CONFLUENT_KINDS: Record<string, KnownKind> = {
  [`${GROUP}/KRaftController`]: CONTROLLERS,
  [`${GROUP}/Kafka`]: KAFKA,
  [`${GROUP}/KafkaRestClass`]: { gone: 'the operator can no longer change or delete the topics that refer to it' },
  [`${GROUP}/KafkaTopic`]: TOPIC,
};
