import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const COUNTS = `import { next } from './counter'; test('counts', () => expect([next(), next()]).toEqual([1, 2]));`;
const FILES = {
  'passes.test.ts': `
    import { execFileSync } from 'node:child_process';
    process.stderr.write('unwanted, while loading');
    test('passes', () => {
      process.stderr.write('unwanted, in a test');
      execFileSync(process.execPath, ['-e', 'console.error("unwanted, of a child")']);
    });`,
  // Jest quotes the source of a failure, so the output differs from it in case.
  'fails.test.ts': `
    interface RemovedByTheCompiler {
      readonly name: string;
    }
    beforeAll(() => { process.stderr.write('IN THE SETUP'.toLowerCase()); });
    test('passes', () => { process.stderr.write('UNWANTED'.toLowerCase()); });
    test('fails', () => {
      process.stderr.write('BEFORE THE FAILURE'.toLowerCase());
      throw new Error();
    });`,
  'does-not-load.test.ts': `process.stderr.write('WHILE FAILING TO LOAD'.toLowerCase()); throw new Error();`,
  'does-not-parse.test.ts': `test('is incomplete', () => {`,
  'counter.ts': 'let count = 0; export const next = () => ++count;',
  'counts.test.ts': COUNTS,
  'counts-again.test.ts': COUNTS,
};

let output: string;

beforeAll(() => {
  const root = join(__dirname, '../..');
  const { testEnvironment, transform } = jest.requireActual('./common.config.cjs');
  const rootDir = mkdtempSync(join(tmpdir(), 'cdk8s-data-'));
  try {
    for (const [name, text] of Object.entries(FILES)) writeFileSync(join(rootDir, name), text);
    const config = { rootDir, cacheDirectory: join(rootDir, 'cache'), testEnvironment, transform };
    const args = [
      '--runInBand',
      '--reporters=default',
      '--config',
      JSON.stringify(config).replaceAll('<rootDir>', root),
    ];
    const { stdout, stderr } = spawnSync(process.execPath, [require.resolve('jest/bin/jest'), ...args], {
      cwd: rootDir,
      env: { ...process.env, FORCE_COLOR: '0' },
      encoding: 'utf8',
    });
    output = stdout + stderr;
  } finally {
    rmSync(rootDir, { recursive: true });
  }
});

test('a test that passes shows neither its stderr nor that of its child processes', () => {
  expect(output).toContain('PASS ./passes.test.ts');
  expect(output).not.toContain('unwanted');
});

test('a test that fails shows its stderr and that of its setup', () => {
  expect(output).toMatch(/stderr outside the tests:\s+in the setup/);
  expect(output).toMatch(/stderr of "fails":\s+before the failure/);
});

test('a file that fails to load shows its stderr', () => {
  expect(output).toContain('while failing to load');
});

test('a failure names its line and column in the TypeScript source', () => {
  expect(output).toContain('fails.test.ts:9:13');
});

test('a syntax error fails its file', () => {
  expect(output).toContain('FAIL ./does-not-parse.test.ts');
});

test('two test files do not share the state of a module', () => {
  expect(output).toContain('PASS ./counts.test.ts');
  expect(output).toContain('PASS ./counts-again.test.ts');
});
