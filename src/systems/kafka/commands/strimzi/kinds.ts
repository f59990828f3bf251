import { CONNECTOR_KIND } from './connector';
import { KAFKA_KIND } from './kafka';
import { NODE_POOL_KIND } from './node-pool';
import { TOPIC_KIND } from './topic';
import { USER_KIND } from './user';
import { KnownKind } from '../../../../core/changes/known-kind';

/** The effects of changes to Strimzi's resources: https://github.com/strimzi/strimzi-kafka-operator/tree/1.2.0 */
export const STRIMZI_KINDS: Record<string, KnownKind> = {
  'kafka.strimzi.io/Kafka': KAFKA_KIND,
  'kafka.strimzi.io/KafkaConnector': CONNECTOR_KIND,
  'kafka.strimzi.io/KafkaNodePool': NODE_POOL_KIND,
  'kafka.strimzi.io/KafkaTopic': TOPIC_KIND,
  'kafka.strimzi.io/KafkaUser': USER_KIND,
};
