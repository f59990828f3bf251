import { memoryRule } from '../../../support/settings/common';
import {
  isLonger,
  isOneOf,
  isRaised,
  isWithin,
  reversed,
  OFF_IS_SAFER,
  ON_IS_SAFER,
  safestLast,
} from '../../../support/settings/comparisons';
import { lowersDurability, needsReview, SettingsTable } from '../../../support/settings/table';

export const POSTGRESQL_SETTINGS: SettingsTable = {
  // also https://www.postgresql.org/docs/17/non-durability.html
  // also https://github.com/bitnami/containers/blob/main/bitnami/postgresql/README.md
  manual: 'https://www.postgresql.org/docs/17/runtime-config.html',
  program: /^(postgres|postmaster|patroni)$/,
  prefix: /^(patroni\.|bootstrap\.dcs\.)?(postgres(ql)?\.(parameters\.)?)?/,
  aliases: 'synchronous_commit_mode=synchronous_commit',
  folders: 'D PGDATA data_dir data_directory',
  rules: [
    {
      names: 'fsync=on full_page_writes=on',
      isHarmless: ON_IS_SAFER,
      harm: lowersDurability('a crash of the node can corrupt the database'),
    },
    {
      names: 'synchronous_commit=on',
      to: 'off',
      harm: lowersDurability('a crash loses the last acknowledged commits'),
    },
    {
      names: 'synchronous_commit=on',
      isHarmless: safestLast('off', 'local', 'remote_write', 'on', 'remote_apply'),
      harm: needsReview('commits wait less for synchronous standbys, so a failover may lose them'),
    },
    {
      names: 'zero_damaged_pages=off ignore_checksum_failure=off ignore_invalid_pages=off data_sync_retry=off',
      isHarmless: OFF_IS_SAFER,
      harm: lowersDurability('the server continues after damaged pages, and loses or spreads their content'),
    },
    {
      names: 'synchronous_standby_names num_synchronous_replicas',
      harm: needsReview('commits wait for other standbys', 'check that these stream before you apply it'),
    },
    {
      names: 'wal_level=replica',
      isHarmless: safestLast('minimal', 'replica', 'logical'),
      harm: needsReview(
        'the server refuses to start while it has replication slots, WAL senders or an archive that need the previous level',
      ),
    },
    {
      names: 'archive_mode=off archive_command archive_library',
      harm: needsReview('WAL may be missing in the archive, or fill the volume', 'check both, and take a base backup'),
    },
    {
      names: 'max_slot_wal_keep_size=-1',
      isHarmless: isRaised('-1'),
      harm: needsReview('a replication slot that lags by more loses its WAL', 'check pg_replication_slots'),
    },
    {
      names: `
        max_wal_senders=10 max_replication_slots=10 max_prepared_transactions=0 max_worker_processes=8
        max_locks_per_transaction=64 max_pred_locks_per_transaction=64 max_logical_replication_workers=4 wal_keep_size=0`,
      isHarmless: isRaised(),
      harm: needsReview('the new limit may be too low for its standbys, slots and transactions'),
    },
    {
      names: 'autovacuum=on track_counts=on hot_standby=on wal_log_hints=off track_commit_timestamp=off',
      isHarmless: ON_IS_SAFER,
    },
    {
      names: 'archive_timeout=0',
      isHarmless: reversed(isLonger('0')),
      harm: needsReview('the archive may lack more of the last commits'),
    },
    // at least two segments of WAL, in megabytes or with a unit
    { names: 'max_wal_size min_wal_size', isHarmless: isWithin(32) },
    { names: 'huge_pages=try', isHarmless: isOneOf('try', 'off') },
    { names: 'max_connections', isHarmless: isWithin(10) },
    // the server does not start if it can't write the file
    { names: 'log_directory log_filename log_file_mode' },
    memoryRule('shared_buffers work_mem maintenance_work_mem autovacuum_work_mem wal_buffers temp_buffers'),
  ],
  harmless: `
    log_* logging_collector syslog_* client_min_messages debug_print_* track_* compute_query_id update_process_title
    pg_stat_statements.* auto_explain.* pgaudit* application_name cluster_name
    statement_timeout lock_timeout transaction_timeout idle_session_timeout idle_in_transaction_session_timeout
    deadlock_timeout authentication_timeout wal_sender_timeout wal_receiver_timeout wal_receiver_status_interval
    tcp_* client_connection_check_interval max_standby_*_delay hot_standby_feedback
    effective_cache_size logical_decoding_work_mem hash_mem_multiplier temp_file_limit
    checkpoint_* wal_compression bgwriter_* commit_delay commit_siblings
    autovacuum_max_workers autovacuum_naptime autovacuum_analyze_* autovacuum_vacuum_* vacuum_cost_*
    *_io_concurrency io_workers io_combine_limit max_parallel_* min_parallel_* max_files_per_process
    *_page_cost cpu_*_cost parallel_*_cost default_statistics_target *_collapse_limit plan_cache_mode geqo* jit jit_*_cost
    enable_*scan enable_*join enable_*agg enable_*sort enable_nestloop enable_memoize enable_partition*`,
  library: {
    sources: /^server$/,
    derived: `
      shared_buffers work_mem maintenance_work_mem max_slot_wal_keep_size wal_keep_size wal_level
      wal_retrieve_retry_interval sync_replication_slots archive_* listen_addresses port ssl unix_socket_* *_file
      password_encryption`,
  },
};
