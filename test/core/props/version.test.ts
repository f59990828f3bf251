import * as d from '../../../src';

test.each([
  [d.CassandraVersion, '5.0.9'],
  [d.FlinkVersion, '2.2.1'],
  [d.KafkaStreamsVersion, '4.1.0'],
  [d.KafkaVersion, '4.3.1'],
  [d.PostgresVersion, '16.4'],
  [d.SparkVersion, '3.5.6'],
  [d.ValkeyVersion, '8.1.3'],
])('%p takes a version with the prefix of a Git tag', (type, version) => {
  expect(type.of(`v${version}`)).toEqual(type.of(version));
});

test("an operator's version may have that prefix", () => {
  expect(d.CloudNativePg.existing({ version: 'v1.30.2' }).version).toBe('1.30.2');
});

test.each([
  ['2.6.0+cu124', '2.6'],
  ['2.8.0a0+5228986', '2.8'],
  ['v2.12.1', '2.12'],
  ['2.13.0.dev20261101+cu130', '2.13'],
])('PyTorch %s counts as %s', (typed, minor) => {
  const framework = (torchVersion: string) => d.PyTorch.distributed({ nodes: 2, torchVersion });
  expect(framework(typed)).toEqual(framework(minor));
});
