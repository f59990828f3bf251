import { Pod } from './pod';

let pod: Pod;
beforeEach(() => {
  pod = new Pod();
  pod.command('bin/sleep');
});
afterEach(() => pod.remove());

function thread(id: number, name: string, state: string, switches = 70): void {
  pod.write(`proc/1/task/${id}/status`, `Name:\t${name}\nState:\t${state}\nvoluntary_ctxt_switches:\t${switches}\n`);
}

/** The thread runs while the probe sleeps. */
function wakesUp(id: number): void {
  pod.command('bin/sleep', { run: `sed -i s/70/71/ "$PROC/1/task/${id}/status"` });
}

test.each([
  ['valkey-server', 'T (stopped)'],
  ['redis-server', 'S (sleeping)'],
  ['haproxy', 'T (stopped)'],
])('%s is frozen if it stays in the state %s', (name, state) => {
  thread(1, name, state);
  expect(pod.start('alive.sh')).toMatchObject({ code: 1, out: expect.stringContaining('frozen') });
});

test('a server is frozen if only a background thread runs', () => {
  thread(1, 'valkey-server', 'S (sleeping)');
  thread(2, 'jemalloc_bg_thd', 'S (sleeping)');
  wakesUp(2);
  expect(pod.start('alive.sh').code).toBe(1);
});

test('an idle server that wakes up for its timers passes', () => {
  thread(1, 'valkey-server', 'S (sleeping)');
  wakesUp(1);
  expect(pod.start('alive.sh').code).toBe(0);
});

test.each<[string, Parameters<typeof thread>]>([
  ['a server that runs a script', [1, 'valkey-server', 'R (running)']],
  ['a server that waits for its disk', [1, 'valkey-server', 'D (disk sleep)']],
  ['a server that has not started', [1, 'bash', 'S (sleeping)']],
])('%s passes', (_, status) => {
  thread(...status);
  expect(pod.start('alive.sh').code).toBe(0);
});

test.each([
  ['has no counters', 0],
  ['counts only the calls of sched_yield, as gVisor does', 70],
])('an idle proxy passes on a kernel that %s', (_, switches) => {
  thread(1, 'haproxy', 'S (sleeping)', switches);
  pod.write('proc/probe', 'Name:\tbash\nvoluntary_ctxt_switches:\t0\n');
  expect(pod.start('alive.sh', [], { OWN_STATUS: pod.path('proc/probe') }).code).toBe(0);
});
