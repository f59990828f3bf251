import { FlinkOptions } from './flink-options';
import { refuse } from '../../core/guarantees/message';
import { formatValue, checkWholeNumber } from '../../core/props/values';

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
  const maxParallelism = checkCountUpTo(
    path,
    'maxParallelism',
    options.maxParallelism ?? DEFAULT_KEY_GROUPS,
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
  const slotsPerWorker = checkCountUpTo(path, 'slotsPerWorker', options.slotsPerWorker ?? 1, MAX_SLOTS);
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

function checkCountUpTo(path: string, what: string, value: number, max: number): number {
  if (Number.isSafeInteger(value) && value >= 1 && value <= max) return value;
  return refuse({
    path,
    what,
    got: formatValue(value),
    expected: `a whole number from 1 to ${max}`,
    change: `write ${what}: ${value > max ? max : 1}`,
  });
}
