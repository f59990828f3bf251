import { kafkaConnectChanges } from './changes/connect';
import { kafkaChanges, kafkaHoldConflicts } from './changes/kafka-changes';
import { CONFLUENT } from './confluent/model';
import { CONFLUENT_RESOURCES } from './confluent/resources';
import { KAFKA_USAGE } from './cost';
import { KAFKA } from './model';
import { KAFKA_PROFILE } from './profile';
import { KAFKA_SETTINGS } from './settings';
import { KAFKA_STEPS } from './steps';
import { STRIMZI } from './strimzi/model';
import { STRIMZI_RESOURCES } from './strimzi/resources';
import { KAFKA_FEATURES, KAFKA_SOFTWARE } from './versions';
import { SystemSupport } from '../../../support/system-support';

export const KAFKA_SUPPORT: SystemSupport = {
  server: { model: KAFKA, settings: KAFKA_SETTINGS, steps: KAFKA_STEPS, features: KAFKA_FEATURES },
  software: KAFKA_SOFTWARE,
  operators: [STRIMZI, CONFLUENT],
  resources: { ...STRIMZI_RESOURCES, ...CONFLUENT_RESOURCES },
  constructs: {
    'kafka': {
      title: 'Kafka',
      type: 'data',
      components: { broker: 'StatefulSet', controller: 'StatefulSet' },
      resource: 'Kafka',
      serviceSuffix: '',
      clientsAddressMembers: true,
      componentKinds: { 'kafka.strimzi.io': 'KafkaNodePool', 'platform.confluent.io': 'KRaftController' },
      compare: kafkaChanges,
      findHoldConflicts: kafkaHoldConflicts,
    },
    'kafka-connect': {
      title: 'Kafka Connect',
      type: 'stream',
      components: { worker: 'Deployment' },
      compare: kafkaConnectChanges,
    },
  },
  logErrors: [
    {
      // empty-volume.sh
      pattern: /^waiting: this volume is empty, .* but the cluster had data/,
      isWait: true,
      text: 'its volume is empty, but the cluster had data',
      nextStep: 'see docs/kafka/changes.md#recover-from-the-loss-of-all-volumes',
      isRootCause: true,
    },
    {
      // empty-volume.sh
      pattern: /^waiting: this volume is empty, but this broker was the last leader/,
      isWait: true,
      text: 'its volume is empty, but it was the last leader of partitions',
      nextStep: 'see docs/kafka/changes.md#restore-a-lost-disk',
      isRootCause: true,
    },
  ],
  usageReaders: KAFKA_USAGE,
  profiles: [KAFKA_PROFILE],
  // in this library and the official image, in older images of Bitnami, and in some charts
  clusterIdVariables: ['CLUSTER_ID', 'KAFKA_CLUSTER_ID', 'KAFKA_KRAFT_CLUSTER_ID'],
};
