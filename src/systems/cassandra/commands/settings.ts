import { memoryRule } from '../../../support/settings/common';
import { isLonger, isOneOf, isRaised, isWithin, ON_IS_SAFER, safestLast } from '../../../support/settings/comparisons';
import { lowersDurability, needsReview, refusesToStart, SettingsTable } from '../../../support/settings/table';

export const CASSANDRA_SETTINGS: SettingsTable = {
  manual: 'https://github.com/apache/cassandra/blob/cassandra-5.0/conf/cassandra.yaml',
  program: /^cassandra$/,
  prefix: /^(cassandra\.(yaml\.|cfg\.yaml\.)?|jvm\.(server\.|\w+\.server\.)?options\.)/,
  folders: 'data_file_directories data_dir',
  rules: [
    {
      names: 'cluster_name num_tokens partitioner dc datacenter rack',
      harm: refusesToStart(
        'a node refuses data that it wrote with another value',
        'add a datacenter or a cluster with the new value and move the data',
      ),
    },
    {
      names: 'endpoint_snitch',
      harm: needsReview('nodes may get other racks, and then look for rows on nodes that lack them'),
    },
    {
      names: 'commitlog_directory',
      harm: needsReview('writes that are only in the previous commit log are lost, unless nodetool drain runs first'),
    },
    {
      names: 'commitlog_sync=periodic',
      isHarmless: safestLast('periodic', 'group', 'batch'),
      harm: needsReview('a crash of several nodes may lose the last acknowledged writes'),
    },
    {
      names: 'disk_failure_policy commit_failure_policy',
      isHarmless: isOneOf('stop', 'die'),
      harm: needsReview('a node with a failed disk may serve outdated rows, or acknowledge writes that it loses'),
    },
    {
      names: 'auto_snapshot=true',
      isHarmless: ON_IS_SAFER,
      harm: lowersDurability('DROP and TRUNCATE delete the rows without a snapshot'),
    },
    { names: 'hinted_handoff_enabled=true', isHarmless: ON_IS_SAFER },
    { names: 'max_hint_window=3h max_hint_window_in_ms=10800000', isHarmless: isLonger() },
    {
      names: 'tombstone_failure_threshold=100000 batch_size_fail_threshold=50KiB batch_size_fail_threshold_in_kb=50',
      isHarmless: isRaised(),
    },
    { names: 'concurrent_reads concurrent_*writes', isHarmless: isWithin(2) },
    { names: 'concurrent_compactors concurrent_validations', isHarmless: isWithin(1) },
    { names: 'phi_convict_threshold', isHarmless: isWithin(5, 16) },
    memoryRule('heapSize heap_initial_size heap_max_size'),
  ],
  harmless: `
    *request_timeout *request_timeout_in_ms cas_contention_timeout* slow_query_log_timeout* *_warn_threshold*
    gc_log_threshold* *_throughput *_throughput_* hinted_handoff_throttle* max_hints_delivery_threads
    *key_cache_size* key_cache_save_period counter_cache_size* row_cache_size* file_cache_size* file_cache_enabled
    prepared_statements_cache_size* memtable_flush_writers memtable_*heap_space* trickle_fsync*
    native_transport_max_threads native_transport_max_concurrent_connections* native_transport_idle_timeout*
    *_validity *_validity_in_ms *_update_interval* dynamic_snitch_* internode_compression heap_newsize heapNewGenSize`,
  library: {
    sources: /^cassandra\.yaml$/,
    derived: `
      cluster_name default_keyspace_rf simplestrategy_enabled num_tokens allocate_tokens_* partitioner endpoint_snitch
      seed_provider* authenticator* authorizer* role_manager* *_encryption_options* *_address *_port *_directory
      *_directories storage_compatibility_mode heapSize heap_*_size additionalOptions
      commitlog_sync commitlog_sync_period write_consistency_levels_disallowed auto_repair.*
      native_transport_max_concurrent_connections`,
  },
};
