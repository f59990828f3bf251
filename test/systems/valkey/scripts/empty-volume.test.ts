import { rmSync, statSync } from 'node:fs';
import { host, peer, Pod, sentinel } from './pod';
import { FOLDERS, simulateStore, storeBackup } from './store';
import { VALKEY_SUPPORT } from '../../../../src/systems/valkey/commands';
import { Answer } from '../../../render/builtin/scripts/sandbox';

const [OLDER, NEWEST, LATER] = ['20261223T030000Z-a1', '20261224T030000Z-a1', '20261225T030000Z-a1'];
const BASE = 'data/appendonlydir/appendonly.aof.1.base.rdb';

let pod: Pod;
beforeEach(() => {
  pod = new Pod();
  // A wait ends the script, unless it follows a restore. The loop that reloads files ends at once.
  pod.command('bin/sleep', { when: '1', run: `test -e ${pod.path(BASE)} || kill $PPID; exit 0` }, { code: 1 });
  pod.write('files/backup-question', 'question');
  pod.write('files/record-key', 'initialized');
});
afterEach(() => pod.remove());

/** Returns `started`, or the reason why the server waits. */
function outcome(environment: Record<string, string> = {}, answers: Answer[] = []): string {
  pod.command('bin/valkey-cli', ...answers);
  const { out } = pod.runBeside(FOLDERS, 'server.sh', {
    REPLICAS: '1',
    CLUSTER: 's',
    RECORD: pod.path('record'),
    ...environment,
  });
  return pod.calls().some((call) => call.startsWith('valkey-server')) ? 'started' : out;
}

function restoring(backups: string[], environment = {}): string {
  for (const name of backups) storeBackup(pod, name);
  return outcome({ ...simulateStore(pod), ...environment });
}

test.each<[string, Record<string, string>, RegExp]>([
  ['waits for the answer of the store', { 'older-question': 'none' }, /has not looked for backups yet/],
  ['starts if the store has no backup', { question: 'none' }, /^started$/],
  [
    'refuses if the store has a backup',
    { question: NEWEST },
    /the store has the backup 20261224T030000Z-a1.*restore: \{ store/,
  ],
  [
    'refuses if the cluster had data, even without a backup',
    { question: 'none', initialized: 'true' },
    /this cluster had data/,
  ],
])('an empty primary %s', (_, record, expected) => {
  for (const [key, value] of Object.entries(record)) pod.write(`record/${key}`, value);
  expect(outcome()).toMatch(expected);
});

test.each([
  ['starts in a new cluster', [], /^started$/],
  ['refuses if the cluster had data, and status knows the line', ['initialized'], VALKEY_SUPPORT.logErrors![0].pattern],
])('without backups, an empty primary %s', (_, keys, expected) => {
  rmSync(pod.path('files/backup-question'));
  for (const key of keys) pod.write(`record/${key}`, 'true');
  expect(outcome()).toMatch(expected);
});

test('a new word permits one start', () => {
  pod.write('files/record-key', 'initialized-lost');
  for (const [key, value] of [
    ['question', 'none'],
    ['initialized', 'true'],
    ['initialized-used', 'true'],
  ]) {
    pod.write(`record/${key}`, value);
  }
  expect(outcome()).toBe('started');
});

test('a server with data needs no record, and ignores restore', () => {
  pod.withData();
  expect(restoring([NEWEST])).toBe('started');
  expect(pod.has(BASE)).toBe(false);
});

describe('one of three empty servers', () => {
  const naming = (primary: number) =>
    [1, 2].flatMap((ordinal) => [
      sentinel(ordinal, 'master', 'config-epoch', '0'),
      sentinel(ordinal, 'get-master', host(primary)),
    ]);

  test('restores nothing as a replica', () => {
    storeBackup(pod, NEWEST);
    expect(outcome({ REPLICAS: '3', ...simulateStore(pod) }, naming(1))).toBe('started');
    expect(pod.has(BASE)).toBe(false);
  });

  test('restores nothing while another server has data', () => {
    storeBackup(pod, NEWEST);
    pod.write('record/question', NEWEST);
    expect(outcome({ REPLICAS: '3', ...simulateStore(pod) }, [...naming(0), ...peer(1, 1000), ...peer(2, 0)])).toMatch(
      /has newer data/,
    );
  });
});

describe('a restore', () => {
  beforeEach(() => pod.write('record/question', NEWEST));

  test('makes the snapshot the base of the append-only file, with the time of the backup', () => {
    pod.write(`store/${LATER}/dump.rdb`, 'incomplete');
    expect(restoring([OLDER, NEWEST])).toBe('started');
    expect(pod.read(BASE)).toBe(NEWEST);
    expect(pod.read('data/appendonlydir/appendonly.aof.manifest')).toBe(
      'file appendonly.aof.1.base.rdb seq 1 type b\n',
    );
    expect(statSync(pod.path('data/appendonlydir/current')).mtime.toJSON()).toBe('2026-12-24T03:00:00.000Z');
  });

  test('accepts a backup that was made after the answer', () => {
    expect(restoring([NEWEST, LATER])).toBe('started');
  });

  test.each<[string, string[], object, RegExp]>([
    ['an older backup', [OLDER, NEWEST], { BEFORE: '20261224T000000Z' }, /but the newest backup of this cluster is/],
    ['the backup of other data', ['20261225T030000Z-b2'], {}, /but the newest backup of this cluster is/],
    ['a choice between initializations', [NEWEST, '20261225T030000Z-b2'], {}, /different initializations/],
    ['an empty store', [], {}, /has no complete backup/],
    ['a store that denies access', [], { RCLONE: 'false' }, /can't be read/],
  ])('refuses %s', (_, backups, environment, expected) => {
    expect(restoring(backups, environment)).toMatch(expected);
  });

  test('refuses a damaged snapshot, and leaves no data', () => {
    storeBackup(pod, NEWEST);
    pod.write(`store/${NEWEST}/dump.rdb`, 'damaged');
    expect(restoring([])).toMatch(/is damaged/);
    expect(pod.has('data/appendonlydir')).toBe(false);
  });
});
