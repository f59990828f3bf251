import { host, Pod, sha256 } from './pod';

let pod: Pod;
beforeEach(() => (pod = new Pod()));
afterEach(() => pod.remove());

function configured(): string[] {
  pod.start('sentinel.sh');
  return pod.read('data/sentinel.conf').split('\n');
}

test('a new Sentinel names the first pod, and knows all others from the start', () => {
  expect(configured()).toEqual(
    expect.arrayContaining([
      `sentinel monitor primary ${host(0)} 6379 2`,
      ...[1, 2].flatMap((i) => [
        `sentinel known-replica primary ${host(i)} 6379`,
        `sentinel known-sentinel primary ${host(i)} 26379 ${sha256(host(i)).slice(0, 40)}`,
      ]),
    ]),
  );
});

test('a Sentinel keeps its primary and its epochs, and forgets removed pods', () => {
  const epochs = ['sentinel config-epoch primary 7', 'sentinel leader-epoch primary 8', 'sentinel current-epoch 8'];
  pod.write(
    'data/sentinel.conf',
    [
      `sentinel monitor primary ${host(2)} 6379 3`,
      ...epochs,
      `sentinel known-replica primary ${host(4)} 6379`,
      '',
    ].join('\n'),
  );
  const lines = configured();
  expect(lines).toEqual(expect.arrayContaining([`sentinel monitor primary ${host(2)} 6379 2`, ...epochs]));
  expect(lines.filter((line) => line.includes('known-replica'))).toEqual(
    [0, 1].map((i) => `sentinel known-replica primary ${host(i)} 6379`),
  );
});

test('a renewed certificate restarts the process, and a process that ends fails the container', () => {
  pod.command('bin/sleep', { run: '/bin/sleep 0.1' });
  pod.command('bin/valkey-server', {
    run: '[ -s "$TLS/ca.crt" ] || { echo new >"$TLS/ca.crt"; exec /bin/sleep 100; }',
  });
  expect(pod.start('sentinel.sh').code).toBe(1);
  expect(pod.calls().filter((call) => call.startsWith('valkey-server'))).toHaveLength(2);
});
