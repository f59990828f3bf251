import { utimesSync } from 'node:fs';
import { Member } from './member';

let broker: Member;
beforeEach(() => {
  broker = new Member('broker', 1);
});
afterEach(() => broker.remove());

const alive = (more = {}) => broker.script('alive', { ALIVE_ANSWER_SECONDS: '1', ...more }).code;
const listenedAgo = (seconds: number) => {
  const time = Date.now() / 1000 - seconds;
  utimesSync(broker.path('member/listened'), time, time);
};

test('a process that never listened counts as alive, because its log recovery may take hours', () => {
  expect(alive()).toBe(0);
});

test('a process that listens is alive', () => {
  broker.listen(9091);
  expect(alive()).toBe(0);
});

test('a process that has closed its ports may flush its logs for nine minutes, and is dead after that', () => {
  broker.listen(9091);
  alive();
  broker.listen(9092);
  listenedAgo(400);
  expect(alive()).toBe(0);
  listenedAgo(600);
  expect(alive()).toBe(1);
});

test('the time for a shutdown begins at the last probe that found the ports open', () => {
  broker.listen(9091);
  alive();
  listenedAgo(600);
  alive();
  broker.listen();
  expect(alive()).toBe(0);
});

test('a frozen process is dead, although it listens', () => {
  broker.listen(9091);
  broker.freeze();
  expect(alive()).toBe(1);
});

test('a slow process that accepts the connection within the limit is alive', () => {
  broker.listen(9091);
  broker.write('proc/accepted', broker.read('proc/net/tcp6'));
  broker.freeze();
  broker.unrecorded('sleep', `cp '${broker.path('proc/accepted')}' '${broker.path('proc/net/tcp6')}'`);
  expect(alive({ ALIVE_ANSWER_SECONDS: '20' })).toBe(0);
});

test('a process whose volume hangs is not restarted, also if it accepts no more connections', () => {
  broker.listen(9091);
  broker.freeze();
  broker.hangVolume();
  expect(alive({ ALIVE_VOLUME_SECONDS: '1' })).toBe(0);
});

test('the probe connects to each port, because the queue of a frozen process may be empty', () => {
  broker.listen(9091, 9093);
  alive({ CONTROLLER_PORT: '9093' });
  expect(broker.read('connections').match(/\d+$/gm)).toEqual(['9091', '9093']);
});

test('a restarted process counts as alive until it has listened once', () => {
  broker.listen(9091);
  alive();
  broker.listen();
  listenedAgo(600);
  broker.process(4712);
  expect(alive()).toBe(0);
});

test('a member with both roles is alive only if it listens on both ports', () => {
  const both = { CONTROLLER_PORT: '9093' };
  broker.listen(9091, 9093);
  alive(both);
  broker.listen(9091);
  listenedAgo(600);
  expect(alive(both)).toBe(1);
});

test('the probe starts no Kafka tool', () => {
  broker.command('kafka/bin/kafka-topics.sh');
  broker.listen(9091);
  alive();
  expect(broker.calls()).toEqual([]);
});
