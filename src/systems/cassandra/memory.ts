import { Size, SizeRoundingBehavior } from 'cdk8s';
import { refuse } from '../../core/guarantees/message';
import { bytes } from '../../core/guarantees/words';
import { ResourcePlan } from '../../core/plan';
import { GIB, MIB } from '../../core/props/bytes';
import { requestedCpuMillis } from '../../core/props/resources';
import { required } from '../../core/props/values';
import { PlanRequest } from '../../workloads/cluster/engine';
import { halfOf } from '../../workloads/cluster/members/java-heap';

/** The smallest production server of https://cassandra.apache.org/doc/5.0/cassandra/managing/operating/hardware.html */
const DEFAULT = { cpuMillis: 2000, memoryBytes: 8 * GIB };
/** Above this size, Java's pointers are twice as long. cassandra-env.sh has the same limit. */
const MOST_HEAP = 31 * GIB;
/** The server's threads and classes and a run of nodetool need about this much beside the heap. */
const BESIDE_HEAP = 768 * MIB;
const LEAST_HEAP = 256 * MIB;

/** The resources of a member. Cassandra's own scripts would derive the heap from the memory of the node. */
export function memberResources({ path, resources }: PlanRequest, heap?: Size): ResourcePlan {
  const { memoryBytes = DEFAULT.memoryBytes, cpuLimitMillis } = resources;
  if (memoryBytes < LEAST_HEAP + BESIDE_HEAP) {
    const expected = `at least ${bytes(LEAST_HEAP + BESIDE_HEAP)}, because the server and nodetool are killed with less`;
    refuse({
      path,
      what: 'resources.memory',
      got: bytes(memoryBytes),
      expected,
      change: 'write memory: { limit: Size.gibibytes(2) }',
    });
  }
  const heapBytes =
    heap === undefined
      ? Math.min(halfOf(memoryBytes, MOST_HEAP), memoryBytes - BESIDE_HEAP)
      : required(path, 'heap', heap, 'toMebibytes', 'Size.gibibytes(4)').toMebibytes({
          rounding: SizeRoundingBehavior.FLOOR,
        }) * MIB;
  if (heapBytes < LEAST_HEAP) {
    refuse({
      path,
      what: 'heap',
      got: bytes(heapBytes),
      expected: `at least ${bytes(LEAST_HEAP)}`,
      change: 'remove heap',
    });
  }
  // The rule memory/heap handles smaller excesses, which are a risk that can be accepted.
  if (heapBytes >= memoryBytes) {
    const expected = `less than the memory limit of ${bytes(memoryBytes)}, because the server takes its whole heap at the start and is killed`;
    refuse({
      path,
      what: 'heap',
      got: bytes(heapBytes),
      expected,
      change: `remove heap, or raise resources.memory to ${bytes(2 * heapBytes)}`,
    });
  }
  return {
    cpuMillis: requestedCpuMillis(resources, DEFAULT.cpuMillis),
    cpuLimitMillis,
    memoryBytes,
    heapBytes,
    usesPageCache: true,
  };
}
