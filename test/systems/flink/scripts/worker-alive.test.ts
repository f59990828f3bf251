import { FlinkPod } from './flink';

let pod: FlinkPod;
beforeEach(() => {
  pod = new FlinkPod();
  pod.command('bin/timeout'); // the simulated port doesn't exist
});
afterEach(() => pod.remove());

const alive = (seconds = 1) => pod.script('worker-alive', [], { ALIVE_ANSWER_SECONDS: String(seconds) });

test('a worker that does not listen yet is alive', () => {
  expect(alive().code).toBe(0);
});

test('a worker that accepts the connection of the probe is alive', () => {
  pod.listen(6122);
  expect(alive().code).toBe(0);
  expect(pod.calls().join()).toContain('/dev/tcp/127.0.0.1/6122');
});

test('a frozen worker is not alive, although it listens', () => {
  pod.listen(6122);
  pod.freeze();
  expect(alive()).toMatchObject({ code: 1, out: expect.stringContaining('accepted no connection') });
});

test('a slow worker that accepts the connection within the limit is alive', () => {
  pod.listen(6122);
  pod.write('proc/accepted', pod.read('proc/net/tcp6'));
  pod.freeze();
  pod.command('bin/sleep', { run: `cp '${pod.path('proc/accepted')}' '${pod.path('proc/net/tcp6')}'` });
  expect(alive(20).code).toBe(0);
});

test('connections that wait on another port are ignored', () => {
  pod.listen(6121);
  pod.freeze();
  expect(alive().code).toBe(0);
});

test('a worker that no longer listens is not alive', () => {
  pod.listen(6122);
  alive();
  pod.listen();
  expect(alive().code).toBe(1);
});
