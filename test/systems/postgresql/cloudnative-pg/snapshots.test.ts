import { Duration, JsonPatch, Size } from 'cdk8s';
import {
  CloudNativePg,
  DataStorage,
  Metrics,
  ObjectStore,
  PostgresBackupOptions,
  PostgresCluster,
  PostgresClusterProps,
  PostgresPrimary,
  PostgresSites,
  PostgresVersion,
} from '../../../../src';
import { compareManifests } from '../../../../src/cli/check/compare';
import { ChangeClass } from '../../../../src/cli/check/risk/change-class';
import { collectWarnings } from '../../../core/platform/stack';
import { containerOf, declare, OPERATED, STORE, variables } from '../declare';
import { EAST, WEST } from '../sites/declare';

const warnings = collectWarnings();
const restore = { store: STORE, clusterName: 'old', snapshot: 'old-snapshots-20270105020000' };

function withSnapshots(backup: Partial<PostgresBackupOptions> = {}, props: Partial<PostgresClusterProps> = {}) {
  return declare({ ...OPERATED, backup: { store: STORE, snapshots: {}, ...backup }, ...props });
}

const settingsOf = ({ find }: ReturnType<typeof declare>) => find('Cluster').spec.backup.volumeSnapshot;
const retentionOf = ({ find }: ReturnType<typeof declare>) =>
  variables(containerOf(find('CronJob', 'db-old-snapshots')));

test('snapshots of the primary have their own schedule, and outlive the cluster', () => {
  const db = withSnapshots({ snapshots: { className: 'ebs', schedule: '0 */6 * * *' } });
  expect(db.objects().flatMap(({ kind, spec }) => (kind === 'ScheduledBackup' ? [spec] : []))).toMatchObject([
    { method: 'plugin', schedule: '0 0 3 * * *' },
    { method: 'volumeSnapshot', schedule: '0 0 */6 * * *', target: 'primary', immediate: true },
  ]);
  expect(settingsOf(db)).toMatchObject({ className: 'ebs', snapshotOwnerReference: 'none' });
});

test.each([
  [{ restore }, undefined],
  [{ restore, walStorage: DataStorage.persistent(Size.gibibytes(4)) }, `${restore.snapshot}-wal`],
])('a restore from a snapshot replays the archive', (props, wal) => {
  const { recovery } = declare({ ...OPERATED, ...props }).find('Cluster').spec.bootstrap;
  const { storage, walStorage } = recovery.volumeSnapshots;
  expect([recovery.source, storage.name, walStorage?.name]).toEqual(['restore', restore.snapshot, wal]);
});

describe('the retention', () => {
  test('selects the snapshots of one archive, which a restored or upgraded cluster of the same name lacks', () => {
    const clusters = [
      withSnapshots(),
      withSnapshots({ store: ObjectStore.s3({ bucket: 'shop-backups', path: 'restored' }) }),
      withSnapshots({}, { version: PostgresVersion.V18 }),
    ];
    const selectors = clusters.map((db) => retentionOf(db).SELECTOR);
    expect(selectors).toEqual(clusters.map((db) => Object.entries(settingsOf(db).labels)[0].join('=')));
    expect(new Set(selectors).size).toBe(3);
    // Snapshots with another label would never be deleted.
    expect(selectors[0]).toBe('cdk8s-data/wal-archive=6dc8de1201ee34f3');
  });

  test('may only list and delete', () => {
    expect(withSnapshots().find('Role', 'db-old-snapshots').rules).toEqual([
      { apiGroups: ['snapshot.storage.k8s.io'], resources: ['volumesnapshots'], verbs: ['list', 'deletecollection'] },
      { apiGroups: ['postgresql.cnpg.io'], resources: ['backups'], verbs: ['delete'] },
    ]);
  });

  test.each([
    [30, '7'],
    [3, '2'],
  ])('ends before that of %i days for the WAL', (days, keepDays) => {
    expect(retentionOf(withSnapshots({ keep: Duration.days(days) })).KEEP_DAYS).toBe(keepDays);
  });
});

test.each<[string, Partial<PostgresBackupOptions>, string, Partial<PostgresBackupOptions>]>([
  [
    'outlast the WAL',
    { snapshots: { keep: Duration.days(30) } },
    'keep: Duration.days(31)',
    { keep: Duration.days(31) },
  ],
  ['have WAL of one day', { keep: Duration.days(1) }, 'keep: Duration.days(2)', { keep: Duration.days(2) }],
  [
    'are too rare for the WAL',
    { snapshots: { schedule: '@monthly' } },
    'keep: Duration.days(32)',
    { keep: Duration.days(32) },
  ],
  [
    'are kept for hours',
    { snapshots: { keep: Duration.hours(36) } },
    'backup: { snapshots: { keep: Duration.days(2) } }',
    { snapshots: { keep: Duration.days(2) } },
  ],
  [
    'have no speed',
    { snapshots: { speed: Size.mebibytes(0) } },
    'snapshots: { speed: Size.mebibytes(50) }',
    { snapshots: { speed: Size.mebibytes(50) } },
  ],
  [
    'have an empty class',
    { snapshots: { className: '' } },
    'kubectl get volumesnapshotclasses',
    { snapshots: { className: 'ebs' } },
  ],
])('snapshots that %s are refused', (_, backup, hint, fix) => {
  expect(() => withSnapshots(backup)).toThrow(hint);
  expect(() => withSnapshots({ ...backup, ...fix }).objects()).not.toThrow();
});

test.each<[string, Partial<PostgresClusterProps>]>([
  ['backup.snapshots', { backup: { store: STORE, snapshots: {} } }],
  ['backup.walPerDay', { backup: { store: STORE, walPerDay: Size.gibibytes(1) } }],
  ['restore.snapshot', { restore }],
])('%s needs an operator', (prop, props) => {
  expect(() => declare(props)).toThrow(`fix: remove ${prop}\n  or:  `);
  expect(() => declare({ ...props, operator: OPERATED.operator }).objects()).not.toThrow();
});

test('an operator that makes faulty standbys from snapshots is refused', () => {
  const operator = CloudNativePg.existing({ version: '1.30.1' });
  expect(() => withSnapshots({}, { operator })).toThrow("version: '1.30.2'");
  expect(() => withSnapshots({ snapshots: undefined }, { operator }).objects()).not.toThrow();
});

test('a site refuses snapshots', () => {
  const sites = new PostgresSites({ sites: [EAST, WEST], primary: PostgresPrimary.at('east') });
  expect(() => withSnapshots({ store: EAST.store }, { site: sites.site('east') })).toThrow('remove backup.snapshots');
});

test('the name of a cluster leaves room for the time in the name of a snapshot', () => {
  const named = (length: number) => {
    const { chart, objects } = declare(OPERATED);
    new PostgresCluster(chart, 'x'.repeat(length), {
      ...OPERATED,
      version: PostgresVersion.V17,
      storage: DataStorage.persistent(Size.gibibytes(10)),
      backup: { store: STORE, snapshots: {} },
    });
    return objects();
  };
  expect(() => named(39)).toThrow('to 38 characters');
  expect(() => named(38)).not.toThrow();
});

describe('the recovery time of 2 TiB', () => {
  const speed = Size.mebibytes(50);
  const walPerDay = Size.gibibytes(50);
  const within = (hours: number, backup: Partial<PostgresBackupOptions>) =>
    withSnapshots(
      { speed, ...backup },
      { storage: DataStorage.persistent(Size.tebibytes(2)), guarantees: { recoveryTime: Duration.hours(hours) } },
    );

  test('is that of a snapshot, with the WAL of a day and of a base backup for which it waits', () => {
    // 300 s, 20,972 s for the volume, and 1,522 s for the WAL of 86,400 s and 41,944 s
    expect(() => within(6, { walPerDay }).objects()).toThrow('takes 22794 s');
    expect(() => within(7, { walPerDay, snapshots: undefined }).objects()).toThrow('takes 43766 s');
  });

  test('names walPerDay if the assumed WAL makes it too long', () => {
    expect(() => within(7, {}).objects()).toThrow('walPerDay: Size.gibibytes(100)');
    expect(() => within(7, { walPerDay: Size.gibibytes(100) }).objects()).not.toThrow();
  });

  test('comes with a warning if a lost region would break it', () => {
    within(13, { walPerDay }).objects();
    expect(warnings()).not.toContain('snapshot');
    within(7, { walPerDay }).objects();
    expect(warnings().replace(/\s+/g, ' ')).toMatch(/only a snapshot provides it.* the store takes 43766 s/);
  });

  test('does not fail the drills, which restore from the store', () => {
    const drill = within(7, { walPerDay, drill: {} }).find('CronJob', 'db-drill');
    expect(variables(containerOf(drill)).LONGEST_SECONDS).toBe('43466');
  });
});

test('the alerts for base backups are the same with snapshots', () => {
  const conditions = (snapshots?: object): string[][] =>
    withSnapshots({ snapshots }, { metrics: Metrics.ofSystem() })
      .find('PrometheusRule')
      .spec.groups[0].rules.map(({ alert, expr }: Record<string, string>) => [alert, expr]);
  expect(conditions({}).filter(([alert]) => !alert.includes('Snapshot'))).toEqual(conditions());
});

function stoppingRules(findings: ReturnType<typeof compareManifests>): string[] {
  return findings
    .filter((one) => ![ChangeClass.IN_PLACE, ChangeClass.ROLLING_RESTART].includes(one.class))
    .map(({ rule }) => rule);
}

test.each<[string, Partial<PostgresBackupOptions>, Partial<PostgresBackupOptions>, string[], string]>([
  ['first snapshots', { snapshots: undefined }, {}, [], 'restarts nothing'],
  ['another class', {}, { snapshots: { className: 'ebs' } }, [], 'restarts nothing'],
  ['another schedule', {}, { snapshots: { schedule: '@weekly' } }, [], 'replays the WAL'],
  ['a longer retention', {}, { snapshots: { keep: Duration.days(9) } }, [], 'KEEP_DAYS'],
  ['a shorter retention', {}, { snapshots: { keep: Duration.days(2) } }, ['change/expiry'], 'older than 2 days'],
  ['the end of snapshots', {}, { snapshots: undefined }, ['change/unprepared'], 'no more snapshots'],
  ['another store', {}, { store: ObjectStore.s3({ bucket: 'new' }) }, ['change/unprepared'], 'earlier snapshots stay'],
])('check judges %s', (_, before, after, stopping, words) => {
  const findings = compareManifests(withSnapshots(before).objects(), withSnapshots(after).objects());
  expect(stoppingRules(findings)).toEqual(stopping);
  expect(JSON.stringify(findings)).toContain(words);
});

test('check lets a snapshot be removed from restore, but not added', () => {
  const without = withSnapshots({}, { restore: { ...restore, snapshot: undefined } }).objects();
  const restored = withSnapshots({}, { restore }).objects();
  expect(stoppingRules(compareManifests(restored, without))).toEqual([]);
  expect(stoppingRules(compareManifests(without, restored))).toEqual(['change/ignored']);
});

test('a patch may still add snapshots to a cluster with backups', () => {
  const { db, objects } = withSnapshots({ snapshots: undefined });
  db.object('Cluster', 'db').addJsonPatch(JsonPatch.add('/spec/backup', { volumeSnapshot: { className: 'ebs' } }));
  expect(objects).not.toThrow();
});

test('check stops a patch that deletes snapshots with their cluster', () => {
  const [before, after] = [withSnapshots().objects(), withSnapshots().objects()];
  after.find(({ kind }) => kind === 'Cluster').spec.backup.volumeSnapshot.snapshotOwnerReference = 'cluster';
  expect(stoppingRules(compareManifests(before, after))).toEqual(['change/retention']);
});
