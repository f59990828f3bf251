import { driverOf, find, OPERATOR, python, report, sessions } from './declare';
import { BatchJob, ObjectStore, SharedVolume, SparkVersion, StreamProcessor } from '../../../src';
import { warnings } from '../kafka-streams/declare';

const NAME = 'spark.hadoop.fs.s3a.committer.name';
const MANAGER = 'spark.sql.streaming.checkpointFileManagerClass';
const CLOUD = 'org.apache.spark.internal.io.cloud';
const MAGIC = {
  [NAME]: 'magic',
  'spark.sql.parquet.output.committer.class': `${CLOUD}.BindingParquetOutputCommitter`,
  'spark.sql.sources.commitProtocolClass': `${CLOUD}.PathOutputCommitProtocol`,
};
const ABORTABLE = { [MANAGER]: `${CLOUD}.AbortableStreamBasedCheckpointFileManager` };

const lake = ObjectStore.s3({ bucket: 'shop-lake', roleArn: 'arn:aws:iam::123456789012:role/report' });
const volume = SharedVolume.existing('reports');
const writes = [lake];
const withConfig = (config: Record<string, string>) => ({ application: python({ config }) });
const ownVolume = { addedVolumes: [{ name: 'a', emptyDir: {} }], addedVolumeMounts: [{ name: 'a', mountPath: '/a' }] };

test.each<[string, () => BatchJob | StreamProcessor, object]>([
  ['a job that writes to S3', () => report({ writes }), MAGIC],
  ['a job on Spark 3.5', () => report({ writes, application: python({ version: SparkVersion.of('3.5.6') }) }), MAGIC],
  ['a job that only reads S3', () => report({ reads: [lake], writes: [volume] }), {}],
  ['a job with only its event logs in S3', () => report({ application: python({ eventLogs: lake }) }), {}],
  [
    'a job with a staging committer',
    () => report({ writes, ...withConfig({ [NAME]: 'directory' }) }),
    { ...MAGIC, [NAME]: 'directory' },
  ],
  ['a job that chooses renames', () => report({ writes, ...withConfig({ [NAME]: 'file' }) }), { [NAME]: 'file' }],
  ['a stream with its state in S3', () => sessions(), ABORTABLE],
  ['a stream that also writes to S3', () => sessions({ state: lake, writes }), { ...MAGIC, ...ABORTABLE }],
  ['a stream with a file sink on a volume', () => sessions({ writes: [volume] }), {}],
  ['a stream with a volume in pods', () => sessions({ pods: ownVolume }), {}],
  ['a stream with its state on a volume', () => sessions({ state: volume, writes }), MAGIC],
  ['a stream with its own manager', () => sessions(withConfig({ [MANAGER]: 'a.B' })), { [MANAGER]: 'a.B' }],
])('the settings for S3 of %s', (_, declare, expected) => {
  const settings = Object.entries(driverOf(declare()).settings).filter(([key]) => key in MAGIC || key === MANAGER);
  expect(Object.fromEntries(settings)).toEqual(expected);
});

test('the operator gets the committer too', () => {
  expect(find(report({ writes, operator: OPERATOR }), 'SparkApplication').spec.sparkConf).toMatchObject(MAGIC);
});

describe('the dynamic overwrite mode', () => {
  const DYNAMIC = { 'spark.sql.sources.partitionOverwriteMode': 'DYNAMIC' };
  const dynamic = (config: object) => () => report({ writes, ...withConfig({ ...DYNAMIC, ...config }) });

  test('is refused with the committers for S3', () => {
    expect(dynamic({})).toThrow(/the magic committer for S3 fails(.|\n )*overwrite only the folder of the partition/);
    expect(dynamic({ [NAME]: 'partitioned' })).toThrow('the partitioned committer');
    expect(() => sessions({ state: lake, writes, ...withConfig(DYNAMIC) })).toThrow('the magic committer');
  });

  test('gets a warning if the program may only overwrite tables', () => {
    expect(warnings(dynamic({ 'spark.sql.catalog.lake': 'org.apache.iceberg.spark.SparkCatalog' }))).toEqual([
      expect.stringContaining('the magic committer for S3 fails'),
    ]);
  });

  test.each([
    ['the file committer', dynamic({ [NAME]: 'file' })],
    ['another commit protocol', dynamic({ 'spark.sql.sources.commitProtocolClass': 'a.B' })],
    ['a volume', () => report({ writes: [volume], ...withConfig(DYNAMIC) })],
  ])('is accepted with %s', (_, declare) => expect(warnings(declare)).toEqual([]));
});
