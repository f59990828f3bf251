import { OFFICIAL_IMAGE } from '../../../support/model/data-definition';
import {
  allOf,
  canonicalValue,
  FITS_IN_MEMORY,
  isWithin,
  isOneOf,
  isRaised,
  OFF_IS_SAFER,
  ON_IS_SAFER,
  safestLast,
} from '../../../support/settings/comparisons';
import {
  Comparison,
  deletesEarlier,
  lowersDurability,
  needsReview,
  refusesToStart,
  SettingsTable,
  startsWithoutData,
} from '../../../support/settings/table';

/** Whether the server is known to have an append-only file (AOF) before and after the change. */
const keepsAof: Comparison = ({ valuesOf }) => {
  const values = valuesOf('appendonly').map((value) => value && canonicalValue(value));
  return values.every((value) => value === 'on');
};

/** Whether the server is known to have no AOF, so that its settings have no effect. */
const lacksAof: Comparison = ({ valuesOf }) => canonicalValue(valuesOf('appendonly')[0] ?? '') === 'off';

/** Whether each previous condition for a snapshot, `<seconds> <changes>`, is met by a new one at least as early. */
const savesAsOften: Comparison = (change) => {
  const [previous, next] = [change.previous, change.next].map((text) =>
    [...(text ?? '').matchAll(/(\d+) +(\d+)/g)].map(([, seconds, changes]) => [Number(seconds), Number(changes)]),
  );
  const isCovered = ([seconds, changes]: number[]) => next.some((one) => one[0] <= seconds && one[1] <= changes);
  return keepsAof(change) || (change.previous === undefined ? undefined : previous.every(isCovered));
};

/** Whether no key is evicted that was safe before. The policies `volatile-*` evict only keys with a TTL. */
const evictsNoMore: Comparison = ({ previous, next, ...change }) =>
  safestLast(
    'allkeys',
    'volatile',
    'noeviction',
  )({
    ...change,
    previous: previous?.split('-')[0],
    next: next?.split('-')[0],
  });

/** Redis, Valkey and KeyDB. */
export const REDIS_SETTINGS: SettingsTable = {
  // also https://valkey.io/topics/persistence/
  // also https://valkey.io/topics/lru-cache/
  manual: 'https://github.com/valkey-io/valkey/blob/9.0/valkey.conf',
  program: /^(redis|valkey|keydb)(-stack)?-server$/,
  prefix: /^(redis|valkey|keydb)\./,
  aliases: 'aof_enabled=appendonly min_slaves_to_write=min_replicas_to_write',
  folders: 'dir data_dir',
  rules: [
    {
      names: 'appendonly',
      imageDefaults: { [OFFICIAL_IMAGE]: 'no' },
      to: 'yes',
      harm: startsWithoutData(
        'the server starts without keys, because it ignores its snapshot and finds no append-only file',
        'first run CONFIG SET appendonly yes on each running server, wait until INFO persistence shows ' +
          'aof_rewrite_in_progress:0, aof_rewrite_scheduled:0 and aof_last_bgrewrite_status:ok, and then let this rule through',
      ),
    },
    {
      names: 'appendonly',
      imageDefaults: { [OFFICIAL_IMAGE]: 'no' },
      harm: startsWithoutData(
        'the server loads its last snapshot instead of the append-only file, and a crash loses all later writes',
        'first enable snapshots with save, stop the clients, run SAVE on each running server, and then let this rule through',
      ),
    },
    {
      names: 'appendfilename=appendonly.aof appenddirname=appendonlydir',
      isHarmless: lacksAof,
      harm: startsWithoutData('a server with an append-only file finds none, and starts without keys'),
    },
    {
      names: 'dbfilename=dump.rdb',
      isHarmless: keepsAof,
      harm: startsWithoutData(
        'the server finds no snapshot, and starts without keys',
        'stop the server, rename the file, and then let this rule through',
      ),
    },
    {
      names: 'cluster_config_file=nodes.conf cluster_enabled=no',
      harm: needsReview('the server may lose its slots and its place in the cluster'),
    },
    {
      names: 'appendfsync=everysec',
      isHarmless: safestLast('no', 'everysec', 'always'),
      harm: lowersDurability('a crash of the node loses more of the last writes'),
    },
    {
      names: 'no_appendfsync_on_rewrite=no',
      isHarmless: OFF_IS_SAFER,
      harm: lowersDurability('a crash of the node during a rewrite loses more of the last writes'),
    },
    {
      names: 'save',
      isRepeatable: true,
      isHarmless: savesAsOften,
      harm: needsReview('a crash may lose more writes, because the server has only snapshots'),
    },
    {
      names: 'maxmemory_policy=noeviction',
      isHarmless: evictsNoMore,
      harm: deletesEarlier('a server that reaches maxmemory deletes keys that it kept before'),
    },
    {
      names: 'maxmemory=0',
      isHarmless: allOf(isRaised('0'), FITS_IN_MEMORY),
      harm: needsReview(
        'the server evicts keys or refuses writes at this size',
        'check that it is above used_memory in INFO, and below the memory limit',
      ),
    },
    {
      names: 'databases=16',
      isHarmless: isRaised(),
      harm: refusesToStart(
        'the server refuses files with keys in a database beyond this number',
        'check in INFO keyspace that it has none, and then let this rule through',
      ),
    },
    {
      names: 'replicaof slaveof master_host primary_host replication_mode',
      harm: needsReview('a replica replaces all its keys with those of its new primary'),
    },
    { names: 'stop_writes_on_bgsave_error=yes rdbchecksum=yes', isHarmless: ON_IS_SAFER },
    { names: 'proto_max_bulk_len=512mb client_query_buffer_limit=1gb repl_backlog_size=1mb', isHarmless: isRaised() },
    { names: 'maxclients', isHarmless: isWithin(10) },
    { names: 'daemonize=no', isHarmless: isOneOf('no') },
  ],
  harmless: `
    log_* syslog_* slowlog_* commandlog_* latency_* acllog_max_len hide_user_data_from_log always_show_logo
    timeout tcp_* repl_timeout repl_ping_* repl_backlog_ttl repl_diskless_sync* busy_reply_threshold lua_time_limit
    client_output_buffer_limit max_new_*connections_per_cycle hz dynamic_hz io_threads* activerehashing activedefrag
    active_defrag_* active_expire_effort lazyfree_* lfu_* maxmemory_samples maxmemory_eviction_tenacity
    *_max_listpack_* *_max_ziplist_* set_max_intset_entries list_compress_depth stream_node_max_* hll_sparse_max_bytes
    auto_aof_rewrite_* aof_rewrite_incremental_fsync rdb_save_incremental_fsync rdbcompression tls_session_cach*
    min_*_avoid_copy_reply*`,
  library: {
    sources: /^valkey\.conf$/,
    derived: `
      maxmemory maxmemory_policy maxmemory_clients appendonly save dbfilename rdb_del_sync_files min_replicas_*
      repl_backlog_size shutdown_* port tls_port`,
  },
};
