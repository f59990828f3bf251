import { Pod } from './pod';

const FILE = 'data/appendonlydir/appendonly.aof.2.incr.aof';
const command = (value: string) => `*2\r\n$3\r\nDEL\r\n$${value.length}\r\n${value}\r\n`;
const [FIRST, SECOND] = [command('a\0\0*1'), command('b')];
const GAP = '\0'.repeat(11);

let pod: Pod;
beforeEach(() => (pod = new Pod()));
afterEach(() => pod.remove());

/**
 * Returns the file with which the server starts. `errors`: the offsets that the check tool reports, one for each run.
 */
function repaired(content: string, ...errors: number[]): string {
  pod.write(FILE, content);
  pod.write('errors', errors.map((at) => `AOF analyzed: size=9, ok_up_to=${at}, ok_up_to_line=6, diff=9\n`).join(''));
  pod.command('bin/sleep', { code: 1 });
  pod.command('bin/valkey-server', {
    when: '.aof',
    run: `head -1 '${pod.path('errors')}'; sed -i 1d '${pod.path('errors')}'`,
  });
  pod.start('repair-aof.sh', [], { REPLICAS: '1' });
  expect(pod.calls()).toContain(`valkey-server ${pod.path('tmp/server.conf')}`);
  return pod.read(FILE);
}

test('the gaps that a full volume has left are removed, and zeros in a value stay', () => {
  const errors = [FIRST.length, FIRST.length + SECOND.length];
  expect(repaired(`${FIRST}${GAP}${SECOND}\0${FIRST}`, ...errors)).toBe(FIRST + SECOND + FIRST);
});

test.each([
  ['zeros that have replaced the beginning of a command', FIRST + GAP + SECOND.slice(4)],
  ['zeros at the end', FIRST + GAP],
  ['a truncated command', FIRST + SECOND.slice(0, 9)],
])('a file with %s is not changed', (_, content) => {
  expect(repaired(content, FIRST.length)).toBe(content);
});

test('a sound file is not changed', () => {
  expect(repaired(FIRST + SECOND)).toBe(FIRST + SECOND);
});
