import { nearestWord } from '../../core/guarantees/nearest';
import { parseSizeBytes } from '../../core/props/hint-code';

/**
 * The settings of Valkey 8.1 and 9.1 that concern neither addresses, files, logins nor the choice of the primary, by
 * the values that the server accepts. A reason follows a minimum that is above the server's. The suite `settings`
 * compares them with the servers.
 */
const NAMES: Record<string, string> = {
  'bytes 0..': `
    auto-aof-rewrite-min-size hash-max-listpack-value hll-sparse-max-bytes stream-node-max-bytes
    zset-max-listpack-value`,
  'bytes 1..': 'active-defrag-ignore-bytes repl-backlog-size',
  'bytes 1048576..': 'client-query-buffer-limit proto-max-bulk-len',
  'number -1..': `
    commandlog-execution-slower-than commandlog-reply-larger-than commandlog-request-larger-than
    slowlog-log-slower-than`,
  'number -2147483648..2147483647': 'list-max-listpack-size',
  'number 0..': `
    acllog-max-len busy-reply-threshold commandlog-large-reply-max-len commandlog-large-request-max-len
    commandlog-slow-execution-max-len hash-max-listpack-entries latency-monitor-threshold lua-time-limit
    repl-backlog-ttl set-max-intset-entries set-max-listpack-entries set-max-listpack-value slowlog-max-len
    stream-node-max-entries tracking-table-max-keys zset-max-listpack-entries`,
  'number 0..100': 'maxmemory-eviction-tenacity',
  'number 0..1000': 'active-defrag-threshold-lower active-defrag-threshold-upper',
  'number 0..100000': 'active-defrag-cycle-us',
  'number 0..128': 'prefetch-batch-max-size',
  'number 0..2147483647': `
    auto-aof-rewrite-percentage hz lfu-decay-time lfu-log-factor list-compress-depth repl-diskless-sync-delay
    tcp-backlog tcp-keepalive timeout tls-session-cache-size tls-session-cache-timeout`,
  'number 1..': 'active-defrag-max-scan-fields',
  'number 1..10': 'active-expire-effort',
  'number 1..1000': 'max-new-connections-per-cycle max-new-tls-connections-per-cycle',
  'number 1..2147483647': 'databases',
  'number 1..256': 'io-threads',
  'number 1..4294967295': 'maxclients',
  'number 1..64': 'maxmemory-samples',
  'number 1..99': 'active-defrag-cycle-max active-defrag-cycle-min',
  'number 11..2147483647 because an idle primary pings its replicas every 10 s': 'repl-timeout',
  'text': `
    client-output-buffer-limit latency-tracking-info-percentiles loadmodule locale-collate maxmemory-clients
    notify-keyspace-events tls-ciphers tls-ciphersuites tls-protocols`,
  'word everysec always no': 'appendfsync',
  'word legacy iso8601 milliseconds': 'log-timestamp-format',
  'word legacy logfmt json': 'log-format',
  'word no yes clients': 'sanitize-dump-payload',
  'word notice debug verbose warning nothing': 'loglevel',
  'word strict relaxed': 'rdb-version-check',
  'word yes no': `
    activedefrag activerehashing aof-load-truncated aof-rewrite-incremental-fsync aof-timestamp-enabled
    aof-use-rdb-preamble extended-redis-compatibility hide-user-data-from-log jemalloc-bg-thread latency-tracking
    lazyfree-lazy-eviction lazyfree-lazy-expire lazyfree-lazy-server-del lazyfree-lazy-user-del
    lazyfree-lazy-user-flush no-appendfsync-on-rewrite rdb-save-incremental-fsync rdbchecksum rdbcompression
    repl-disable-tcp-nodelay replica-lazy-flush tls-prefer-server-ciphers tls-session-caching`,
};

/** The settings that accept other values in Redis 7.2. */
const IN_REDIS: Record<string, string> = { 'io-threads': 'number 1..128', 'maxmemory-samples': 'number 1..2147483647' };

/** The values of each setting, as a key of the table above. */
export const TUNABLE_SETTINGS: ReadonlyMap<string, string> = new Map(
  Object.entries(NAMES).flatMap(([values, names]) =>
    names
      .trim()
      .split(/\s+/)
      .map((name) => [name, values] as const),
  ),
);

const BYTE_UNITS: Record<string, number> = { b: 1, k: 1e3, kb: 2 ** 10, m: 1e6, mb: 2 ** 20, g: 1e9, gb: 2 ** 30 };

interface Correction {
  readonly expected: string;
  /** The valid value that is nearest to the given one. */
  readonly nearest: string;
}

/** Returns the valid values of a setting, if this is none of them. */
export function findInvalidValue(name: string, value: string, isRedis: boolean): Correction | undefined {
  const [type, ...words] = ((isRedis && IN_REDIS[name]) || (TUNABLE_SETTINGS.get(name) ?? 'text')).split(' ');
  if (type === 'text') return undefined;
  const text = value
    .trim()
    .toLowerCase()
    .replace(/^(["'])(.*)\1$/, '$2');
  if (type === 'word') {
    if (words.includes(text)) return undefined;
    const word = { true: 'yes', on: 'yes', false: 'no', off: 'no' }[text] ?? text;
    return { expected: `one of ${words.join(', ')}`, nearest: nearestWord(word, words).word };
  }
  const [limits, ...reason] = words;
  const [min, max] = limits.split('..').map((limit) => (limit === '' ? Infinity : Number(limit)));
  const isBytes = type === 'bytes';
  const [, digits, unit = 'b'] = (isBytes ? /^(\d+)([kmg]b?|b)?$/ : /^(0|-?[1-9]\d*)$/).exec(text) ?? [];
  const amount = Number(digits) * BYTE_UNITS[unit];
  if (amount >= min && amount <= max) return undefined;
  const range = max === Infinity ? `of ${min} or more` : `from ${min} to ${max}`;
  const meant = amount || (isBytes && parseSizeBytes(value)) || parseInt(text, 10) || 0;
  const expected = isBytes ? `a number of bytes ${range}, which may end with kb, mb or gb` : `a whole number ${range}`;
  return {
    expected: reason.length > 0 ? `${expected}, ${reason.join(' ')}` : expected,
    nearest: String(Math.min(max, Math.max(min, meant))),
  };
}
