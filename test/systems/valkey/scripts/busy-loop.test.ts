import { Pod } from './pod';
import { Answer } from '../../../render/builtin/scripts/sandbox';

let pod: Pod;
beforeEach(() => {
  pod = new Pod();
  // the watch looks once
  pod.command('bin/sleep', { run: '[ ! -e "$RUN/looked" ] && touch "$RUN/looked"; exit' });
  const sources = ['common.sh', 'late-failover.sh', 'busy-loop.sh'].map((name) => `. "$FILES/${name}"\n`);
  pod.write('files/watch.sh', `${sources.join('')}watch_for_busy_loop\n`);
});
afterEach(() => pod.remove());

/** The cycles of the Sentinel's event loop and its commands, both in a second. */
const runs = (cycles: number, commands: number): Answer => ({
  when: 'sentinel.sock info stats',
  out: `instantaneous_ops_per_sec:${commands}\r\ninstantaneous_eventloop_cycles_per_sec:${cycles}\r\n`,
});

const primaryHas = (flags: string): Answer => ({
  when: 'sentinel.sock sentinel master',
  out: `flags\n${flags}\nrole-reported\nmaster\n`,
});

/** Returns the commands that change the Sentinel. */
function changes(): string[] {
  return pod.calls().flatMap((call) => /(?<=sentinel\.sock )sentinel (?:config )?set .*\S/.exec(call) ?? []);
}

test.each([
  ['a whole core', 80_000],
  ['a CPU limit', 4_000],
])('a Sentinel in a busy loop with %s reconnects to servers and Sentinels, and logs that', (_, cycles) => {
  const { out } = pod.start('watch.sh', [runs(cycles, 3), primaryHas('master')]);
  expect(changes()).toEqual(['sentinel set primary auth-user', 'sentinel config set sentinel-user']);
  expect(out).toContain('busy loop: reconnecting');
});

test.each<[string, Answer[]]>([
  ['is idle', [runs(47, 3), primaryHas('master')]],
  ['serves many clients', [runs(7_000, 1_000), primaryHas('master')]],
  ['does not answer', []],
  ['misses the primary', [runs(80_000, 3), primaryHas('s_down,master')]],
  ['runs a failover', [runs(80_000, 3), primaryHas('master,failover_in_progress')]],
])('a Sentinel that %s keeps its connections', (_, answers) => {
  expect(pod.start('watch.sh', answers).out).toBe('');
  expect(changes()).toEqual([]);
});
