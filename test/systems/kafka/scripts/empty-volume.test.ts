import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, renameSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { Member, recorded } from './member';
import { KAFKA_SUPPORT } from '../../../../src/systems/kafka/commands';

const SOURCES = join(__dirname, '../../../../src');
const SCRIPTS = [
  'workloads/cluster/scripts/member.sh',
  ...['operator-hook', 'empty-volume', 'free-space', 'kafka-member', 'strimzi-member', 'confluent-member'].map(
    (name) => `systems/kafka/scripts/${name}.sh`,
  ),
];
const BROKERS = 'events-broker.orders.svc:9091';
const SEGMENT = 'data/log/__cluster_metadata-0/00000000000000000000.log';

const AUTHORIZER = 'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer';
const CONTROLLERS = 'c0:9090,c1:9090,c2:9090';

let member: Member;
let authorizer: string;
afterEach(() => member.remove());

/** A member with an empty volume in a recorded cluster. A person deletes the record during its second pause. */
function prepare(role: 'broker' | 'controller', listening: string[]): void {
  member = new Member(role, 0, { CLUSTER_ID: 'id', ADVERTISED: 'INTERNAL:9091' });
  authorizer = AUTHORIZER;
  member.environment.RECORD_DIR = member.path('record');
  member.write('record/initialized', 'true');
  member.write('listening', listening.join('\n'));
  member.unrecorded(
    'timeout',
    `[ "$1" != -k ] || exec "\${@:4}"; grep -qxF -e "\${*: -1}" '${member.path('listening')}'`,
  );
  member.command('kafka/bin/kafka-topics.sh', { out: '' });
  const pauses = member.path('pauses');
  member.unrecorded('sleep', `[ ! -e '${pauses}' ] || rm "$RECORD_DIR/initialized"; echo >>'${pauses}'`);
  // The formatter of Kafka 4.3 writes these files, and an operator runs it first.
  member.write('data/log/meta.properties', 'cluster.id=id\n');
  member.write('data/log/__cluster_metadata-0/00000000000000000000-0000000000.checkpoint', 'bootstrap');
}

function startOnBuiltInObjects(): string {
  member.write('member/files/server.properties', `${authorizer}\ncontroller.quorum.bootstrap.servers=${CONTROLLERS}\n`);
  member.write('member/files/controller.properties', '');
  member.command('kafka/bin/kafka-server-start.sh', { out: 'started\n' });
  return member.script('start').out;
}

function startOnOperator(roles = 'broker', voterCount = 3, functions = 'strimzi-member.sh', id = 'node.id=0'): string {
  const voters = Array.from({ length: voterCount }, (_, index) => `${900 + index}@c${index}:9090`);
  const settings = [
    id,
    authorizer,
    `process.roles=${roles}`,
    `log.dirs=${member.path('data/log')}`,
    `controller.quorum.voters=${voters}`,
  ];
  member.write('server.properties', settings.join('\n'));
  member.unrecorded('kafka-run-class.sh', 'echo started');
  for (const file of SCRIPTS) cpSync(join(SOURCES, file), member.path(`checks/${basename(file)}`));
  const { PATH, RECORD_DIR, KAFKA_HOME, TLS_DIR, MEMBER_DIR } = member.environment;
  const hook = { BASH_ENV: member.path('checks/operator-hook.sh'), CDK8S_DATA_FUNCTIONS: functions };
  const env = { PATH, RECORD_DIR, KAFKA_HOME, TLS_DIR, MEMBER_DIR, ...hook, CDK8S_DATA_BROKERS: BROKERS };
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

function startCombinedOnBuiltInObjects(): string {
  Object.assign(member.environment, { CONTROLLER_PORT: '9093' });
  return startOnBuiltInObjects();
}

function startOnConfluent(id?: string): string {
  const tools = ['topics', 'acls'].map((name) => member.path(`kafka/bin/kafka-${name}`));
  for (const tool of tools.filter((one) => existsSync(`${one}.sh`))) renameSync(`${tool}.sh`, tool);
  return startOnOperator('broker', 3, 'confluent-member.sh', id);
}

describe.each([
  ['built-in objects', startOnBuiltInObjects],
  ['built-in objects, with both roles', startCombinedOnBuiltInObjects],
  ['Strimzi', () => startOnOperator()],
  ['Strimzi, with both roles', () => startOnOperator('broker,controller')],
  ['Confluent', () => startOnConfluent()],
  ['Confluent, with both names of the ID', () => startOnConfluent('broker.id=0\nnode.id=0')],
  ['Confluent, with the former name of the ID', () => startOnConfluent('broker.id=0')],
])('on %s, the empty broker 0 beside others', (_, start) => {
  const partition = (leader: string, isr: string, elr = '', lastKnown = '', replicas = '1,2,0') => ({
    out: `\tTopic: facts\tPartition: 3\tLeader: ${leader}\tReplicas: ${replicas}\tIsr: ${isr}\tElr: ${elr}\tLastKnownElr: ${lastKnown}\n`,
  });
  const REPLACED = partition('1', '1,2');
  beforeEach(() => prepare('broker', [BROKERS, 'c1:9090', 'c2:9090']));

  test.each([
    ['that Kafka has fenced last', partition('none', '', '0', '0')],
    ['that stays in the ISR, because there are no eligible replicas', partition('none', '0', 'N/A', 'N/A')],
  ])('%s waits until another replica is elected', (__, offline) => {
    member.write('topics', offline.out);
    member.write('elected', REPLACED.out);
    member.command('kafka/bin/kafka-topics.sh', { run: `cat '${member.path('topics')}'` });
    member.unrecorded('sleep', `mv '${member.path('elected')}' '${member.path('topics')}'`);
    const [line, ...rest] = start().split('\n');
    expect(line).toMatch(KAFKA_SUPPORT.logErrors![1].pattern);
    expect(rest).toEqual(['started', '']);
    expect(member.has('record/initialized')).toBe(true);
    expect(member.calls()[0]).toContain(`--bootstrap-server ${BROKERS} `);
  });

  test.each([
    ['it is not fenced yet', partition('1', '1,0'), 'Kafka still counts this broker as in sync'],
    ['they give no answer', { code: 1 }, "the other brokers can't be asked"],
  ])('waits while %s, at most until the record is deleted', (__, answer, reason) => {
    member.command('kafka/bin/kafka-topics.sh', answer);
    expect(start()).toMatch(new RegExp(`^waiting: this volume is empty, but ${reason}.*\nstarted\n$`));
    expect(member.has('record/initialized')).toBe(false);
  });

  test.each([
    ['another one leads', REPLACED],
    ['another one was the last leader', partition('none', '', '0,10', '10', '10,2,0')],
    ['it has the only replica', partition('none', '', '0', '0', '0')],
  ])('starts at once if %s', (__, answer) => {
    member.command('kafka/bin/kafka-topics.sh', answer);
    expect(start()).toBe('started\n');
  });
});

describe('without a record', () => {
  const ACLS = recorded('4.3.1-acls');
  const questions = () => member.calls().filter((call) => call.startsWith('kafka-acls'));

  /** The controllers give these answers in turn; `undefined` is a failure. A person permits the start during the second pause. */
  function answer(...lists: (string | undefined)[]): void {
    lists.forEach((list, index) => list === undefined || member.write(`lists/${index}`, list));
    const next = `$(($(grep -c ^kafka-acls '${member.path('calls')}') - 1))`;
    member.command('kafka/bin/kafka-acls.sh', { run: `cat "${member.path('lists')}/${next}"; exit` });
    const pauses = member.path('pauses');
    member.unrecorded('sleep', `[ ! -e '${pauses}' ] || touch "$RECORD_DIR/start-empty"; echo >>'${pauses}'`);
  }

  beforeEach(() => {
    prepare('broker', []);
    rmSync(member.path('record/initialized'));
  });

  describe.each([
    ['built-in objects', startOnBuiltInObjects],
    ['built-in objects, with both roles', startCombinedOnBuiltInObjects],
    ['Strimzi', () => startOnOperator()],
    ['Confluent', () => startOnConfluent()],
  ])('on %s, an empty broker', (_, start) => {
    test.each([
      ['at once', [ACLS]],
      ['only when they are asked again', ['', ACLS]],
    ])('waits for the others if restored controllers list ACLs %s', (__, lists) => {
      answer(...lists);
      expectWait(start(), 'no other broker runs');
      expect(member.has('record/start-empty')).toBe(true);
      expect(questions()[0]).toContain(`--bootstrap-controller ${CONTROLLERS} `);
    });

    test('waits beside the others if it was the last leader', () => {
      answer(ACLS);
      member.write('listening', BROKERS);
      const out = '\tTopic: facts\tPartition: 0\tLeader: none\tReplicas: 1,0\tIsr: \tElr: 0\tLastKnownElr: 0\n';
      member.command('kafka/bin/kafka-topics.sh', { out });
      expect(start()).toMatch(KAFKA_SUPPORT.logErrors![1].pattern);
    });

    test('of a new cluster starts alone, but not before the controllers answer', () => {
      answer(undefined, '', '');
      expect(start()).toMatch(/^waiting: .* the controllers can't be asked .*\nstarted\n$/);
      expect(questions()).toHaveLength(3);
      expect(member.has('record/start-empty')).toBe(false);
    });

    test.each<[string, () => void]>([
      ['a person has permitted that', () => member.write('record/start-empty', 'true')],
      ['its storage is not retained', () => rmSync(member.path('record'), { recursive: true })],
      ['the cluster has no authorizer', () => (authorizer = '')],
    ])('starts without a question if %s', (__, arrange) => {
      answer(ACLS);
      arrange();
      expect(start()).toBe('started\n');
      expect(questions()).toEqual([]);
    });
  });

  test.each([
    ['the founder', () => (member.write('member/founder', 'yes'), startCombinedOnBuiltInObjects())],
    ["an operator's member with both roles", () => startOnOperator('broker,controller')],
  ])('%s asks no quorum, which may need it', (_, start) => {
    answer();
    expect(start()).toBe('started\n');
    expect(questions()).toEqual([]);
  });
});

test('the record of a cluster that has served again ends the permission to start empty', () => {
  prepare('broker', []);
  member.write('record/start-empty', 'true');
  expectWait(startOnBuiltInObjects(), 'no other broker runs');
});

test.each([
  ['with the mounted certificate', ['tls.key', 'tls.crt', 'ca.crt'], true],
  ['in plaintext without one', [], false],
])("Confluent's empty broker asks the others %s", (_, files, usesTls) => {
  prepare('broker', [BROKERS]);
  for (const file of files) member.write(`tls/admin/${file}`, `${file}\n`);
  expect(startOnConfluent()).toBe('started\n');
  expect(member.read('member/admin.properties').includes('security.protocol=SSL')).toBe(usesTls);
  expect(member.has('member/admin.pem')).toBe(usesTls);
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
