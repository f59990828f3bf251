import { ALTINITY } from './altinity';
import { CLICKHOUSE_KEEPER, CLICKHOUSE_KEEPER_STEPS } from './keeper';
import { CLICKHOUSE } from './model';
import { moreOf, SystemSteps } from '../../../support/model/procedure';
import { isRaised, isWithin } from '../../../support/settings/comparisons';
import { needsReview, SettingsTable } from '../../../support/settings/table';
import { SystemSupport } from '../../../support/system-support';
import { github } from '../../../support/versions/feature';

const LOG_SETTINGS = 'logger.level logger.size logger.count logger.console logger.formatting.* prometheus.*';

const CLICKHOUSE_SETTINGS: SettingsTable = {
  manual: 'https://clickhouse.com/docs/operations/server-configuration-parameters/settings',
  program: /^(clickhouse(-server)?|server)$/,
  prefix: /^clickhouse\./,
  folders: 'data_dir',
  rules: [
    {
      names: 'macros.* zookeeper.*',
      harm: needsReview('replicated tables that miss their metadata in Keeper become read-only'),
    },
    // the server refuses a pool that is smaller than the free entries which its merges and mutations need
    { names: 'background_pool_size=16 background_*_pool_size max_thread_pool_size=10000', isHarmless: isRaised() },
    { names: 'max_connections max_concurrent_queries', isHarmless: isWithin(10) },
  ],
  harmless: `
    ${LOG_SETTINGS} keep_alive_timeout *_cache_size max_server_memory_usage*
    profiles.*.max_memory_usage* profiles.*.max_threads profiles.*.max_execution_time profiles.*.log_queries
    profiles.*.max_bytes_before_external_*`,
};

const CLICKHOUSE_KEEPER_SETTINGS: SettingsTable = {
  manual: 'https://clickhouse.com/docs/guides/sre/keeper/clickhouse-keeper',
  program: /^(clickhouse(-keeper)?|keeper)$/,
  prefix: /^(clickhouse\.keeper|keeper\.server)\./,
  folders: 'log_storage_path',
  rules: [],
  harmless: `
    ${LOG_SETTINGS} max_connections coordination_settings.raft_logs_level coordination_settings.operation_timeout_ms
    coordination_settings.*session_timeout_ms`,
};

/** Source: https://clickhouse.com/docs/sql-reference/statements/attach */
const CLICKHOUSE_STEPS: SystemSteps = {
  copyTool: 'BACKUP and RESTORE',

  procedures: [
    {
      clause: /^use replicated tables/,
      steps: () => ({
        prepare: [
          'connect the servers to a ClickHouse Keeper',
          'convert each MergeTree table on the server that has its data: DETACH TABLE, ATTACH TABLE ... AS REPLICATED, SYSTEM RESTORE REPLICA',
        ],
        copies: ['create the tables on the other replicas, and wait for SYSTEM SYNC REPLICA'],
        settings: ['set insert_quorum, with which inserts fail while replicas are missing'],
      }),
    },
  ],
};

const altinity = (version: string) => ({
  program: "Altinity's operator",
  since: version,
  source: github(`Altinity/clickhouse-operator/tree/${version}.0/pkg/apis/clickhouse.altinity.com/v1`),
});

const CLICKHOUSE_UPGRADE = 'https://clickhouse.com/docs/operations/update';

export const CLICKHOUSE_KEEPER_SUPPORT: SystemSupport = {
  server: {
    model: CLICKHOUSE_KEEPER,
    settings: CLICKHOUSE_KEEPER_SETTINGS,
    steps: CLICKHOUSE_KEEPER_STEPS,
    features: {
      features: [
        {
          name: 'podDistribution ShardAntiAffinity',
          ...altinity('0.24'),
          source: github('Altinity/clickhouse-operator/tree/release-0.24.0/pkg/model/chk/normalizer'),
        },
      ],
      inAllVersions: 'raft_configuration',
    },
  },
  resources: {
    'clickhouse-keeper.altinity.com/ClickHouseKeeperInstallation': {
      settings: {
        engine: 'clickhouse-keeper',
        config: 'configuration.settings',
      },
      procedures: [
        {
          clause: moreOf('servers'),
          steps: ({ clause }) => ({
            members: ['add one replica, and wait until it is a follower', `repeat that until you ${clause}`],
          }),
        },
      ],
    },
  },
};

export const CLICKHOUSE_SUPPORT: SystemSupport = {
  server: {
    model: CLICKHOUSE,
    settings: CLICKHOUSE_SETTINGS,
    steps: CLICKHOUSE_STEPS,
    features: {
      features: [
        {
          name: 'DETACH TABLE, ATTACH TABLE ... AS REPLICATED, SYSTEM RESTORE REPLICA',
          since: '24.12',
          instead:
            'stop its writers, create a ReplicatedMergeTree table with the same columns and keys, fill that with ALTER TABLE ... ATTACH PARTITION ... FROM, and swap the names',
          source: github('ClickHouse/ClickHouse/pull/65401'),
        },
        {
          name: 'BACKUP and RESTORE',
          since: '22.8',
          instead: 'clickhouse-backup',
          source: github('ClickHouse/ClickHouse/issues/50885'),
        },
        { name: 'podDistribution ShardAntiAffinity with topologyKey', ...altinity('0.16') },
        { name: 'podDistribution ShardAntiAffinity', ...altinity('0.8') },
      ],
      inAllVersions: 'ClickHouse MergeTree insert_quorum SYSTEM SYNC REPLICA shard.id',
    },
  },
  software: {
    'clickhouse': {
      patchDowngrade: { outcome: 'unknown', source: CLICKHOUSE_UPGRADE },
    },
    'clickhouse-keeper': {
      patchDowngrade: { outcome: 'unknown', source: CLICKHOUSE_UPGRADE },
    },
  },
  operators: [ALTINITY],
  resources: {
    'clickhouse.altinity.com/ClickHouseInstallation': {
      settings: {
        engine: 'clickhouse',
        config: 'configuration.settings configuration.files',
      },
    },
  },
  withoutProfile: [{ names: ['clickhouse'], title: 'ClickHouse', operator: 'the operator of Altinity' }],
};
