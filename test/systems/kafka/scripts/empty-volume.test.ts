import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { Member } from './member';
import { KAFKA_SUPPORT } from '../../../../src/systems/kafka/commands';

const HOOK = join(__dirname, '../../../../src/systems/kafka/scripts/operator-hook.sh');
const BROKERS = 'events-broker.orders.svc:9091';
const SEGMENT = 'data/log/__cluster_metadata-0/00000000000000000000.log';

let member: Member;
afterEach(() => member.remove());

/** A member with an empty volume in a recorded cluster. A person deletes the record during its second pause. */
function prepare(role: 'broker' | 'controller', listening: string[]): void {
  member = new Member(role, 0, { CLUSTER_ID: 'id', ADVERTISED: 'INTERNAL:9091' });
  member.environment.RECORD_DIR = member.path('record');
  member.write('record/initialized', 'true');
  member.write('listening', listening.join('\n'));
  member.unrecorded('timeout', `grep -qxF -e "\${*: -1}" '${member.path('listening')}'`);
  const pauses = member.path('pauses');
  member.unrecorded('sleep', `[ ! -e '${pauses}' ] || rm "$RECORD_DIR/initialized"; echo >>'${pauses}'`);
  // The formatter of Kafka 4.3 writes these files, and an operator runs it first.
  member.write('data/log/meta.properties', 'cluster.id=id\n');
  member.write('data/log/__cluster_metadata-0/00000000000000000000-0000000000.checkpoint', 'bootstrap');
}

function startOnBuiltInObjects(): string {
  member.write('member/files/server.properties', '');
  member.write('member/files/controller.properties', '');
  member.unrecorded('kafka-server-start.sh', 'echo started');
  member.environment.KAFKA_HOME = member.root;
  return member.script('start').out;
}

function startOnOperator(roles = 'broker', voterCount = 3): string {
  const voters = Array.from({ length: voterCount }, (_, index) => `${900 + index}@c${index}:9090`);
  const settings = [
    `process.roles=${roles}`,
    `log.dirs=${member.path('data/log')}`,
    `controller.quorum.voters=${voters}`,
  ];
  member.write('server.properties', settings.join('\n'));
  member.unrecorded('kafka-run-class.sh', 'echo started');
  const { PATH, RECORD_DIR } = member.environment;
  const env = { PATH, RECORD_DIR, BASH_ENV: HOOK, CDK8S_DATA_BROKERS: BROKERS };
  const args = ['kafka.Kafka', member.path('server.properties')];
  return spawnSync(member.path('bin/kafka-run-class.sh'), args, { env, encoding: 'utf8' }).stdout;
}

function expectWait(out: string, reason: string): void {
  const [line, ...rest] = out.split('\n');
  expect(line).toContain(`and ${reason}, but the cluster had data.`);
  expect(line).toMatch(KAFKA_SUPPORT.logErrors![0].pattern);
  expect(rest).toEqual(['started', '']);
  expect(member.has('record/initialized')).toBe(false);
}

describe.each([
  ['built-in objects', startOnBuiltInObjects],
  ['an operator', startOnOperator],
])('on %s, a broker', (_, start) => {
  test('with an empty volume waits while no other broker runs, until the record is deleted', () => {
    prepare('broker', []);
    expectWait(start(), 'no other broker runs');
  });

  test('with an empty volume starts when another broker comes up', () => {
    prepare('broker', []);
    member.unrecorded('sleep', `echo ${BROKERS} >'${member.path('listening')}'`);
    expect(start()).toMatch(/^waiting: .*\nstarted\n$/);
  });

  test('with an empty volume starts at once beside another broker', () => {
    prepare('broker', [BROKERS]);
    expect(start()).toBe('started\n');
  });

  test('that has run on its volume starts alone', () => {
    prepare('broker', []);
    member.write(SEGMENT, '');
    expect(start()).toBe('started\n');
  });

  test('of a new cluster starts alone', () => {
    prepare('broker', []);
    member.environment.RECORD_DIR = member.path('no-record');
    expect(start()).toBe('started\n');
  });
});

test.each([
  ['controller', 1, []],
  ['controller', 3, ['c1:9090']],
  ['controller', 5, ['c1:9090', 'c4:9090']],
  ['broker,controller', 3, ['c1:9090', BROKERS]],
])("an operator's empty %s of %d voters waits beside %j, which it could outvote", (roles, voterCount, listening) => {
  prepare('controller', listening);
  expectWait(startOnOperator(roles, voterCount), 'no majority of the controllers runs');
});

test.each([
  [3, ['c1:9090', 'c2:9090']],
  [5, ['c1:9090', 'c2:9090', 'c4:9090']],
])("an operator's empty controller of %d voters starts beside %j", (voterCount, listening) => {
  prepare('controller', listening);
  expect(startOnOperator('controller', voterCount)).toBe('started\n');
});

test("an operator's controller with its metadata starts alone", () => {
  prepare('controller', []);
  member.write(SEGMENT, '');
  expect(startOnOperator('controller')).toBe('started\n');
});
