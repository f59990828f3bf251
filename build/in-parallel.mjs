// Runs scripts of package.json at the same time: `node build/in-parallel.mjs compile typecheck`. Prints the result and
// the output of each script when it ends, and fails if any of them fails.
import { exec } from 'node:child_process';

/** projen announces each command of a task with such a line. */
const COMMAND_LINES = /^👾.*\n/gm;

for (const script of process.argv.slice(2)) {
  const start = Date.now();
  exec(`npm run --silent ${script} 2>&1`, { maxBuffer: Infinity }, (error, output) => {
    const seconds = Math.round((Date.now() - start) / 1000);
    console.log(`${error ? 'FAIL' : 'PASS'} npm run ${script} (${seconds} s)`);
    process.stdout.write(error ? output : output.replace(COMMAND_LINES, '').trimStart());
    if (error) process.exitCode = 1;
  });
}
