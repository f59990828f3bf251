import { python, report, sessions } from './declare';
import { Delivery, ObjectStore, SharedVolume, Sink, Source } from '../../../src';
import { warnings } from '../kafka-streams/declare';

const guarantees = { delivery: Delivery.EXACTLY_ONCE };
const lake = ObjectStore.s3({ bucket: 'shop-lake' });
const writes = [Sink.idempotent(lake)];
const flows = { reads: [Source.external('web')], writes };
const setting = (key: string) => python({ config: { [key]: 'chosen' } });

test('a job that guarantees its delivery to S3 with the default committer gets a warning', () => {
  expect(warnings(() => report({ writes, guarantees }))).toEqual([expect.stringMatching(/default committer renames files.*shop-lake.*fs.s3a.committer.name': 'magic'/)]);
});

test('a stream that guarantees its delivery with the default writer of checkpoints on S3 gets a warning', () => {
  expect(warnings(() => sessions({ ...flows, guarantees }))).toEqual([expect.stringMatching(/shop-spark.*checkpointFileManagerClass/)]);
});

test.each<[string, () => unknown]>([
  ['a job without a guarantee', () => report({ writes })],
  ['a job that only reads S3', () => report({ reads: [lake], writes: [Sink.idempotent(SharedVolume.existing('reports'))], guarantees })],
  ['a job with a committer', () => report({ writes, guarantees, application: setting('spark.hadoop.fs.s3a.committer.name') })],
  ['a stream without a guarantee', () => sessions(flows)],
  ['a stream with its state on a volume', () => sessions({ ...flows, guarantees, state: SharedVolume.existing('state') })],
  ['a stream with a checkpoint file manager', () => sessions({ ...flows, guarantees, application: setting('spark.sql.streaming.checkpointFileManagerClass') })],
])('%s gets no warning', (_, declare) => {
  expect(warnings(declare)).toEqual([]);
});
