import { KafkaStreamsOptions } from './kafka-streams-options';
import { remainingPods, Work } from './work';
import { FlowServer } from '../../core/flow';
import { refuse, warn } from '../../core/guarantees/message';
import { ResourcePlan } from '../../core/plan';
import { GIB, MIB } from '../../core/props/bytes';
import { requestedCpuMillis, resourcesOf } from '../../core/props/resources';
import { textsCode } from '../../core/props/typed-values';
import { renamed, required, shown } from '../../core/props/values';
import { StreamRequest } from '../../workloads/stream/stream-application';

/** The most memory of a store in one task: a block cache of 50 MiB and three write buffers of 16 MiB (RocksDBStore 4.3.1). */
const STORE_BYTES = 98 * MIB;
/** An allowance for the memory of Java outside of the heap: classes, compiled code, threads and network buffers. */
const JAVA_BYTES = 192 * MIB;
/** A producer alone may buffer 32 MiB, and a fetch may return 50 MiB. */
const LEAST_HEAP = 128 * MIB;

/** Returns memory, heap and CPU of a pod. */
export function podResources(path: string, options: KafkaStreamsOptions, { stores, threads }: Work): ResourcePlan {
  const declared = resourcesOf(path, options.resources, 'resources', 'write the size in volume');
  const { memoryBytes = stores > 0 ? 4 * GIB : GIB, cpuLimitMillis } = declared;
  const heap =
    options.heap === undefined
      ? memoryBytes / 2
      : required(path, 'heap', options.heap, 'toKibibytes', 'Size.gibibytes(1)').toKibibytes() * 1024;
  const heapBytes = Math.floor(heap / MIB) * MIB;
  if (heapBytes < LEAST_HEAP) {
    refuse({
      path,
      what: options.heap === undefined ? 'resources.memory' : 'heap',
      got: `a heap of ${heapBytes / MIB} MiB`,
      expected: `at least ${LEAST_HEAP / MIB} MiB for the buffers of the Kafka clients`,
      change:
        options.heap === undefined
          ? 'write resources: { memory: { limit: Size.gibibytes(1) } }'
          : 'write heap: Size.mebibytes(512)',
    });
  }
  const cpuMillis = requestedCpuMillis(declared, 1000 * threads);
  return { cpuMillis, cpuLimitMillis, memoryBytes, heapBytes };
}

/** Returns the value of JAVA_TOOL_OPTIONS, which each Java process reads. A process that runs out of memory exits, so that it is restarted. */
export function javaOptions(path: string, options: KafkaStreamsOptions, { heapBytes = 0 }: ResourcePlan): string {
  const given = renamed(path, options, 'jvmOptions', 'javaOptions') ?? [];
  const what = options.javaOptions === undefined ? 'jvmOptions' : 'javaOptions';
  if (!Array.isArray(given) || given.some((option) => typeof option !== 'string' || !/^-\S+$/.test(option))) {
    refuse({
      path,
      what,
      got: shown(given),
      expected: 'a list of options without spaces',
      change: `write jvmOptions: ${textsCode(given, "['-Dlog4j2.level=warn']", /\s+/)}`,
    });
  }
  const ofHeap = given.find((option) => /^-(Xmx|XX:Max(HeapSize|RAM))/.test(option));
  if (ofHeap) {
    refuse({
      path,
      what,
      problem: `${ofHeap} changes the heap, which the rules must check`,
      change: 'remove it, and write the size in heap',
    });
  }
  return [`-Xmx${heapBytes / MIB}m`, '-XX:+ExitOnOutOfMemoryError', ...given].join(' ');
}

/** Warns if RocksDB can exceed the memory limit, in a pod that took over the tasks of lost pods. A program with a config setter has its own limits. */
export function warnOfRocksDb(
  request: StreamRequest,
  options: KafkaStreamsOptions,
  work: Work,
  resources: ResourcePlan,
  server?: FlowServer,
): void {
  if (!server || options.config?.['rocksdb.config.setter'] !== undefined) return;
  const tasks = Math.max(...Object.values(server.partitions));
  const stores = work.stores * Math.min(tasks, Math.ceil((tasks * (1 + work.standbys)) / remainingPods(request, work)));
  const { memoryBytes, heapBytes = 0 } = resources;
  const outside = JAVA_BYTES + stores * STORE_BYTES;
  // the rule memory/heap reports a heap that leaves nothing
  if (stores === 0 || heapBytes + outside <= memoryBytes || heapBytes + JAVA_BYTES > memoryBytes) return;
  warn({
    path: request.path,
    what: 'resources.memory',
    problem:
      `after a failure a pod may hold ${stores} instances of RocksDB with up to ${STORE_BYTES / MIB} MiB each, ` +
      `but only ${(memoryBytes - heapBytes - JAVA_BYTES) / MIB} MiB are left beside Java`,
    change:
      `write heap: Size.mebibytes(${heapBytes / MIB}) and resources: { memory: { limit: Size.mebibytes(${(heapBytes + outside) / MIB}) } }, ` +
      "or limit RocksDB with config: { 'rocksdb.config.setter': '...' }",
  });
}
