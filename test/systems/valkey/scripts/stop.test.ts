import { here, host, known, Pod, sentinel, server } from './pod';
import { Answer } from '../../../render/builtin/scripts/sandbox';

let pod: Pod;
beforeEach(() => (pod = new Pod()));
afterEach(() => pod.remove());

const PRIMARY = here('info', 'role:master', `slave0:ip=${host(1)},port=6379,state=online`, 'master_repl_offset:500');
const replica = (ordinal: number, offset: number) =>
  server(ordinal, 'info', 'role:slave', 'master_link_status:up', `slave_repl_offset:${offset}`);
const promotes = (ordinal: number) => [
  sentinel(ordinal, 'failover', 'OK'),
  sentinel(ordinal, 'get-master', host(1), '6379'),
];

/** Returns the commands that change something. */
function changes(answers: Answer[], environment?: Record<string, string>): string[] {
  expect(pod.start('stop.sh', answers, environment).code).toBe(0);
  return pod.calls().flatMap((call) => /client pause|s-server-\d(?=.*sentinel failover)/.exec(call) ?? []);
}

test('a replica stops at once', () => {
  expect(changes([here('info', 'role:slave'), replica(1, 500), ...promotes(1)])).toEqual([]);
});

test('a primary whose peers are all gone stops at once', () => {
  expect(changes([PRIMARY])).toEqual([]);
});

test('a primary pauses writes before it asks for a failover, and asks the next Sentinel if one refuses', () => {
  expect(
    changes([PRIMARY, replica(1, 500), replica(2, 500), sentinel(1, 'failover', 'NOGOODSLAVE'), ...promotes(2)]),
  ).toEqual(['client pause', 's-server-1', 's-server-2']);
});

test('a primary asks for no failover while a replica lacks writes, because the Sentinel might choose that one', () => {
  expect(changes([PRIMARY, replica(1, 500), replica(2, 499), ...promotes(1)])).toEqual(['client pause']);
});

test('a primary keeps accepting writes while a replica copies its data', () => {
  pod.command('bin/sleep', { run: 'touch "$RUN/copied"' });
  const copying = {
    when: `${host(2)} -p 6379 info`,
    run: '[ -f "$RUN/copied" ] && printf "master_link_status:up\\nslave_repl_offset:500\\n" || echo master_link_status:down',
  };
  expect(changes([PRIMARY, replica(1, 500), copying, ...promotes(1)])).toEqual(['client pause', 's-server-1']);
  expect(pod.calls().join()).toMatch(/sleep.*client pause/);
});

/** A Sentinel whose answer about the replicas changes when the hook has waited. */
function learning(ordinal: number, before: string[], after: string[]): Answer {
  pod.command('bin/sleep', { run: 'touch "$RUN/waited"' });
  const print = (words: string[]) => `printf '%s\\n' ${words.join(' ')}`;
  return {
    when: `${host(ordinal)} -p 26379 sentinel replicas`,
    run: `[ -f "$RUN/waited" ] && ${print(after)} || ${print(before)}`,
  };
}

test('a primary keeps accepting writes until a Sentinel has read the priority of a replica that has just started', () => {
  expect(changes([PRIMARY, replica(1, 500), learning(1, known(1, { priority: 0 }), known(1)), ...promotes(1)])).toEqual(
    ['client pause', 's-server-1'],
  );
  expect(pod.calls().join()).toMatch(/sleep.*client pause/);
});

test('a primary keeps accepting writes until a Sentinel is connected to the replica that it must redirect', () => {
  const connecting = learning(1, [...known(1, { flags: 's_down,slave' }), ...known(2)], [...known(1), ...known(2)]);
  expect(changes([PRIMARY, replica(1, 500), replica(2, 500), connecting, ...promotes(1)])).toEqual([
    'client pause',
    's-server-1',
  ]);
  expect(pod.calls().join()).toMatch(/sleep.*client pause/);
});

test('a primary asks the Sentinel that is connected to all replicas, and does not wait for one that tries a former address', () => {
  pod.command('bin/sleep');
  expect(
    changes([
      PRIMARY,
      replica(1, 500),
      replica(2, 500),
      ...promotes(1),
      ...promotes(2),
      sentinel(1, 'replicas', ...known(1), ...known(2, { replyAge: 9000 })),
      sentinel(2, 'replicas', ...known(1), ...known(2)),
    ]),
  ).toEqual(['client pause', 's-server-2']);
  expect(pod.calls().join()).not.toMatch(/sleep/);
});

test('a pod that started alone hands over to the replicas that were added since', () => {
  expect(changes([PRIMARY, replica(1, 500), ...promotes(1)], { REPLICAS: '1' })).toEqual([
    'client pause',
    's-server-1',
  ]);
});
