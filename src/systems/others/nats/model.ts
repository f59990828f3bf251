import { at } from '../../../core/manifests/value';
import { quorumCondition } from '../../../support/model/conditions/quorum';
import { replicatedDataCondition } from '../../../support/model/conditions/replicated-data';
import { statelessCondition } from '../../../support/model/conditions/stateless';
import {
  BITNAMI_IMAGE,
  singleFolderFamily,
  OFFICIAL_IMAGE,
  settingPattern,
} from '../../../support/model/data-definition';
import { mergedSettings, SystemDefinition } from '../../../support/model/definition';
import { explainMissingConfig } from '../../../support/model/read/settings';
import { parseCount } from '../../../support/model/read/workload';
import { decidingField } from '../../../support/model/words';

export const NATS: SystemDefinition = {
  engine: 'nats',
  title: 'NATS',
  sources: [
    'https://github.com/nats-io/nats.docs/blob/master/running-a-nats-service/configuration/clustering/jetstream_clustering/README.md',
    'https://github.com/nats-io/nats-server/blob/main/server/stream.go',
  ],
  images: /^nats(-server)?$/,
  signs: { name: /\bnats\b/, ports: [4222], command: /\bnats-server\b/ },
  data: {
    folders: [{ pattern: settingPattern('store_dir|sd') }],
    families: [
      singleFolderFamily(OFFICIAL_IMAGE, ['library/nats'], '/tmp/nats'),
      singleFolderFamily(BITNAMI_IMAGE, ['bitnami/nats']),
    ],
    mayBeCache: true,
  },
  roleOf: () => 'server',

  /** Without JetStream, NATS stores no messages. A stream has one replica by default. */
  design(servers, inventory) {
    const settings = mergedSettings(servers);
    const [leastReplicated] = inventory
      .ofKind('jetstream.nats.io/Stream')
      .map((stream) => ({ stream, replicas: parseCount(at(stream, 'spec', 'replicas'), 1) || 1 }))
      .sort((a, b) => a.replicas - b.replicas);
    const streams = replicatedDataCondition(servers, {
      unit: 'stream',
      copies: leastReplicated?.replicas ?? 1,
      requiredCopies: 'majority',
      acknowledgedBy: 'majority',
      change: 'create each stream with 3 replicas',
      fields: leastReplicated ? [decidingField(leastReplicated.stream, 'spec.replicas', leastReplicated.replicas)] : [],
    });
    const durable = servers.some(({ storage }) => storage.value !== 'pod');
    if (durable || settings.findMatch(/\bjetstream["']?\s*[:={]|(^|\s)--?(js|jetstream)\b/)) {
      return { conditions: [streams, quorumCondition(servers)] };
    }
    const missingConfig = explainMissingConfig('JetStream', settings);
    return {
      conditions: [
        missingConfig
          ? {
              ...missingConfig,
              cases: [
                { when: 'with it', condition: streams },
                { when: 'without it', condition: statelessCondition(servers) },
              ],
            }
          : statelessCondition(servers),
      ],
    };
  },
};
