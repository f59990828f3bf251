// Runs programs with the compiled library, and reads what they print. Run `npm run compile` first.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { transformSync } from '@swc/core';

const ROOT = join(__dirname, '../../..');
const folder = mkdtempSync(join(tmpdir(), 'user frames ('));
const TSX = [require.resolve('tsx/cli'), 'main.ts'];

beforeAll(() => {
  mkdirSync(join(folder, 'node_modules'));
  symlinkSync(ROOT, join(folder, 'node_modules/cdk8s-data'));
  for (const name of ['cdk8s', 'cdk8s-plus-27']) {
    symlinkSync(join(ROOT, 'node_modules', name), join(folder, 'node_modules', name));
  }
});
afterAll(() => rmSync(folder, { recursive: true }));

/** Runs a program whose given lines begin at line 7, and returns its stderr. Without `args` it is compiled first. */
function stderrOf(lines: string[], args = ['--enable-source-maps', 'main.js']): string {
  const program = [
    "import { App, Chart, Duration, Size, Testing } from 'cdk8s';",
    "import { Deployment } from 'cdk8s-plus-27';",
    "import * as d from 'cdk8s-data';",
    'const app = new App();',
    "const chart = new Chart(app, 'shop', { namespace: 'shop' });",
    'const kafka = { version: d.KafkaVersion.V4_3_1, replicas: 3, storage: d.DataStorage.persistent(Size.gibibytes(9)) };',
    ...lines,
  ].join('\n');
  const options = { filename: 'main.ts', sourceMaps: 'inline', module: { type: 'commonjs' } } as const;
  writeFileSync(join(folder, 'main.ts'), program);
  writeFileSync(join(folder, 'main.js'), transformSync(program, options).code);
  return spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' }).stderr;
}

/** Returns the unindented lines, up to the problem. Expects that all others are fixes or frames of the program. */
function placesIn(stderr: string): string[] {
  const lines = stderr.split('\n').filter((line) => !/^$|^Node\.js v|^ {2}(fix|or): |^ {4}at .*main\.ts:/.test(line));
  return lines.map((line) => line.replace(/\): .*/, ')'));
}

test.each([
  ['tsx', TSX],
  ['compiled JavaScript with source maps', undefined],
])('with %s, one synthesis lists the problems of all constructs, each with its line', (_, args) => {
  const lines = [
    "const events = new d.KafkaCluster(chart, 'events', { ...kafka, replicas: 2 });",
    "const topic = events.addTopic('orders', { partitions: 1 });",
    "const web = new Deployment(chart, 'web', { containers: [{ image: 'web:1' }] });",
    "topic.grantConsume(web, { group: 'web' });",
    "web.addContainer({ name: 'late', image: 'late:1' });",
    "const audit = new d.KafkaCluster(chart, 'audit', kafka);",
    "audit.addTopic('log', { partitions: 1, replicationFactor: 1 });",
    'app.synth();',
  ];
  expect(placesIn(stderrOf(lines, args))).toEqual([
    'Error: shop/events (main.ts:7)',
    'shop/events (main.ts:10)',
    'shop/audit (main.ts:13)',
  ]);
});

test.each([
  ['a constructor', "new d.KafkaCluster(chart, 'events', { ...kafka, replicas: 0 });", 'shop/events'],
  ['a type', "new d.KafkaCluster(chart, 'a', kafka).addTopic('b', { partitions: '1' });", 'shop/a'],
  ['a factory', "d.KafkaVersion.of('latest');", 'KafkaVersion.of'],
  ['an ID', "for (const id of 'aa') new d.KafkaCluster(chart, id, kafka);", 'shop/a'],
  ['a scope', "new d.KafkaCluster(app, 'events', kafka);", 'events'],
  ['a test of a chart', "new d.KafkaCluster(chart, 'a', { ...kafka, replicas: 2 });\nTesting.synth(chart);", 'shop/a'],
])('a mistake in %s shows only the program', (_, line, path) => {
  expect(placesIn(stderrOf([line]))).toEqual([`Error: ${path} (main.ts:7)`]);
});

test('a warning has the line, and the manifests have none', () => {
  const declaration =
    "new d.KafkaCluster(chart, 'a', { ...kafka, acceptedRisks: [d.Risk.accept(d.Rule.MEMORY_HEAP, 'only a test')] });";
  expect(placesIn(stderrOf([declaration, 'app.synth();']))).toEqual(['warning: shop/a (main.ts:7)']);
  expect(readFileSync(join(folder, 'dist/shop.k8s.yaml'), 'utf8')).not.toMatch(/main\.[jt]s/);
});

test('any other error keeps its stack', () => {
  const stderr = stderrOf([
    "new d.DataCluster(chart, 'a', { replicas: 1, storage: kafka.storage, engine: { describe: () => null.x } });",
  ]);
  expect(stderr).toMatch(/TypeError: [^]*\n {4}at .*lib.bundles/);
});
