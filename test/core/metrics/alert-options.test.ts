import { readFileSync } from 'fs';
import { join } from 'path';
import { Duration } from 'cdk8s';
import { parse } from 'yaml';
import { AlertOptions, AlertSeverity, AlertThreshold, Metrics, MetricsOptions, Scrape } from '../../../src';
import { ALERT_NAMES, OWN_ALERT_LABELS, THRESHOLD_UNITS } from '../../../src/core/metrics/known-alerts';
import { allAlerts, namesOf } from '../../workloads/properties/all-alerts';
import { MONITORED_SYSTEMS } from '../../workloads/properties/monitored-systems';

const defaults = allAlerts(Metrics.ofSystem());
const forEach = (names: readonly string[], options: (name: string) => AlertOptions) =>
  Object.fromEntries(names.map((name) => [name, options(name)]));

test('the table has exactly the alerts of all systems, and the labels that they use', () => {
  expect([...ALERT_NAMES].sort()).toEqual(namesOf(defaults));
  const used = defaults.flatMap(({ labels, annotations }) => [
    ...Object.keys(labels),
    ...[...annotations.summary.matchAll(/\$labels\.(\w+)/g)].map(([, name]) => name),
  ]);
  expect(used.filter((name) => !OWN_ALERT_LABELS.includes(name))).toEqual([]);
  expect(JSON.stringify(defaults)).not.toMatch(/<threshold>|<wait>|NaN/);
});

test('every alert takes the labels, its wait and its severity, and its summary names no other wait', () => {
  const alerts = forEach(ALERT_NAMES, () => ({ after: Duration.minutes(7), severity: AlertSeverity.INFO }));
  const changed = allAlerts(Metrics.ofSystem({ alertLabels: { team: 'payments' }, alerts }));
  expect(changed.map((rule) => [rule.expr, rule.for, rule.labels])).toEqual(
    defaults.map(({ expr, labels }) => [expr, '7m', { ...labels, severity: 'info', team: 'payments' }]),
  );
  // The time in the summary of an overdue drill is the age of the last one.
  const waits = changed
    .filter(({ alert }) => !alert.endsWith('DrillOverdue'))
    .flatMap(({ annotations }) => /\bfor [\w ]{1,8} (minute|hour|day)s?/.exec(annotations.summary)?.[0] ?? []);
  expect(new Set(waits)).toEqual(new Set(['for 7 minutes']));
});

test('each threshold reaches the expression, and a summary that names it', () => {
  const samples = {
    percent: { threshold: AlertThreshold.percent(57), inExpression: /\b0\.57\b/, inSummary: '57 %' },
    duration: { threshold: AlertThreshold.duration(Duration.seconds(777)), inExpression: /\b777/, inSummary: '777 s' },
    count: { threshold: AlertThreshold.count(777), inExpression: /\b777\b/, inSummary: 'least 777 ' },
  };
  const sampleOf = (name: string) => samples[THRESHOLD_UNITS[name]!];
  const names = Object.keys(THRESHOLD_UNITS);
  const changed = allAlerts(
    Metrics.ofSystem({ alerts: forEach(names, (name) => ({ threshold: sampleOf(name).threshold })) }),
  );
  const withThreshold = changed.filter(({ alert }) => names.includes(alert));
  expect(namesOf(withThreshold.filter(({ alert, expr }) => !sampleOf(alert).inExpression.test(expr)))).toEqual([]);
  const naming = withThreshold.filter(({ annotations }) =>
    /(than|last|least|checkpoint in) \d/.test(annotations.summary),
  );
  expect(naming.length).toBeGreaterThan(10);
  expect(
    namesOf(naming.filter(({ alert, annotations }) => !annotations.summary.includes(sampleOf(alert).inSummary))),
  ).toEqual([]);
});

test('alerts are turned off without an accepted risk, and the others stay', () => {
  // The alert on the exporter of offsets ends with the one that reads it.
  const off = ALERT_NAMES.filter((name, index) => index % 2 === 0 || name.startsWith('KafkaConsumer'));
  expect(allAlerts(Metrics.ofSystem({ alerts: forEach(off, () => ({ enabled: false })) }))).toEqual(
    defaults.filter(({ alert }) => !off.includes(alert)),
  );
});

test('the rule file of Scrape.annotations() has the changes too, and an alert can fire at once', () => {
  const metrics = Metrics.ofSystem({
    scrape: Scrape.annotations(),
    alertLabels: { team: 'payments' },
    alerts: { ValkeyNoPrimary: { after: Duration.seconds(0) } },
  });
  const objects = MONITORED_SYSTEMS.find(({ system }) => system === 'Valkey')!.synthesize({ metrics });
  const { data } = objects.find(({ metadata }) => metadata.name === 'work-alerts');
  const [rule] = parse(data['shop-work-alerts.yaml']).groups[0].rules;
  expect([rule.alert, rule.for, rule.labels.team]).toEqual(['ValkeyNoPrimary', undefined, 'payments']);
});

test('the manual lists each threshold with its unit', () => {
  const page = readFileSync(join(__dirname, '../../../docs/metrics.md'), 'utf8');
  const listed = [...page.matchAll(/^\| `(percent|duration|count)\(\)` \|.*$/gm)].flatMap(([row, unit]) =>
    [...row.matchAll(/`([A-Z]\w+)`/g)].map(([, name]) => [name, unit]),
  );
  expect(Object.fromEntries(listed)).toEqual(THRESHOLD_UNITS);
});

const minutes = (amount: number) => AlertThreshold.duration(Duration.minutes(amount));

test.each<[string, MetricsOptions, string, MetricsOptions]>([
  [
    'a name that no system has',
    { alerts: { PostgresStandbyBehnid: {} } },
    "alerts: no system has an alert 'PostgresStandbyBehnid'\n  fix: write PostgresStandbyBehind instead",
    { alerts: { PostgresStandbyBehind: {} } },
  ],
  [
    'a threshold for an alert without one',
    { alerts: { ValkeyNoPrimary: { threshold: minutes(1) } } },
    'alerts.ValkeyNoPrimary.threshold: this alert has no threshold\n  fix: remove threshold',
    { alerts: { ValkeyNoPrimary: {} } },
  ],
  [
    'a threshold in another unit',
    { alerts: { PostgresStandbyBehind: { threshold: AlertThreshold.count(60) } } },
    'got AlertThreshold.count(), expected AlertThreshold.duration()\n  fix: threshold: AlertThreshold.duration(Duration.minutes(5))',
    { alerts: { PostgresStandbyBehind: { threshold: minutes(5) } } },
  ],
  [
    'a range with a single scrape',
    { alerts: { FlinkCheckpointsMissing: { threshold: minutes(1) } } },
    'fix: threshold: AlertThreshold.duration(Duration.seconds(150))',
    { alerts: { FlinkCheckpointsMissing: { threshold: AlertThreshold.duration(Duration.seconds(150)) } } },
  ],
  [
    'a wait with a fraction of a second',
    { alerts: { ValkeyNoPrimary: { after: Duration.millis(1500) } } },
    'fix: alerts: { ValkeyNoPrimary: { after: Duration.seconds(2) } }',
    { alerts: { ValkeyNoPrimary: { after: Duration.seconds(2) } } },
  ],
  [
    'a severity for an alert that is off',
    { alerts: { ValkeyNoPrimary: { enabled: false, severity: AlertSeverity.INFO } } },
    'the alert is off, so its other options have no effect',
    { alerts: { ValkeyNoPrimary: { enabled: false } } },
  ],
  ['a label with a hyphen', { alertLabels: { 'on-call': 'a' } }, "write 'on_call'", { alertLabels: { on_call: 'a' } }],
  [
    'a label that alerts have',
    { alertLabels: { database: 'a' } },
    "write 'owner_database'",
    { alertLabels: { owner_database: 'a' } },
  ],
  ['a label with a template', { alertLabels: { team: '{{ .a }}' } }, 'has no {{', { alertLabels: { team: 'a' } }],
  ['an empty label', { alertLabels: { team: '' } }, 'not empty', { alertLabels: {} }],
])('%s is refused', (_, wrong, message, fixed) => {
  expect(() => Metrics.ofSystem(wrong)).toThrow(message);
  expect(() => Metrics.ofSystem(fixed)).not.toThrow();
});

test.each([
  [0.2, 20],
  [100, 99],
  [0, 20],
])('%d is no percentage, and the fix has %d', (wrong, fixed) => {
  expect(() => AlertThreshold.percent(wrong)).toThrow(`fix: AlertThreshold.percent(${fixed})`);
  expect(() => AlertThreshold.percent(fixed)).not.toThrow();
});

test('a bare number as the threshold is refused, because it has no unit', () => {
  const alerts = { PostgresStandbyBehind: { threshold: 60 as unknown as AlertThreshold } };
  expect(() => Metrics.ofSystem({ alerts })).toThrow(
    'fix: alerts: { PostgresStandbyBehind: { threshold: AlertThreshold.',
  );
});
