import { host, identity, MOMENT, peer, Pod, server } from './pod';
import { Answer } from '../../../render/builtin/scripts/sandbox';

let pod: Pod;
beforeEach(() => {
  pod = new Pod();
  // the watch looks once
  pod.command('bin/sleep', { run: '[ ! -e "$RUN/looked" ] && touch "$RUN/looked"; exit' });
  pod.write('files/watch.sh', '. "$FILES/common.sh"\n. "$FILES/late-failover.sh"\nwatch_for_late_failover\n');
});
afterEach(() => pod.remove());

/** The Sentinel of this pod names a primary, whose last answer has that age in milliseconds. */
const names = (primary: number, replyAge = 90_000): Answer => ({
  when: 'sentinel.sock sentinel master',
  out: ['ip', host(primary), 'last-ok-ping-reply', replyAge, 'down-after-milliseconds', 5000, ''].join('\n'),
});

const COMPLETE = ['aof_enabled:1', 'aof_rewrite_in_progress:0', 'aof_last_write_status:ok'];

/** A server that has kept running. */
const live = (ordinal: number, replication: string[], persistence = COMPLETE) => [
  identity(ordinal),
  server(ordinal, 'config get', 'cluster-node-timeout', '0'),
  server(ordinal, 'info replication', ...replication),
  server(ordinal, 'info persistence', ...persistence),
];
const orphaned = (offset: number, seconds = 90) => [
  'role:slave',
  `slave_repl_offset:${offset}`,
  `master_link_down_since_seconds:${seconds}`,
];
const replica = (ordinal: number, offset: number) => live(ordinal, orphaned(offset));

/** Returns the commands that change a server. */
function actions(answers: Answer[], environment?: Record<string, string>): string[] {
  pod.start('watch.sh', answers, environment);
  return pod.calls().flatMap((call) => {
    const [, name, command] = /-h (s-server-\d).* 6379 (replicaof .*|shutdown.*)/.exec(call) ?? [];
    return command ? [`${name} ${command}`] : [];
  });
}

describe("the primary's pod is gone", () => {
  test('the replica with the most writes is offered to the Sentinels', () => {
    expect(actions([names(2), ...replica(0, 99), ...replica(1, 100)])).toEqual(['s-server-1 replicaof no one']);
  });

  test.each<[string, Answer[]]>([
    ['does not answer', []],
    ['has restarted without data', peer(1, 0)],
    ['has restarted with its volume', peer(1, MOMENT)],
    ['is still acceptable to Sentinel', live(1, orphaned(1, 50))],
    ['follows a primary', live(1, ['role:slave', 'master_link_status:up'])],
    ['copies a primary', live(1, [...orphaned(1), 'master_sync_in_progress:1'])],
    ['was offered already', live(1, ['role:master'])],
  ])('nothing happens to a replica if the other one %s', (_, other) => {
    expect(actions([names(2), ...replica(0, 100), ...other])).toEqual([]);
  });

  test('the log names the servers that may have newer data', () => {
    expect(pod.start('watch.sh', [names(2), ...replica(0, 100)]).out).toContain(`waiting for ${host(1)} ${host(2)}`);
  });

  test('the log names no server as the newest if all answer, and a restarted one may have newer data', () => {
    const { out } = pod.start('watch.sh', [names(2), ...replica(0, 100), ...peer(1, MOMENT), ...peer(2, MOMENT)]);
    expect(out).not.toContain('newer data than');
  });

  test('two of five servers are not enough', () => {
    expect(actions([names(4), ...replica(0, 9), ...replica(1, 9)], { REPLICAS: '5' })).toEqual([]);
  });
});

test.each<[string, Answer[]]>([
  ['the primary answers this Sentinel', [names(2, 400)]],
  ['this Sentinel does not answer', []],
])('replicas without a connection stay replicas while %s', (_, sentinel) => {
  expect(actions([...sentinel, ...replica(0, 9), ...replica(1, 9)])).toEqual([]);
});

describe('the primary has restarted in this pod, and only one replica has kept running', () => {
  test('that replica is offered if it has the only copy', () => {
    expect(actions([names(0), ...replica(1, 9), ...peer(2, 0)])).toEqual(['s-server-1 replicaof no one']);
  });

  test('an empty primary waits for a missing server', () => {
    expect(actions([names(0), ...replica(1, 9)])).toEqual([]);
  });

  test("it is restarted, and not offered, if the primary's volume may be newer", () => {
    pod.withData();
    expect(actions([names(0), ...replica(1, 9)])).toEqual(['s-server-1 shutdown']);
  });

  test("it is restarted if the other replica's volume may be newer", () => {
    expect(actions([names(0), ...replica(1, 9), ...peer(2, MOMENT)])).toEqual(['s-server-1 shutdown']);
  });

  test.each(['aof_rewrite_in_progress:1', 'aof_last_write_status:err'])('it is not restarted with %s', (line) => {
    pod.withData();
    expect(actions([names(0), ...live(1, orphaned(9), ['aof_enabled:1', line])])).toEqual([]);
  });

  test('the log names it if its volume is full', () => {
    pod.withData();
    const answers = [names(0), ...live(1, orphaned(9), ['aof_enabled:1', 'aof_last_write_status:err'])];
    expect(pod.start('watch.sh', answers).out).toContain(`the volume of ${host(1)} lacks writes`);
  });

  test('a frozen primary does not count as empty', () => {
    pod.write('tmp/valkey.sock', '');
    expect(actions([names(0), ...replica(1, 9), ...peer(2, 0)])).toEqual([]);
  });
});
