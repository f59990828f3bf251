import { kafkaTransition } from './transition';
import { github, SystemFeatures } from '../../../support/versions/feature';
import { Software } from '../../../support/versions/software';

/** https://docs.confluent.io/platform/current/installation/versions-interoperability.html */
function kafkaOfConfluent(version = ''): string | undefined {
  const [major, minor] = version.split('.').map(Number);
  if (!(major >= 5) || minor === undefined) return undefined;
  if (major === 6) return `2.${6 + minor}`;
  return `${major === 5 ? 2 : major - 4}.${minor}`;
}

const KAFKA_UPGRADE = 'https://kafka.apache.org/43/getting-started/upgrade/';

export const KAFKA_FEATURES: SystemFeatures = {
  forks: { 'confluent-platform': kafkaOfConfluent },
  features: [
    {
      name: 'kraft.version=1',
      aliases: ['kafka-features.sh upgrade --feature'],
      since: '4.1',
      source: 'https://kafka.apache.org/43/operations/kraft/#upgrade',
    },
    {
      name: 'kafka-metadata-quorum.sh add-controller',
      aliases: ['--no-initial-controllers', 'controller.quorum.bootstrap.servers'],
      since: '3.9',
      source: github('apache/kafka/blob/3.9.0/docs/ops.html'),
    },
    {
      name: 'process.roles',
      aliases: ['controller.quorum.voters'],
      since: '2.8',
      written: /^\s*process\.roles\b|^KAFKA_(?:CFG_)?PROCESS_ROLES$/m,
      source: github('apache/kafka/blob/2.8.0/core/src/main/scala/kafka/server/KafkaConfig.scala'),
    },
    {
      name: '--topic <topic>',
      since: '2.5',
      instead: '--zookeeper <address> --entity-type topics --entity-name <topic>',
      source: github('apache/kafka/blob/2.5.0/core/src/main/scala/kafka/admin/ConfigCommand.scala'),
    },
    {
      name: 'MirrorMaker 2',
      since: '2.4',
      instead: 'the MirrorMaker of Kafka 2.4 or later',
      source: github('apache/kafka/tree/2.4.0/connect/mirror'),
    },
    {
      name: '--entity-default',
      since: '1.1',
      source: github('apache/kafka/blob/1.1.0/core/src/main/scala/kafka/server/DynamicBrokerConfig.scala'),
    },
    {
      name: 'cruiseControl',
      aliases: ['replicasChange'],
      program: 'Strimzi',
      since: '0.41',
      source: github('strimzi/strimzi-kafka-operator/blob/0.41.0/CHANGELOG.md'),
    },
  ],
  inAllVersions: `
      default.replication.factor min.insync.replicas offsets.topic.replication.factor auto.create.topics.enable
      __consumer_offsets kafka-reassign-partitions.sh --verify kafka-configs.sh --alter --entity-type --add-config
      KafkaTopic`,
};

export const KAFKA_SOFTWARE: Record<string, Software> = {
  'confluent-platform': {
    patchDowngrade: { outcome: 'starts', source: KAFKA_UPGRADE },
  },
  'kafka': {
    upgrade: kafkaTransition,
    hasVersionAnnotations: true,
    // nor has the metadata version
    patchDowngrade: { outcome: 'starts', source: KAFKA_UPGRADE },
    isEventLog: true,
  },
};
