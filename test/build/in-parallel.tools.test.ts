import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

function run(scripts: Record<string, string>) {
  const cwd = mkdtempSync(join(tmpdir(), 'cdk8s-data-'));
  try {
    writeFileSync(join(cwd, 'package.json'), JSON.stringify({ scripts }));
    const program = join(__dirname, '../../build/in-parallel.mjs');
    return spawnSync(process.execPath, [program, ...Object.keys(scripts)], { cwd, encoding: 'utf8' });
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

test('a script that passes shows its warnings, but not the commands of projen', () => {
  expect(run({ lint: 'echo "👾 lint | eslint" >&2; echo "a warning" >&2' })).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/^PASS npm run lint \(\d+ s\)\na warning\n$/),
  });
});

test('a script that fails shows its output and fails the run, while the other one finishes', () => {
  const { status, stdout } = run({
    waits: 'timeout 100 sh -c "until [ -e started ]; do sleep 0.05; done"',
    breaks: 'touch started; echo "an error"; exit 3',
  });
  expect(status).toBe(1);
  expect(stdout).toMatch(/FAIL npm run breaks .*\nan error\n/);
  expect(stdout).toContain('PASS npm run waits');
});
