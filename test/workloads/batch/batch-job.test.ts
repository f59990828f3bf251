import { Duration, JsonPatch, Size } from 'cdk8s';
import { BatchJobProps, Delivery, Kueue, ObjectStore, Risk, Rule, SharedVolume, Sink, Source } from '../../../src';
import { BESIDE_DATA } from '../../risks';
import { driverOf, events, find, manifestsOf, report, shop } from '../../systems/spark/declare';

const NIGHTLY = { schedule: '0 4 * * *' };
const lake = ObjectStore.s3({ bucket: 'shop-lake' });

test('a single run is a Job with the name of the run, whose evictions do not count', () => {
  const { metadata, spec } = find(report({ attempts: 1, deadline: Duration.hours(1) }), 'Job');
  expect(metadata.name).toBe('report-r3-driver');
  expect(spec).toMatchObject({ backoffLimit: 1, activeDeadlineSeconds: 3600, parallelism: 1 });
  expect(spec.podFailurePolicy.rules).toEqual([
    { action: 'Ignore', onPodConditions: [{ type: 'DisruptionTarget', status: 'True' }] },
    // another attempt would leave its results in the pod again
    { action: 'FailJob', onExitCodes: { containerName: 'driver', operator: 'In', values: [126] } },
  ]);
  expect(spec.ttlSecondsAfterFinished).toBeUndefined();
});

test('a schedule is a CronJob in UTC whose runs do not overlap', () => {
  expect(find(report(NIGHTLY), 'CronJob', 'report-driver').spec).toMatchObject({
    schedule: '0 4 * * *',
    timeZone: 'Etc/UTC',
    concurrencyPolicy: 'Forbid',
  });
});

test('runs of a schedule overlap if that is allowed', () => {
  expect(find(report({ ...NIGHTLY, timeZone: 'Europe/Berlin', concurrentRuns: true }), 'CronJob').spec).toMatchObject({
    timeZone: 'Europe/Berlin',
    concurrencyPolicy: 'Allow',
  });
});

test('a suspended schedule suspends the CronJob, and not the Jobs that are created from it', () => {
  const { spec } = find(report({ ...NIGHTLY, suspended: true }), 'CronJob');
  expect([spec.suspend, spec.jobTemplate.spec.suspend]).toEqual([true, undefined]);
});

test('a run for a missed day shares the ServiceAccounts and the claim of its schedule', () => {
  const chart = shop();
  const writes = [SharedVolume.create(Size.gibibytes(1), { storageClass: 'efs' })];
  report({ ...NIGHTLY, writes }, chart);
  const names = manifestsOf(report({ jobName: 'report', run: '2026-03-01', writes }, chart, 'missed')).map(
    ({ kind, metadata }) => `${kind} ${metadata.name}`,
  );
  expect(names.filter((name) => /^(ServiceAccount|Persistent|Job|CronJob)/.test(name)).sort()).toEqual([
    'CronJob report-driver',
    'Job report-2026-03-01-driver',
    'PersistentVolumeClaim report-data',
    'ServiceAccount report-driver',
    'ServiceAccount report-executor',
  ]);
});

test('a job that reads a topic gets a user, and its driver and executors reach the brokers', () => {
  const chart = shop();
  const job = report(
    { acceptedRisks: BESIDE_DATA, reads: [events(chart).addTopic('orders', { partitions: 3 })] },
    chart,
  );
  const { container, executor } = driverOf(job);
  for (const { volumeMounts } of [container, executor.spec.containers[0]]) {
    expect(volumeMounts.map(({ mountPath }: { mountPath: string }) => mountPath)).toEqual(
      expect.arrayContaining(['/etc/kafka/events/config', '/etc/kafka/events/user']),
    );
  }
  expect(executor.metadata.labels).toMatchObject(
    find(job, 'NetworkPolicy', 'events-client-report-r3').spec.ingress[0].from[0].podSelector.matchLabels,
  );
});

test('a patched command of a scheduled driver contradicts the guarantees', () => {
  const job = report(NIGHTLY);
  job
    .object('CronJob', 'report-driver')
    .addJsonPatch(JsonPatch.add('/spec/jobTemplate/spec/template/spec/containers/0/command/4', '--master=local'));
  expect(() => manifestsOf(job)).toThrow('CronJob report-driver: command');
});

test('a patched limit for late starts is accepted', () => {
  const job = report(NIGHTLY);
  job.object('CronJob', 'report-driver').addJsonPatch(JsonPatch.add('/spec/startingDeadlineSeconds', 600));
  expect(find(job, 'CronJob').spec.startingDeadlineSeconds).toBe(600);
});

describe('the guarantees', () => {
  const once = { delivery: Delivery.EXACTLY_ONCE };

  test.each<[string, Partial<BatchJobProps>, string]>([
    [
      'a recovery point without a deadline',
      { guarantees: { recoveryPoint: Duration.hours(1) } },
      'at most 3600 s, because a lost driver repeats the whole run',
    ],
    ['a longer deadline', { deadline: Duration.hours(2), guarantees: { recoveryPoint: Duration.hours(1) } }, '7200 s'],
    [
      'a sink that is appended to',
      { writes: [lake], guarantees: once },
      'Sink.idempotent(...) and a program that overwrites',
    ],
    ['no sinks', { guarantees: once }, 'a list of all sinks'],
    [
      'a source that is read once',
      { reads: [Source.external('socket', { replayable: false })], guarantees: { delivery: Delivery.AT_LEAST_ONCE } },
      "socket, which can't be read again",
    ],
  ])('are contradicted by %s', (_, props, says) => {
    expect(() => manifestsOf(report(props))).toThrow(says);
  });

  test('hold with an idempotent sink and a deadline', () => {
    const hour = Duration.hours(1);
    const job = report({
      reads: [lake],
      writes: [Sink.idempotent(lake)],
      deadline: hour,
      guarantees: { ...once, recoveryPoint: hour },
    });
    expect(job.node.validate()).toEqual([]);
  });

  test('can be contradicted with an accepted risk, which the CronJob records', () => {
    const job = report({
      ...NIGHTLY,
      writes: [lake],
      guarantees: once,
      acceptedRisks: [Risk.accept(Rule.GUARANTEES_CONTRADICTION, 'readers drop duplicates').limitedTo('writes')],
    });
    expect(JSON.stringify(find(job, 'CronJob').metadata.annotations)).toContain('readers drop duplicates');
  });
});

test.each<[string, Partial<BatchJobProps>, string]>([
  ['neither a run nor a schedule', { run: undefined }, 'run: the job has neither a run nor a schedule'],
  ['both a run and a schedule', { ...NIGHTLY, run: 'r1' }, 'run: a job runs either once or on a schedule'],
  ['a run in upper case', { run: 'R1' }, "run: got 'R1'"],
  ['a schedule in words', { schedule: 'every night' }, "schedule: got 'every night', expected five fields"],
  ['a schedule that never fires', { schedule: '0 0 30 2 *' }, 'expected a date that exists'],
  ['no executors', { executors: 0 }, 'executors: got 0, expected a whole number of 1 or more'],
  [
    'fewer executors at most than at least',
    { executors: 4, maxExecutors: 2 },
    'maxExecutors: got 2, expected a whole number of 5 or more',
  ],
  ['a name that is too long for a CronJob', { ...NIGHTLY, jobName: 'r'.repeat(46) }, 'to 45 characters or fewer'],
  [
    'a sidecar of the driver',
    { pods: { sidecars: [{ name: 'proxy' }] } },
    "a sidecar would keep the driver's pod running",
  ],
  [
    'a queue without an operator',
    { queue: Kueue.existing({ version: '0.19.2' }).queue('reports') },
    'fix: operator: SparkOperator.existing({ ... })\n  or:  remove queue',
  ],
  [
    'a transactional sink',
    { writes: [Sink.transactional(Sink.external('ledger'))] },
    "Spark can't write to ledger in transactions",
  ],
])('%s is refused', (_, props, says) => {
  expect(() => report(props)).toThrow(says);
});
