import { Size } from 'cdk8s';
import { FlinkMemoryOptions } from './flink-options';
import { refuse } from '../../core/guarantees/message';
import { GIB, MIB } from '../../core/props/bytes';
import { required, shown, written } from '../../core/props/values';

/**
 * Divides the memory of Flink's processes with the algorithm of org.apache.flink.runtime.util.config.memory (ProcessMemoryUtils,
 * TaskExecutorFlinkMemoryUtils, JobManagerFlinkMemoryUtils), which bin/config.sh calls before a process starts. If the parts need more than the whole
 * memory, the process never starts, so this is checked at synthesis.
 */

/** Flink's defaults: org.apache.flink.configuration.TaskManagerOptions and JobManagerOptions. */
const METASPACE = 256 * MIB;
const OVERHEAD = { fraction: 0.1, min: 192 * MIB, max: GIB };
const FRAMEWORK_HEAP = 128 * MIB;
const FRAMEWORK_OFF_HEAP = 128 * MIB;
const NETWORK_MIN = 64 * MIB;
const LEADER_OFF_HEAP = 128 * MIB;
export const MANAGED_FRACTION = 0.4;
const NETWORK_FRACTION = 0.1;

/**
 * JobManagerOptions.MIN_JVM_HEAP_SIZE. With a smaller heap, Flink only logs a warning. For the tasks of workers, Flink has no minimum; this is the
 * library's.
 */
const LEAST_HEAP = 128 * MIB;
/** The largest fraction of the memory that the rule memory/heap allows for the heap. */
const LARGEST_HEAP_SHARE = 0.75;

/** A worker's memory, in bytes. */
export interface WorkerMemory {
  readonly process: number;
  readonly metaspace: number;
  readonly overhead: number;
  readonly frameworkHeap: number;
  readonly frameworkOffHeap: number;
  readonly taskHeap: number;
  readonly taskOffHeap: number;
  readonly network: number;
  readonly managed: number;
}

/** A leader's memory, in bytes. */
interface LeaderMemory {
  readonly process: number;
  readonly metaspace: number;
  readonly overhead: number;
  readonly heap: number;
  readonly offHeap: number;
}

/** The settings that divide a worker's memory. */
export interface Division {
  readonly managedFraction: number;
  readonly networkFraction: number;
  readonly metaspace: number;
  readonly taskOffHeap: number;
}

/**
 * Returns a fraction of a number of bytes, rounded down. Flink stores fractions in single precision, and MemorySize.multiply calculates with the
 * decimal digits that Java prints for them.
 */
export function part(bytes: number, fraction: number): number {
  const [digits, exponent] = Math.fround(fraction).toExponential().split('e');
  const [whole, behind = ''] = digits.split('.');
  const places = BigInt(behind.length - Number(exponent));
  return Number(
    places > 0n ? (BigInt(bytes) * BigInt(whole + behind)) / 10n ** places : BigInt(bytes) * BigInt(whole + behind),
  );
}

function overheadOf(process: number): number {
  return Math.min(OVERHEAD.max, Math.max(OVERHEAD.min, part(process, OVERHEAD.fraction)));
}

/**
 * Divides a worker's memory as Flink does. In addition, it limits the heap to three quarters of the memory. The heap of the tasks is negative if the
 * other parts need more than the whole memory.
 */
export function workerMemory(process: number, division: Division): WorkerMemory {
  let memory = divided(process, division, overheadOf(process));
  const surplus = () => memory.frameworkHeap + memory.taskHeap - Math.floor(process * LARGEST_HEAP_SHARE);
  // More overhead also reduces network buffers and managed memory, so it must grow by more than the surplus. Rounding can leave a surplus of some
  // bytes.
  while (surplus() > 0) {
    const more = surplus() / (1 - division.networkFraction - division.managedFraction);
    memory = divided(process, division, memory.overhead + Math.ceil(more));
  }
  return memory;
}

function divided(process: number, division: Division, overhead: number): WorkerMemory {
  const { metaspace, taskOffHeap } = division;
  const flink = Math.max(0, process - metaspace - overhead);
  const managed = part(flink, division.managedFraction);
  const network = Math.max(NETWORK_MIN, part(flink, division.networkFraction));
  const common = {
    process,
    metaspace,
    overhead,
    frameworkHeap: FRAMEWORK_HEAP,
    frameworkOffHeap: FRAMEWORK_OFF_HEAP,
    taskOffHeap,
    network,
    managed,
  };
  return {
    ...common,
    taskHeap: process - metaspace - overhead - FRAMEWORK_HEAP - FRAMEWORK_OFF_HEAP - taskOffHeap - network - managed,
  };
}

/** Divides a leader's memory as Flink does. In addition, it limits the heap to three quarters of the memory. */
export function leaderMemory(process: number): LeaderMemory {
  const least = Math.ceil(process * (1 - LARGEST_HEAP_SHARE)) - METASPACE - LEADER_OFF_HEAP;
  const overhead = Math.max(overheadOf(process), least);
  return {
    process,
    metaspace: METASPACE,
    overhead,
    offHeap: LEADER_OFF_HEAP,
    heap: process - METASPACE - overhead - LEADER_OFF_HEAP,
  };
}

/** Returns the smallest memory, in whole MiB, for which the function `heap` returns enough. */
function leastMemory(heap: (process: number) => number): number {
  let low = 0;
  let high = 1024 * 1024; // a TiB
  while (high - low > 1) {
    const middle = Math.floor((low + high) / 2);
    if (heap(middle * MIB) >= LEAST_HEAP) high = middle;
    else low = middle;
  }
  return high;
}

const mib = (bytes: number) => `${Math.floor(bytes / MIB)} MiB`;

export function checkedLeaderMemory(path: string, process: number): LeaderMemory {
  const memory = leaderMemory(process);
  if (memory.heap >= LEAST_HEAP) return memory;
  return refuse({
    path,
    what: 'leaderResources.memory',
    problem:
      `${mib(process)} is too little to leave ${mib(LEAST_HEAP)} of heap after metaspace (${mib(memory.metaspace)}), overhead (${mib(memory.overhead)}) ` +
      `and off-heap memory (${mib(memory.offHeap)})`,
    change: `write leaderResources: { memory: { limit: Size.mebibytes(${leastMemory((bytes) => leaderMemory(bytes).heap)}) } }`,
  });
}

export function checkedWorkerMemory(path: string, process: number, division: Division): WorkerMemory {
  const memory = workerMemory(process, division);
  if (memory.taskHeap >= LEAST_HEAP) return memory;
  const { metaspace, overhead, frameworkHeap, frameworkOffHeap, taskOffHeap, network, managed } = memory;
  return refuse({
    path,
    what: 'workerResources.memory',
    problem:
      `${mib(process)} is too little to leave ${mib(LEAST_HEAP)} of heap for tasks after metaspace (${mib(metaspace)}), overhead (${mib(overhead)}), ` +
      `Flink itself (${mib(frameworkHeap + frameworkOffHeap)}), ${taskOffHeap > 0 ? `off-heap memory of tasks (${mib(taskOffHeap)}), ` : ''}` +
      `network buffers (${mib(network)}) and managed memory (${mib(managed)})`,
    change: `write workerResources: { memory: { limit: Size.mebibytes(${leastMemory((bytes) => workerMemory(bytes, division).taskHeap)}) } }`,
  });
}

/** Checks the settings that divide a worker's memory. */
export function divisionOf(path: string, options: FlinkMemoryOptions = {}, defaultManagedFraction: number): Division {
  const managedFraction = checkedFraction(
    path,
    'memory.managedFraction',
    options.managedFraction ?? defaultManagedFraction,
    MANAGED_FRACTION,
  );
  const networkFraction = checkedFraction(
    path,
    'memory.networkFraction',
    options.networkFraction ?? NETWORK_FRACTION,
    NETWORK_FRACTION,
  );
  if (managedFraction + networkFraction >= 1) {
    refuse({
      path,
      what: 'memory',
      got: `managedFraction ${managedFraction} and networkFraction ${networkFraction}`,
      expected: 'a sum of less than 1, because the heap gets the rest',
      change: `write memory: { managedFraction: ${MANAGED_FRACTION}, networkFraction: ${NETWORK_FRACTION} }`,
    });
  }
  return {
    managedFraction,
    networkFraction,
    metaspace: checkedSize(path, 'memory.metaspace', options.metaspace, 64 * MIB, METASPACE),
    taskOffHeap: checkedSize(path, 'memory.taskOffHeap', options.taskOffHeap, 0, 0),
  };
}

function checkedFraction(path: string, what: string, got: number, usual: number): number {
  if (typeof got === 'number' && got >= 0 && got < 1) return got;
  return refuse({
    path,
    what,
    got: shown(got),
    expected: 'a number from 0 to less than 1',
    change: `write ${written(what, String(usual))}`,
  });
}

function checkedSize(path: string, what: string, given: Size | undefined, least: number, byDefault: number): number {
  if (given === undefined) return byDefault;
  const got = required(path, what, given, 'toKibibytes', 'Size.mebibytes(256)').toKibibytes() * 1024;
  if (!(got >= least)) {
    refuse({
      path,
      what,
      got: mib(got),
      expected: `${mib(least)} or more`,
      change: `write ${written(what, `Size.mebibytes(${least / MIB})`)}`,
    });
  }
  return got;
}

/** Formats a size for Flink. */
function flinkSize(bytes: number): string {
  return bytes % MIB === 0 ? `${bytes / MIB}m` : `${bytes}b`;
}

/** Returns the settings for the overhead, if it differs from the value that Flink calculates. */
function overheadSettings(
  of: string,
  { overhead, process }: { overhead: number; process: number },
): Record<string, string> {
  return overhead === overheadOf(process)
    ? {}
    : {
        [`${of}.memory.jvm-overhead.min`]: flinkSize(overhead),
        [`${of}.memory.jvm-overhead.max`]: flinkSize(overhead),
      };
}

/** Returns the memory settings of a leader. */
export function leaderMemorySettings(memory: LeaderMemory): Record<string, string> {
  return { 'jobmanager.memory.process.size': flinkSize(memory.process), ...overheadSettings('jobmanager', memory) };
}

export function workerMemorySettings(memory: WorkerMemory, division: Division): Record<string, string> {
  return {
    'taskmanager.memory.process.size': flinkSize(memory.process),
    ...overheadSettings('taskmanager', memory),
    ...(division.managedFraction !== MANAGED_FRACTION && {
      'taskmanager.memory.managed.fraction': String(division.managedFraction),
    }),
    ...(division.networkFraction !== NETWORK_FRACTION && {
      'taskmanager.memory.network.fraction': String(division.networkFraction),
    }),
    ...(division.metaspace !== METASPACE && { 'taskmanager.memory.jvm-metaspace.size': flinkSize(division.metaspace) }),
    ...(division.taskOffHeap !== 0 && { 'taskmanager.memory.task.off-heap.size': flinkSize(division.taskOffHeap) }),
  };
}
