import { FlinkOptions } from './flink-options';
import { refuse } from '../../core/guarantees/message';
import { shown, wholeNumber } from '../../core/props/values';

/** KeyGroupRangeAssignment.UPPER_BOUND_MAX_PARALLELISM. */
const MOST_KEY_GROUPS = 2 ** 15;
/** A number with 30 divisors. It does not depend on the parallelism, because Flink can't read state that was written with a different number. */
const KEY_GROUPS = 720;
const MOST_SLOTS = 128;

/** How the work is distributed. */
export interface Work {
  readonly parallelism: number;
  readonly maxParallelism: number;
  readonly slots: number;
  readonly workers: number;
}

/** Checks parallelism, key groups, slots and workers, also against each other. */
export function workOf(path: string, parallelism: number, options: FlinkOptions): Work {
  const maxParallelism = between(path, 'maxParallelism', options.maxParallelism ?? KEY_GROUPS, MOST_KEY_GROUPS);
  if (parallelism > maxParallelism) {
    const groups = KEY_GROUPS * Math.ceil(parallelism / KEY_GROUPS);
    refuse({
      path,
      what: 'parallelism',
      problem: `${parallelism} exceeds maxParallelism, which is ${maxParallelism}`,
      change: `write parallelism: ${maxParallelism}${parallelism > MOST_KEY_GROUPS ? '' : `, or, if there is no state yet, maxParallelism: ${Math.min(MOST_KEY_GROUPS, groups)}`}`,
    });
  }
  const slots = between(path, 'slotsPerWorker', options.slotsPerWorker ?? 1, MOST_SLOTS);
  const needed = Math.ceil(parallelism / slots);
  const workers = options.workers === undefined ? needed : wholeNumber(path, 'workers', options.workers, 1);
  if (workers < needed) {
    refuse({
      path,
      what: 'workers',
      got: `${workers} with ${slots} ${slots === 1 ? 'slot' : 'slots'} each, ${workers * slots} in total`,
      expected: `${parallelism} slots, because each parallel instance needs one`,
      change: `write workers: ${needed}`,
    });
  }
  return { parallelism, maxParallelism, slots, workers };
}

function between(path: string, what: string, got: number, most: number): number {
  if (Number.isSafeInteger(got) && got >= 1 && got <= most) return got;
  return refuse({
    path,
    what,
    got: shown(got),
    expected: `a whole number from 1 to ${most}`,
    change: `write ${what}: ${got > most ? most : 1}`,
  });
}
