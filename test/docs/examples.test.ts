// The whole programs that the pages copy from examples/.
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { root } from './pages';
import { runProgram } from './run-program';
import { pagesWithExamples, withExamples } from '../../build/examples-md';
import { warningsOf } from '../workloads/training/declare';

const SYSTEM_PAGES = [
  'postgresql/README.md',
  'kafka/README.md',
  'kafka/connect.md',
  'valkey/README.md',
  'cassandra/README.md',
  'flink/README.md',
  'kafka-streams/README.md',
  'spark/README.md',
  'training/README.md',
];

const read = (path: string) => readFileSync(join(root, path), 'utf8');

test.each(Object.entries(pagesWithExamples()))('%s shows the current text of its examples', (path, page) => {
  expect(read(path)).toBe(page);
});

test('an edited copy of an example is replaced', () => {
  const page = withExamples('<!-- example: examples/valkey/main.ts -->\nedited\n<!-- end of example -->');
  expect(page).toContain(read('examples/valkey/main.ts'));
  expect(page).not.toContain('edited');
});

describe('the first code of a system', () => {
  let outdir: string;

  beforeEach(() => {
    outdir = process.env.CDK8S_OUTDIR = mkdtempSync(join(tmpdir(), 'example-'));
  });
  afterEach(() => {
    delete process.env.CDK8S_OUTDIR;
    rmSync(outdir, { recursive: true });
  });

  test.each(SYSTEM_PAGES)('in %s is an example that writes manifests without a warning', (page) => {
    const [before, block] = read(`docs/${page}`).split('```');
    expect(before).toMatch(/<!-- example: examples\/\S+ -->\n\n$/);
    expect(warningsOf(() => runProgram(block.slice(block.indexOf('\n'))))).toBe('');
    const manifests = readdirSync(outdir).map((file) => readFileSync(join(outdir, file), 'utf8'));
    expect(manifests.join('')).toContain('app.kubernetes.io/managed-by');
  });
});
