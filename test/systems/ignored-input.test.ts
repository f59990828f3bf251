import { Chart, Size, Testing } from 'cdk8s';
import * as d from '../../src';
import { warningsOf } from '../warnings';

const chart = () => new Chart(Testing.app(), 'shop', { namespace: 'shop' });
const storage = d.DataStorage.persistent(Size.gibibytes(50));
const single = { replicas: 1, storage, guarantees: { survives: d.Failure.NONE, servesDuringMaintenance: false } };
const operated = {
  operator: d.CloudNativePg.existing({ version: '1.30.2' }),
  platform: d.Platform.onPrem({ kubernetesVersion: '1.34' }),
};

const postgres = (props: Partial<d.PostgresClusterProps>, extensions: string[] = []) =>
  new d.PostgresCluster(chart(), 'db', { version: d.PostgresVersion.V17, ...single, ...props }).addDatabase('maps', {
    extensions,
  });
const flink = (options: Partial<d.FlinkJarOptions>) =>
  new d.StreamProcessor(chart(), 'count', {
    application: d.FlinkApplication.jar({
      version: d.FlinkVersion.V2_3_0,
      image: 'a.io/count:1',
      jar: 'local:///count.jar',
      ...options,
    }),
    release: '1',
    parallelism: 2,
    state: d.ObjectStore.s3({ bucket: 'state' }),
  });
const spark = (options: Partial<d.SparkPythonOptions>) =>
  new d.BatchJob(chart(), 'report', {
    run: 'r1',
    executors: 1,
    application: d.SparkApplication.python({
      version: d.SparkVersion.V4_3_0,
      image: 'a.io/report:1',
      file: 'local:///report.py',
      ...options,
    }),
  });
const valkey = (image: string) =>
  new d.ValkeyCluster(chart(), 'cache', { version: d.ValkeyVersion.V8, ...single, maxConnections: 1000, image });
const jaas = (password: string) =>
  `org.apache.kafka.common.security.plain.PlainLoginModule required username="a" password=${password};`;
const V16 = d.PostgresVersion.of('16.4');

test.each<[string, () => unknown, RegExp]>([
  [
    'the autoscaler without an operator',
    () => flink({ config: { 'job.autoscaler.enabled': 'true' } }),
    /only the Flink operator/,
  ],
  ["Flink's log level", () => flink({ config: { 'env.log.level': 'DEBUG' } }), /env\.log\.level.*no effect/],
  ['a setting of Spark on YARN', () => spark({ config: { 'spark.yarn.queue': 'etl' } }), /no effect/],
  ['the image of another Flink', () => flink({ image: 'flink:1.20.1' }), /contains version 1\.20\.1/],
  [
    'a tag of Flink that moves',
    () => flink({ image: 'apache/flink:2.3-java21' }),
    /fix: image: 'apache\/flink:2.3.0-java21'/,
  ],
  [
    'the mirrored image of another Spark',
    () => spark({ image: 'a.io/hub/apache/spark:3.5.6' }),
    /contains version 3\.5\.6/,
  ],
  ['the image of another Valkey', () => valkey('valkey/valkey:9.0.1'), /contains version 9\.0\.1/],
  [
    'the image of another Cassandra',
    () =>
      new d.CassandraCluster(chart(), 'ring', {
        version: d.CassandraVersion.V5_0_9,
        replicas: 3,
        storage,
        image: 'cassandra:4',
      }),
    /contains version 4/,
  ],
  [
    "a password in Flink's settings",
    () => flink({ config: { 'shop.url': 'redis://a:hunter2@cache' } }),
    /contains a password/,
  ],
  [
    "a password in Spark's settings",
    () => spark({ config: { 'spark.kafka.sasl.jaas.config': jaas('"hunter2"') } }),
    /contains a password/,
  ],
])('%s is refused', (_, declare, error) => {
  expect(declare).toThrow(error);
  expect(declare).not.toThrow('hunter2');
});

test.each<[string, () => unknown, RegExp]>([
  [
    'a setting of a library that is not loaded',
    () => postgres({ config: { 'auto_explain.log_min_duration': '1s' } }),
    /does not load auto_explain\n {2}fix: add shared_preload_libraries: 'pg_stat_statements,auto_explain'/,
  ],
  [
    'PostGIS on CloudNativePG',
    () => postgres(operated, ['postgis']),
    /'postgis'\n {2}fix: build an image FROM ghcr.io\/cloudnative-pg/,
  ],
  ['PostGIS on another major version', () => postgres({ version: V16 }, ['postgis']), /postgresql-16-postgis/],
  [
    'pgvector on a pinned official image',
    () => postgres({ image: 'postgres:17.4' }, ['vector']),
    /does not contain 'vector'/,
  ],
  [
    'a library that the image lacks',
    () => postgres({ ...operated, config: { shared_preload_libraries: 'timescaledb' } }),
    /does not contain 'timescaledb'/,
  ],
])('%s causes a warning', (_, declare, warning) => {
  const warnings = warningsOf(declare);
  expect(warnings).toEqual([expect.stringMatching(warning)]);
});

test.each<[string, () => unknown]>([
  [
    'a loaded library',
    () => postgres({ config: { 'auto_explain.log_analyze': 'on', 'session_preload_libraries': 'auto_explain' } }),
  ],
  ['a library that the start script loads', () => postgres({ config: { 'pg_stat_statements.track': 'all' } })],
  ['a library that CloudNativePG loads', () => postgres({ ...operated, config: { 'auto_explain.log_analyze': 'on' } })],
  ["the extensions of CloudNativePG's image", () => postgres(operated, ['vector', 'pgaudit', 'pg_trgm'])],
  ['an extension of an older version', () => postgres({ version: V16 }, ['adminpack'])],
  ['an extension in a custom image', () => postgres({ image: 'a.io/maps:17.4' }, ['postgis'])],
  ['the image of the declared Flink', () => flink({ image: 'flink:2.3.0-java21' })],
  ["a program's own version in its tag", () => flink({ image: 'a.io/shop/flink:1.4' })],
  ['another patch of Valkey', () => valkey('valkey/valkey:8.1.3')],
])('%s causes none', (_, declare) => {
  expect(warningsOf(declare)).toEqual([]);
});
