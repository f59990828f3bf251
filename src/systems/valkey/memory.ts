import { Size } from 'cdk8s';
import { refuse } from '../../core/guarantees/message';
import { MIB } from '../../core/props/bytes';
import { required } from '../../core/props/values';
import { StorageRequest } from '../../workloads/cluster/engine';

/** The program, its TLS library, the probes and the start script. */
const PROCESS_BYTES = 32 * MIB;
const LEAST_BYTES = 2 * PROCESS_BYTES;

/** How a server's memory limit is divided, in whole mebibytes. */
export interface Memory {
  /** `maxmemory`, which includes the backlog and the buffers of clients. */
  readonly data: number;
  /** The writes that are kept for replicas that reconnect. */
  readonly backlog: number;
  /** The writes that wait for a replica while it copies all data. Valkey does not count them as data. */
  readonly replicaBuffer: number;
}

/**
 * Divides the memory. A server that forks leaves a quarter for the pages that change while the child process writes its copy.
 * https://valkey.io/topics/admin/ (Memory), and `maxmemory` in valkey.conf
 */
export function memoryOf(path: string, limitBytes: number, forks: boolean, maxMemory?: Size): Memory {
  if (limitBytes < LEAST_BYTES) {
    refuse({
      path,
      what: 'resources.memory',
      got: `${limitBytes / MIB} MiB`,
      expected: `${LEAST_BYTES / MIB} MiB or more, because the process and its probes need ${PROCESS_BYTES / MIB} MiB without any data`,
      change: `write resources: { memory: { limit: Size.mebibytes(${LEAST_BYTES / MIB}) } }`,
    });
  }
  const share = (percent: number) => Math.max(1, Math.floor((limitBytes - PROCESS_BYTES) * percent / 100 / MIB));
  const data = maxMemory === undefined ? share(forks ? 60 : 80) : checkedMaxMemory(path, maxMemory, share(90));
  return { data, backlog: Math.max(1, Math.floor(data / 20)), replicaBuffer: share(15) };
}

function checkedMaxMemory(path: string, maxMemory: Size, most: number): number {
  const least = 8;
  const mebibytes = Math.floor(required(path, 'maxMemory', maxMemory, 'toKibibytes', 'Size.gibibytes(3)').toKibibytes() / 1024);
  if (mebibytes >= least && mebibytes <= most) return mebibytes;
  return refuse({
    path,
    what: 'maxMemory',
    got: `${mebibytes} MiB`,
    expected: `${least} to ${most} MiB, so that the server evicts keys before it exceeds its memory limit and is killed`,
    change: mebibytes < least ? 'remove maxMemory' : `write maxMemory: Size.mebibytes(${most}), or raise resources.memory`,
  });
}

/** While the append-only file is rewritten, the volume holds the former file and the new one. A replica stores each snapshot that it receives. */
export function checkVolume(path: string, { bytes, durable }: StorageRequest, { data }: Memory): void {
  if (bytes >= 2 * data * MIB) return;
  refuse({
    path,
    what: 'storage',
    got: `${Math.floor(bytes / MIB)} MiB`,
    expected: `${2 * data} MiB or more, because the volume holds ${data} MiB of data twice while a file is replaced`,
    change: durable ? `write storage: DataStorage.persistent(Size.gibibytes(${Math.ceil(4 * data / 1024)}))` : 'remove storage',
  });
}
