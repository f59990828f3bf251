import { at } from '../../core/manifests/value';
import { quorumCondition } from '../../support/model/conditions/quorum';
import { replicatedDataCondition } from '../../support/model/conditions/replicated-data';
import { statelessCondition } from '../../support/model/conditions/stateless';
import { BITNAMI_IMAGE, singleFolderFamily, OFFICIAL_IMAGE, settingPattern } from '../../support/model/data-definition';
import { mergedSettings, SystemDefinition } from '../../support/model/definition';
import { moreOf, SystemSteps } from '../../support/model/procedure';
import { explainMissingConfig } from '../../support/model/read/settings';
import { parseCount } from '../../support/model/read/workload';
import { totalReplicas } from '../../support/model/system';
import { decidingField } from '../../support/model/words';
import { isWithin, isRaised } from '../../support/settings/comparisons';
import { needsReview, SettingsTable } from '../../support/settings/table';
import { SystemSupport } from '../../support/system-support';
import { github } from '../../support/versions/feature';

const NATS: SystemDefinition = {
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

const NATS_SETTINGS: SettingsTable = {
  manual: 'https://docs.nats.io/running-a-nats-service/configuration',
  program: /^nats-server$/,
  folders: 'sd store_dir jetstream.store_dir',
  rules: [
    {
      names: 'jetstream.max_file_store jetstream.max_file jetstream.max_memory_store jetstream.max_mem',
      isHarmless: isRaised(),
      harm: needsReview('the server does not load streams that reserve more than this'),
    },
    { names: 'max_payload=1MB', isHarmless: isRaised() },
    { names: 'max_connections', isHarmless: isWithin(10) },
  ],
  harmless: `
    debug trace trace_verbose logtime logtime_utc D V DV ping_interval ping_max write_deadline max_pending
    lame_duck_duration lame_duck_grace_period`,
};

/** Source: https://github.com/nats-io/nats-server/issues/3267 */
const NATS_STEPS: SystemSteps = {
  copyTool: 'nats account backup and nats account restore',

  procedures: [
    {
      clause: moreOf('servers'),
      when: ({ pools, events }) => totalReplicas(pools) === 1 && events['volume-loss'].verdict === 'loses-data',
      replacesBecause: 'a cluster does not load the streams of a single server',
    },
    {
      clause: moreOf('servers'),
      steps: ({ clause }) => ({ prepare: ['configure a cluster with routes between the servers'], members: [clause] }),
    },
    {
      clause: /^create each stream with 3 replicas/,
      steps: ({ clause }) => ({
        copies: ['run nats stream edit <stream> --replicas 3 for each existing stream'],
        settings: [clause],
      }),
    },
  ],
};

export const NATS_SUPPORT: SystemSupport = {
  server: {
    model: NATS,
    settings: NATS_SETTINGS,
    steps: NATS_STEPS,
    features: {
      features: [
        {
          name: 'nats stream edit <stream> --replicas 3',
          since: '2.7.3',
          source: github('nats-io/nats-server/blob/v2.7.3/server/jetstream_cluster.go'),
        },
        {
          name: 'JetStream',
          aliases: ['nats account backup'],
          since: '2.2',
          written: /\bjetstream["']?\s*[:={]|(?:^|\s)--?(?:js|jetstream)\b/,
          source: github('nats-io/nats-server/blob/v2.2.0/server/jetstream_api.go'),
        },
      ],
      inAllVersions: '',
    },
  },
  software: {
    nats: {
      // the format of the file store is the same within a series
      patchDowngrade: {
        outcome: 'starts',
        source: 'https://github.com/nats-io/nats-server/blob/main/server/filestore.go',
      },
    },
  },
};
