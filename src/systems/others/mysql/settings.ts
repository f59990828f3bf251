import { memoryRule } from '../../../support/settings/common';
import {
  allOf,
  isLonger,
  isOneOf,
  isRaised,
  isWithin,
  ON_IS_SAFER,
  reversed,
  safestLast,
} from '../../../support/settings/comparisons';
import {
  deletesEarlier,
  lowersDurability,
  needsReview,
  refusesToStart,
  SettingsTable,
} from '../../../support/settings/table';

/** MySQL and MariaDB. A default is listed only if both have it. */
export const MYSQL_SETTINGS: SettingsTable = {
  // also https://dev.mysql.com/doc/refman/8.4/en/innodb-parameters.html
  // also https://dev.mysql.com/doc/refman/8.4/en/replication-options-binary-log.html
  manual: 'https://dev.mysql.com/doc/refman/8.4/en/server-system-variables.html',
  program: /^(mysqld|mariadbd)(_safe)?$/,
  prefix: /^((mysqld?|mariadbd?|server|galera)\.(?!id$))?(loose\.)?/,
  folders: 'datadir data_dir',
  rules: [
    {
      names: 'lower_case_table_names=0',
      harm: refusesToStart(
        'MySQL 8 refuses data that was initialized with another value, and MariaDB misses tables with capital letters',
        'load a dump into a new server',
      ),
    },
    {
      names: 'innodb_page_size=16k',
      isHarmless: allOf(isRaised(), reversed(isRaised())),
      harm: refusesToStart('InnoDB refuses files with another page size', 'load a dump into a new server'),
    },
    {
      names: 'innodb_flush_log_at_trx_commit=1',
      isHarmless: safestLast('0', '2', '1'),
      harm: lowersDurability('a crash of the node loses the commits of about the last second'),
    },
    {
      names: 'innodb_doublewrite=on',
      isHarmless: ON_IS_SAFER,
      harm: lowersDurability('a crash of the node can leave pages that are only partly written'),
    },
    {
      names: 'innodb_force_recovery=0',
      isHarmless: isOneOf('0'),
      harm: needsReview(
        'InnoDB skips parts of its recovery, which can corrupt its files from level 4 on',
        'copy them first',
      ),
    },
    {
      names: 'sync_binlog',
      isHarmless: isOneOf('1'),
      harm: lowersDurability('a crash of the node loses commits from the binary log, which replicas then lack'),
    },
    {
      names: 'binlog_expire_logs_seconds expire_logs_days',
      isHarmless: isLonger('0'),
      harm: deletesEarlier('the server deletes binary logs that replicas and point-in-time recovery may need'),
    },
    { names: 'max_allowed_packet=16M', isHarmless: isRaised() },
    { names: 'max_connections', isHarmless: isWithin(10) },
    { names: 'TZ default_time_zone', harm: needsReview('NOW() writes other values into DATETIME columns') },
    memoryRule(`
      innodb_buffer_pool_size innodb_log_buffer_size key_buffer_size aria_pagecache_buffer_size query_cache_size
      tmp_table_size max_heap_table_size sort_buffer_size join_buffer_size read_buffer_size read_rnd_buffer_size`),
  ],
  harmless: `
    client.* mysqldump.* slow_query_log* enable_slow_query long_query_time log_slow_* log_queries_not_using_indexes
    log_error_verbosity log_warnings log_output log_timestamps general_log general_log_file
    min_examined_row_limit innodb_print_all_deadlocks innodb_monitor_* performance_schema* userstat
    wait_timeout interactive_timeout connect_timeout net_*_timeout *lock_wait_timeout max_execution_time
    max_statement_time max_user_connections max_connect_errors back_log thread_cache_size thread_pool_*
    table_open_cache* table_definition_cache open_files_limit innodb_open_files query_cache_* binlog_cache_size
    max_binlog_size innodb_buffer_pool_instances innodb_buffer_pool_dump_* innodb_buffer_pool_load_*
    innodb_io_capacity* innodb_*_threads innodb_thread_concurrency innodb_flush_neighbors innodb_adaptive_*
    innodb_stats_* innodb_lru_scan_depth innodb_max_dirty_pages_pct* innodb_redo_log_capacity innodb_log_file_size
    replica_parallel_workers slave_parallel_* wsrep_slave_threads optimizer_*`,
};
