/*
 * Measures how the CPU time of `check` grows with ten times the changes:
 *   npm run compile && npx tsx bench/growth.ts [--runs 3] [<another compiled checkout>]
 */

import { join, resolve } from 'path';
import { parseArgs } from 'util';
import { cpuSeconds, mediansByTurns } from './cpu-time';
import { markdownHeader, markdownRow } from '../src/cli/command/table';
import { inTemporaryFolder } from '../src/cli/repository/tools';
import { GrowingInput, writeGrowingInput } from '../test/cli/check/growing-inputs';

const { values: options, positionals: others } = parseArgs({
  allowPositionals: true,
  options: { runs: { type: 'string', default: '3' } },
});
const CHECKOUTS = [join(__dirname, '..'), ...others.map((folder) => resolve(folder))];
const SIZES: [GrowingInput, number][] = [
  ['changed fields of one object', 1000],
  ['renamed topics', 400],
  ['renamed Flink processors', 20],
  ['renamed Kafka Streams processors', 20],
  ['databases, and changes that act on all of them', 50],
];

inTemporaryFolder((home) => {
  const columns = ['this checkout', ...others].flatMap((name) => [`CPU seconds of ${name}`, 'with ten times', 'ratio']);
  console.log(markdownHeader(['change', ...columns], { compact: true }).join('\n'));
  for (const [input, size] of SIZES) {
    const calls = [size, 10 * size].map((count) => writeGrowingInput(input, count, home));
    const times = mediansByTurns(
      Number(options.runs),
      CHECKOUTS.flatMap((root) => calls.map((call) => () => cpuSeconds(home, join(root, 'bin/cdk8s-data'), ...call))),
    );
    const cells = CHECKOUTS.flatMap((_, i) => [times[2 * i], times[2 * i + 1], times[2 * i + 1] / times[2 * i]]);
    console.log(markdownRow([`${size.toLocaleString('en')} ${input}`, ...cells.map((cell) => cell.toFixed(1))]));
  }
});
