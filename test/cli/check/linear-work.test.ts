// Runs the compiled command. Run `npm run compile` first.
import { spawnSync } from 'child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'fs';
import { Profiler } from 'inspector';
import { tmpdir } from 'os';
import { join, relative } from 'path';
import { fileURLToPath } from 'url';
import { GROWING_INPUTS, GrowingInput, writeGrowingInput } from './growing-inputs';

const ROOT = join(__dirname, '../../..');
const SIZE = 16;

const folder = mkdtempSync(join(tmpdir(), 'cdk8s-data-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Returns how often `check` runs each function and each block of the package. V8 counts them, unlike time exactly. */
function countWork(input: GrowingInput, size: number): Map<string, number> {
  const counts = mkdtempSync(join(folder, 'counts-'));
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [join(ROOT, 'bin/cdk8s-data'), ...writeGrowingInput(input, size, folder)],
    { encoding: 'utf8', env: { ...process.env, NODE_V8_COVERAGE: counts } },
  );
  expect({ stdout, stderr, isJudged: status === 0 || status === 1 }).toMatchObject({
    stdout: expect.stringMatching(/\n./),
    isJudged: true,
  });
  const { result } = JSON.parse(readFileSync(join(counts, readdirSync(counts)[0]), 'utf8'));
  return new Map(
    (result as Profiler.ScriptCoverage[])
      .filter(({ url }) => url.includes('/lib/cli/'))
      .flatMap(({ url, functions }) =>
        functions.flatMap(({ functionName, ranges }) =>
          ranges.map(({ startOffset, count }): [string, number] => [
            `${functionName} at character ${startOffset} of ${relative(ROOT, fileURLToPath(url))}`,
            count,
          ]),
        ),
      ),
  );
}

test.each(Object.keys(GROWING_INPUTS) as GrowingInput[])('no code runs for each pair of %s', (input) => {
  const [small, large] = [SIZE, 4 * SIZE].map((size) => countWork(input, size));
  // Four times the input is 16 times the pairs. Sorting needs up to 7 times the comparisons.
  const quadratic = [...large].filter(([code, count]) => count > 8 * Math.max(small.get(code) ?? Infinity, 2 * SIZE));
  expect(large.size).toBeGreaterThan(1000);
  expect(quadratic).toEqual([]);
});
