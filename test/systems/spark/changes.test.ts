import { manifestsOf, OPERATOR, python, report, sessions } from './declare';
import { BatchJob, ObjectStore, SharedVolume, SparkVersion, StreamProcessor } from '../../../src';
import { compare } from '../../../src/cli/check/compare';
import { verdictOf } from '../../../src/cli/check/verdict';

function judged(was: BatchJob | StreamProcessor, is: BatchJob | StreamProcessor) {
  const findings = compare(manifestsOf(was), manifestsOf(is));
  return { worst: verdictOf(findings, []).worst, text: JSON.stringify(findings) };
}

const application = python({ image: 'registry.example.com/report:2' });

describe.each([['built-in objects', {}], ['the operator', { operator: OPERATOR }]])('on %s', (_, way) => {
  test.each([
    ['a new image', { application }, 'rolling restart', ''],
    ['more parallelism', { parallelism: 4 }, 'rolling restart', ''],
    ['another bucket', { state: ObjectStore.s3({ bucket: 'other' }) }, 'destroys data', 'the new location has no checkpoint'],
    ['another name', { processorName: 'visits' }, 'destroys data', 'visits seems to be its new name'],
    ['an older Spark', { application: python({ version: SparkVersion.of('4.1.2') }) }, 'needs two steps', 'an older Spark may be unable to read the checkpoint'],
    ['other state partitions', { application: python({ config: { 'spark.sql.shuffle.partitions': '8' } }) }, 'needs two steps', 'a query keeps the number of partitions'],
  ])('a stream with %s', (__, props, worst, says) => {
    expect(judged(sessions(way), sessions({ ...way, ...props }))).toEqual({ worst, text: expect.stringContaining(says) });
  });

  test('a stream with another claim at the same path loses its checkpoint', () => {
    const [was, is] = ['old', 'new'].map((claim) => sessions({ ...way, state: SharedVolume.existing(claim) }));
    expect(judged(was, is)).toEqual({ worst: 'destroys data', text: expect.stringContaining('on the claim new') });
  });

  test('a changed run with the same name is stopped', () => {
    const { worst, text } = judged(report(way), report({ ...way, application }));
    expect(worst).toMatch(/forbidden|needs two steps/);
    expect(text).toMatch(/write a new name in run|declare another run/);
  });

  test('a reverted release is stopped, because its run would start again', () => {
    expect(judged(report({ ...way, run: 'r10' }), report({ ...way, run: 'r9' })))
      .toEqual({ worst: 'needs two steps', text: expect.stringContaining('overwrites the output of r10') });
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

test('a stream that moves to the operator needs its old driver deleted first', () => {
  expect(judged(sessions(), sessions({ operator: OPERATOR }))).toEqual({ worst: 'needs two steps', text: expect.stringContaining('delete the StatefulSet first') });
});

test('a changed time zone of a CronJob is reported, because it can start a run immediately', () => {
  const [was, is] = [undefined, 'Europe/Berlin'].map((timeZone) => report({ schedule: '0 4 * * *', timeZone }));
  expect(judged(was, is)).toEqual({ worst: 'in place', text: expect.stringContaining('a run starts immediately') });
});
