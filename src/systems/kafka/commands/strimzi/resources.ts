import { CONNECTOR_KIND } from './connector';
import { KAFKA_KIND } from './kafka';
import { NODE_POOL_KIND } from './node-pool';
import { TOPIC_KIND } from './topic';
import { USER_KIND } from './user';
import { moreOf } from '../../../../support/model/procedure';
import { ResourceSupport } from '../../../../support/system-support';
import { FIXED_VOTERS } from '../steps';

/** Strimzi's resources: https://github.com/strimzi/strimzi-kafka-operator/tree/1.2.0 */
export const STRIMZI_RESOURCES: Record<string, ResourceSupport> = {
  'kafka.strimzi.io/Kafka': {
    changes: KAFKA_KIND,
    settings: {
      engine: 'kafka',
      config: 'kafka.config',
      process: 'kafka.jvmOptions kafka.template.kafkaContainer.env',
      single: 'kafka.authorization kafka.rack kafka.tieredStorage kafka.template.pod.securityContext.runAsUser',
    },
    // https://strimzi.io/docs/operators/latest/deploying#limitations_with_static_controller_quorums
    procedures: [
      { clause: moreOf('(broker-)?controllers'), replacesBecause: FIXED_VOTERS },
      {
        clause: /^give the topic 3 replicas/,
        steps: () => ({
          prepare: ['add cruiseControl to the Kafka resource, without which Strimzi changes no replication factor'],
          copies: ['set replicas: 3 in the KafkaTopic, and wait until its status has no replicasChange'],
          settings: ['set min.insync.replicas: 2 in its config'],
        }),
      },
    ],
    secretSuffixes: ['-cluster-ca', '-cluster-ca-cert', '-clients-ca', '-clients-ca-cert'],
  },
  'kafka.strimzi.io/KafkaConnector': { changes: CONNECTOR_KIND },
  'kafka.strimzi.io/KafkaNodePool': {
    changes: NODE_POOL_KIND,
    settings: {
      engine: 'kafka',
      process: 'jvmOptions template.kafkaContainer.env',
      single: 'template.pod.securityContext.runAsUser',
    },
  },
  'kafka.strimzi.io/KafkaTopic': { changes: TOPIC_KIND },
  'kafka.strimzi.io/KafkaUser': { changes: USER_KIND, secretSuffixes: [''] },
};
