import { here, known, MOMENT, peer, Pod, sentinel } from './pod';
import { Answer } from '../../../render/builtin/scripts/sandbox';

let pod: Pod;
beforeEach(() => {
  pod = new Pod();
  pod.withProxy('master');
});
afterEach(() => pod.remove());

const SYNCED = ['loading:0', 'role:slave', 'master_link_status:up'];
const sees = (state = {}) => sentinel(1, 'replicas', ...known(0, state), ...known(2));
const probe = (info: string[], ...answers: Answer[]) =>
  pod.start('ready.sh', [here('info', ...info), here('config set', 'OK'), ...answers]);

test.each<[string, string[], Answer[], string]>([
  ['a server that waits to start', [], [], 'has not started'],
  ['a server that loads its volume', ['loading:1', 'async_loading:0', 'role:master'], [], 'is loading'],
  [
    'a replica that has never reached the primary',
    ['loading:0', 'role:slave', 'master_link_down_since_seconds:-1'],
    [],
    'has not copied',
  ],
  [
    'a replica whose name a Sentinel does not resolve',
    SYNCED,
    [sees({ flags: 'slave,disconnected' })],
    'is not connected',
  ],
  ['a replica that a Sentinel looks for at its former address', SYNCED, [sees({ replyAge: 9000 })], 'is not connected'],
])('%s is not Ready', (_, info, answers, reason) => {
  expect(probe(info, ...answers)).toMatchObject({ code: 1, out: expect.stringContaining(reason) });
});

test('a replica becomes Ready and promotable although a pod is down, and stays Ready without its primary', () => {
  expect(probe(SYNCED, sees()).code).toBe(0);
  expect(pod.calls().join()).toContain('config set replica-priority 100');
  expect(probe(['loading:0', 'role:slave', 'master_link_status:down']).code).toBe(0);
  expect(probe(['loading:0', 'role:slave', 'master_sync_in_progress:1']).code).toBe(1);
});

test.each([
  ['leads nowhere', 'none', 1],
  ['has no free connection', 'full', 0],
])('a restarted server beside a proxy that %s', (_, state, code) => {
  pod.withProxy(state);
  expect(probe(SYNCED).code).toBe(code);
  expect(pod.calls().join()).not.toContain('6380');
});

test('the proxy of an earlier release is asked at the port of the clients', () => {
  pod.environment.PROXY_STATE = pod.path('no/port');
  expect(probe(SYNCED)).toMatchObject({ code: 1, out: 'the proxy finds no primary that accepts writes\n' });
  expect(probe(SYNCED, { when: 'localhost -p 6380 role', out: 'master\n7\n' }).code).toBe(0);
});

test.each([
  ['has no free connection', 'AUTH failed: ERR max number of clients reached', 0],
  ['has none, and closes it before the login', 'Error: Broken pipe', 0],
  ['has stopped', 'Could not connect to Valkey at /tmp/valkey.sock: No such file or directory', 1],
])('a server that was Ready and %s', (_, err, code) => {
  expect(pod.start('ready.sh', [{ err, code: 1 }]).code).toBe(1);
  expect(probe(SYNCED).code).toBe(0);
  expect(pod.start('ready.sh', [{ err, code: 1 }]).code).toBe(code);
});

test.each<[string, string[], string, boolean]>([
  ['a connected replica', SYNCED, 'READONLY', true],
  ['a primary that accepts writes', ['loading:0', 'role:master'], '0', true],
  ['a deposed primary', ['loading:0', 'role:master'], 'NOREPLICAS', false],
  ['a replica without a primary', ['loading:0', 'role:slave', 'master_link_status:down'], 'READONLY', false],
  ['a replica that has not written its copy yet', [...SYNCED, 'aof_rewrite_in_progress:1'], 'READONLY', false],
])('the volume of %s is marked as up to date, or not', (_, info, write, marked) => {
  pod.write('data/appendonlydir/manifest', '');
  probe(['aof_enabled:1', ...info], here('del', write));
  expect(pod.has('data/appendonlydir/current')).toBe(marked);
});

test.each<[string, Answer[], string[]]>([
  ['no other server answers, although one may have a newer volume', [], []],
  ['the only other one is empty', peer(1, 0), []],
  ['another one has kept running', peer(1, 0, 'master_link_down_since_seconds:3'), []],
  ['another volume is older', peer(1, MOMENT - 1), ['s-server-0']],
  ['another volume is newer', peer(1, MOMENT + 1), ['s-server-1']],
])('a replica that restarted with its volume finds no primary, and %s', (_, peers, promotable) => {
  pod.withData();
  probe(['loading:0', 'role:slave', 'master_link_down_since_seconds:-1'], ...peers);
  expect(pod.nominated()).toEqual(promotable);
});

test.each<[string, string[], boolean]>([
  ['deleted when the replica follows its primary', SYNCED, false],
  ['deleted while the replica loads it', ['loading:1', 'role:slave', 'master_link_status:down'], false],
  [
    'kept until the replica has opened it',
    ['loading:0', 'role:slave', 'master_link_status:down', 'master_sync_in_progress:1'],
    true,
  ],
])('a received snapshot is %s', (_, info, kept) => {
  pod.write('data/sync.rdb', '');
  probe(info);
  expect(pod.has('data/sync.rdb')).toBe(kept);
});
