import { python, report, sessions } from './declare';
import { Delivery, ObjectStore, SharedVolume, Sink, Source, SparkVersion } from '../../../src';
import { warnings } from '../kafka-streams/declare';

const guarantees = { delivery: Delivery.EXACTLY_ONCE };
const lake = ObjectStore.s3({ bucket: 'shop-lake' });
const lakeWithRole = ObjectStore.s3({ bucket: 'shop-lake', roleArn: 'arn:aws:iam::123456789012:role/report' });
const writes = [Sink.idempotent(lake)];
const flows = { reads: [Source.external('web')], writes };
const setting = (key: string) => python({ config: { [key]: 'chosen' } });

test('a job that guarantees its delivery to S3 with the default committer gets a warning', () => {
  expect(warnings(() => report({ writes, guarantees }))).toEqual([
    expect.stringMatching(/default committer renames files.*shop-lake.*fs.s3a.committer.name': 'magic'/),
  ]);
});

test('a stream that guarantees its delivery with the default writer of checkpoints on S3 gets a warning', () => {
  expect(warnings(() => sessions({ ...flows, guarantees }))).toEqual([
    expect.stringMatching(/shop-spark.*checkpointFileManagerClass/),
  ]);
});

test.each<[string, () => unknown]>([
  ['a job without a guarantee', () => report({ writes })],
  [
    'a job that only reads S3',
    () => report({ reads: [lake], writes: [Sink.idempotent(SharedVolume.existing('reports'))], guarantees }),
  ],
  [
    'a job with a committer',
    () => report({ writes, guarantees, application: setting('spark.hadoop.fs.s3a.committer.name') }),
  ],
  ['a stream without a guarantee', () => sessions(flows)],
  [
    'a stream with its state on a volume',
    () => sessions({ ...flows, guarantees, state: SharedVolume.existing('state') }),
  ],
  [
    'a stream with a checkpoint file manager',
    () => sessions({ ...flows, guarantees, application: setting('spark.sql.streaming.checkpointFileManagerClass') }),
  ],
])('%s gets no warning', (_, declare) => {
  expect(warnings(declare)).toEqual([]);
});

describe('the dynamic overwrite mode', () => {
  const NAME = 'spark.hadoop.fs.s3a.committer.name';
  const MAGIC = {
    [NAME]: 'magic',
    'spark.sql.sources.commitProtocolClass': 'org.apache.spark.internal.io.cloud.PathOutputCommitProtocol',
  };
  const dynamic =
    (config: object, sinks = writes, version = SparkVersion.V4_3_0) =>
    () =>
      report({
        writes: sinks,
        application: python({ version, config: { 'spark.sql.sources.partitionOverwriteMode': 'DYNAMIC', ...config } }),
      });

  test('is refused with the magic committer', () => {
    expect(dynamic(MAGIC)).toThrow(/the magic committer fails.*overwrite only the folder of the partition/);
  });

  test('gets a warning if Spark may choose the magic committer itself', () => {
    expect(warnings(dynamic({}))).toEqual([expect.stringContaining('if the image has spark-hadoop-cloud')]);
  });

  test('gets a warning with the magic committer if the program may only overwrite tables', () => {
    expect(warnings(dynamic({ ...MAGIC, 'spark.sql.catalog.lake': 'org.apache.iceberg.spark.SparkCatalog' }))).toEqual([
      expect.stringContaining('the magic committer fails'),
    ]);
  });

  test.each([
    ['the file committer', dynamic({ ...MAGIC, [NAME]: 'file' })],
    ['a volume', dynamic(MAGIC, [Sink.idempotent(SharedVolume.existing('reports'))])],
    [
      'a Spark that does not choose a committer',
      dynamic({}, [Sink.idempotent(lakeWithRole)], SparkVersion.of('3.5.6')),
    ],
  ])('is accepted with %s', (_, declare) => expect(warnings(declare)).toEqual([]));
});
