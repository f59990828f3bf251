import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { Member, TERMINATED } from './member';

const HOOK = join(__dirname, '../../../../src/systems/kafka/scripts/operator-hook.sh');
const SERVER = ['-name', 'kafkaServer', '-loggc', 'kafka.Kafka'];

let member: Member;
afterEach(() => member.remove());

/** A member with data in one of two log directories. If it waits, its pod is deleted during the first pause. */
function prepare(roles: string, freeMib: number, separator = '=') {
  member = new Member('broker', 0);
  member.write('data-1/log/meta.properties', '');
  const folders = ['data-0/log', 'data-1/log'].map((folder) => member.path(folder));
  member.write('server.properties', `# a=b\nprocess.roles${separator}${roles}\n\nlog.dirs${separator}${folders}`);
  member.volume({ sizeMib: 10_240, freeMib });
  member.unrecorded('sleep', `read -r _ _ _ launcher _ < "/proc/$PPID/stat"; kill -TERM "$launcher" "$PPID"`);
}

function run(script: string, ...args: string[]) {
  member.unrecorded(script, 'echo "runs with $*"; trap -p');
  const env = { PATH: `${member.path('bin')}:${process.env.PATH}`, BASH_ENV: HOOK };
  const { status, stdout } = spawnSync(member.path(`bin/${script}`), args, { env, encoding: 'utf8' });
  return { status, stdout };
}

const start = (launcher = 'kafka-run-class.sh') => run(launcher, ...SERVER, member.path('server.properties'));

test.each([
  ['broker', 119],
  ['broker,controller', 119],
  ['controller', 16],
])('a crashed member with the roles %s waits for %d MiB, and ends with its pod', (roles, neededMib) => {
  prepare(roles, neededMib - 1);
  expect(start()).toEqual({
    status: TERMINATED,
    stdout: expect.stringMatching(`^waiting: the volume has less than ${neededMib} MiB free.*\n$`),
  });
});

test("Confluent's launcher waits too, also with spaces in the settings", () => {
  prepare('broker', 100, ' = ');
  expect(start('kafka-run-class').status).toBe(TERMINATED);
});

test('with enough space, the launcher runs with its arguments, and without a trap', () => {
  prepare('broker', 119);
  expect(start()).toEqual({
    status: 0,
    stdout: `runs with ${SERVER.join(' ')} ${member.path('server.properties')}\n`,
  });
});

test.each([
  ['kafka_readiness.sh', 'kafka.Kafka'],
  ['kafka-run-class.sh', 'kafka.tools.StorageTool'],
])('%s %s runs on a full volume', (script, argument) => {
  prepare('broker', 0);
  expect(run(script, argument, member.path('server.properties')).stdout).toMatch(/^runs with /);
});

test.each([
  ['with data', 'version=1\ncluster.id=-stored\n', '-stored'],
  ['without data', '', 'new'],
])('Strimzi formats a volume %s with the right cluster ID', (_, meta, id) => {
  prepare('broker', 119);
  member.write('data-1/log/meta.properties', meta);
  const options = ['-r=4.3', `-c=${member.path('server.properties')}`, '-g'];
  expect(run('kafka-storage.sh', 'format', '-t=new', ...options).stdout).toBe(
    `runs with format -t=${id} ${options.join(' ')}\n`,
  );
});
