import { execFileSync } from 'child_process';
import { tmpdir } from 'os';
import { join } from 'path';

const SOURCES = join(__dirname, '../../../../../src');
const FINISHED = { finishTime: '2026-12-25T12:00:00Z' };
const ENDS = { medusatasks: { ...FINISHED, finished: [{}] }, medusarestorejobs: FINISHED };

const backup = (name: string, day: number, pods = 'old-old', status = 'SUCCESS') =>
  ({ metadata: { name }, status: { status, startTime: `2026-12-${day}T03:00:00Z`, nodes: [{ host: `${pods}-zone-a-sts-0` }] } });
const withBackups = (...more: object[]) => ({
  k8ssandraclusters: { metadata: { creationTimestamp: '2026-12-25T00:00:00Z' } },
  medusabackups: { items: [backup('new', 22), backup('early', 20), backup('foreign', 23, 'other-other'), backup('broken', 24, 'old-old', 'FAILED'), { metadata: {} }, ...more] },
});

function run(script: string, world: object, environment: Record<string, string> = {}): { changes: string[]; ending: string } {
  const env = {
    ...process.env,
    PYTHONPATH: join(SOURCES, 'systems/cassandra/scripts'),
    PYTHONDONTWRITEBYTECODE: '1',
    ...{ HOME: tmpdir(), DATACENTER: 'dc1', COPIES: '3', HOST: 'users', CLUSTER: 'users', SOURCE_PODS: 'old-old-', ...environment },
  };
  const folder = script === 'backup-age.py' ? 'systems/cassandra/scripts' : 'systems/cassandra/k8ssandra/scripts';
  const input = JSON.stringify({ keyspaces: ['system', 'system_auth'], objects: withBackups(), ends: ENDS, ...world });
  const printed = execFileSync('python3', [join(__dirname, 'world.py'), join(SOURCES, folder, script)], { env, input, encoding: 'utf8' });
  return JSON.parse(printed.trim().split('\n').pop()!);
}

test('the Job waits until the operator has started all members', () => {
  const cluster = (...conditions: object[]) => ({ objects: { k8ssandraclusters: { status: { conditions } } } });
  const worlds = [{}, cluster({ type: 'RequiresUpdate', status: 'True' }), cluster({ type: 'CassandraInitialized', status: 'True' })];
  expect(worlds.map((world) => run('started.py', world).ending)).toEqual(['still waiting', 'still waiting', 'done']);
});

describe('a restore', () => {
  test('takes the newest complete backup of its source, and leaves no resource behind', () => {
    expect(run('restore.py', {})).toEqual({ changes: ['create medusatasks', 'delete medusatasks', 'create medusarestorejobs new', 'delete medusarestorejobs'], ending: 'done' });
  });

  test('takes the last backup before the declared time', () => {
    expect(run('restore.py', {}, { BEFORE: '2026-12-22T03:00:00Z' }).changes).toContain('create medusarestorejobs early');
  });

  test.each(['old', 'users'])('into the cluster %s ignores a backup that it took while it was empty', (name) => {
    expect(run('restore.py', { objects: withBackups(backup('empty', 26, `${name}-${name}`)) }, { CLUSTER: name }).changes).toContain('create medusarestorejobs new');
  });

  test('changes nothing in a cluster with a keyspace', () => {
    expect(run('restore.py', { keyspaces: ['system', 'profiles'] })).toEqual({ changes: [], ending: 'done' });
  });

  test('changes nothing while the keyspaces are unknown', () => {
    expect(run('restore.py', { keyspaces: [] })).toEqual({ changes: [], ending: 'still waiting' });
  });

  test('that is running is awaited, although the first members have its keyspaces', () => {
    expect(run('restore.py', { keyspaces: ['system', 'profiles'], objects: { medusarestorejobs: { metadata: {} } } })).toEqual({ changes: [], ending: 'still waiting' });
  });

  test('does not start while Medusa cannot read the store', () => {
    const { changes, ending } = run('restore.py', { ends: { medusatasks: FINISHED } });
    expect([changes.join(), ending]).toEqual([expect.not.stringContaining('medusarestorejobs'), 'still waiting']);
  });

  test.each([
    ['no backup is old enough', {}, { BEFORE: '2026-12-01T00:00:00Z' }, 'no complete backup'],
    ['it stayed in the program of a cluster that has made newer backups', { objects: withBackups(backup('own', 24, 'users-users')) }, {}, 'the newer backup own'],
    ['the operator refuses it', { ends: { ...ENDS, medusarestorejobs: { ...FINISHED, message: 'node counts differ' } } }, {}, 'node counts differ'],
  ])('fails if %s, so that no user is created', (_, world, environment, says) => {
    expect(run('restore.py', world, environment).ending).toContain(says);
  });
});

test.each([
  ['a new cluster', { now: '2026-12-25T20:00:00Z' }, 'done'],
  ['a cluster with only the backups of other pods', { now: '2026-12-27T00:00:00Z', objects: withBackups(backup('other', 26)) }, 'no complete backup has begun since 2026-12-25T00:00:00Z'],
  ['a recent backup', { now: '2026-12-27T00:00:00Z', objects: withBackups(backup('own', 26, 'users-users')) }, 'done'],
  ['an old backup', { now: '2026-12-28T00:00:00Z', objects: withBackups(backup('own', 26, 'users-users')) }, 'no complete backup has begun since 2026-12-26T03:00:00Z'],
])('the check of the age of backups judges %s', (_, world, ending) => {
  expect(run('backup-age.py', world, { SECONDS: String(24 * 3600) }).ending).toBe(ending);
});
