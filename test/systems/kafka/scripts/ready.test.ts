import { Member, recorded } from './member';

const UNDER_REPLICATED = recorded('4.3.1-under-replicated-broker-2-dead');
const QUORUM = recorded('4.3.1-quorum');

let member: Member;
afterEach(() => member.remove());
const ready = (more = {}) => member.script('ready', more);

describe('broker', () => {
  const broker = (ordinal: number) => {
    member = new Member('broker', ordinal);
    member.listen(9091);
  };
  const partitions = (out: string, more = {}) => member.command('kafka/bin/kafka-topics.sh', { out, ...more });

  test('a broker that does not listen yet is not ready, and no tool is called', () => {
    broker(0);
    member.listen();
    partitions('');
    expect(ready()).toMatchObject({ code: 1, out: 'not ready: the server does not listen yet\n' });
    expect(member.calls()).toEqual([]);
  });

  test('the probe waits until a starting server listens, then calls the tool', () => {
    broker(0);
    partitions('');
    member.write('proc/listening', member.read('proc/net/tcp6'));
    member.listen();
    member.command('bin/sleep', {
      run: `cp '${member.path('proc/listening')}' '${member.path('proc/net/tcp6')}'; exit`,
    });
    expect(ready({ READY_LISTEN_SECONDS: '20' }).code).toBe(0);
    expect(member.calls()[0]).toBe('sleep 1');
  });

  test('the probe does not wait for a server that was ready before and stopped listening', () => {
    broker(0);
    partitions('');
    expect(ready().code).toBe(0);
    member.listen();
    member.command('bin/sleep', { run: 'kill $PPID' });
    expect(ready({ READY_LISTEN_SECONDS: '20' })).toMatchObject({
      code: 1,
      out: 'not ready: the server does not listen yet\n',
    });
  });

  describe('after it has caught up', () => {
    beforeEach(() => {
      broker(0);
      partitions('');
      ready();
    });

    test('a frozen broker is not ready', () => {
      member.freeze();
      expect(ready({ READY_ANSWER_SECONDS: '1' })).toMatchObject({
        code: 1,
        out: 'not ready: the server accepted no connection within 1 s\n',
      });
    });

    test('a broker whose volume hangs is not ready', () => {
      member.hangVolume();
      expect(ready({ READY_ANSWER_SECONDS: '1' })).toMatchObject({
        code: 1,
        out: 'not ready: a write to the volume has not returned within 1 s\n',
      });
    });

    test('while a write hangs, the probe starts no other', () => {
      member.hangVolume();
      expect(member.locked('volume-ready.lock', () => ready({ READY_ANSWER_SECONDS: '1' })).code).toBe(1);
      expect(member.has('syncs')).toBe(false);
    });

    test('a write that fails is left to Kafka', () => {
      member.unrecorded('sync', 'exit 1');
      expect(ready().code).toBe(0);
    });
  });

  test('a broker is ready if no partition is under-replicated', () => {
    broker(0);
    partitions('');
    expect(ready().code).toBe(0);
    expect(member.calls()).toEqual([
      `kafka-topics.sh --bootstrap-server events-broker-0.events-broker.orders.svc:9091 --command-config ${member.path('member/admin.properties')} --describe --under-replicated-partitions`,
    ]);
  });

  test('a broker that lags behind is not ready', () => {
    broker(2);
    partitions(UNDER_REPLICATED);
    const outcome = ready();
    expect(outcome.code).toBe(1);
    expect(outcome.out).toContain(
      'not ready: 18 partitions are not in sync on this broker, such as axb-0 axb-1 orders-0\n',
    );
  });

  test('a broker is ready although another broker is missing', () => {
    broker(0);
    partitions(UNDER_REPLICATED);
    expect(ready().code).toBe(0);
  });

  test('broker 1 is not mistaken for broker 11', () => {
    broker(1);
    partitions('\tTopic: a\tPartition: 0\tLeader: 2\tReplicas: 11,2\tIsr: 2\n');
    expect(ready().code).toBe(0);
  });

  test('the output may have fields in any order, unknown fields and log lines', () => {
    broker(2);
    partitions(
      '[2026-11-22 21:55:44,040] WARN Isr: Replicas: (x)\n\tPartition: 0\tIsr: 0,1\tNew: 2\tElr: 2\tReplicas: 0,1,2\tTopic: a\n',
    );
    expect(ready().out).toContain('not ready: 1 partition is not in sync on this broker, such as a-0\n');
  });

  test('a broker is ready although a reassignment is still adding a replica to it', () => {
    broker(3);
    partitions(
      '\tTopic: a\tPartition: 0\tLeader: 0\tReplicas: 0,1,2,3\tIsr: 0,1\tAdding Replicas: 3\tRemoving Replicas: 2\tElr: \tLastKnownElr: \n',
    );
    expect(ready().code).toBe(0);
  });

  test('if the tool fails, the broker is not ready, and one line of output contains the reason', () => {
    broker(0);
    partitions('', {
      code: 1,
      err: '[2026-11-22 21:55:44,040] WARN x\norg.apache.kafka.common.errors.TimeoutException: gone\n\tat java.base/x',
    });
    expect(ready()).toMatchObject({
      code: 1,
      out: 'not ready: kafka-topics.sh failed (1): org.apache.kafka.common.errors.TimeoutException: gone\n',
    });
  });

  test('if the tool fails after a part of its output, the broker is not ready', () => {
    broker(0);
    partitions(UNDER_REPLICATED, { code: 1 });
    expect(ready().code).toBe(1);
  });

  test('if the tool hangs, the broker is not ready', () => {
    broker(0);
    member.command('kafka/bin/kafka-topics.sh', { run: 'exec sleep 30' });
    const outcome = ready({ READY_CHECK_SECONDS: '1' });
    expect(outcome).toMatchObject({ code: 1, out: 'not ready: kafka-topics.sh did not answer within 1 s\n' });
    expect(outcome.seconds).toBeLessThan(8);
  });

  test('if the tool runs out of memory, the output contains a hint to raise the memory limit', () => {
    broker(0);
    partitions('Terminating due to java.lang.OutOfMemoryError: Java heap space\n', { code: 3 });
    expect(ready()).toMatchObject({
      code: 1,
      out: "not ready: kafka-topics.sh ran out of memory. Its heap may use 12.5 % of the container's memory: raise the memory limit\n",
    });
  });

  test('if the kernel kills the tool, the output reports that and not a timeout', () => {
    broker(0);
    partitions('', { code: 137 });
    expect(ready().out).toBe(
      'not ready: kafka-topics.sh was killed, probably because the container ran out of memory\n',
    );
  });

  test('a broker that was ready once stays ready without another call while it listens, even if it lags', () => {
    broker(2);
    partitions('');
    ready();
    partitions(UNDER_REPLICATED);
    expect(ready().code).toBe(0);
    expect(member.calls()).toHaveLength(1);
    member.listen();
    expect(ready().code).toBe(1);
  });

  test('a restarted server must catch up again before it is ready', () => {
    broker(2);
    partitions('');
    ready();
    member.process(4712);
    partitions(UNDER_REPLICATED);
    expect(ready().code).toBe(1);
  });

  test('while the check of an earlier probe still runs, no second one starts', () => {
    broker(0);
    partitions('');
    const outcome = member.locked('ready.lock', () => ready());
    expect(outcome).toMatchObject({ code: 1, out: 'not ready: the previous check is still running\n' });
    expect(member.calls()).toEqual([]);
  });

  test('the tool runs with a small heap and without the agents and ports of the server', () => {
    broker(0);
    member.command('kafka/bin/kafka-topics.sh', { run: `env >'${member.path('env')}'; exit 0` });
    ready({
      KAFKA_OPTS: '-javaagent:x',
      JMX_PORT: '9999',
      KAFKA_HEAP_OPTS: '-Xmx6g',
      KAFKA_LOG4J_OPTS: '-Dx',
      JAVA_TOOL_OPTIONS: '-javaagent:y',
    });
    const environment = member.read('env');
    expect(environment).not.toMatch(/^(KAFKA_OPTS|JMX_PORT|KAFKA_LOG4J_OPTS|JAVA_TOOL_OPTIONS)=/m);
    expect(environment).toMatch(/^KAFKA_HEAP_OPTS=-Xms32m -Xmn16m -XX:MaxRAMPercentage=12.5$/m);
  });

  test('the tool uses the shared class archive of the image, and the JVM logs nothing about it', () => {
    broker(0);
    member.command('kafka/bin/kafka-topics.sh', { run: `env >'${member.path('env')}'; exit 0` });
    member.write('kafka/kafka.jsa', '');
    ready();
    expect(member.read('env')).toMatch(
      new RegExp(
        `^KAFKA_JVM_PERFORMANCE_OPTS=.* -Xlog:disable -XX:SharedArchiveFile=${member.path('kafka/kafka.jsa')}$`,
        'm',
      ),
    );
  });

  test('a tool gives up soon on a broker that is cut off', () => {
    broker(0);
    partitions('');
    ready();
    expect(member.read('member/admin.properties')).toContain(
      'socket.connection.setup.timeout.ms=1000\nsocket.connection.setup.timeout.max.ms=2000\n',
    );
  });

  test('with TLS, each call uses the current admin certificate', () => {
    broker(0);
    for (const file of ['tls.crt', 'tls.key', 'ca.crt']) member.write(`tls/admin/${file}`, `first ${file}\n`);
    partitions('', { code: 1 });
    ready({ TLS: 'true' });
    member.write('tls/admin/tls.crt', 'renewed\n');
    ready({ TLS: 'true' });
    expect(member.read('member/admin.pem')).toBe('first tls.key\nrenewed\n');
    expect(member.read('member/admin.properties')).toContain(
      `ssl.keystore.location=${member.path('member/admin.pem')}\n`,
    );
  });
});

describe('controller', () => {
  const controller = (ordinal: number, directory: string) => {
    member = new Member('controller', ordinal);
    member.listen(9093);
    member.write('data/log/meta.properties', `cluster.id=x\ndirectory.id=${directory}\nnode.id=${1000 + ordinal}\n`);
  };
  const quorum = (out: string, more = {}) => member.command('kafka/bin/kafka-metadata-quorum.sh', { out, ...more });
  const directoryOf = (node: number) => new RegExp(`^${node}\\s+(\\S+)`, 'm').exec(QUORUM)![1];

  test.each([0, 1, 2])('voter %d is ready if it is not behind the leader', (ordinal) => {
    controller(ordinal, directoryOf(1000 + ordinal));
    quorum(QUORUM);
    expect(ready().code).toBe(0);
  });

  test('a controller with an emptied disk is not ready while the quorum only lists its former disk', () => {
    controller(2, 'BBBBBBBBBBBBBBBBBBBBBB');
    quorum(QUORUM);
    expect(ready().out).toBe(
      'not ready: the metadata quorum does not list this controller with its current disk yet\n',
    );
  });

  test('a controller with an emptied disk is ready once it is a voter with its new disk', () => {
    controller(0, '2gTNEopeDkqAZCuvOZsFFw');
    quorum(recorded('4.2.0-quorum-controller-0-emptied'));
    expect(ready().code).toBe(0);
  });

  test('a controller is not ready if the quorum lists its disk as an observer', () => {
    controller(0, 'tH_EMVb6TiGFSXMpTNzidw');
    quorum(recorded('4.2.0-quorum-controller-0-emptied'));
    expect(ready().out).toContain('is not a voter');
  });

  test('an observer is not ready', () => {
    controller(2, directoryOf(1002));
    quorum(QUORUM.replace(/^(1002.*)Follower/m, '$1Observer'));
    expect(ready().out).toContain('is not a voter');
  });

  test('a voter that lags is not ready', () => {
    controller(2, directoryOf(1002));
    quorum(QUORUM.replace(/^(1002\s+\S+\s+\d+\s+\d+\s+\d+\s+)\d+/m, '$11795384600000'));
    expect(ready().out).toMatch(/not ready: this controller is \d{4,} ms behind the leader/);
  });

  test('a quorum without a leader is not ready', () => {
    controller(2, directoryOf(1002));
    quorum(QUORUM.replace(/Leader /, 'Follower'));
    expect(ready().out).toContain('shows no leader');
  });

  test('if the tool prints nothing, the controller is not ready', () => {
    controller(2, directoryOf(1002));
    quorum('');
    expect(ready().code).toBe(1);
  });

  test('a member with both roles is not ready until both have caught up', () => {
    controller(1, directoryOf(1001));
    member.listen(9091, 9093);
    quorum(QUORUM);
    member.command('kafka/bin/kafka-topics.sh', { out: '\tTopic: a\tPartition: 0\tReplicas: 1001,2\tIsr: 2\n' });
    expect(ready({ BROKER_PORT: '9091' }).out).toContain('not in sync');
  });
});
