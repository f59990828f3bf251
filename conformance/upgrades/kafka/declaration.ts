// The programs before and after the upgrade.
import { KafkaDeclaration, VERSION } from '../../systems/kafka/declaration';
import { THREE } from '../../systems/kafka/worlds';
import { Failure, KafkaVersion } from 'cdk8s-data';

export const NEWEST_KAFKA = KafkaVersion.V4_4_0;
const ONE_BROKER = { ...THREE, brokers: 1, survives: Failure.NONE };
export const NEW_KAFKA: KafkaDeclaration = { ...ONE_BROKER, namespace: 'upgrade-kafka-new', version: NEWEST_KAFKA };
export const OLDER_KAFKA: KafkaDeclaration = {
  ...ONE_BROKER,
  namespace: 'upgrade-kafka',
  metadataVersion: VERSION.minor,
};
