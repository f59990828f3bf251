import { join } from 'path';
import { PLAIN_SERVER_PORT, SENTINEL_PORT, SENTINEL_SERVICE, SERVER_PORT, TLS_PATH } from './identity';
import { MemoryLayout, RewriteThresholds } from './memory';
import { maxLagSeconds, minReplicasToWrite } from './replication';
import { FilePlan } from '../../core/plan';
import { strippedScriptReader } from '../../core/script/script-folder';

const readScript = strippedScriptReader(join(__dirname, 'scripts'));

/** Returns a file of the folder `scripts`. */
export function script(name: string): FilePlan {
  return { name, content: readScript(name) };
}

/** The values from which the settings of a server are derived. */
interface SettingsInput {
  readonly replicas: number;
  readonly memory: MemoryLayout;
  readonly maxClients: number;
  /** Whether the snapshots of a cluster with replicas are not compressed. */
  readonly omitsCompression: boolean;
  /** Whether the server gets `COPIED_REPLIES`. */
  readonly copiesReplies: boolean;
  /** The thresholds for rewrites of the append-only file (AOF). Undefined without persistent storage. */
  readonly aofRewrites?: RewriteThresholds;
  readonly eviction: string;
  readonly failoverSeconds: number;
  readonly config: Record<string, string>;
  readonly acceptsPlaintext?: boolean;
}

type Setting = [name: string, value: string | number];

function settingsFile(name: string, settings: Setting[]): FilePlan {
  return { name, content: settings.map((setting) => `${setting.join(' ')}\n`).join('') };
}

/** Clients log in with passwords, so they need no certificates. */
const TLS_SETTINGS: Setting[] = [
  ['port', 0],
  ['tls-cert-file', `${TLS_PATH}/tls.crt`],
  ['tls-key-file', `${TLS_PATH}/tls.key`],
  ['tls-ca-cert-file', `${TLS_PATH}/ca.crt`],
  ['tls-auth-clients', 'no'],
  ['tls-replication', 'yes'],
];

/**
 * Valkey 9 sends large values by reference, and its limits on the buffers of clients don't count them. So a subscriber
 * that doesn't read gets the server killed. Older servers don't start with these settings.
 * https://github.com/valkey-io/valkey/pull/2078
 */
const COPIED_REPLIES: Setting[] = [
  ['min-string-size-avoid-copy-reply', 0],
  ['min-string-size-avoid-copy-reply-threaded', 0],
  ['min-io-threads-avoid-copy-reply', 0],
];

/**
 * https://github.com/valkey-io/valkey/blob/8.0.1/sentinel.conf
 * A Sentinel of Valkey 9.1.0 still counts the reports of the others from the previous failover (`master_down`), so it
 * can start the next one alone. Valkey 9.0.3 clears them.
 */
const sentinelSettings = (failoverSeconds: number): Setting[] => [
  ['tls-port', SENTINEL_PORT],
  // names stay the same when a pod is replaced, and the certificate contains them
  ['sentinel resolve-hostnames', 'yes'],
  ['sentinel announce-hostnames', 'yes'],
  [`sentinel down-after-milliseconds ${SENTINEL_SERVICE}`, failoverSeconds * 1000],
  // a failed election is repeated after twice this time
  [`sentinel failover-timeout ${SENTINEL_SERVICE}`, 10000],
  // all replicas at once, because the new primary accepts no writes without them
  [`sentinel parallel-syncs ${SENTINEL_SERVICE}`, 9],
];

function appendOnlySettings(rewrites?: RewriteThresholds): Setting[] {
  if (!rewrites) return [['appendonly', 'no']];
  return [
    ['appendonly', 'yes'],
    ['auto-aof-rewrite-percentage', rewrites.growthPercent],
    ['auto-aof-rewrite-min-size', `${rewrites.minMebibytes}mb`],
  ];
}

/**
 * Returns haproxy.cfg with the number of failed checks after which a server counts as down. A check of a silent server
 * fails after a second, so the proxies keep its connections for as many seconds as checks must fail.
 */
function proxyFile(failoverSeconds: number): FilePlan {
  const { name, content } = script('haproxy.cfg');
  return { name, content: `${content}  default-server fall ${failoverSeconds}\n` };
}

/**
 * Returns the lines of valkey.conf:
 * https://github.com/valkey-io/valkey/blob/8.0.1/valkey.conf. The names are those that Redis 7.2 has too, except in
 * `COPIED_REPLIES`. A later line replaces an earlier one.
 */
function serverSettings({
  replicas,
  memory,
  maxClients,
  omitsCompression,
  copiesReplies,
  aofRewrites,
  eviction,
  failoverSeconds,
  config,
  acceptsPlaintext,
}: SettingsInput): Setting[] {
  const replicated: Setting[] = [
    ['min-replicas-to-write', minReplicasToWrite(replicas)],
    ['min-replicas-max-lag', maxLagSeconds(failoverSeconds)],
    ['repl-backlog-size', `${memory.backlogMebibytes}mb`],
    ['repl-diskless-sync-delay', 1],
    // Compression is the slowest part of a full synchronization. Dual-channel replication stays off, because it shows
    // Sentinel a second replica: https://github.com/valkey-io/valkey/issues/2338
    ...(omitsCompression ? [['rdbcompression', 'no'] as Setting] : []),
    // a cache leaves no keys on the disk of its node
    ['rdb-del-sync-files', 'yes'],
  ];
  return [
    ['tls-port', SERVER_PORT],
    ...(acceptsPlaintext ? [['port', PLAIN_SERVER_PORT] as Setting] : []),
    ['maxmemory', `${memory.dataMebibytes}mb`],
    ['maxmemory-policy', eviction],
    ['maxclients', maxClients],
    // slow clients are disconnected before their buffers displace the keys
    ['maxmemory-clients', '25%'],
    // `maxmemory` and this limit are checked between commands, but one command can build a value or reply of any size.
    ['proto-max-bulk-len', `${memory.commandMebibytes}mb`],
    ['client-output-buffer-limit normal', `${memory.commandMebibytes}mb 0 0`],
    ...(copiesReplies ? COPIED_REPLIES : []),
    ['client-output-buffer-limit replica', `${memory.replicaBufferMebibytes}mb 0 0`],
    // after this time, a server that runs a script answers BUSY, which fails the proxies' health check
    ['busy-reply-threshold', failoverSeconds * 1000],
    ...appendOnlySettings(aofRewrites),
    ['save', '""'],
    ['dbfilename', 'sync.rdb'],
    // otherwise a replica ignores the signal while it writes its first append-only file
    ['shutdown-on-sigterm', 'force'],
    ...(replicas > 1 ? replicated : []),
    ...Object.entries(config).sort(([a], [b]) => (a < b ? -1 : 1)),
  ];
}

/** Returns the settings and scripts of the pods. A change of them restarts the pods. */
export function serverFiles(settings: SettingsInput): FilePlan[] {
  const { replicas, failoverSeconds } = settings;
  return [
    settingsFile('tls.conf', TLS_SETTINGS),
    settingsFile('valkey.conf', serverSettings(settings)),
    ...['common.sh', 'server.sh', 'ready.sh', 'stop.sh'].map(script),
    ...(replicas > 1
      ? [
          settingsFile('sentinel.conf', sentinelSettings(failoverSeconds)),
          script('sentinel.sh'),
          script('late-failover.sh'),
          script('busy-loop.sh'),
          script('proxy.sh'),
          script('proxy-state.sh'),
          script('close-clients.lua'),
          proxyFile(failoverSeconds),
        ]
      : []),
  ];
}
