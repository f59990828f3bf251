import { quorumCondition } from '../../support/model/conditions/quorum';
import { replicatedDataCondition } from '../../support/model/conditions/replicated-data';
import { officialFamily, settingPattern } from '../../support/model/data-definition';
import { mergedSettings, SystemDefinition } from '../../support/model/definition';
import { moreOf, SystemSteps } from '../../support/model/procedure';
import { explainMissingConfig } from '../../support/model/read/settings';
import { decidingFields } from '../../support/model/system';
import { isLonger, isRaised, OFF_IS_SAFER } from '../../support/settings/comparisons';
import { deletesEarlier, lowersDurability, SettingsTable } from '../../support/settings/table';
import { SystemSupport } from '../../support/system-support';
import { github } from '../../support/versions/feature';
import { UpgradePath, upgradePathValidator } from '../../support/versions/upgrade-path';

const REDPANDA: SystemDefinition = {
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

const REDPANDA_SETTINGS: SettingsTable = {
  manual: 'https://docs.redpanda.com/current/reference/properties/',
  program: /^(rpk|redpanda|start)$/,
  prefix: /^redpanda\./,
  folders: 'data_directory',
  rules: [
    {
      names: 'unsafe-bypass-fsync=false',
      isHarmless: OFF_IS_SAFER,
      harm: lowersDurability('a crash of the node loses acknowledged records'),
    },
    {
      names: 'log_retention_ms=604800000 delete_retention_ms=604800000',
      isHarmless: isLonger('-1'),
      harm: deletesEarlier('the brokers may delete records earlier, in each topic without its own setting for that'),
    },
    // a broker refuses to start with fewer cores than before
    { names: 'smp memory', isHarmless: isRaised() },
  ],
  harmless: 'kafka_connections_max* kafka_connection_rate_limit enable_metrics_reporter',
};

/** Source: https://docs.redpanda.com/current/deploy/redpanda/manual/production/production-deployment/ */
const REDPANDA_STEPS: SystemSteps = {
  copyTool: 'MirrorMaker 2',

  procedures: [
    {
      clause: moreOf('brokers'),
      steps: ({ clause }) => ({
        prepare: ['name the running brokers in seed_servers, and set empty_seed_starts_cluster: false'],
        members: [clause],
      }),
    },
    {
      clause: /^set default_topic_replications/,
      steps: ({ clause }) => ({
        copies: ['run rpk topic alter-config <topic> --set replication.factor=3 for each existing topic'],
        settings: [`${clause} with rpk cluster config set, and in the manifests, which only a new cluster reads`],
      }),
    },
  ],
};

/** https://docs.redpanda.com/current/upgrade/rolling-upgrade: one feature release at a time. A year has three. */
const REDPANDA_UPGRADES: UpgradePath = {
  title: 'Redpanda',
  furthestStep: ([year, release]) => (release < 3 ? [year, release + 1] : [year + 1, 1]),
  rollback: () => 'let this rule through if the upgrade is not finalized',
};

export const REDPANDA_SUPPORT: SystemSupport = {
  server: {
    model: REDPANDA,
    settings: REDPANDA_SETTINGS,
    steps: REDPANDA_STEPS,
    features: {
      features: [
        {
          name: 'empty_seed_starts_cluster',
          since: '22.3',
          source: github('redpanda-data/redpanda/blob/v22.3.1/src/v/config/node_config.cc'),
        },
        {
          name: '--set replication.factor',
          since: '22.3',
          source: github('redpanda-data/redpanda/tree/v22.3.1/src/v/kafka/server/handlers'),
        },
        {
          name: 'rpk cluster config set',
          since: '22.1',
          source: github('redpanda-data/redpanda/tree/v22.1.1/src/go/rpk/pkg/cli/cmd/cluster/config'),
        },
      ],
      inAllVersions: 'seed_servers default_topic_replications MirrorMaker',
    },
  },
  software: {
    redpanda: {
      upgrade: upgradePathValidator(REDPANDA_UPGRADES),
      // only a feature release raises the version of the cluster
      patchDowngrade: { outcome: 'starts', source: 'https://docs.redpanda.com/current/upgrade/rolling-upgrade' },
      isEventLog: true,
    },
  },
  resources: {
    'cluster.redpanda.com/Redpanda': { versions: [{ path: 'spec.clusterSpec.image.tag', system: 'redpanda' }] },
  },
};
