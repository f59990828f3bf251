import { KafkaStreamsOptions } from './kafka-streams-options';
import { remainingPods, WorkDistribution } from './work';
import { FlowServer } from '../../core/flow/flow-server';
import { refuse, warn } from '../../core/guarantees/message';
import { ResourcePlan } from '../../core/plan';
import { GIB, MIB } from '../../core/props/bytes';
import { stringListCode } from '../../core/props/hint-code';
import { requestedCpuMillis, resolveResources, resolveMemoryRequest } from '../../core/props/resources';
import { formatValue } from '../../core/props/values';
import { StreamRequest } from '../../workloads/stream/stream-request';

/**
 * The most memory of a store in one task: a block cache of 50 MiB and three write buffers of 16 MiB (RocksDBStore
 * 4.3.1).
 */
const MAX_STORE_BYTES = 98 * MIB;
/** An allowance for the memory of Java outside of the heap: classes, compiled code, threads and network buffers. */
const JVM_OVERHEAD_BYTES = 192 * MIB;
/** A producer alone may buffer 32 MiB, and a fetch may return 50 MiB. */
const MIN_HEAP_BYTES = 128 * MIB;

/** Returns memory, heap and CPU of a pod. */
export function resolveStreamsResources(
  path: string,
  options: KafkaStreamsOptions,
  { storeCount, threadsPerPod }: WorkDistribution,
): ResourcePlan {
  const declared = resolveResources(path, options.resources, 'resources', 'write the size in volume');
  const { memoryBytes = storeCount > 0 ? 4 * GIB : GIB, cpuLimitMillis } = declared;
  const heap = options.heap === undefined ? memoryBytes / 2 : options.heap.toKibibytes() * 1024;
  const heapBytes = Math.floor(heap / MIB) * MIB;
  if (heapBytes < MIN_HEAP_BYTES) {
    refuse({
      path,
      what: options.heap === undefined ? 'resources.memory' : 'heap',
      got: `a heap of ${heapBytes / MIB} MiB`,
      expected: `at least ${MIN_HEAP_BYTES / MIB} MiB for the buffers of the Kafka clients`,
      change:
        options.heap === undefined
          ? 'write resources: { memory: { limit: Size.gibibytes(1) } }'
          : 'write heap: Size.mebibytes(512)',
    });
  }
  const cpuMillis = requestedCpuMillis(declared, 1000 * threadsPerPod);
  return {
    cpuMillis,
    cpuLimitMillis,
    memoryBytes,
    ...resolveMemoryRequest(path, declared, { name: 'the heap', bytes: heapBytes }),
    heapBytes,
  };
}

/**
 * Returns the value of JAVA_TOOL_OPTIONS, which each Java process reads. A process that runs out of memory exits, so
 * that it is restarted.
 */
export function javaToolOptions(path: string, options: KafkaStreamsOptions, { heapBytes = 0 }: ResourcePlan): string {
  const userOptions = options.jvmOptions ?? [];
  if (userOptions.some((option) => !/^-\S+$/.test(option))) {
    refuse({
      path,
      what: 'jvmOptions',
      got: formatValue(userOptions),
      expected: 'a list of options without spaces',
      change: `write jvmOptions: ${stringListCode(userOptions, "['-Dlog4j2.level=warn']", /\s+/)}`,
    });
  }
  const heapOption = userOptions.find((option) => /^-(Xmx|XX:Max(HeapSize|RAM))/.test(option));
  if (heapOption) {
    refuse({
      path,
      what: 'jvmOptions',
      problem: `${heapOption} changes the heap, which the rules must check`,
      change: 'remove it, and write the size in heap',
    });
  }
  return [`-Xmx${heapBytes / MIB}m`, '-XX:+ExitOnOutOfMemoryError', ...userOptions].join(' ');
}

/**
 * Warns if RocksDB can exceed the memory limit, in a pod that took over the tasks of lost pods. A program with a config
 * setter has its own limits.
 */
export function warnOfRocksDbMemory(
  request: StreamRequest,
  options: KafkaStreamsOptions,
  work: WorkDistribution,
  resources: ResourcePlan,
  server?: FlowServer,
): void {
  if (!server || options.config?.['rocksdb.config.setter'] !== undefined) return;
  const tasks = Math.max(...Object.values(server.partitions));
  const storesPerPod =
    work.storeCount * Math.min(tasks, Math.ceil((tasks * (1 + work.standbys)) / remainingPods(request, work)));
  const { memoryBytes, heapBytes = 0 } = resources;
  const offHeapBytes = JVM_OVERHEAD_BYTES + storesPerPod * MAX_STORE_BYTES;
  // the rule memory/heap already reports a heap that leaves no other memory
  if (storesPerPod === 0 || heapBytes + offHeapBytes <= memoryBytes || heapBytes + JVM_OVERHEAD_BYTES > memoryBytes) {
    return;
  }
  warn('kafka-streams/rocksdb-memory', {
    path: request.path,
    what: 'resources.memory',
    problem:
      `after a failure a pod may hold ${storesPerPod} instances of RocksDB with up to ${MAX_STORE_BYTES / MIB} MiB each, ` +
      `but only ${(memoryBytes - heapBytes - JVM_OVERHEAD_BYTES) / MIB} MiB are left beside Java`,
    change:
      `write heap: Size.mebibytes(${heapBytes / MIB}) and resources: { memory: { limit: Size.mebibytes(${(heapBytes + offHeapBytes) / MIB}) } }, ` +
      "or limit RocksDB with config: { 'rocksdb.config.setter': '...' }",
  });
}
