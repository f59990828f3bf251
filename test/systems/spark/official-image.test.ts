import { driverOf, events, python, report, shop } from './declare';
import { ObjectStore, SharedVolume, SparkVersion } from '../../../src';
import { BESIDE_DATA, errorOf, expectAcceptableError } from '../../risks';

const reads = [ObjectStore.s3({ bucket: 'shop-lake', roleArn: 'arn:aws:iam::123456789012:role/report' })];
const application = python({ image: 'apache/spark:4.3.0-python3' });

test('the official image with a bucket is refused, unless the risk is accepted', () => {
  expectAcceptableError(
    (acceptedRisks) => driverOf(report({ application, reads, acceptedRisks })),
    /lacks hadoop-aws(.|\n )*`ADD --chmod=644 https:\/\/repo1.maven.org\/maven2\/org\/apache\/hadoop\/hadoop-aws\/3.5.0\/\S+ .* \/opt\/spark\/jars\/`/,
  );
});

test.each([
  ['4.3.0', 'hadoop-aws-3.5.0 bundle-2.35.4 analyticsaccelerator-s3-1.3.1 spark-hadoop-cloud_2.13-4.3.0'],
  ['3.5.6', 'hadoop-aws-3.3.4 aws-java-sdk-bundle-1.12.262 spark-hadoop-cloud_2.12-3.5.6'],
  ['9.0.0', ''],
])('the error names the jars for Spark %s', (version, jars) => {
  const official = python({ image: `spark:${version}`, version: SparkVersion.of(version) });
  const error = errorOf(() => report({ application: official, reads }));
  expect(error).toContain('lacks hadoop-aws');
  expect([...error.matchAll(/([^/]+)\.jar /g)].map(([, name]) => name).join(' ')).toBe(jars);
});

test('the official image with a topic is refused', () => {
  const chart = shop();
  const orders = events(chart).addTopic('orders', { partitions: 1 });
  expect(() => report({ application, reads: [orders], acceptedRisks: BESIDE_DATA }, chart)).toThrow(
    'lacks spark-sql-kafka',
  );
});

test('the official image works with a volume', () => {
  expect(driverOf(report({ application, writes: [SharedVolume.existing('reports')] })).container.image).toContain(
    'apache',
  );
});
