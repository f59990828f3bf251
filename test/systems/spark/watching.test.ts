import { readFileSync } from 'fs';
import { join } from 'path';
import { Duration } from 'cdk8s';
import { driverOf, find, manifestsOf, OPERATOR, python, report, sessions } from './declare';
import { BatchJob, BatchJobProps, Metrics, Scrape, StreamProcessor } from '../../../src';

const metrics = Metrics.ofSystem({ collectorNamespace: 'prometheus' });
const NIGHTLY = { schedule: '0 4 * * *' };
const rules = (work: BatchJob | StreamProcessor): { alert: string; expr: string }[] =>
  find(work, 'PrometheusRule').spec.groups[0].rules;

test.each([
  ['a job', () => report({ metrics }), 'report-r3-driver', 'ui'],
  ['a stream', () => sessions({ metrics }), 'sessions-driver', 'ui'],
  ['a stream on the operator', () => sessions({ metrics, operator: OPERATOR }), 'sessions-driver', 'spark-ui'],
])('Prometheus finds the driver of %s, and reaches only the port of its web UI', (_, declare, driver, port) => {
  const work = declare();
  expect(find(work, 'PodMonitor').spec.podMetricsEndpoints).toEqual([{ port, path: '/metrics/prometheus/' }]);
  const admitting = manifestsOf(work).filter(
    (object) => object.kind === 'NetworkPolicy' && JSON.stringify(object).includes('prometheus'),
  );
  expect(admitting.map(({ metadata }) => metadata.name)).toEqual([driver]);
  expect(find(work, 'NetworkPolicy', driver).spec.ingress).toContainEqual({
    from: [{ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'prometheus' } } }],
    ports: [{ port: 4040, protocol: 'TCP' }],
  });
});

test('the web UI that Prometheus reaches can not end jobs', () => {
  expect(driverOf(report({ metrics })).settings['spark.ui.killEnabled']).toBe('false');
});

test('a maxLag that the interval of micro-batches would exceed is refused', () => {
  expect(() => sessions({ metrics, maxLag: Duration.minutes(2) })).toThrow('fix: maxLag: Duration.seconds(300)');
});

test('only the driver on the operator has the annotations for scraping', () => {
  const { spec } = find(
    sessions({ metrics: Metrics.ofSystem({ scrape: Scrape.annotations() }), operator: OPERATOR }),
    'SparkApplication',
  );
  expect(
    [spec.driver, spec.executor].map(({ template }) => template.metadata.annotations?.['prometheus.io/port']),
  ).toEqual(['4040', undefined]);
});

test.each([
  ['a job', {}, 'report-r3-driver', 'report-r3-exec-1'],
  [
    'a schedule',
    { ...NIGHTLY, run: undefined },
    'report-1798290000000000000-driver',
    'report-daily-1798290000000000000-driver',
  ],
])('on the operator, the alerts of %s select its driver pods, and no Job', (_, props, own, other) => {
  const all = rules(report({ ...props, metrics, operator: OPERATOR }));
  expect(all.map(({ alert }) => alert)).toEqual(['SparkRunFailed', 'SparkDriverPending', 'SparkStalled']);
  for (const { expr } of all) {
    const pods = new RegExp(`^${/pod=~"([^"]+)"/.exec(expr)![1]}$`);
    expect([pods.test(own), pods.test(other), /kube_(cron)?job/.test(expr)]).toEqual([true, false, false]);
  }
});

test('each alert has a section in the runbook', () => {
  const streams = [sessions({ metrics, maxLag: Duration.minutes(5) }), sessions({ metrics, suspended: true })];
  const alerts = [report({ metrics }), report({ ...NIGHTLY, metrics }), ...streams]
    .flatMap(rules)
    .map(({ alert }) => alert);
  const sections = readFileSync(join(__dirname, '../../../docs/runbooks/spark.md'), 'utf8').match(
    /(?<=^## )(Spark|Stream)\w+$/gm,
  );
  expect([...new Set(alerts)].sort()).toEqual(sections?.sort());
});

test.each<[string, Partial<BatchJobProps>, string, string]>([
  ['a run', {}, 'report-r3-driver-', 'report-r3-driver-b-driver-'],
  ['a schedule', NIGHTLY, 'report-driver-29712345-', 'report-r3-driver-'],
  [
    'a run with a long name',
    { jobName: 'r'.repeat(50) },
    `${'r'.repeat(50)}-r3-driver-`,
    `${'r'.repeat(50)}-r4-driver-`,
  ],
  [
    'a schedule with a long name',
    { ...NIGHTLY, jobName: 'r'.repeat(45) },
    `${'r'.repeat(45)}-driver-29712345-`,
    `${'r'.repeat(45)}-r3-driver-`,
  ],
])('the alerts of %s select its drivers, and not those of another run', (_, props, own, other) => {
  const pods = new RegExp(`^(?:${/pod=~"([^"]*)"/.exec(rules(report({ ...props, metrics })).at(-1)!.expr)![1]})$`);
  expect([own, other].map((prefix) => pods.test(`${prefix.slice(0, 58)}bc4de`))).toEqual([true, false]);
});

test.each<[string, Partial<BatchJobProps>, string]>([
  ['the JMX exporter', { metrics: Metrics.jmxExporter() }, 'fix: metrics: Metrics.ofSystem()'],
  [
    'another prefix of the metrics',
    { metrics, application: python({ config: { 'spark.metrics.namespace': 'shop' } }) },
    'metrics needs the value spark',
  ],
])('%s is refused', (_, props, says) => {
  expect(() => report(props)).toThrow(says);
});
