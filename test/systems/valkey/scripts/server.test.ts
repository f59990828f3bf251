import { ADMIN_PASSWORD, here, host, identity, MOMENT, peer, Pod, sentinel, sha256 } from './pod';
import { Answer } from '../../../render/builtin/scripts/sandbox';

let pod: Pod;
beforeEach(() => {
  pod = new Pod();
  // the first wait for the peers ends the script, and the loop that reloads files ends at once
  pod.command('bin/sleep', { when: '1', run: 'kill $PPID' }, { code: 1 });
});
afterEach(() => pod.remove());

const names = (ordinal: number, primary: number, epoch: number) => [
  sentinel(ordinal, 'master', 'name', 'primary', 'config-epoch', String(epoch)),
  sentinel(ordinal, 'get-master', host(primary), '6379'),
];
const NAMED = [...names(1, 0, 3), ...names(2, 0, 3)];

/** Returns how the server started, or why it waits. */
function outcome(answers: Answer[], environment?: Record<string, string>): string {
  const { out } = pod.start('server.sh', answers, environment);
  if (!pod.calls().some((call) => call.startsWith('valkey-server'))) return out.trim();
  return /^replicaof .*/m.exec(pod.read('tmp/server.conf'))?.[0] ?? 'primary';
}

test('the only server starts as the primary without asking', () => {
  expect(outcome([], { REPLICAS: '1' })).toBe('primary');
});

test('a container that restarts in its pod keeps the settings that the pod started with', () => {
  pod.write('kept/.keep', '');
  for (const value of [400, 401]) {
    pod.write('files/valkey.conf', `slowlog-max-len ${value}\n`);
    outcome([], { REPLICAS: '1' });
    expect(pod.read('tmp/server.conf')).toContain('slowlog-max-len 400\n');
  }
});

test('a server follows the newest decision, even if its own Sentinel names itself', () => {
  expect(outcome([...names(0, 0, 3), ...names(1, 2, 4), ...names(2, 0, 3)])).toBe(`replicaof ${host(2)} 6379`);
});

test('a server waits for a majority of the Sentinels', () => {
  expect(outcome(names(0, 1, 3))).toBe('waiting: only 1 of 3 Sentinels answer');
});

test("a replica can't be promoted when it starts, and shows the age of its volume", () => {
  pod.withData();
  outcome([...names(1, 1, 3), ...names(2, 1, 3)]);
  expect(pod.read('tmp/server.conf')).toContain(`replica-priority 0\ncluster-node-timeout ${MOMENT}\n`);
});

describe('an empty server that the Sentinels name as the primary', () => {
  test('starts if all others are empty too', () => {
    expect(outcome([...NAMED, ...peer(1, 0), ...peer(2, 0)])).toBe('primary');
  });

  test.each([
    ['runs with a copy', peer(2, 0, 'master_link_down_since_seconds:1')],
    ['is still loading its copy', peer(2, 0, 'master_sync_in_progress:1')],
    ['has restarted with its volume', peer(2, MOMENT)],
  ])('waits if another one %s', (_, other) => {
    expect(outcome([...NAMED, ...peer(1, 0), ...other])).toContain(`waiting: ${host(2)} has newer data`);
  });

  test('does not count an empty server twice if it has the former address of a missing one', () => {
    expect(outcome([...NAMED, ...peer(1, 0), identity(2, 1), ...peer(2, 0)])).toContain(
      'waiting: only 2 of 3 servers answer',
    );
  });

  test('lets the Sentinels promote the only volume with data, once all servers answer', () => {
    outcome([...NAMED, ...peer(2, MOMENT)]);
    expect(pod.nominated()).toEqual([]);
    outcome([...NAMED, ...peer(1, 0), ...peer(2, MOMENT)]);
    expect(pod.nominated()).toEqual(['s-server-2']);
  });

  test('waits for a missing server if that has a volume, and only for 30 s in a cache', () => {
    const answers = [...NAMED, ...peer(1, 0)];
    expect(outcome(answers, { SECONDS: '3600' })).toContain('waiting: only 2 of 3 servers answer');
    pod.write('files/valkey.conf', 'appendonly no\n');
    expect(outcome(answers, { SECONDS: '-3600' })).toContain('waiting: only 2 of 3 servers answer');
    expect(outcome(answers, { SECONDS: '3600' })).toBe('primary');
  });

  test('of a cache begins these 30 s again whenever a server with data answers', () => {
    pod.write('files/valkey.conf', 'appendonly no\n');
    const pauses = pod.path('pauses');
    pod.command(
      'bin/sleep',
      { when: '1', run: `[ ! -e '${pauses}' ] || kill $PPID; touch '${pauses}'; exit` },
      { code: 1 },
    );
    const [first, ...rest] = peer(2, 0, 'master_link_down_since_seconds:1');
    const untilPause = { when: first.when, run: `[ -e '${pauses}' ] || printf %s '${first.out}'; exit` };
    expect(outcome([...NAMED, ...peer(1, 0), untilPause, ...rest], { SECONDS: '3600' })).toMatch(
      /has newer data.*\nwaiting: only 2 of 3 servers answer/,
    );
  });
});

describe('a server with data that the Sentinels name as the primary', () => {
  beforeEach(() => pod.withData());

  test('starts after all pods stopped together, also while one of them is missing', () => {
    expect(outcome([...NAMED, ...peer(1, MOMENT + 4)])).toBe('primary');
  });

  test('waits for a missing server if the other one is empty, because its own volume may be outdated', () => {
    expect(outcome([...NAMED, ...peer(1, 0)])).toContain('waiting: only 2 of 3 servers answer');
    expect(outcome([...NAMED, ...peer(1, 0), ...peer(2, 0)])).toBe('primary');
  });

  test.each([
    ['a replica kept running', peer(1, MOMENT - 3600, 'master_link_down_since_seconds:2')],
    ['its volume is older than that of a replica', peer(1, MOMENT + 3600)],
  ])('waits for a failover if %s', (_, other) => {
    expect(outcome([...NAMED, ...other])).toContain('has newer data');
  });
});

test('the users have derived passwords, and no command line contains one', () => {
  pod.write('files/users', 'shop ~a* +@all\n');
  outcome([...NAMED, ...peer(1, 0), ...peer(2, 0)]);
  expect(pod.read('tmp/server.acl')).toBe(
    `user default on #${sha256(ADMIN_PASSWORD)} ~* &* +@all\nuser shop on #${sha256(sha256(`shop:${ADMIN_PASSWORD}`))} ~a* +@all\n`,
  );
  expect(pod.calls().join()).not.toContain(ADMIN_PASSWORD);
});

test('changed users are loaded again until the server accepts them, and then no more', () => {
  const count = (name: string) => `echo >>'${pod.path(name)}'; n=$(wc -l <'${pod.path(name)}')`;
  pod.command('bin/sleep', {
    run: `${count('rounds')}; echo 'report +@all' >"$FILES/users"; ((n < 5)) || { touch "$RUN/ended"; exit 1; }`,
  });
  pod.command('bin/valkey-server', { run: 'until [ -f "$RUN/ended" ]; do /bin/sleep 0.05; done' });
  pod.start(
    'server.sh',
    [
      { when: 'acl load', run: `${count('loads')}; ((n > 1)) && echo OK || echo LOADING; exit` },
      here('config set', 'OK'),
    ],
    { REPLICAS: '1' },
  );
  expect(pod.read('loads')).toBe('\n\n');
  expect(pod.read('tmp/server.acl')).toContain('user report on');
});

describe('a user with passwordSecret', () => {
  beforeEach(() => pod.write('files/users', 'report +@all\nshop +@all\n'));

  test('has exactly the password in its Secret', () => {
    pod.write('passwords/report/password', 'two "words"\n');
    outcome([], { REPLICAS: '1' });
    expect(pod.read('tmp/server.acl')).toContain(`user report on #${sha256('two "words"\n')} +@all\n`);
  });

  test.each([
    ['no key', 'other'],
    ['an empty password', 'password'],
  ])("can't log in if its Secret has %s, not even with the derived password", (_, key) => {
    pod.write(`passwords/report/${key}`, '');
    expect(pod.start('server.sh', [], { REPLICAS: '1' }).out).toContain("the user report can't log in");
    expect(pod.read('tmp/server.acl').match(/^user \S+/gm)).toEqual(['user default', 'user shop']);
  });

  test('is the only one that is disconnected when its password changes', () => {
    pod.write('passwords/report/password', 'former');
    pod.command('bin/sleep', {
      run: '[ "$(cat "$PASSWORDS/report/password")" = former ] || { touch "$RUN/ended"; exit 1; }; printf new >"$PASSWORDS/report/password"',
    });
    pod.command('bin/valkey-server', { run: 'until [ -f "$RUN/ended" ]; do /bin/sleep 0.05; done' });
    pod.start('server.sh', [here('acl load', 'OK'), here('config set', 'OK')], { REPLICAS: '1' });
    expect(pod.read('tmp/server.acl')).toContain(`user report on #${sha256('new')} `);
    expect(pod.calls().flatMap((call) => /client kill .*/.exec(call) ?? [])).toEqual([
      'client kill user report type normal',
      'client kill user report type pubsub',
    ]);
  });

  test('also logs in without its name if its grant says so, until that is removed', () => {
    pod.write('passwords/report/password', 'secret');
    pod.write('files/password-only', 'report\n');
    pod.command('bin/sleep', {
      run: '[ -e "$FILES/password-only" ] || { touch "$RUN/ended"; exit 1; }; cp "$RUN/server.acl" "$RUN/first.acl"; rm "$FILES/password-only"',
    });
    pod.command('bin/valkey-server', { run: 'until [ -f "$RUN/ended" ]; do /bin/sleep 0.05; done' });
    pod.start('server.sh', [here('acl load', 'OK'), here('config set', 'OK')], { REPLICAS: '1' });
    expect(pod.read('tmp/first.acl')).toContain(`user default on #${sha256(ADMIN_PASSWORD)} #${sha256('secret')} ~*`);
    expect(pod.read('tmp/server.acl')).toContain(`user default on #${sha256(ADMIN_PASSWORD)} ~*`);
    expect(pod.calls().flatMap((call) => /client kill .*/.exec(call) ?? [])).toEqual([
      'client kill user default type normal',
      'client kill user default type pubsub',
    ]);
  });
});

test('a primary with an empty volume logs that it starts without data, and one with data does not', () => {
  const log = () => pod.start('server.sh', [], { REPLICAS: '1' }).out;
  expect(log()).toContain('starting as the primary without data');
  pod.withData();
  expect(log()).toBe('');
});
