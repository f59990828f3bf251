import { Member, TERMINATED } from './member';

/** SigCgt in /proc/1/status. */
const LAUNCHER = '0000000000010002';
const START_SCRIPT = '0000000000014002';
const JAVA = '2000000101005ccf';

let member: Member;
beforeEach(() => {
  member = new Member('broker', 0, { CLUSTER_ID: 'events', ADVERTISED: 'INTERNAL:9091' });
  member.write('member/files/server.properties', '');
  member.write('data/log/meta.properties', 'cluster.id=events\n');
  member.command('kafka/bin/kafka-server-start.sh', {});
});
afterEach(() => member.remove());

const statusWith = (handled: string) => `SigIgn:\t0000000000000004\nSigCgt:\t${handled}\n`;

test("the hook holds SIGTERM back until Java has replaced Kafka's launcher", () => {
  member.write('proc/1/status', statusWith(LAUNCHER));
  member.write('next-status', statusWith(JAVA));
  member.command('bin/sleep', { run: `cp '${member.path('next-status')}' '${member.path('proc/1/status')}'` });
  expect(member.script('stop').code).toBe(0);
  expect(member.calls()).toEqual(['sleep 0.2']);
});

test('the hook gives up on a launcher that hangs', () => {
  member.write('proc/1/status', statusWith(LAUNCHER));
  expect(member.script('stop', { STOP_WAIT_SECONDS: '1' }).code).toBe(0);
});

test('the hook does not wait if the kernel shows no handlers', () => {
  member.write('proc/1/status', 'Name:\tbash\n');
  member.command('bin/sleep', {});
  expect(member.script('stop').code).toBe(0);
  expect(member.calls()).toEqual([]);
});

test('the launcher does not start between the hook and SIGTERM', () => {
  member.write('proc/1/status', statusWith(START_SCRIPT));
  member.unrecorded('getent', `bash '${member.path('files/stop.sh')}'`);
  expect(member.script('start').code).toBe(TERMINATED);
  expect(member.hasStarted()).toBe(false);
});

test('a member that has missed SIGTERM between two scripts does not begin to wait', () => {
  member.script('stop');
  member.command('bin/getent', {});
  expect(member.script('start').code).toBe(TERMINATED);
  expect(member.calls()).toEqual([]);
});

test('a pod that shares its process namespace starts again after the hook', () => {
  member.script('stop');
  expect([member.script('start').code, member.script('start').code]).toEqual([TERMINATED, 0]);
});

test('the next container of the same pod starts', () => {
  member.write('proc/1/status', statusWith(START_SCRIPT));
  member.script('stop');
  member.process(9000);
  expect(member.script('start').code).toBe(0);
  expect(member.hasStarted()).toBe(true);
});

describe('SIGTERM ends the wait', () => {
  // Without a handler, the signal would kill the script here, which leaves no exit code.
  beforeEach(() => member.unrecorded('sleep', 'kill -TERM "$PPID"'));

  test("for the member's name", () => {
    member.unrecorded('getent', 'exit 2');
    expect(member.script('start').code).toBe(TERMINATED);
  });

  test('for a certificate with the external name', () => {
    member.write('tls/member/tls.crt', '');
    const address = { EXTERNAL_HOST: 'broker-{ordinal}.example.com', EXTERNAL_PORT: '9094' };
    expect(member.script('external', address).code).toBe(TERMINATED);
  });
});
