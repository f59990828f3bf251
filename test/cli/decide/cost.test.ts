import { readFileSync } from 'fs';
import { App, Chart, Size } from 'cdk8s';
import { Cpu } from 'cdk8s-plus-27';
import { decide, decisions, inEmptyFolder } from './command';
import { DataStorage, KafkaCluster, KafkaVersion, Platform } from '../../../src';
import { report } from '../../systems/spark/declare';
import { cost } from '../cost/command';

inEmptyFolder();

const costOf = (...words: string[]) => (decisions(...words)[0] as any).cost;

function synth(declare: (chart: Chart) => unknown): void {
  const app = new App({ outdir: 'dist' });
  Platform.eks({
    region: 'eu-west-1',
    zones: ['eu-west-1a', 'eu-west-1b', 'eu-west-1c'],
    storageClass: 'gp3',
    kubernetesVersion: '1.34',
  }).applyTo(app);
  declare(new Chart(app, 'shop', { namespace: 'shop' }));
  app.synth();
}

test('a system without manifests is compared in the size of an example', () => {
  const { out } = decide('postgresql');
  expect(out).toContain(
    'Cost in USD for a month, as an example: 3 instances with 2 cores, 8 GiB of memory and a disk of 100 GiB each',
  );
  expect(out).toContain('on aws: 245 on Kubernetes, 273 with Amazon RDS. Running it yourself saves little');
  expect(out).toContain('not counted: traffic between zones and the hours of people');
  expect(out).toContain('older than a year');
});

test('the example follows the answers for replicas and zones', () => {
  const [{ quantities, notCounted }] = costOf(
    'kafka',
    '--set',
    'replicas=6',
    '--set',
    'zones=1',
    '--set',
    'survives=node',
  ).items;
  expect([quantities.cores, quantities.traffic, notCounted]).toEqual([12, 0, []]);
});

test('a job without manifests has no amount', () => {
  expect(costOf('spark')).toBeNull();
  expect(decide('spark').out).toContain('it depends on the size of the program');
});

test('a program has the cost of its own manifests, whatever its record is called', () => {
  const resources = { cpu: { request: Cpu.units(4) }, memory: { limit: Size.gibibytes(16) } };
  synth((chart) =>
    ['events', 'other'].map(
      (id) =>
        new KafkaCluster(chart, id, {
          version: KafkaVersion.V4_3_1,
          replicas: 3,
          storage: DataStorage.persistent(Size.gibibytes(10)),
          ...(id === 'events' && { resources, decision: { name: 'log' } }),
        }),
    ),
  );
  const WRITES = ['--writes', 'events=10MB/s'];
  const { isExample, items } = costOf(...WRITES);
  expect([isExample, items]).toEqual([false, [JSON.parse(cost('--json', ...WRITES).out).items[0]]]);
  expect(items[0].quantities.cores).toBeGreaterThan(12);
});

test('a job of a program is priced for an hour', () => {
  synth((chart) => report({ decision: {} }, chart));
  expect(decide().out).toMatch(/Cost in USD for an hour of running\n {2}- on aws: \d+\.\d\d on Kubernetes\n/);
});

test("the record has the comparison and its options, and other prices don't reopen it", () => {
  decide('kafka', '--write', '--on', 'aws', '--writes', 'kafka=10MB/s');
  const record = readFileSync('decisions/kafka.md', 'utf8');
  expect(record).toContain('- On aws: 1,997 on Kubernetes, 1,191 with Amazon MSK. Running it yourself saves nothing');
  expect(record).toContain('with --on aws --writes kafka=10MB/s');
  expect(decide('kafka', '--check', '--on', 'azure').exitCode).toBe(0);
});
