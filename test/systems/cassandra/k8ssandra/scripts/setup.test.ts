import { execFileSync } from 'child_process';
import { tmpdir } from 'os';
import { join } from 'path';
import { PYTHON } from '../../python';

const SOURCES = join(__dirname, '../../../../../src');
const FINISHED = { finishTime: '2026-12-25T12:00:00Z' };
const ENDS = { medusatasks: { ...FINISHED, finished: [{}] }, medusarestorejobs: FINISHED };

const backup = (name: string, day: number, pods = 'old-old', status = 'SUCCESS') => ({
  metadata: { name },
  status: { status, startTime: `2026-12-${day}T03:00:00Z`, nodes: [{ host: `${pods}-zone-a-sts-0` }] },
});
const withBackups = (...more: object[]) => ({
  k8ssandraclusters: {
    metadata: { creationTimestamp: '2026-12-25T00:00:00Z', generation: 2 },
    status: { observedGeneration: 2 },
  },
  medusabackups: {
    items: [
      backup('new', 22),
      backup('early', 20),
      backup('foreign', 23, 'other-other'),
      backup('broken', 24, 'old-old', 'FAILED'),
      { metadata: {} },
      ...more,
    ],
  },
});

function run(
  script: string,
  world: object,
  environment: Record<string, string | undefined> = {},
): { changes: string[]; ending: string } {
  const env = {
    ...process.env,
    PYTHONPATH: ['scripts', 'k8ssandra/scripts'].map((each) => join(SOURCES, 'systems/cassandra', each)).join(':'),
    PYTHONDONTWRITEBYTECODE: '1',
    ...{
      HOME: tmpdir(),
      DATACENTER: 'dc1',
      COPIES: '3',
      HOST: 'users',
      CLUSTER: 'users',
      ADMIN: 'users-superuser',
      FOLDER: 'shop-users',
      SOURCE_PODS: 'old-old-',
      ...environment,
    },
  };
  const folder = script === 'backup-age.py' ? 'systems/cassandra/scripts' : 'systems/cassandra/k8ssandra/scripts';
  const input = JSON.stringify({ keyspaces: ['system', 'system_auth'], objects: withBackups(), ends: ENDS, ...world });
  const printed = execFileSync(PYTHON, [join(__dirname, 'world.py'), join(SOURCES, folder, script)], {
    env,
    input,
    encoding: 'utf8',
    stdio: 'pipe',
  });
  return JSON.parse(printed.trim().split('\n').pop()!);
}

test('the Job waits until the operator has started all members', () => {
  const cluster = (...conditions: object[]) => ({ objects: { k8ssandraclusters: { status: { conditions } } } });
  const worlds = [
    {},
    cluster({ type: 'RequiresUpdate', status: 'True' }),
    cluster({ type: 'CassandraInitialized', status: 'True' }),
  ];
  expect(worlds.map((world) => run('started.py', world).ending)).toEqual(['still waiting', 'still waiting', 'done']);
});

describe('a cluster with retained storage and without backups', () => {
  const RETAINED = { RECORD: 'users-initialized', FOLDER: undefined };
  const RECORDED = { objects: { configmaps: {} } };
  const FILLED = { keyspaces: ['system', 'profiles'] };

  test.each([
    ['records that it has data', FILLED, ['create configmaps users-initialized']],
    ['records that only once', { ...FILLED, ...RECORDED }, []],
    ['records nothing without a keyspace', {}, []],
  ])('%s', (_, world, changes) => {
    expect(run('record-data.py', world, RETAINED)).toEqual({ changes, ending: 'done' });
  });

  test('gets no users if it is empty and had data', () => {
    expect(run('refuse-empty.py', RECORDED, RETAINED).ending).toMatch(
      /had data.*its new PVCs.*delete the ConfigMap users-initialized and this Job, and apply again/,
    );
  });

  test.each([
    ['on its former volumes', { ...FILLED, ...RECORDED }],
    ['empty without the ConfigMap', {}],
  ])('starts %s', (_, world) => {
    expect(run('refuse-empty.py', world, RETAINED)).toEqual({ changes: [], ending: 'done' });
  });
});

describe('a cluster with backups and without restore', () => {
  const own = (day: number, status?: string) => ({ objects: withBackups(backup('own', day, 'users-users', status)) });

  test('gets no users if it is empty and the store has a backup of an earlier cluster', () => {
    expect(run('refuse-empty.py', own(24)).ending).toMatch(
      /folder shop-users .* backup own of 2026-12-24.*Add restore: { store, clusterName: 'users' }.*another path/,
    );
  });

  test.each([
    ['only backups of other clusters', {}],
    ['only an incomplete backup', own(24, 'FAILED')],
    ['only a backup of this empty cluster', own(26)],
  ])('starts if the store has %s', (_, world) => {
    expect(run('refuse-empty.py', world)).toEqual({
      changes: ['create medusatasks', 'delete medusatasks'],
      ending: 'done',
    });
  });

  test('waits while the store cannot be read', () => {
    expect(run('refuse-empty.py', { ends: { medusatasks: FINISHED } }).ending).toBe('still waiting');
  });

  test('needs no store if it has data', () => {
    expect(run('refuse-empty.py', { ...own(24), keyspaces: ['system', 'profiles'] })).toEqual({
      changes: [],
      ending: 'done',
    });
  });

  test('fails if the ring has another password, so that an alert fires', () => {
    expect(run('refuse-empty.py', { error: 'username and/or password are incorrect' }).ending).toContain(
      'another password than the ring',
    );
  });
});

describe('a cluster that goes back to its own older backup', () => {
  const BACK = { SOURCE_PODS: 'users-users-', BEFORE: '2026-12-21T00:00:00Z' };
  const RECORD = 'users-restored-20261221000000-';
  const history = (...names: string[]) => ({
    objects: withBackups(...names.map((name, at) => backup(name, 20 + at, 'users-users'))),
  });
  const jobs = (status: object, ...items: object[]) => ({
    objects: { medusabackupjobs: { items } },
    ends: { medusabackupjobs: status },
  });
  const job = (status: object) => ({ metadata: { name: `${RECORD}old` }, status });
  const FAILED = { ...FINISHED, failed: ['pod'] };

  test('is restored although newer backups exist', () => {
    expect(run('restore.py', history('good', 'bad'), BACK).changes).toContain('create medusarestorejobs good');
  });

  test('is not restored a second time by a forgotten restore', () => {
    const { changes, ending } = run('restore.py', history('good', 'bad', `${RECORD}x`, 'latest'), BACK);
    expect([changes.join(), ending]).toEqual([
      expect.not.stringContaining('medusarestorejobs'),
      expect.stringMatching(/newer backup latest.*Remove restore.before/),
    ]);
  });

  test.each([
    ['without before', { SOURCE_PODS: BACK.SOURCE_PODS }, 'latest'],
    ['with another second', { ...BACK, BEFORE: '2026-12-21T00:00:01Z' }, 'good'],
  ])('is then restored %s, as the refusal advises', (_, environment, name) => {
    expect(run('restore.py', history('good', 'bad', `${RECORD}x`, 'latest'), environment).changes).toContain(
      `create medusarestorejobs ${name}`,
    );
  });

  test.each([
    ['takes a backup that records the restore', jobs(FINISHED), 1, 'done'],
    ['takes it only once', jobs(FINISHED, job(FINISHED)), 0, 'done'],
    ['waits for it', jobs(FINISHED, job({})), 0, 'still waiting'],
    ['fails if it fails', jobs(FAILED), 1, 'has failed'],
    ['takes it again in the next pod', jobs(FINISHED, job(FAILED)), 1, 'done'],
  ])('%s', (_, world, started, says) => {
    expect(run('record-restore.py', world, BACK)).toEqual({
      changes: Array(started).fill('create medusabackupjobs'),
      ending: expect.stringContaining(says),
    });
  });
});

describe('a restore', () => {
  test('takes the newest complete backup of its source, and leaves no resource behind', () => {
    expect(run('restore.py', {})).toEqual({
      changes: ['create medusatasks', 'delete medusatasks', 'create medusarestorejobs new', 'delete medusarestorejobs'],
      ending: 'done',
    });
  });

  test('takes the last backup before the declared time', () => {
    expect(run('restore.py', {}, { BEFORE: '2026-12-22T03:00:00Z' }).changes).toContain(
      'create medusarestorejobs early',
    );
  });

  test.each(['old', 'users'])('into the cluster %s ignores a backup that it took while it was empty', (name) => {
    expect(
      run('restore.py', { objects: withBackups(backup('empty', 26, `${name}-${name}`)) }, { CLUSTER: name }).changes,
    ).toContain('create medusarestorejobs new');
  });

  test('changes nothing in a cluster with a keyspace', () => {
    expect(run('restore.py', { keyspaces: ['system', 'profiles'] })).toEqual({ changes: [], ending: 'done' });
  });

  test('changes nothing while the keyspaces are unknown', () => {
    expect(run('restore.py', { keyspaces: [] })).toEqual({ changes: [], ending: 'still waiting' });
  });

  test('that is running is awaited, although the first members have its keyspaces', () => {
    expect(
      run('restore.py', { keyspaces: ['system', 'profiles'], objects: { medusarestorejobs: { metadata: {} } } }),
    ).toEqual({ changes: [], ending: 'still waiting' });
  });

  test('that was added to a running cluster waits until the operator has applied that change', () => {
    const objects = withBackups();
    objects.k8ssandraclusters.metadata.generation = 3;
    expect(run('restore.py', { objects })).toEqual({ changes: [], ending: 'still waiting' });
  });

  test('fails without retries if its backup is that of an empty cluster', () => {
    expect(run('restore.py', { restored: [] }).ending).toBe('3');
  });

  test('does not start while Medusa cannot read the store', () => {
    const { changes, ending } = run('restore.py', { ends: { medusatasks: FINISHED } });
    expect([changes.join(), ending]).toEqual([expect.not.stringContaining('medusarestorejobs'), 'still waiting']);
  });

  test.each([
    ['no backup is old enough', {}, { BEFORE: '2026-12-01T00:00:00Z' }, 'no complete backup'],
    [
      'it stayed in the program of a cluster that has made newer backups',
      { objects: withBackups(backup('own', 24, 'users-users')) },
      {},
      'the newer backup own',
    ],
    [
      'the operator refuses it',
      { ends: { ...ENDS, medusarestorejobs: { ...FINISHED, message: 'node counts differ' } } },
      {},
      'node counts differ',
    ],
  ])('fails if %s, so that no user is created', (_, world, environment, says) => {
    expect(run('restore.py', world, environment).ending).toContain(says);
  });
});

test.each([
  ['a new cluster', { now: '2026-12-25T20:00:00Z' }, 'done'],
  [
    'a cluster with only the backups of other pods',
    { now: '2026-12-27T00:00:00Z', objects: withBackups(backup('other', 26)) },
    'no complete backup has begun since 2026-12-25T00:00:00Z',
  ],
  ['a recent backup', { now: '2026-12-27T00:00:00Z', objects: withBackups(backup('own', 26, 'users-users')) }, 'done'],
  [
    'an old backup',
    { now: '2026-12-28T00:00:00Z', objects: withBackups(backup('own', 26, 'users-users')) },
    'no complete backup has begun since 2026-12-26T03:00:00Z',
  ],
])('the check of the age of backups judges %s', (_, world, ending) => {
  expect(run('backup-age.py', world, { SECONDS: String(24 * 3600) }).ending).toBe(ending);
});
