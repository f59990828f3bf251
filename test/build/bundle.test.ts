// Tests the compiled package, which programs load. Run `npm run compile` first.
import { execFileSync } from 'child_process';
import { readFileSync } from 'fs';
import { join } from 'path';
import { loadedSources } from './loaded-sources';

const ROOT = join(__dirname, '..', '..');

function run(script: string): unknown {
  return JSON.parse(
    execFileSync(process.execPath, ['-p', `JSON.stringify((() => { ${script} })())`], { cwd: ROOT, encoding: 'utf8' }),
  );
}

/** Returns the sources that a program loads, and the files of the bundled dependencies. */
function filesOf(program: string): string[] {
  const files = run(`
    require('cdk8s-plus-27');
    const before = new Set(Object.keys(require.cache));
    const library = require('./lib');
    ${program};
    return Object.keys(require.cache).filter((file) => !before.has(file));`) as string[];
  return loadedSources(files);
}

const KAFKA = `
  const { App, Chart, Size } = require('cdk8s');
  const { DataStorage, KafkaCluster, KafkaVersion } = library;
  const chart = new Chart(new App(), 'orders', { namespace: 'orders' });
  new KafkaCluster(chart, 'events', { replicas: 3, storage: DataStorage.persistent(Size.gibibytes(100)), version: KafkaVersion.V4_3_1 });
  chart.toJson()`;

test('a Kafka program loads no other system, operator or package', () => {
  const files = filesOf(KAFKA);
  expect(files).toContain('systems/kafka/kafka-cluster.ts');
  expect(
    files.filter(
      (file) =>
        !/^(core\/|render\/|workloads\/([\w-]+\.ts|cluster\/|grantees\/|stream\/(consumer-groups|kafka-address))|systems\/kafka\/(?!strimzi|confluent))/.test(
          file,
        ),
    ),
  ).toEqual([]);
});

test('the libraries for patterns are loaded only to copy a folder', () => {
  const librariesOf = (program: string) =>
    filesOf(program).flatMap((file) => /node_modules\/(ignore|picomatch)\/index\.js$/.exec(file)?.[1] ?? []);
  const start = "library.TrainingJob; library.TrainingFiles; require('./lib/cli/check/cli')";
  const copy = `
    const { App, Chart, Size } = require('cdk8s');
    new library.TrainingJob(new Chart(new App(), 'models', { namespace: 'models' }), 'model', {
      run: 'r1',
      image: 'registry.example.com/model:1.0',
      command: ['python3', '/app/main.py'],
      resources: { memory: { limit: Size.gibibytes(8) } },
      files: [library.TrainingFiles.fromDirectory('bin', { exclude: ['*.log'] })],
    })`;
  expect(librariesOf(start)).toEqual([]);
  expect(librariesOf(copy).sort()).toEqual(['ignore', 'picomatch']);
});

test('each class has the name and the type that jsii gives it', () => {
  const { types, version } = JSON.parse(readFileSync(join(ROOT, '.jsii'), 'utf8'));
  const classes = Object.values<any>(types).filter(({ kind }) => kind === 'class');
  const described = run(`
    const classes = Object.values(require('./lib')).filter((one) => typeof one === 'function');
    return classes.map(({ prototype: { constructor } }) => [constructor.name, constructor[Symbol.for('jsii.rtti')]])`);
  expect(Object.fromEntries(described as [])).toEqual(
    Object.fromEntries(classes.map(({ name, fqn }) => [name, { fqn, version }])),
  );
});

test('the stack of a fault names the function, and a line of a bundle that can be read', () => {
  const stack = run(`
    const chart = new (require('cdk8s').Chart)(new (require('cdk8s').App)(), 'orders', { namespace: 'orders' });
    const { KafkaCluster, KafkaVersion } = require('./lib');
    const events = KafkaCluster.development(chart, 'events', { version: KafkaVersion.V4_3_1 });
    Error.stackTraceLimit = Infinity;
    Object.defineProperty(events, 'node', { value: undefined });
    try { events.addTopic('orders', { partitions: 1 }); } catch (error) { return error.stack; }`) as string;
  const [, file, line] = /^TypeError.*\n +at [\w. ]{4,} \((.*lib\/bundles\/.*):(\d+):\d+\)/.exec(stack)!;
  const lines = readFileSync(file, 'utf8').split('\n').slice(0, Number(line));
  expect(lines.at(-1)).toMatch(/^.{0,120}\bnode\b.{0,120}$/);
  expect(lines.filter((one) => one.startsWith('// src/'))).not.toEqual([]);
});
