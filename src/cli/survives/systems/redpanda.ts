import { official, setting } from '../data-definition';
import { settingsOf, SystemDefinition } from '../definition';
import { fieldsOf } from '../model';
import { copies } from '../parts/copies';
import { quorum } from '../parts/quorum';
import { absence } from '../read/settings';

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
    folders: [{ written: setting('data_directory') }],
    families: [official(['redpandadata/redpanda', 'vectorized/redpanda'], '/var/lib/redpanda/data')],
    firstStart: /^RP_BOOTSTRAP_USER$/,
  },
  roleOf: () => 'broker',

  design(brokers) {
    const settings = settingsOf(brokers);
    const factor = settings.number('default.topic.replications');
    const partitions = (replicas: number) =>
      copies(brokers, {
        of: 'partition',
        copies: replicas,
        needs: 'majority',
        written: 'majority',
        change: 'set default_topic_replications: 3',
        fields: fieldsOf(factor),
      });
    const unset = factor ? undefined : absence('the replication factor', settings);
    const cases = [
      { when: 'with one copy', part: partitions(1) },
      { when: 'with three', part: partitions(3) },
    ];
    return { parts: [unset ? { ...unset, cases } : partitions(factor?.value ?? 1), quorum(brokers)] };
  },
};
