import { FOLDERS, simulateStore, storeBackup } from './store';
import { Answer, Sandbox } from '../../../render/builtin/scripts/sandbox';

let pod: Sandbox;
beforeEach(() => {
  pod = new Sandbox();
  storeBackup(pod, '20200101T030000Z-a1');
  pod.write('volume/lost+found', '');
  pod.command('bin/valkey-server', { run: `env > ${pod.path('environment')}; exec sleep 60` });
});
afterEach(() => pod.remove());

const HAS_KEYS = { when: 'info keyspace', out: 'db0:keys=3,expires=0\n' };

/** Returns the exit code and the last line of the log. */
function drill(environment = {}, ...answers: Answer[]): string {
  pod.command(
    'bin/valkey-cli',
    { when: 'ping', run: `test -s ${pod.path('environment')} && echo PONG; exit` },
    ...answers,
    HAS_KEYS,
  );
  const { code, out } = pod.runBeside(FOLDERS, 'drill-snapshot.sh', {
    ...simulateStore(pod),
    VOLUME: pod.path('volume'),
    ROOM_BYTES: '1000000',
    OLDEST_SECONDS: '9999999999',
    ...environment,
  });
  expect(pod.has('volume/data')).toBe(false);
  return `${code} ${out.trim().split('\n').at(-1)}`;
}

test('the server has no keys of the store', () => {
  expect(drill({ AWS_SECRET_ACCESS_KEY: 'secret' })).toBe('0 passed');
  expect(pod.read('environment')).not.toMatch(/AWS_|RCLONE/);
});

test.each<[string, object, RegExp]>([
  ['old data', { OLDEST_SECONDS: '3600' }, /^3 missed recoveryPoint/],
  ['a slow restore', { LONGEST_SECONDS: '-1' }, /^3 missed recoveryTime/],
  ['data that does not fit', { ROOM_BYTES: '10' }, /^1 .*no room.*backup\.drill\.storage/],
  ['a store without backups', { BACKUPS: '/nonexistent' }, /^1 .*has no complete backup/],
  ['a store that denies access', { RCLONE: 'false' }, /^1 .*can't be restored/],
])('%s fails the drill', (_, environment, expected) => {
  expect(drill(environment)).toMatch(expected);
});

test('a full volume is named as the cause', () => {
  pod.command('bin/valkey-server', { err: 'No space left on device', code: 3 });
  expect(drill()).toMatch(/^1 .*no room/);
});

test('an empty backup is a failure, even if it is also old', () => {
  expect(drill({ OLDEST_SECONDS: '1' }, { when: 'info keyspace', out: '# Keyspace\n' })).toBe(
    '1 failed: the backup is empty',
  );
});

test.each([
  ['"OK"\n1', 0],
  ['1\n0', 1],
  ['NULL', 1],
  ['1\n', 1],
  ['ERROR,"ERR unknown command"', 1],
])('the replies %j to a check', (replies, code) => {
  expect(drill({ CHECK: 'commands' }, { when: '--csv', out: `${replies}\n"PONG"\n` })).toMatch(new RegExp(`^${code} `));
});
