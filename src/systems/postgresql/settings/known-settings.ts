/** The kind of a setting's value. Enums count as texts. */
export type SettingKind = 'flag' | 'number' | 'size' | 'time' | 'text';

/** The values that the server accepts for a setting. */
export interface SettingType {
  readonly kind: SettingKind;
  readonly range?: SettingRange;
}

export interface SettingRange {
  /** Whether the server rounds the value to a whole number of its unit. */
  readonly isInteger: boolean;
  readonly min: number;
  readonly max: number;
  /** The unit of the limits, and of a value without one: `8kB`. */
  readonly unit?: string;
}

const MAX_INTEGER = 2 ** 31 - 1;

/**
 * The settings of PostgreSQL 17, from `pg_settings`. The key of numbers is `vartype min_val..max_val unit`, without the
 * largest integer. The suite `settings` compares them with the servers.
 */
const NAMES: Record<string, string> = {
  'flag': `
    allow_alter_system allow_in_place_tablespaces allow_system_table_mods array_nulls autovacuum bonjour check_function_bodies data_sync_retry
    debug_pretty_print debug_print_parse debug_print_plan debug_print_rewritten default_transaction_deferrable default_transaction_read_only
    enable_async_append enable_bitmapscan enable_gathermerge enable_group_by_reordering enable_hashagg enable_hashjoin enable_incremental_sort
    enable_indexonlyscan enable_indexscan enable_material enable_memoize enable_mergejoin enable_nestloop enable_parallel_append
    enable_parallel_hash enable_partition_pruning enable_partitionwise_aggregate enable_partitionwise_join enable_presorted_aggregate
    enable_seqscan enable_sort enable_tidscan escape_string_warning event_triggers exit_on_error fsync full_page_writes geqo gss_accept_delegation
    hot_standby hot_standby_feedback ignore_checksum_failure ignore_invalid_pages ignore_system_indexes jit jit_debugging_support jit_dump_bitcode
    jit_expressions jit_profiling_support jit_tuple_deforming krb_caseins_users lo_compat_privileges log_checkpoints log_connections
    log_disconnections log_duration log_executor_stats log_hostname log_lock_waits log_parser_stats log_planner_stats log_recovery_conflict_waits
    log_replication_commands log_statement_stats log_truncate_on_rotation logging_collector parallel_leader_participation quote_all_identifiers
    recovery_target_inclusive remove_temp_files_after_crash restart_after_crash row_security send_abort_for_crash send_abort_for_kill ssl
    ssl_passphrase_command_supports_reload ssl_prefer_server_ciphers standard_conforming_strings summarize_wal sync_replication_slots
    synchronize_seqscans syslog_sequence_numbers syslog_split_messages trace_connection_negotiation trace_notify trace_sort track_activities
    track_commit_timestamp track_counts track_io_timing track_wal_io_timing transaction_deferrable transaction_read_only transform_null_equals
    update_process_title wal_init_zero wal_log_hints wal_receiver_create_temp_slot wal_recycle zero_damaged_pages`,
  'integer -2147483648..': 'max_pred_locks_per_relation',
  'integer -15..3': 'extra_float_digits',
  'integer -1..10000': 'autovacuum_vacuum_cost_limit',
  'integer -1..': 'autovacuum_vacuum_insert_threshold',
  'integer 0..0': 'debug_discard_caches',
  'integer 0..511': 'log_file_mode unix_socket_permissions',
  'integer 0..1000': 'commit_siblings effective_io_concurrency maintenance_io_concurrency',
  'integer 0..1024': `
    max_parallel_apply_workers_per_subscription max_parallel_maintenance_workers max_parallel_workers
    max_parallel_workers_per_gather`,
  'integer 0..10000': 'vacuum_cost_page_dirty vacuum_cost_page_hit vacuum_cost_page_miss',
  'integer 0..100000': 'commit_delay',
  'integer 0..262143': `
    max_logical_replication_workers max_prepared_transactions max_replication_slots max_sync_workers_per_subscription
    max_wal_senders max_worker_processes reserved_connections superuser_reserved_connections`,
  'integer 0..1000000000': 'vacuum_freeze_min_age vacuum_multixact_freeze_min_age',
  'integer 0..1073741823': 'bgwriter_lru_maxpages',
  'integer 0..2000000000': 'vacuum_freeze_table_age vacuum_multixact_freeze_table_age',
  'integer 0..2100000000': 'vacuum_failsafe_age vacuum_multixact_failsafe_age',
  'integer 0..': `
    autovacuum_analyze_threshold autovacuum_vacuum_threshold geqo_generations geqo_pool_size gin_fuzzy_search_limit
    max_pred_locks_per_page tcp_keepalives_count`,
  'integer 1..10': 'geqo_effort',
  'integer 1..10000': 'default_statistics_target vacuum_cost_limit',
  'integer 1..65535': 'port',
  'integer 1..262143': 'autovacuum_max_workers max_connections',
  'integer 1..': 'from_collapse_limit join_collapse_limit scram_iterations',
  'integer 2..': 'geqo_threshold',
  'integer 10..': 'max_locks_per_transaction max_pred_locks_per_transaction',
  'integer 64..': 'max_files_per_process max_notify_queue_pages',
  'integer 10000..2000000000': 'autovacuum_multixact_freeze_max_age',
  'integer 100000..2000000000': 'autovacuum_freeze_max_age',
  'integer -1..262143 8kB': 'wal_buffers',
  'integer 0..256 8kB': 'backend_flush_after bgwriter_flush_after checkpoint_flush_after',
  'integer 0..131072 8kB': 'commit_timestamp_buffers subtransaction_buffers transaction_buffers',
  'integer 0..715827882 8kB': 'min_parallel_index_scan_size min_parallel_table_scan_size',
  'integer 0.. 8kB': 'wal_writer_flush_after',
  'integer 1..32 8kB': 'io_combine_limit',
  'integer 1.. 8kB': 'effective_cache_size',
  'integer 16..131072 8kB': 'multixact_member_buffers multixact_offset_buffers notify_buffers serializable_buffers',
  'integer 16..1073741823 8kB': 'shared_buffers',
  'integer 100..1073741823 8kB': 'temp_buffers',
  'integer -1..1073741823 B': 'log_parameter_max_length log_parameter_max_length_on_error',
  'integer 100..1048576 B': 'track_activity_query_size',
  'integer 65536..1073741823 B': 'wal_decode_buffer_size',
  'integer -1.. MB': 'max_slot_wal_keep_size',
  'integer 0.. MB': 'min_dynamic_shared_memory wal_keep_size',
  'integer 2.. MB': 'max_wal_size min_wal_size',
  'integer -1.. kB': 'autovacuum_work_mem log_temp_files temp_file_limit',
  'integer 0..2097151 kB': 'log_rotation_size',
  'integer 0..16777216 kB': 'vacuum_buffer_usage_limit',
  'integer 0.. kB': 'huge_page_size wal_skip_threshold',
  'integer 64.. kB': 'gin_pending_list_limit logical_decoding_work_mem maintenance_work_mem work_mem',
  'integer 100.. kB': 'max_stack_depth',
  'integer 0..35791394 min': 'log_rotation_age wal_summary_keep_time',
  'integer -1.. ms': `
    log_autovacuum_min_duration log_min_duration_sample log_min_duration_statement max_standby_archive_delay
    max_standby_streaming_delay`,
  'integer 0.. ms': `
    client_connection_check_interval idle_in_transaction_session_timeout idle_session_timeout lock_timeout
    log_startup_progress_interval recovery_min_apply_delay statement_timeout tcp_user_timeout transaction_timeout
    wal_receiver_timeout wal_sender_timeout`,
  'integer 1..10000 ms': 'wal_writer_delay',
  'integer 1.. ms': 'deadlock_timeout wal_retrieve_retry_interval',
  'integer 10..10000 ms': 'bgwriter_delay',
  'integer 0..60 s': 'pre_auth_delay',
  'integer 0..2147 s': 'post_auth_delay',
  'integer 0..2147483 s': 'wal_receiver_status_interval',
  'integer 0..1073741823 s': 'archive_timeout',
  'integer 0.. s': 'checkpoint_warning tcp_keepalives_idle tcp_keepalives_interval',
  'integer 1..600 s': 'authentication_timeout',
  'integer 1..2147483 s': 'autovacuum_naptime',
  'integer 30..86400 s': 'checkpoint_timeout',
  'real -1..Infinity': 'jit_above_cost jit_inline_above_cost jit_optimize_above_cost',
  'real 0..1': `
    checkpoint_completion_target cursor_tuple_fraction geqo_seed log_statement_sample_rate log_transaction_sample_rate`,
  'real 0..10': 'bgwriter_lru_multiplier',
  'real 0..100': `
    autovacuum_analyze_scale_factor autovacuum_vacuum_insert_scale_factor autovacuum_vacuum_scale_factor`,
  'real 0..Infinity': `
    cpu_index_tuple_cost cpu_operator_cost cpu_tuple_cost parallel_setup_cost parallel_tuple_cost random_page_cost
    seq_page_cost`,
  'real 0.001..1000000': 'recursive_worktable_factor',
  'real 1..1000': 'hash_mem_multiplier',
  'real 1.5..2': 'geqo_selection_bias',
  'real -1..100 ms': 'autovacuum_vacuum_cost_delay',
  'real 0..100 ms': 'vacuum_cost_delay',
  'text': `
    application_name archive_cleanup_command archive_command archive_library archive_mode backslash_quote backtrace_functions bonjour_name
    bytea_output client_encoding client_min_messages cluster_name composite_type_mismatch compute_query_id config_file constraint_exclusion
    createrole_self_grant data_directory datestyle debug_io_direct debug_logical_replication_streaming debug_parallel_query
    default_table_access_method default_tablespace default_text_search_config default_toast_compression default_transaction_isolation
    dynamic_library_path dynamic_shared_memory_type event_source extension_destdir external_pid_file file_extend_method hba_file huge_pages
    icu_validation_level ident_file intervalstyle jit_provider krb_server_keyfile lc_messages lc_monetary lc_numeric lc_time listen_addresses
    local_preload_libraries log_destination log_directory log_error_verbosity log_filename log_line_prefix log_min_error_statement
    log_min_messages log_statement log_timezone output_plugin_libraries password_encryption plan_cache_mode primary_conninfo primary_slot_name
    recovery_end_command recovery_init_sync_method recovery_prefetch recovery_target recovery_target_action recovery_target_lsn
    recovery_target_name recovery_target_time recovery_target_timeline recovery_target_xid restore_command restrict_nonsystem_relation_kind
    search_path session_preload_libraries session_replication_role shared_memory_type shared_preload_libraries ssl_ca_file ssl_cert_file
    ssl_ciphers ssl_crl_dir ssl_crl_file ssl_dh_params_file ssl_ecdh_curve ssl_key_file ssl_max_protocol_version ssl_min_protocol_version
    ssl_passphrase_command stats_fetch_consistency synchronized_standby_slots synchronous_commit synchronous_standby_names syslog_facility
    syslog_ident temp_tablespaces timezone timezone_abbreviations track_functions transaction_isolation unix_socket_directories unix_socket_group
    wal_compression wal_consistency_checking wal_level wal_sync_method xmlbinary xmloption`,
};

/** The settings that PostgreSQL 18 adds, or that have another type in it. */
const NAMES_SINCE_18: Record<string, string> = {
  'flag': `
    enable_distinct_reordering enable_self_join_elimination log_lock_failures md5_password_warnings track_cost_delay_timing vacuum_truncate`,
  'integer -1..1024': 'io_max_concurrency',
  'integer -1..': 'autovacuum_vacuum_max_threshold',
  'integer 0..262143': 'max_active_replication_origins',
  'integer 1..32': 'io_workers',
  'integer 1..262143': 'autovacuum_worker_slots',
  'integer 1..128 8kB': 'io_combine_limit io_max_combine_limit',
  'integer 0.. kB': 'log_rotation_size',
  'integer 0.. s': 'idle_replication_slot_timeout',
  'real 0..1': 'vacuum_max_eager_freeze_failure_rate',
  'text':
    'extension_control_path file_copy_method io_method log_connections oauth_validator_libraries ssl_groups ssl_tls13_ciphers',
};

function parseType(key: string): SettingType {
  const [type, limits, unit] = key.split(' ') as [string, string?, string?];
  if (limits === undefined) return { kind: type as SettingKind };
  const [min, max] = limits.split('..').map((limit) => (limit === '' ? MAX_INTEGER : Number(limit)));
  const range = { isInteger: type === 'integer', min, max, unit };
  if (unit === undefined) return { kind: 'number', range };
  return { kind: unit.endsWith('B') ? 'size' : 'time', range };
}

function parseSettings(namesByType: Record<string, string>): [string, SettingType][] {
  return Object.entries(namesByType).flatMap(([key, names]) => {
    const type = parseType(key);
    return names
      .trim()
      .split(/\s+/)
      .map((name): [string, SettingType] => [name, type]);
  });
}

const SETTINGS_OF_17 = new Map(parseSettings(NAMES));
const SETTINGS_OF_18 = new Map([...SETTINGS_OF_17, ...parseSettings(NAMES_SINCE_18)]);

/** Returns the settings of a major version with their types. Untested versions get those of the nearest tested one. */
export function knownSettings(major: number): ReadonlyMap<string, SettingType> {
  return major >= 18 ? SETTINGS_OF_18 : SETTINGS_OF_17;
}

/** The settings with the context `postmaster` in PostgreSQL 15, 17 or 18. */
const READ_AT_START = new Set(
  `archive_mode autovacuum_freeze_max_age autovacuum_max_workers autovacuum_multixact_freeze_max_age autovacuum_worker_slots bonjour
  bonjour_name cluster_name commit_timestamp_buffers config_file data_directory data_sync_retry debug_io_direct dynamic_shared_memory_type
  event_source external_pid_file hba_file hot_standby huge_page_size huge_pages ident_file ignore_invalid_pages io_max_combine_limit
  io_max_concurrency io_method jit_provider listen_addresses logging_collector max_active_replication_origins max_connections
  max_files_per_process max_locks_per_transaction max_logical_replication_workers max_notify_queue_pages max_pred_locks_per_transaction
  max_prepared_transactions max_replication_slots max_wal_senders max_worker_processes min_dynamic_shared_memory multixact_member_buffers
  multixact_offset_buffers notify_buffers port recovery_target recovery_target_action recovery_target_inclusive recovery_target_lsn
  recovery_target_name recovery_target_time recovery_target_timeline recovery_target_xid reserved_connections serializable_buffers
  shared_buffers shared_memory_type shared_preload_libraries subtransaction_buffers superuser_reserved_connections
  trace_connection_negotiation track_activity_query_size track_commit_timestamp transaction_buffers unix_socket_directories
  unix_socket_group unix_socket_permissions wal_buffers wal_decode_buffer_size wal_level wal_log_hints`.split(/\s+/),
);

/** Whether a running server takes a new value at a reload. That is not known for the settings of extensions. */
export function isReloadable(name: string): boolean {
  return knownSettings(18).has(name.toLowerCase()) && !READ_AT_START.has(name.toLowerCase());
}

/**
 * All values of the enum settings that people often set. Many other enums also accept values that
 * `pg_settings.enumvals` omits.
 */
export const ENUM_VALUES: Readonly<Record<string, string[]>> = {
  default_transaction_isolation: ['serializable', 'repeatable read', 'read committed', 'read uncommitted'],
  log_error_verbosity: ['terse', 'default', 'verbose'],
  log_statement: ['none', 'ddl', 'mod', 'all'],
  plan_cache_mode: ['auto', 'force_generic_plan', 'force_custom_plan'],
  track_functions: ['none', 'pl', 'all'],
  wal_level: ['minimal', 'replica', 'logical', 'archive', 'hot_standby'],
};
