import { App, Chart, Size, Testing } from 'cdk8s';
import {
  BatchJob,
  BatchJobProps,
  DataStorage,
  Failure,
  KafkaCluster,
  KafkaVersion,
  ObjectStore,
  Platform,
  SharedVolume,
  SparkVersion,
  StreamProcessor,
} from '../../../../src';
import { compareManifests } from '../../../../src/cli/check/compare';
import { decideVerdict } from '../../../../src/cli/check/verdict';
import { BESIDE_DATA } from '../../../risks';
import { EKS, manifestsOf, OPERATOR, python, report, sessions, shop } from '../declare';

/* The changes that the pages in docs/spark describe. */

function judged(was: BatchJob | StreamProcessor, is: BatchJob | StreamProcessor) {
  const findings = compareManifests(manifestsOf(was), manifestsOf(is));
  return { worst: decideVerdict(findings, []).worst, text: JSON.stringify(findings) };
}

const application = python({ image: 'registry.example.com/report:2' });

/** Returns what `check` says about a stream that reads and writes topics of the clusters `events` and `archive`. */
function moved(way: object, was: [reads: string[], writes: string], is: typeof was) {
  const [before, after] = [was, is].map(([reads, writes]) => {
    const app = new App();
    Platform.eks(EKS).applyTo(app);
    const chart = new Chart(app, 'shop', { namespace: 'shop' });
    const storage = DataStorage.persistent(Size.gibibytes(10));
    const topics = Object.fromEntries(
      ['events', 'archive'].map((id) => {
        const cluster = new KafkaCluster(chart, id, {
          version: KafkaVersion.V4_3_1,
          replicas: 3,
          storage,
          guarantees: { survives: Failure.NODE },
        });
        return [id, cluster.addTopic('orders', { partitions: 6 })];
      }),
    );
    const flows = { reads: reads.map((id) => topics[id]), writes: [topics[writes]] };
    sessions({ ...way, ...flows, acceptedRisks: BESIDE_DATA }, chart);
    return Testing.synth(chart);
  });
  return compareManifests(before, after)
    .filter(({ object }) => object.kind === 'StreamProcessor')
    .map((finding) => `${finding.class}: ${finding.remedy}`);
}

describe.each([
  ['built-in objects', {}],
  ['the operator', { operator: OPERATOR }],
])('on %s', (_, way) => {
  test.each([
    ['a new image', { application }, 'rolling restart', ''],
    ['more parallelism', { parallelism: 4 }, 'rolling restart', ''],
    ['a pause', { suspended: true }, 'rolling restart', ''],
    [
      'another bucket',
      { state: ObjectStore.s3({ bucket: 'other' }) },
      'destroys data',
      'the new location has no checkpoint',
    ],
    ['another name', { processorName: 'visits' }, 'destroys data', 'visits seems to be its new name'],
    [
      'an older Spark',
      { application: python({ version: SparkVersion.of('4.1.2') }) },
      'needs two steps',
      'an older Spark may be unable to read the checkpoint',
    ],
    [
      'other state partitions',
      { application: python({ config: { 'spark.sql.shuffle.partitions': '8' } }) },
      'needs two steps',
      'a query keeps the number of partitions',
    ],
  ])('a stream with %s', (__, props, worst, says) => {
    expect(judged(sessions(way), sessions({ ...way, ...props }))).toEqual({
      worst,
      text: expect.stringContaining(says),
    });
  });

  test('a stream that is resumed restarts', () => {
    expect(judged(sessions({ ...way, suspended: true }), sessions(way)).worst).toBe('rolling restart');
  });

  test('a stream that reads another Kafka cluster would use its old offsets', () => {
    expect(moved(way, [['events'], 'events'], [['archive'], 'events'])).toEqual([
      expect.stringMatching(/^destroys data: the offsets of events.* used for archive/),
    ]);
  });

  test('a stream that reads a further Kafka cluster is stopped', () => {
    expect(moved(way, [['events'], 'events'], [['events', 'archive'], 'events'])).toEqual([
      expect.stringMatching(/^needs two steps: .* with other sources/),
    ]);
  });

  test('a stream that only writes to another Kafka cluster keeps its checkpoint', () => {
    expect(moved(way, [['events'], 'events'], [['events'], 'archive'])).toEqual([]);
  });

  test('a stream with an older patch version can read its checkpoint', () => {
    const [was, is] = ['4.1.2', '4.1.1'].map((version) =>
      sessions({ ...way, application: python({ version: SparkVersion.of(version) }) }),
    );
    expect(judged(was, is).worst).toMatch(/in place|rolling restart/);
  });

  test('a new run must wait for the end of the previous one', () => {
    expect(judged(report(way), report({ ...way, run: 'r4' }))).toEqual({
      worst: 'in place',
      text: expect.stringContaining('apply it when r3 has ended'),
    });
  });

  test('a stream with another claim at the same path loses its checkpoint', () => {
    const [was, is] = ['old', 'new'].map((claim) => sessions({ ...way, state: SharedVolume.existing(claim) }));
    expect(judged(was, is)).toEqual({ worst: 'destroys data', text: expect.stringContaining('on the PVC new') });
  });

  test('a changed run with the same name is stopped', () => {
    const { worst, text } = judged(report(way), report({ ...way, application }));
    expect(worst).toMatch(/forbidden|needs two steps/);
    expect(text).toMatch(/write a new name in run|declare another run/);
  });

  test("a reverted release is also stopped with the user's ServiceAccount", () => {
    const own = { ...way, pods: { existingServiceAccount: 'spark-driver' } };
    expect(judged(report({ ...own, run: 'r10' }), report({ ...own, run: 'r9' })).worst).toBe('needs two steps');
  });

  test('a reverted release is stopped, because its run would start again', () => {
    expect(judged(report({ ...way, run: 'r10' }), report({ ...way, run: 'r9' }))).toEqual({
      worst: 'needs two steps',
      text: expect.stringContaining('overwrites the output of r10'),
    });
  });

  test.each([
    ['a run for an earlier day', { run: '2026-03-05' }, { run: '2026-03-01' }],
    ['a lower run of another job', { run: 'r4' }, { run: 'r1', jobName: 'other' }],
    ['a changed run with a new name', {}, { run: 'r4', application }],
    ['a changed program on a schedule', { schedule: '0 4 * * *' }, { schedule: '0 5 * * *', application }],
  ])('%s passes', (__, was, is) => {
    expect(judged(report({ ...way, ...was }), report({ ...way, ...is })).worst).toMatch(/in place|rolling restart/);
  });
});

test('a stream in another namespace loses its checkpoint', () => {
  const elsewhere = new Chart(shop().node.root, 'other', { namespace: 'other' });
  expect(judged(sessions(), sessions({}, elsewhere))).toEqual({
    worst: 'destroys data',
    text: expect.stringContaining('keep the old name and namespace'),
  });
});

describe.each([
  ['to', {}, { operator: OPERATOR }],
  ['from', { operator: OPERATOR }, {}],
])('a move %s the operator', (_, was, is) => {
  const nightly = { schedule: '0 4 * * *' };

  test.each<[string, (props: object) => BatchJob | StreamProcessor, string]>([
    ['a stream', sessions, 'two drivers would write the same checkpoint'],
    ['a schedule', (props) => report({ ...nightly, ...props }), 'both would start each run'],
  ])('of %s needs a pause first', (__, declare, says) => {
    expect(judged(declare(was), declare(is))).toEqual({
      worst: 'needs two steps',
      text: expect.stringContaining(says),
    });
    expect(judged(declare(was), declare({ ...was, suspended: true })).worst).toMatch(/in place|rolling restart/);
    expect(judged(declare({ ...was, suspended: true }), declare(is)).worst).toBe('in place');
  });

  test('of a single run is stopped, because it runs again', () => {
    expect(judged(report(was), report(is))).toEqual({
      worst: 'needs two steps',
      text: expect.stringContaining('even if it has already succeeded'),
    });
  });
});

describe('a run that follows another', () => {
  const second = (props: Partial<BatchJobProps> = {}) => {
    const chart = shop();
    return report({ run: 'tuesday', after: report({ run: 'monday' }, chart, 'first'), ...props }, chart);
  };

  test.each<[string, Partial<BatchJobProps>, string]>([
    ['is changed', { application }, 'a run that has started keeps its former program'],
    ['no longer waits', { after: undefined }, 'the run gets another Job, and starts again'],
  ])('is stopped if it %s', (_, props, says) => {
    expect(judged(second(), second(props))).toEqual({ worst: 'needs two steps', text: expect.stringContaining(says) });
  });

  test('can be changed with a new name', () => {
    expect(judged(second(), second({ run: 'tuesday-2', application })).worst).toBe('in place');
  });
});

test('a changed time zone of a CronJob is reported, because it can start a run immediately', () => {
  const [was, is] = [undefined, 'Europe/Berlin'].map((timeZone) => report({ schedule: '0 4 * * *', timeZone }));
  expect(judged(was, is)).toEqual({ worst: 'in place', text: expect.stringContaining('a run starts immediately') });
});
