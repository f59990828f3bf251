import { at } from '../../../core/manifests/value';
import { BITNAMI_IMAGE, imageFamily, OFFICIAL_IMAGE, settingPattern } from '../data-definition';
import { mergedSettings, SystemDefinition } from '../definition';
import { quorumPart } from '../parts/quorum';
import { replicatedDataPart } from '../parts/replicated-data';
import { statelessPart } from '../parts/stateless';
import { explainMissingConfig } from '../read/settings';
import { parseCount } from '../read/workload';
import { decidingField } from '../words';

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
      imageFamily(OFFICIAL_IMAGE, ['library/nats'], '/tmp/nats'),
      imageFamily(BITNAMI_IMAGE, ['bitnami/nats']),
    ],
    cache: true,
  },
  roleOf: () => 'server',

  /** Without JetStream, NATS stores no messages. A stream has one replica by default. */
  design(servers, inventory) {
    const settings = mergedSettings(servers);
    const [leastReplicated] = inventory
      .ofKind('jetstream.nats.io/Stream')
      .map((stream) => ({ stream, replicas: parseCount(at(stream, 'spec', 'replicas'), 1) || 1 }))
      .sort((a, b) => a.replicas - b.replicas);
    const streams = replicatedDataPart(servers, {
      of: 'stream',
      copies: leastReplicated?.replicas ?? 1,
      needs: 'majority',
      acknowledgedBy: 'majority',
      change: 'create each stream with 3 replicas',
      fields: leastReplicated ? [decidingField(leastReplicated.stream, 'spec.replicas', leastReplicated.replicas)] : [],
    });
    const durable = servers.some(({ storage }) => storage.value !== 'pod');
    if (durable || settings.find(/\bjetstream["']?\s*[:={]|(^|\s)--?(js|jetstream)\b/)) {
      return { parts: [streams, quorumPart(servers)] };
    }
    const missingConfig = explainMissingConfig('JetStream', settings);
    return {
      parts: [
        missingConfig
          ? {
              ...missingConfig,
              cases: [
                { when: 'with it', part: streams },
                { when: 'without it', part: statelessPart(servers) },
              ],
            }
          : statelessPart(servers),
      ],
    };
  },
};
