import { CONTROLLER_KIND, KAFKA_KIND } from './members';
import { TOPIC_KIND } from './topic';
import { moreOf } from '../../../../support/model/procedure';
import { ResourceSupport, SettingsFields } from '../../../../support/system-support';
import { FIXED_VOTERS } from '../steps';

const CONFLUENT_FIELDS: SettingsFields = {
  engine: 'kafka',
  config: 'configOverrides.server',
  process: 'configOverrides.jvm podTemplate.envVars',
  single: 'authorization podTemplate.podSecurityContext.runAsUser',
};

/** Confluent's resources, according to its documentation and examples. The operator was not run. */
export const CONFLUENT_RESOURCES: Record<string, ResourceSupport> = {
  'platform.confluent.io/KRaftController': { changes: CONTROLLER_KIND, settings: CONFLUENT_FIELDS },
  'platform.confluent.io/Kafka': {
    changes: KAFKA_KIND,
    settings: CONFLUENT_FIELDS,
    procedures: [{ clause: moreOf('controllers|servers'), replacesBecause: FIXED_VOTERS }],
    policySuffixes: [''],
  },
  'platform.confluent.io/KafkaRestClass': {
    changes: { deletionEffect: 'the operator can no longer change or delete the topics that refer to it' },
  },
  'platform.confluent.io/KafkaTopic': { changes: TOPIC_KIND },
  'platform.confluent.io/Zookeeper': {
    procedures: [{ clause: moreOf('controllers|servers'), replacesBecause: FIXED_VOTERS }],
  },
};
