import { officialFamily, settingPattern } from '../data-definition';
import { mergedSettings, SystemDefinition } from '../definition';
import { quorumPart } from '../parts/quorum';
import { replicatedDataPart } from '../parts/replicated-data';
import { explainMissingConfig } from '../read/settings';
import { decidingFields } from '../system';

export const REDPANDA: SystemDefinition = {
  engine: 'redpanda',
  title: 'Redpanda',
  sources: [
    'https://docs.redpanda.com/docs/get-started/architecture',
    'https://github.com/redpanda-data/redpanda/blob/dev/src/v/config/configuration.cc',
  ],
  images: /^redpanda$/,
  signs: { name: /redpanda/, ports: [9644, 33145], command: /\bredpanda start\b/ },
  data: {
    folders: [{ pattern: settingPattern('data_directory') }],
    families: [officialFamily(['redpandadata/redpanda', 'vectorized/redpanda'], '/var/lib/redpanda/data')],
    firstStart: /^RP_BOOTSTRAP_USER$/,
  },
  roleOf: () => 'broker',

  design(brokers) {
    const settings = mergedSettings(brokers);
    const factor = settings.number('default.topic.replications');
    const partitionsPart = (replicas: number) =>
      replicatedDataPart(brokers, {
        of: 'partition',
        copies: replicas,
        needs: 'majority',
        acknowledgedBy: 'majority',
        change: 'set default_topic_replications: 3',
        fields: decidingFields(factor),
      });
    const missingConfig = factor ? undefined : explainMissingConfig('the replication factor', settings);
    const cases = [
      { when: 'with one copy', part: partitionsPart(1) },
      { when: 'with three', part: partitionsPart(3) },
    ];
    return {
      parts: [missingConfig ? { ...missingConfig, cases } : partitionsPart(factor?.value ?? 1), quorumPart(brokers)],
    };
  },
};
