// Checks the output of the counting job: each number must be counted exactly once.

export interface Counted {
  /** The number of lines in committed files. */
  readonly records: number;
  /** The number of repeated numbers. */
  readonly twice: number;
  /** The number of missing numbers between others. */
  readonly missing: number;
  /**
   * The number of missing or repeated counts of a key. They mean that state was lost, or that a number changed it
   * twice.
   */
  readonly miscounted: number;
  /** The number of lines by the argument `--graph` of main(). */
  readonly graphs: Readonly<Record<string, number>>;
  /** The number of lines by the version of the jar. */
  readonly codes: Readonly<Record<string, number>>;
}

/**
 * @param lines the output of the job: `number key count graph code`
 * @param splits the number of ranges into which the source split the numbers. This is its parallelism when the job
 * started without state.
 */
export function counted(lines: readonly string[], splits: number): Counted {
  const numbers: bigint[] = [],
    byKey = new Map<string, number[]>();
  const graphs: Record<string, number> = {},
    codes: Record<string, number> = {};
  for (const line of lines) {
    const [number, key, count, graph, code, ...more] = line.split(' ');
    if (code === undefined || more.length > 0) {
      throw new Error(`got the line '${line}', expected number key count graph code`);
    }
    numbers.push(BigInt(number));
    const counts = byKey.get(key);
    if (counts) {
      counts.push(Number(count));
    } else {
      byKey.set(key, [Number(count)]);
    }
    graphs[graph] = (graphs[graph] ?? 0) + 1;
    codes[code] = (codes[code] ?? 0) + 1;
  }
  return { records: numbers.length, ...judged(numbers, splits), miscounted: miscounted(byKey), graphs, codes };
}

function judged(numbers: bigint[], splits: number): Pick<Counted, 'twice' | 'missing'> {
  const sorted = [...numbers].sort((a, b) => Number(a - b));
  let twice = 0;
  const gaps: bigint[] = [];
  for (let i = 1; i < sorted.length; i++) {
    const step = sorted[i] - sorted[i - 1];
    if (step === 0n) {
      twice++;
    } else if (step > 1n) {
      gaps.push(step - 1n);
    }
  }
  // The gaps between the ranges of the source are not missing numbers. They are the widest gaps.
  const within = gaps.sort((a, b) => (a < b ? 1 : -1)).slice(splits - 1);
  return { twice, missing: Number(within.reduce((sum, gap) => sum + gap, 0n)) };
}

/** Returns the number of missing or repeated counts. The map contains the counts of each key. */
export function miscounted(byKey: ReadonlyMap<string, readonly number[]>): number {
  return [...byKey.values()].reduce((sum, counts) => sum + wrong(counts), 0);
}

/** Returns how many of the counts 1, 2, 3 ... are missing or repeated. */
function wrong(counts: readonly number[]): number {
  const seen = new Set(counts),
    highest = counts.reduce((most, count) => Math.max(most, count), 0);
  return counts.length - seen.size + highest - seen.size;
}
