import { at } from '../../../core/manifests/value';
import { BITNAMI, family, OFFICIAL, setting } from '../data-definition';
import { settingsOf, SystemDefinition } from '../definition';
import { copies } from '../parts/copies';
import { quorum } from '../parts/quorum';
import { anyOf } from '../parts/stateless';
import { absence } from '../read/settings';
import { countOf } from '../read/workload';
import { fieldOf } from '../words';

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
    folders: [{ written: setting('store_dir|sd') }],
    families: [family(OFFICIAL, ['library/nats'], '/tmp/nats'), family(BITNAMI, ['bitnami/nats'])],
    cache: true,
  },
  roleOf: () => 'server',

  /** Without JetStream, NATS stores no messages. A stream has one replica by default. */
  design(servers, inventory) {
    const settings = settingsOf(servers);
    const [fewest] = inventory
      .all('jetstream.nats.io/Stream')
      .map((stream) => ({ stream, replicas: countOf(at(stream, 'spec', 'replicas'), 1) || 1 }))
      .sort((a, b) => a.replicas - b.replicas);
    const streams = copies(servers, {
      of: 'stream',
      copies: fewest?.replicas ?? 1,
      needs: 'majority',
      written: 'majority',
      change: 'create each stream with 3 replicas',
      fields: fewest ? [fieldOf(fewest.stream, 'spec.replicas', fewest.replicas)] : [],
    });
    const durable = servers.some(({ storage }) => storage.value !== 'pod');
    if (durable || settings.find(/\bjetstream["']?\s*[:={]|(^|\s)--?(js|jetstream)\b/)) {
      return { parts: [streams, quorum(servers)] };
    }
    const unset = absence('JetStream', settings);
    return {
      parts: [
        unset
          ? {
              ...unset,
              cases: [
                { when: 'with it', part: streams },
                { when: 'without it', part: anyOf(servers) },
              ],
            }
          : anyOf(servers),
      ],
    };
  },
};
