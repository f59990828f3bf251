import { isRaised, isWithin } from '../../../support/settings/comparisons';
import { needsReview, SettingsTable } from '../../../support/settings/table';

const LOG_SETTINGS = 'logger.level logger.size logger.count logger.console logger.formatting.* prometheus.*';

export const CLICKHOUSE_SETTINGS: SettingsTable = {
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

export const CLICKHOUSE_KEEPER_SETTINGS: SettingsTable = {
  manual: 'https://clickhouse.com/docs/guides/sre/keeper/clickhouse-keeper',
  program: /^(clickhouse(-keeper)?|keeper)$/,
  prefix: /^(clickhouse\.keeper|keeper\.server)\./,
  folders: 'log_storage_path',
  rules: [],
  harmless: `
    ${LOG_SETTINGS} max_connections coordination_settings.raft_logs_level coordination_settings.operation_timeout_ms
    coordination_settings.*session_timeout_ms`,
};
