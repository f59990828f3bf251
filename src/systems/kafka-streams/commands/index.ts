import { kafkaStreamsChanges } from './changes';
import { readStreamsSources } from './changes/processor';
import { KAFKA_STREAMS_PROFILE } from './profile';
import { SystemSupport } from '../../../support/system-support';

export const KAFKA_STREAMS_SUPPORT: SystemSupport = {
  constructs: {
    'kafka-streams': {
      title: 'Kafka Streams',
      type: 'stream',
      components: { worker: 'StatefulSet' },
      compare: kafkaStreamsChanges,
      readSources: readStreamsSources,
      createsInternalTopics: true,
    },
  },
  profiles: [KAFKA_STREAMS_PROFILE],
};
