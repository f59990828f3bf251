import { quorumCondition } from '../../../support/model/conditions/quorum';
import { replicatedDataCondition } from '../../../support/model/conditions/replicated-data';
import { officialFamily, settingPattern } from '../../../support/model/data-definition';
import { mergedSettings, SystemDefinition } from '../../../support/model/definition';
import { explainMissingConfig } from '../../../support/model/read/settings';
import { decidingFields } from '../../../support/model/system';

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
    firstStartVariables: /^RP_BOOTSTRAP_USER$/,
  },
  roleOf: () => 'broker',

  design(brokers) {
    const settings = mergedSettings(brokers);
    const factor = settings.findNumber('default.topic.replications');
    const partitionsCondition = (replicas: number) =>
      replicatedDataCondition(brokers, {
        unit: 'partition',
        copies: replicas,
        requiredCopies: 'majority',
        acknowledgedBy: 'majority',
        change: 'set default_topic_replications: 3',
        fields: decidingFields(factor),
      });
    const missingConfig = factor ? undefined : explainMissingConfig('the replication factor', settings);
    const cases = [
      { when: 'with one copy', condition: partitionsCondition(1) },
      { when: 'with three', condition: partitionsCondition(3) },
    ];
    return {
      conditions: [
        missingConfig ? { ...missingConfig, cases } : partitionsCondition(factor?.value ?? 1),
        quorumCondition(brokers),
      ],
    };
  },
};
