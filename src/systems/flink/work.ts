import { FlinkOptions } from './flink-options';
import { refuse } from '../../core/guarantees/message';
import { checkInRange, checkWholeNumber } from '../../core/props/values';

/** KeyGroupRangeAssignment.UPPER_BOUND_MAX_PARALLELISM. */
const MAX_KEY_GROUPS = 2 ** 15;
/**
 * A number with 30 divisors. It does not depend on the parallelism, because Flink can't read state that was written
 * with a different number.
 */
const DEFAULT_KEY_GROUPS = 720;
const MAX_SLOTS = 128;

/** The parallelism of a job, and the TaskManagers and slots that provide it. */
export interface WorkDistribution {
  readonly parallelism: number;
  readonly maxParallelism: number;
  readonly slotsPerWorker: number;
  readonly workers: number;
}

/** Checks parallelism, key groups, slots and workers, also against each other. */
export function resolveWorkDistribution(path: string, parallelism: number, options: FlinkOptions): WorkDistribution {
  const maxParallelism = checkInRange(
    path,
    'maxParallelism',
    options.maxParallelism ?? DEFAULT_KEY_GROUPS,
    1,
    MAX_KEY_GROUPS,
  );
  if (parallelism > maxParallelism) {
    const suggestedKeyGroups = DEFAULT_KEY_GROUPS * Math.ceil(parallelism / DEFAULT_KEY_GROUPS);
    refuse({
      path,
      what: 'parallelism',
      problem: `${parallelism} exceeds maxParallelism, which is ${maxParallelism}`,
      change: `write parallelism: ${maxParallelism}${parallelism > MAX_KEY_GROUPS ? '' : `, or write maxParallelism: ${Math.min(MAX_KEY_GROUPS, suggestedKeyGroups)} if there is no state yet`}`,
    });
  }
  const slotsPerWorker = checkInRange(path, 'slotsPerWorker', options.slotsPerWorker ?? 1, 1, MAX_SLOTS);
  const neededWorkers = Math.ceil(parallelism / slotsPerWorker);
  const workers = options.workers === undefined ? neededWorkers : checkWholeNumber(path, 'workers', options.workers, 1);
  if (workers < neededWorkers) {
    refuse({
      path,
      what: 'workers',
      got: `${workers} with ${slotsPerWorker} ${slotsPerWorker === 1 ? 'slot' : 'slots'} each, ${workers * slotsPerWorker} in total`,
      expected: `${parallelism} slots, because each parallel instance needs one`,
      change: `write workers: ${neededWorkers}`,
    });
  }
  return { parallelism, maxParallelism, slotsPerWorker, workers };
}
