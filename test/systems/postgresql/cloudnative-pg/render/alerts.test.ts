import { readFileSync } from 'fs';
import { join } from 'path';
import { Size } from 'cdk8s';
import { parse } from 'yaml';
import { DataStorage, Failure, Metrics, PostgresClusterProps } from '../../../../../src';
import { declare, OPERATED, STORE } from '../../declare';
import { pair } from '../../sites/declare';

interface AlertRule {
  readonly alert: string;
  readonly expr: string;
  readonly for: string;
  readonly annotations: Record<string, string>;
}

function rulesOf(props: Partial<PostgresClusterProps>): AlertRule[] {
  return declare({ ...OPERATED, metrics: Metrics.ofSystem(), ...props }).find('PrometheusRule').spec.groups[0].rules;
}

test('each alert links to its runbook, and each runbook has an alert', () => {
  const page = readFileSync(join(__dirname, '../../../../../docs/runbooks/postgresql.md'), 'utf8');
  const sections = [...page.matchAll(/^### (Postgres\w+)$/gm)].map(([, name]) => [
    name,
    `runbooks/postgresql.md#${name.toLowerCase()}`,
  ]);
  const [siteBehind] = pair().west.find('PrometheusRule').spec.groups[0].rules;
  const rules = [...rulesOf({ backup: { store: STORE, snapshots: {}, drill: {} }, pooler: {} }), siteBehind];
  const links = rules.map(({ alert, annotations }) => [alert, annotations.runbook_url.split('/docs/')[1]]);
  expect(Object.fromEntries(links)).toEqual(Object.fromEntries(sections));
});

test('a single instance without backups has no alerts for standbys or for the archive', () => {
  expect(
    rulesOf({ replicas: 1, guarantees: { survives: Failure.NONE, servesDuringMaintenance: false } }).map(
      ({ alert }) => alert,
    ),
  ).toEqual([
    'PostgresNoPrimary',
    'PostgresDiskStalled',
    'PostgresConnectionsNearLimit',
    'PostgresTransactionIdsOld',
    'PostgresVolumeFilling',
    'PostgresCertificateNotRenewed',
    'PostgresJobFailed',
  ]);
});

test('the primary is blamed only if at least two standbys agree', () => {
  const guarantees = { survives: Failure.NONE, keepsAcknowledgedWrites: false };
  const isolated = (replicas: number) =>
    rulesOf({ replicas, guarantees }).find(({ alert }) => alert === 'PostgresPrimaryIsolated')?.expr;
  expect(isolated(2)).toBeUndefined();
  expect(isolated(3)).toMatch(/ >= 2$/);
  expect(isolated(5)).toMatch(/ >= 4$/);
});

test("the instances load the query for a stalled disk, and the operator's default queries", () => {
  const { find } = declare({ ...OPERATED, metrics: Metrics.ofSystem() });
  const [defaults, own] = find('Cluster').spec.monitoring.customQueriesConfigMap;
  expect(defaults.name).toBe('cnpg-default-monitoring');
  expect(parse(find('ConfigMap', own.name).data[own.key]).disk.metrics).toEqual([{ wait_seconds: expect.anything() }]);
  expect(declare(OPERATED).find('Cluster').spec.monitoring).toBeUndefined();
});

test.each([
  [10, '60m'],
  [2048, '720m'],
])('with %i GiB, a failed daily backup alerts after 5 minutes, and a missing one after %s', (gibibytes, wait) => {
  const rules = rulesOf({ backup: { store: STORE }, storage: DataStorage.persistent(Size.gibibytes(gibibytes)) });
  expect(rules.filter(({ alert }) => alert.startsWith('PostgresBackup')).map((rule) => rule.for)).toEqual(['5m', wait]);
});

test('the thresholds follow from the number of instances and from the schedule', () => {
  const rules = rulesOf({
    replicas: 5,
    guarantees: { survives: Failure.ZONE },
    backup: { store: STORE, schedule: '0 */6 * * *' },
  });
  const threshold = (name: string) =>
    rules
      .find(({ alert }) => alert === name)!
      .expr.split(' ')
      .slice(-2)
      .join(' ');
  expect(['PostgresCommitsWait', 'PostgresStandbyMissing', 'PostgresBackupOld'].map(threshold)).toEqual([
    '< 2',
    '< 4',
    '> 21600',
  ]);
});
