import { App, Chart } from 'cdk8s';
import { driverOf, find, manifestsOf, OPERATOR, report, shop } from './declare';
import { BatchJob, BatchJobProps, Metrics } from '../../../src';

function second(props: Partial<BatchJobProps> = {}, first: Partial<BatchJobProps> = {}): BatchJob {
  const chart = shop();
  return report({ after: report(first, chart, 'clean'), ...props }, chart);
}

const variablesOf = (job: BatchJob, name: string) =>
  Object.fromEntries(
    find(job, 'Job', name).spec.template.spec.containers[0].env.map((variable: Record<string, string>) => [
      variable.name,
      variable.value,
    ]),
  );

test('of a backfill of 30 days, only the first day starts a driver', () => {
  const chart = shop();
  let after: BatchJob | undefined;
  for (let day = 1; day <= 30; day++) {
    after = report({ jobName: 'report', run: `2026-03-${day}`, after }, chart, `day-${day}`);
  }
  const drivers = manifestsOf(after!).filter(
    ({ kind, metadata }) => /Job$/.test(kind) && metadata.name?.endsWith('-driver'),
  );
  expect(drivers.map(({ kind, spec }) => (kind === 'CronJob' && Object(spec).suspend ? 'template' : kind))).toEqual([
    'Job',
    ...Array(29).fill('template'),
  ]);
  expect(variablesOf(after!, 'report-2026-03-30-wait')).toMatchObject({
    AFTER: '/apis/batch/v1/namespaces/shop/jobs/report-2026-03-29-driver',
    AFTER_STARTER: 'report-2026-03-29-wait',
    JOB: 'report-2026-03-30-driver',
  });
});

test('the driver is the same as that of a run that starts immediately', () => {
  expect(find(second(), 'CronJob').spec.jobTemplate.spec.template).toEqual(driverOf(report()).pod);
});

test('the pod that waits can have another image', () => {
  expect(
    find(second({ scriptImage: 'registry.example.com/bash:5' }), 'Job', 'report-r3-wait').spec.template.spec
      .containers[0].image,
  ).toBe('registry.example.com/bash:5');
});

test('the alert of a failed run also covers a run that never starts', () => {
  const [{ expr }] = find(second({ metrics: Metrics.ofSystem() }), 'PrometheusRule').spec.groups[0].rules;
  expect(expr).toContain('job_name=~"report-r3-driver|report-r3-wait"');
});

test.each<[string, () => unknown, string]>([
  [
    'a job of another namespace',
    () => report({ after: report({}, new Chart(new App(), 'other', { namespace: 'other' })) }),
    'is in the namespace other',
  ],
  ['a job with a schedule', () => second({}, { schedule: '0 3 * * *' }), 'has a schedule, so it never ends'],
  [
    'a job on the operator',
    () => second({}, { operator: OPERATOR }),
    'fix: remove the controller or operator of that job',
  ],
  ['a job and on a schedule', () => second({ schedule: '0 3 * * *' }), 'either after another one or on a schedule'],
  ['a job while suspended', () => second({ suspended: true }), 'fix: remove suspended'],
  ['a job, on the operator', () => second({ operator: OPERATOR }), 'fix: remove operator\n  or:  remove after'],
  [
    'nothing, with an image for it',
    () => report({ scriptImage: 'registry.example.com/bash:5' }),
    'no effect without after',
  ],
])('a start after %s is refused', (_, declare, says) => expect(declare).toThrow(says));
