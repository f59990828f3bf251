// Tests the compiled package, which programs load. Run `npm run compile` first.
import { execFileSync } from 'child_process';
import { join } from 'path';

const ROOT = join(__dirname, '..', '..');

function run(script: string): unknown {
  return JSON.parse(
    execFileSync(process.execPath, ['-p', `JSON.stringify((() => { ${script} })())`], { cwd: ROOT, encoding: 'utf8' }),
  );
}

/** Returns the files of the package that a program loads, and those of its bundled dependencies. */
function filesOf(program: string): string[] {
  return run(`
    require('cdk8s-plus-27');
    const before = new Set(Object.keys(require.cache));
    const library = require('./lib');
    ${program};
    return Object.keys(require.cache).filter((file) => !before.has(file)).map((file) => require('path').relative('lib', file));`) as string[];
}

const KAFKA = `
  const { App, Chart, Size } = require('cdk8s');
  const { DataStorage, KafkaCluster, KafkaVersion } = library;
  const chart = new Chart(new App(), 'orders', { namespace: 'orders' });
  new KafkaCluster(chart, 'events', { replicas: 3, storage: DataStorage.persistent(Size.gibibytes(100)), version: KafkaVersion.V4_3_1 });
  chart.toJson()`;

test('a Kafka program loads no other system, operator or package', () => {
  const files = filesOf(KAFKA);
  expect(files).toContain('systems/kafka/kafka-cluster.js');
  expect(
    files.filter(
      (file) =>
        !/^(index\.js|core\/|render\/|workloads\/(cluster|grantees)\/|systems\/kafka\/(?!strimzi|confluent))/.test(
          file,
        ),
    ),
  ).toEqual([]);
});

test('a file that is imported by its path has the same exports as the package', () => {
  expect(run("return require('./lib/core/plan/failure').Failure === require('./lib').Failure")).toBe(true);
});

test('a stack trace names the compiled file', () => {
  expect(run("try { require('./lib').KafkaVersion.of('four'); } catch (error) { return error.stack; }")).toContain(
    'lib/systems/kafka/kafka-version.js',
  );
});
