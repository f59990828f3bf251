// The tested release of Strimzi.
import { KafkaVersion } from 'cdk8s-data';

export const STRIMZI_VERSION = '1.2.0';
export const KAFKA_VERSION = KafkaVersion.V4_3_1;

export const OPERATOR_NAMESPACE = 'strimzi';
export const RELEASE_FILE = `strimzi-cluster-operator-${STRIMZI_VERSION}.yaml`;

/** The parts that the folder of `--images` must have. */
export const SUPPLIED = {
  images: [
    `quay.io/strimzi/operator:${STRIMZI_VERSION}`,
    `quay.io/strimzi/kafka:${STRIMZI_VERSION}-kafka-${KAFKA_VERSION.version}`,
  ],
  files: [`https://github.com/strimzi/strimzi-kafka-operator/releases/download/${STRIMZI_VERSION}/${RELEASE_FILE}`],
};
