import { copyFileSync, readdirSync, rmSync } from 'node:fs';
import { Member, TERMINATED } from './member';
import { clusterWith, crash, KAFKA, statusOf } from '../../../cli/status/programs';

let member: Member;
afterEach(() => member.remove());

const GIB = 1024;

/** A member that has crashed. If it waits, its pod is deleted during the first pause. */
function prepare(role: 'broker' | 'controller', partitions = 1, environment = {}) {
  member = new Member(role, 0, { CLUSTER_ID: 'events', ADVERTISED: 'INTERNAL:9091', ...environment });
  member.write(`member/files/${role === 'broker' ? 'server' : 'controller'}.properties`, '');
  member.write('data/log/meta.properties', 'cluster.id=events\n');
  for (let partition = 0; partition < partitions; partition++) {
    member.write(`data/log/orders-${partition}/00000000000000000000.log`, '');
  }
  member.command('kafka/bin/kafka-server-start.sh', {});
  member.unrecorded('sleep', 'kill -TERM "$PPID"');
}

function expectToNeed(neededMib: number, sizeMib: number) {
  member.volume({ sizeMib, freeMib: neededMib - 1 });
  expect(member.script('start')).toMatchObject({
    code: TERMINATED,
    out: expect.stringContaining(`has less than ${neededMib} MiB free`),
  });
  expect(member.hasStarted()).toBe(false);

  member.volume({ sizeMib, freeMib: neededMib });
  expect(member.script('start').code).toBe(0);
  expect(member.hasStarted()).toBe(true);
}

test('status reads the log of a waiting broker as a full volume', async () => {
  prepare('broker');
  member.volume({ sizeMib: GIB, freeMib: 0 });
  const cluster = clusterWith(KAFKA);
  crash(cluster.find('Pod', 'events-broker-0'));
  cluster.logs['events-broker-0'] = member.script('start').out;
  expect(await statusOf(cluster)).toContain('its volume is full');
});

test('a controller needs space for the metadata log', () => {
  prepare('controller');
  expectToNeed(16, 10 * GIB);
});

test('a broker that has crashed also needs space for each partition, and 1 % of its volume', () => {
  prepare('broker', 128);
  expectToNeed(16 + 2 + 256, 25 * GIB);
});

test('a member with both roles needs as much as a broker', () => {
  prepare('broker', 128, { CONTROLLER_PORT: '9093' });
  expectToNeed(16 + 2 + 256, 25 * GIB);
});

test('the margin of a large volume is 1 GiB', () => {
  prepare('broker', 64);
  expectToNeed(16 + 1 + GIB, 16_000 * GIB);
});

test('after a clean shutdown, a broker needs space only for the metadata log', () => {
  prepare('broker', 128);
  member.write('data/log/.kafka_cleanshutdown', '{}');
  expectToNeed(16, 25 * GIB);
});

test('a waiting member starts when its volume has grown, and leaves no file on it', () => {
  prepare('broker');
  copyFileSync(member.path('df-output'), member.path('grown'));
  member.volume({ sizeMib: 512, freeMib: 0 });
  member.unrecorded('sleep', `cp '${member.path('grown')}' '${member.path('df-output')}'`);
  expect(member.script('start')).toMatchObject({ code: 0, out: expect.stringContaining('waiting: ') });
  expect(member.hasStarted()).toBe(true);
  expect(readdirSync(member.path('data/log'))).toEqual(['meta.properties', 'orders-0']);
  expect(member.script('ready').out).toBe('not ready: the server does not listen yet\n');
});

test('the readiness probe of a waiting member reports the reason, and the liveness probe passes', () => {
  prepare('controller');
  member.volume({ sizeMib: GIB, freeMib: 0 });
  member.script('start');
  expect(member.script('ready')).toMatchObject({ code: 1, out: expect.stringContaining('Expand the PVC') });
  expect(member.script('alive').code).toBe(0);
});

test('a member waits if its volume has free blocks, but a quota refuses a write', () => {
  prepare('broker');
  member.unrecorded('dd', "printf 'dd: Quota exceeded\\n1+0 records in\\n' >&2; exit 1");
  expect(member.script('start')).toMatchObject({
    code: TERMINATED,
    out: expect.stringContaining('the volume refuses a write (dd: Quota exceeded),'),
  });
  expect(member.hasStarted()).toBe(false);
});

test.each([
  ['reports no size', () => member.volume({ sizeMib: 0, freeMib: 0 })],
  ['is unknown to df', () => member.unrecorded('df', 'exit 1')],
])('a member starts on a file system that %s', (_, arrange) => {
  prepare('broker');
  arrange();
  expect(member.script('start').code).toBe(0);
  expect(member.hasStarted()).toBe(true);
});

test('a member without data has nothing to recover, and does not wait', () => {
  prepare('broker');
  rmSync(member.path('data/log'), { recursive: true });
  member.write('member/files/metadata-version', '4.3\n');
  member.command('kafka/bin/kafka-storage.sh', { run: `touch '${member.path('data/log/meta.properties')}'; exit 0` });
  member.volume({ sizeMib: GIB, freeMib: 1 });
  expect(member.script('start').code).toBe(0);
  expect(member.hasStarted()).toBe(true);
});
