import { Testing } from 'cdk8s';
import { readObjectsUsage } from '../../../../src/cli/cost/read/usage';
import { sum } from '../../../../src/support/cost/model';
import { appsOf } from '../../../examples/programs';

function sizesOf(example: string, name: string): number[] {
  const { items, uncounted } = readObjectsUsage(
    appsOf(example)
      .flatMap((app) => app.charts)
      .flatMap((chart) => Testing.synth(chart)),
  );
  expect(uncounted).toEqual([]);
  const { pods } = items.find((item) => item.name === name && item.period === 'month')!;
  return [
    sum(pods.map(({ replicas, cores = 0 }) => replicas * cores)),
    sum(pods.map(({ replicas, memory = 0 }) => replicas * memory)),
    sum(pods.flatMap(({ volumes }) => volumes.map(({ sizeGib }) => sizeGib))),
  ];
}

test.each([
  ['flink', 'flink-operator', 'fraud', [7, 16, 0]],
  ['spark', 'spark-operator', 'clicks', [7, 14, 0]],
  ['quickstart', 'kafka-confluent', 'events', [4.5, 18, 330]],
])('the examples %s and %s declare the same sizes with and without an operator', (builtIn, operated, name, sizes) => {
  expect([sizesOf(builtIn, name), sizesOf(operated, name)]).toEqual([sizes, sizes]);
});
