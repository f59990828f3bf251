import { Failure, Risk, Rule } from '../../../../src';
import { Captured, captured, chartOf, postgres, STANDBYS, synth } from '../../kafka/connect/declare';

const objects = (change?: Captured) => synth(captured(change).chart);

function alone(db: Captured['db'] = {}) {
  const chart = chartOf();
  postgres(chart, 'db', db).addDatabase('orders');
  return synth(chart);
}

describe('a server on built-in objects', () => {
  const command = ({ pod }: ReturnType<typeof synth>): string[] =>
    pod('StatefulSet', 'db-server').containers[0].command;
  const sql = ({ find }: ReturnType<typeof synth>): string => find('ConfigMap', 'db-setup').data['orders.database.sql'];

  test('decodes its log only for captures', () => {
    expect(command(objects())).toEqual([...command(alone()), '--wal_level=logical']);
    expect(sql(alone())).not.toMatch(/slot|wal_level/);
  });

  test('does not restart for a capture if it was prepared', () => {
    for (const db of [{ allowsCaptures: true }, { config: { wal_level: 'logical' } }]) {
      expect(objects({ db }).find('StatefulSet', 'db-server')).toEqual(alone(db).find('StatefulSet', 'db-server'));
    }
  });

  test('keeps the level of its log on the volume for as long as it may have a slot', () => {
    expect(sql(objects())).toContain('ALTER SYSTEM SET wal_level = logical;');
    expect(sql(alone({ allowsCaptures: true }))).toMatch(/pg_drop_replication_slot[^]*ALTER SYSTEM RESET wal_level;/);
  });

  test('drops the event trigger only in a database without captures', () => {
    const prepared = alone({ allowsCaptures: true });
    expect(sql(objects())).not.toContain('drop-trigger.sql');
    expect(sql(prepared)).toContain('\\ir drop-trigger.sql');
    expect(prepared.find('ConfigMap', 'db-setup').data['drop-trigger.sql']).toContain('cdk8s_data_replica_identity');
  });
});

describe('a cluster of CloudNativePG', () => {
  const spec = (change?: Captured['db']) => objects({ db: { ...STANDBYS, ...change } }).find('Cluster', 'db').spec;

  test('copies the slots to its standbys, if it has a capture and standbys', () => {
    expect(spec()).toMatchObject({
      replicationSlots: { highAvailability: { synchronizeLogicalDecoding: true } },
      postgresql: { parameters: { hot_standby_feedback: 'on', sync_replication_slots: 'on' } },
    });
    expect(alone(STANDBYS).find('Cluster', 'db').spec.replicationSlots).toBeUndefined();
    expect(
      spec({ replicas: 1, guarantees: { survives: Failure.NONE, servesDuringMaintenance: false } }).replicationSlots,
    ).toBeUndefined();
  });

  test('lets the capture read all rows, and the Jobs drop slots', () => {
    const role = (name: string) => spec().managed.roles.find((each: any) => each.name === name);
    expect(role('connect_orders')).toMatchObject({
      replication: true,
      bypassrls: true,
      inRoles: ['cdk8s_data_users', 'orders_reader'],
    });
    expect(role('cdk8s_data_setup')).toMatchObject({
      replication: true,
      inRoles: expect.arrayContaining(['pg_signal_backend']),
    });
  });

  test("installs the event trigger as a superuser that only the standbys' certificate can use", () => {
    const { find } = objects({ db: STANDBYS });
    const { managed, postgresql } = find('Cluster', 'db').spec;
    expect(managed.roles.filter(({ superuser }: any) => superuser)).toEqual([
      {
        name: 'cdk8s_data_trigger',
        superuser: true,
        login: true,
        connectionLimit: -1,
        ensure: 'present',
        inherit: true,
      },
    ]);
    expect(JSON.stringify(managed.roles.map(({ inRoles }: any) => inRoles))).not.toContain('cdk8s_data_trigger');
    expect(postgresql.pg_hba.filter((rule: string) => rule.includes('cdk8s_data_trigger'))).toEqual([
      'hostssl all cdk8s_data_trigger all cert map=cdk8s_data_trigger',
    ]);
    expect(postgresql.pg_ident).toEqual(['cdk8s_data_trigger streaming_replica cdk8s_data_trigger']);
    for (const job of [find('Job', 'db-setup'), find('CronJob', 'db-captures')]) {
      expect(JSON.stringify(job)).toContain('"db-replication"');
    }
  });

  const risk = Risk.accept(Rule.DATA_INTEGRITY, 'our migrations set the identities');
  test.each<[string, Captured]>([
    ['without whole rows', { options: { wholeRows: false } }],
    ['with the accepted risk', { props: { acceptedRisks: [risk.limitedTo('capture orders: no event trigger')] } }],
  ])('has no such superuser %s', (_, change) => {
    const { find, objects: all } = objects({ ...change, db: STANDBYS });
    expect(JSON.stringify(find('Cluster', 'db'))).not.toContain('cdk8s_data_trigger');
    expect(JSON.stringify(all)).not.toContain('db-replication');
  });

  test('does not count a capture as a standby in its alerts', () => {
    const { rules } = objects({ db: STANDBYS }).find('PrometheusRule', 'db').spec.groups[0];
    const counting = rules.filter(({ expr }: any) => expr.includes('streaming_replicas'));
    expect(counting.map(({ alert, expr }: any) => [alert, / - \(sum\(.*slot_type="logical"/.test(expr)])).toEqual([
      ['PostgresCommitsWait', true],
      ['PostgresStandbyMissing', true],
    ]);
  });

  test('checks its slots although a pod hangs on a lost node, and keeps a failed run until the next one has failed', () => {
    const {
      concurrencyPolicy,
      schedule,
      jobTemplate: { spec: job },
    } = objects().find('CronJob', 'db-captures').spec;
    expect([concurrencyPolicy, schedule]).toEqual(['Allow', '*/5 * * * *']);
    expect(job.ttlSecondsAfterFinished).toBeGreaterThan(5 * 60 + job.activeDeadlineSeconds);
  });

  test('admits the task that looks after the standbys each minute', () => {
    const { find } = objects({ db: STANDBYS });
    expect(find('CronJob', 'db-captures').spec.schedule).toBe('* * * * *');
    expect(JSON.stringify(find('NetworkPolicy', 'db').spec.ingress)).toContain(
      '"app.kubernetes.io/component":"captures"',
    );
  });
});

test('the alerts read the exporter of each renderer, and fire at half of the log that a slot keeps', () => {
  const rules = (db?: Captured['db']): any[] =>
    objects({ db }).find('PrometheusRule', 'db-captures').spec.groups[0].rules;
  const behind = (db?: Captured['db']) => rules(db).find(({ alert }) => alert === 'PostgresCaptureBehind').expr;
  expect(behind()).toMatch(new RegExp(`\\(pg_replication_slots_pg_wal_lsn_diff.* > 0.5 \\* ${25 * 1024 ** 3}$`));
  expect(behind(STANDBYS)).toContain('cnpg_pg_replication_slots_pg_wal_lsn_diff');
  expect(
    [rules(), rules(STANDBYS)].map((all) => all.some(({ alert }) => alert === 'PostgresCaptureNotCopied')),
  ).toEqual([false, true]);
});
