import { Size } from 'cdk8s';
import { refuse, warn } from '../../core/guarantees/message';
import { MIB } from '../../core/props/bytes';
import { StorageRequest } from '../../workloads/cluster/engine';

/** The memory for the program, its TLS library, the probes and the start script. */
const PROCESS_BYTES = 32 * MIB;
const MIN_MEMORY_BYTES = 2 * PROCESS_BYTES;
/** The smallest `maxmemory`, in mebibytes. */
const MIN_DATA_MEBIBYTES = 8;
/** Valkey's default of `proto-max-bulk-len`. */
const MAX_VALUE_MEBIBYTES = 512;

/** The memory of a TLS connection, above all OpenSSL's two buffers. `maxmemory` doesn't count it. */
export const CONNECTION_BYTES = 48 * 1024;

/** The values from which the division of the memory is derived. */
interface MemoryRequest {
  readonly limitBytes: number;
  /** Whether the server writes snapshots or rewrites its append-only file. */
  readonly forks: boolean;
  readonly maxMemory?: Size;
  /** The connections for which memory is reserved. */
  readonly maxClients: number;
}

/** How a server's memory limit is divided, in whole mebibytes. */
export interface MemoryLayout {
  /** `maxmemory`, which includes the backlog and the buffers of clients. */
  readonly dataMebibytes: number;
  /** The writes that are kept for replicas that reconnect. */
  readonly backlogMebibytes: number;
  /** The writes that wait for a replica while it copies all data. Valkey does not count them as data. */
  readonly replicaBufferMebibytes: number;
  /** The largest value, request or reply. A full server needs this much beside `maxmemory` for one command. */
  readonly commandMebibytes: number;
}

/** Returns the most memory that can be reserved for connections. */
export function maxReservedBytes(limitBytes: number): number {
  return (limitBytes - PROCESS_BYTES) / 2;
}

/** Returns the memory that remains beside the process and the reserve for connections. */
function sharedBytesOf(limitBytes: number, maxClients: number): number {
  return limitBytes - PROCESS_BYTES - maxClients * CONNECTION_BYTES;
}

/** Returns the largest valid value of `maxMemory`. */
function maxDataMebibytes(limitBytes: number, maxClients: number): number {
  return Math.floor((sharedBytesOf(limitBytes, maxClients) * 90) / 100 / MIB);
}

export function checkMemoryLimit(path: string, limitBytes: number): number {
  if (limitBytes < MIN_MEMORY_BYTES) {
    refuse({
      path,
      what: 'resources.memory',
      got: `${limitBytes / MIB} MiB`,
      expected: `${MIN_MEMORY_BYTES / MIB} MiB or more, because the process and its probes need ${PROCESS_BYTES / MIB} MiB without any data`,
      change: `write resources: { memory: { limit: Size.mebibytes(${MIN_MEMORY_BYTES / MIB}) } }`,
    });
  }
  return limitBytes;
}

/**
 * Divides the memory. A server that forks leaves a quarter for the pages that change while the child process writes its
 * copy.
 * https://valkey.io/topics/admin/ (Memory), and `maxmemory` in valkey.conf
 */
export function resolveMemoryLayout(
  path: string,
  { limitBytes, forks, maxMemory, maxClients }: MemoryRequest,
): MemoryLayout {
  const sharedBytes = sharedBytesOf(limitBytes, maxClients);
  const share = (percent: number) => Math.max(1, Math.floor((sharedBytes * percent) / 100 / MIB));
  const dataMebibytes =
    maxMemory === undefined
      ? share(forks ? 60 : 80)
      : resolveMaxMemory(path, maxMemory, maxDataMebibytes(limitBytes, maxClients));
  return {
    dataMebibytes,
    backlogMebibytes: Math.max(1, Math.floor(dataMebibytes / 20)),
    replicaBufferMebibytes: share(15),
    commandMebibytes: Math.min(
      MAX_VALUE_MEBIBYTES,
      Math.floor(Math.min(dataMebibytes / 4, sharedBytes / MIB - dataMebibytes)),
    ),
  };
}

function resolveMaxMemory(path: string, maxMemory: Size, maxMebibytes: number): number {
  const mebibytes = Math.floor(maxMemory.toKibibytes() / 1024);
  if (mebibytes >= MIN_DATA_MEBIBYTES && mebibytes <= maxMebibytes) return mebibytes;
  return refuse({
    path,
    what: 'maxMemory',
    got: `${mebibytes} MiB`,
    expected: `${MIN_DATA_MEBIBYTES} to ${maxMebibytes} MiB, so that the server evicts keys before it exceeds its memory limit and is killed`,
    change:
      mebibytes < MIN_DATA_MEBIBYTES
        ? 'remove maxMemory'
        : `write maxMemory: Size.mebibytes(${maxMebibytes}), or raise resources.memory`,
  });
}

/**
 * The multiple of `maxmemory` that a persistent volume needs. During a rewrite it holds the former copy of the data, a
 * log of the same size, the new copy, and the writes meanwhile. A replica that copies the primary holds the received
 * snapshot instead of those writes.
 */
const VOLUME_FACTOR = 4;

/**
 * Whether snapshots are written without compression. It is the slowest part of a full synchronization, during which the
 * primary must buffer all writes. A small volume keeps it, because its files may only fit when they are compressed.
 */
export function omitsCompression({ bytes, persistent }: StorageRequest, { dataMebibytes }: MemoryLayout): boolean {
  return !persistent || bytes / MIB >= VOLUME_FACTOR * dataMebibytes;
}

/** When a server replaces its append-only file by a copy of the data. */
export interface RewriteThresholds {
  /** The size of the log that starts a rewrite, as a percentage of the last copy. */
  readonly growthPercent: number;
  /** The size in mebibytes below which the file is not rewritten. */
  readonly minMebibytes: number;
}

/**
 * Returns limits with which the log takes half of the space beside two copies of the data, and at most Valkey's
 * defaults. The other half is for the writes during a rewrite. Each rewrite writes all data, so the log may always grow
 * by a tenth.
 */
export function rewriteThresholds({ bytes }: StorageRequest, { dataMebibytes }: MemoryLayout): RewriteThresholds {
  const logSize = (bytes / MIB - 2 * dataMebibytes) / 2;
  return {
    growthPercent: Math.min(100, Math.max(10, Math.floor((100 * logSize) / dataMebibytes))),
    minMebibytes: Math.min(64, dataMebibytes),
  };
}

/**
 * Refuses a volume that is too small for the data, and warns of one with little room for rewrites. A volume must hold
 * the data twice: the former append-only file and the new one, or in a cache two snapshots that a replica has received.
 */
export function checkVolume(
  path: string,
  { bytes, persistent }: StorageRequest,
  { dataMebibytes }: MemoryLayout,
): void {
  const size = Math.floor(bytes / MIB);
  const enlarged = `DataStorage.persistent(Size.gibibytes(${Math.ceil((VOLUME_FACTOR * dataMebibytes) / 1024)}))`;
  if (size < 2 * dataMebibytes) {
    refuse({
      path,
      what: 'storage',
      got: `${size} MiB`,
      expected: `${2 * dataMebibytes} MiB or more, because the volume holds ${dataMebibytes} MiB of data twice while a file is replaced`,
      change: persistent ? `write storage: ${enlarged}` : 'remove storage',
    });
  }
  if (persistent && size < VOLUME_FACTOR * dataMebibytes) {
    warn('valkey/small-volume', {
      path,
      what: 'storage',
      problem: `${size} MiB is less than ${VOLUME_FACTOR} times maxmemory (${dataMebibytes} MiB), so the servers rewrite their append-only file (AOF) more often, and they stop if much data and fast writes fill the volume`,
      change: `write storage: ${enlarged} and enlarge existing PVCs, or write maxMemory: Size.mebibytes(${Math.max(MIN_DATA_MEBIBYTES, Math.floor(size / VOLUME_FACTOR))}) if the data fits`,
    });
  }
}
