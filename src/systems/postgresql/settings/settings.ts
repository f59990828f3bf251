import { DEFAULT_CONNECTIONS, resolveMaxConnections } from './connection-memory';
import { parseSettingBytes } from './settings-check';
import { MIB } from '../../../core/props/bytes';
import { PlanRequest } from '../../../workloads/cluster/engine';
import { archiveTimeoutSeconds } from '../backups/backups';
import { PostgresOptions } from '../postgres-options';

function clampToInteger(min: number, value: number, max: number): number {
  return Math.floor(Math.min(max, Math.max(min, value)));
}

/** PostgreSQL's default of `checkpoint_timeout`. */
const CHECKPOINT_SECONDS = 300;

/**
 * Returns the settings with which the WAL is archived in time. After a start, the checkpointer sleeps for
 * `checkpoint_timeout` before it first applies `archive_timeout`, so a single instance gets the same value for both.
 * With several instances the operator promotes a standby instead, which wakes the checkpointer.
 */
function archiveSettings({ replicas, guarantees }: PlanRequest): Record<string, string> {
  const seconds = archiveTimeoutSeconds(guarantees);
  return {
    archive_timeout: `${seconds}s`,
    ...(replicas === 1 && seconds < CHECKPOINT_SECONDS && { checkpoint_timeout: `${seconds}s` }),
  };
}

/**
 * Returns the settings of the server: those that follow from its resources, and the user's.
 * https://www.postgresql.org/docs/17/runtime-config-resource.html,
 * https://www.postgresql.org/docs/17/runtime-config-wal.html
 */
export function serverSettings(
  request: PlanRequest,
  memoryBytes: number,
  options: PostgresOptions,
): Record<string, string> {
  const { config = {}, backup, walStorage } = options;
  const [memoryMebibytes, diskMebibytes] = [memoryBytes / MIB, request.storage.bytes / MIB];
  // The WAL may use half of a volume that also has the data.
  const walMebibytes = walStorage ? walStorage._toRequest().bytes / MIB : diskMebibytes / 2;
  const hasOperator = request.operatorName !== undefined;
  // PostgreSQL's manual suggests a quarter. The page cache uses what the processes leave.
  const sharedBuffers = config.shared_buffers ?? `${Math.floor(memoryMebibytes / 4)}MB`;
  // Each of the three autovacuum workers may use this much.
  const maintenanceMebibytes = clampToInteger(8, memoryMebibytes / 16, 1024);
  const bufferBytes = parseSettingBytes(sharedBuffers, 8192) + maintenanceMebibytes * MIB;
  const connections = resolveMaxConnections(request, memoryBytes, bufferBytes, config);
  // PostgreSQL lowers a minimum that is above the maximum, and CloudNativePG refuses it.
  const minWalMebibytes = parseSettingBytes(config.min_wal_size ?? '0', MIB) / MIB;
  const usualMaxWal = clampToInteger(128, walMebibytes / 4, 4096);
  const halfOfWalVolume = (walStorage ? walMebibytes : diskMebibytes) / 2;
  const maxWalMebibytes =
    minWalMebibytes < usualMaxWal ? usualMaxWal : clampToInteger(usualMaxWal, 2 * minWalMebibytes, halfOfWalVolume);
  return {
    shared_buffers: sharedBuffers,
    effective_cache_size: `${Math.floor((memoryMebibytes * 3) / 4)}MB`,
    // Another quarter if all connections sort at the same time.
    work_mem: `${clampToInteger(1, memoryMebibytes / 4 / connections, 64)}MB`,
    maintenance_work_mem: `${maintenanceMebibytes}MB`,
    ...(connections < DEFAULT_CONNECTIONS && { max_connections: String(connections) }),
    // The server stops if the write-ahead log fills the volume.
    max_wal_size: `${maxWalMebibytes}MB`,
    // Without a limit, the slot of a lost standby or of a forgotten subscriber keeps the log until the volume is full.
    max_slot_wal_keep_size: `${Math.floor(walMebibytes / 2)}MB`,
    // A query whose sort is larger fails, instead of filling the volume. The limit applies to each process.
    temp_file_limit: `${Math.floor(diskMebibytes / 4)}MB`,
    ...(hasOperator && { wal_keep_size: `${clampToInteger(32, walMebibytes / 8, 512)}MB` }),
    ...(hasOperator && backup && archiveSettings(request)),
    ...config,
  };
}
