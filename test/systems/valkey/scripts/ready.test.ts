import { here, known, MOMENT, peer, Pod, sentinel } from './pod';
import { Answer } from '../../../render/builtin/scripts/sandbox';

let pod: Pod;
beforeEach(() => (pod = new Pod()));
afterEach(() => pod.remove());

const PROXY = { when: 'localhost -p 6380 ping', out: 'PONG\n' };
const SYNCED = ['loading:0', 'role:slave', 'master_link_status:up'];
const sees = (state = {}) => sentinel(1, 'replicas', ...known(0, state), ...known(2));
const probe = (info: string[], ...answers: Answer[]) =>
  pod.start('ready.sh', [here('info', ...info), here('config set', 'OK'), ...answers]);

test.each<[string, string[], Answer[], string]>([
  ['a server that waits to start', [], [PROXY], 'has not started'],
  ['a server that loads its volume', ['loading:1', 'async_loading:0', 'role:master'], [PROXY], 'is loading'],
  [
    'a replica that has never reached the primary',
    ['loading:0', 'role:slave', 'master_link_down_since_seconds:-1'],
    [PROXY],
    'has not copied',
  ],
  ['a pod whose proxy leads nowhere', SYNCED, [], 'the proxy finds no primary'],
  [
    'a replica whose name a Sentinel does not resolve',
    SYNCED,
    [PROXY, sees({ flags: 'slave,disconnected' })],
    'is not connected',
  ],
  [
    'a replica that a Sentinel looks for at its former address',
    SYNCED,
    [PROXY, sees({ replyAge: 9000 })],
    'is not connected',
  ],
])('%s is not Ready', (_, info, answers, reason) => {
  expect(probe(info, ...answers)).toMatchObject({ code: 1, out: expect.stringContaining(reason) });
});

test('a replica becomes Ready and promotable although a pod is down, and stays Ready without its primary', () => {
  expect(probe(SYNCED, PROXY, sees()).code).toBe(0);
  expect(pod.calls().join()).toContain('config set replica-priority 100');
  expect(probe(['loading:0', 'role:slave', 'master_link_status:down']).code).toBe(0);
  expect(probe(['loading:0', 'role:slave', 'master_sync_in_progress:1']).code).toBe(1);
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
