import { Member, recorded } from './member';

const UNDER_REPLICATED = recorded('4.3.1-under-replicated-broker-2-dead');
const AT_MIN_ISR = recorded('4.3.1-at-min-isr-broker-2-dead');
const CUT_OFF = recorded('4.3.1-under-replicated-broker-0-cut-off');
const QUORUM = recorded('4.3.1-quorum');

let member: Member;
afterEach(() => member.remove());
const stop = (more = {}) => member.script('stop', { STOP_WAIT_SECONDS: '1', STOP_PAUSE_SECONDS: '0.2', ...more });
const log = () => member.read('proc/1/fd/1');

describe('broker', () => {
  const broker = (ordinal: number, views: Record<string, string>) => {
    member = new Member('broker', ordinal);
    member.listen(9091);
    member.command('kafka/bin/kafka-topics.sh', ...Object.entries(views).map(([when, out]) => ({ when, out })));
  };

  test('a broker stops at once when nothing is under-replicated', () => {
    broker(0, {});
    expect(stop().code).toBe(0);
    expect(log()).toBe('stop: safe to stop\n');
    expect(member.calls()).toHaveLength(1);
  });

  test('a broker delays its stop while another one is down and partitions need it, for a limited time', () => {
    broker(0, { '--under-replicated-partitions': UNDER_REPLICATED, '--at-min-isr-partitions': AT_MIN_ISR });
    const outcome = stop({ STOP_WAIT_SECONDS: '4' });
    expect(outcome.code).toBe(0);
    expect(outcome.seconds).toBeGreaterThanOrEqual(1); // bash counts whole seconds
    // the seconds until the check answered are subtracted
    expect(log()).toMatch(
      /stop: delayed for up to [1-4] s: 18 partitions would have fewer than min\.insync\.replicas in-sync replicas, such as axb-0 axb-1 orders-0/,
    );
    expect(log()).toContain(
      'stop: no longer delayed, although still unsafe after 4 s: bring back the members that are down',
    );
  });

  test('the reason for the delay is logged once', () => {
    broker(0, { '--under-replicated-partitions': UNDER_REPLICATED, '--at-min-isr-partitions': AT_MIN_ISR });
    stop();
    expect(log().match(/delayed for up to/g)).toHaveLength(1);
  });

  test('a broker stops as soon as the missing one is back', () => {
    member = new Member('broker', 0);
    member.listen(9091);
    member.write('urp', UNDER_REPLICATED);
    const back = `[ "$(wc -l <'${member.path('calls')}')" -gt 4 ] || cat '${member.path('urp')}'; exit 0`;
    member.command('kafka/bin/kafka-topics.sh', { run: back });
    const outcome = stop({ STOP_WAIT_SECONDS: '30' });
    expect(outcome.seconds).toBeLessThan(15);
    expect(log()).toContain('stop: safe to stop');
  });

  test('a broker that is out of sync stops at once', () => {
    broker(2, { '--under-replicated-partitions': UNDER_REPLICATED, '--at-min-isr-partitions': AT_MIN_ISR });
    stop();
    expect(log()).toBe('stop: safe to stop\n');
  });

  test('a partition that is already below the minimum delays the stop too', () => {
    const alone = '\tTopic: a\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0\tElr: 1\n';
    broker(0, { '--under-replicated-partitions': alone, '--under-min-isr-partitions': alone, '--describe': alone });
    stop();
    expect(log()).toContain('although still unsafe');
  });

  test('partitions with more in-sync replicas than the minimum do not delay the stop', () => {
    broker(0, { '--under-replicated-partitions': UNDER_REPLICATED });
    stop();
    expect(log()).toBe('stop: safe to stop\n');
  });

  test('a partition with as many replicas as its minimum is ignored, because the broker could never stop', () => {
    broker(0, {
      '--under-replicated-partitions': '\tTopic: a\tPartition: 0\tReplicas: 0,1,2\tIsr: 0,1\n',
      '--at-min-isr-partitions': '\tTopic: b\tPartition: 0\tReplicas: 0,1\tIsr: 0,1\n',
    });
    stop();
    expect(log()).toBe('stop: safe to stop\n');
  });

  test('a failed check counts as unsafe', () => {
    member = new Member('broker', 0);
    member.listen(9091);
    member.command('kafka/bin/kafka-topics.sh', { code: 1, err: 'java.lang.Exception: gone' });
    expect(stop().code).toBe(0);
    expect(log()).toContain('s: kafka-topics.sh failed (1): java.lang.Exception: gone');
    expect(log()).toContain('although still unsafe');
  });

  test('a tool that hangs is stopped at the end of the wait', () => {
    member = new Member('broker', 0);
    member.listen(9091);
    member.command('kafka/bin/kafka-topics.sh', { run: 'exec sleep 30' });
    expect(stop({ STOP_CHECK_SECONDS: '20' }).seconds).toBeLessThan(8);
    expect(log()).toContain('did not answer within 1 s');
  });

  describe('while partitions need a broker', () => {
    beforeEach(() =>
      broker(0, { '--under-replicated-partitions': UNDER_REPLICATED, '--at-min-isr-partitions': AT_MIN_ISR }),
    );

    test('it stops if it is frozen', () => {
      member.freeze();
      stop({ STOP_ANSWER_SECONDS: '1' });
      expect(log()).toBe('stop: the server accepted no connection within 1 s\nstop: safe to stop\n');
    });

    test('it stops if its volume hangs', () => {
      member.hangVolume();
      stop({ STOP_ANSWER_SECONDS: '1' });
      expect(log()).toBe('stop: a write to the volume has not returned within 1 s\nstop: safe to stop\n');
    });

    test.each(['svc', 'svc.cluster.local'])('it stops if its Service in %s was deleted', (domain) => {
      member.unrecorded('getent', `[ "$2" = kubernetes.default.${domain} ]`);
      stop({ HEADLESS: `events-broker.orders.${domain}` });
      expect(log()).toMatch(/^stop: the Service .* is deleted, so the cluster is being uninstalled\n$/);
    });

    test('it waits if DNS is down', () => {
      member.unrecorded('getent', 'exit 2');
      stop();
      expect(log()).toContain('although still unsafe');
    });

    test('it waits if a single lookup is lost', () => {
      member.unrecorded('getent', `! mkdir '${member.path('lost')}' 2>/dev/null`);
      stop();
      expect(log()).toContain('although still unsafe');
    });
  });

  describe('while broker 0 is cut off from the other brokers', () => {
    const cutOff = (ordinal: number, all = CUT_OFF) => {
      const lines = (pattern: RegExp) => all.match(pattern)?.join('\n') ?? '';
      broker(ordinal, {
        '--under-replicated-partitions': all,
        '--under-min-isr-partitions': lines(/^.*\tIsr: \d\t.*$/gm),
        '--at-min-isr-partitions': lines(/^.*\tIsr: \d,\d\t.*$/gm),
        '--describe': all,
      });
      stop();
    };

    test('it stops at once, because an eligible replica takes over', () => {
      cutOff(0);
      expect(log()).toBe('stop: safe to stop\n');
    });

    test('a healthy broker delays its stop', () => {
      cutOff(1);
      expect(log()).toContain('although still unsafe');
    });

    test('it delays its stop if a partition has no eligible replica', () => {
      cutOff(0, `${CUT_OFF}\tTopic: a\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0\tElr: \n`);
      expect(log()).toContain('1 partitions would have fewer than min.insync.replicas in-sync replicas, such as a-0');
    });

    test('it delays its stop if the eligible replica of a partition is not seen running', () => {
      cutOff(0, `${CUT_OFF}\tTopic: a\tPartition: 0\tLeader: 0\tReplicas: 0,1,12\tIsr: 0\tElr: 12\n`);
      expect(log()).toContain('1 partitions would have fewer than min.insync.replicas in-sync replicas, such as a-0');
    });
  });

  describe('while broker 0 is the only in-sync replica of the partition that it leads', () => {
    const blocked = '\tTopic: a\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0\tElr: 1\n';
    const stopBeside = (otherPartition: string) => {
      broker(0, {
        '--under-replicated-partitions': blocked,
        '--under-min-isr-partitions': blocked,
        '--at-min-isr-partitions': '',
        '--describe': blocked + otherPartition,
      });
      stop({ STOP_WAIT_SECONDS: '3' });
    };

    test('it stops at once if it still follows the others, because only their connections to it fail', () => {
      stopBeside('\tTopic: a\tPartition: 1\tLeader: 1\tReplicas: 1,2,0\tIsr: 1,2,0\tElr: \n');
      expect(log()).toBe('stop: safe to stop\n');
    });

    test('it delays its stop if the eligible replica is only in the ISR of an offline partition', () => {
      stopBeside('\tTopic: b\tPartition: 0\tLeader: none\tReplicas: 1\tIsr: 1\tElr: \n');
      expect(log()).toContain('1 partitions would have fewer than min.insync.replicas in-sync replicas, such as a-0');
    });
  });

  test('a broker that does not serve yet stops at once', () => {
    broker(0, { '--under-replicated-partitions': UNDER_REPLICATED, '--at-min-isr-partitions': AT_MIN_ISR });
    member.listen();
    stop();
    expect(member.calls()).toEqual([]);
    expect(log()).toBe('stop: safe to stop\n');
  });
});

describe('controller', () => {
  const controller = (ordinal: number, quorum: string) => {
    member = new Member('controller', ordinal);
    member.listen(9093);
    const directory = new RegExp(`^${1000 + ordinal}\\s+(\\S+)`, 'm').exec(quorum)![1];
    member.write('data/log/meta.properties', `directory.id=${directory}\n`);
    member.command('kafka/bin/kafka-metadata-quorum.sh', { out: quorum });
  };
  const lags = (node: number) =>
    QUORUM.replace(new RegExp(`^(${node}\\s+\\S+\\s+\\d+\\s+\\d+\\s+\\d+\\s+)\\d+`, 'm'), '$11795384600000');

  test('a controller stops at once when a majority remains', () => {
    controller(0, QUORUM);
    stop();
    expect(log()).toBe('stop: safe to stop\n');
  });

  test('a controller delays its stop while another voter is down', () => {
    controller(0, lags(1002));
    stop();
    expect(log()).toContain('only 1 of the other 2 controllers are caught up, and the quorum would lose its majority');
  });

  test('a controller delays its stop until the voter with an emptied disk has joined again', () => {
    controller(0, recorded('4.3.1-quorum-controller-2-emptied'));
    stop();
    expect(log()).toContain('only 1 of the other 2 controllers are caught up, and the quorum would lose its majority');
  });

  test('a combined member delays its stop for the quorum while its broker still recovers', () => {
    controller(0, lags(1002));
    stop({ BROKER_PORT: '9091' });
    expect(log()).toContain('the quorum would lose its majority');
  });

  test('a combined member does not ask its recovering broker', () => {
    controller(0, QUORUM);
    stop({ BROKER_PORT: '9091' });
    expect(log()).toBe('stop: safe to stop\n');
  });

  test('a combined member that waits for a quorum stops, because that may be the repair', () => {
    controller(0, QUORUM);
    member.command('kafka/bin/kafka-metadata-quorum.sh', { code: 1, err: 'TimeoutException' });
    stop({ BROKER_PORT: '9091' });
    expect(log()).toBe('stop: safe to stop\n');
  });

  test('a combined member that is still starting does not delay an uninstall', () => {
    controller(0, lags(1002));
    member.unrecorded('getent', '[ "$2" = kubernetes.default.svc ]');
    stop({ BROKER_PORT: '9091' });
    expect(log()).toBe('stop: safe to stop\n');
  });

  test('a controller that lags stops at once, because the majority does not need it', () => {
    controller(2, lags(1002));
    stop();
    expect(log()).toBe('stop: safe to stop\n');
  });

  test('a controller that is not a voter stops at once', () => {
    controller(2, lags(1000));
    member.write('data/log/meta.properties', 'directory.id=CCCCCCCCCCCCCCCCCCCCCC\n');
    stop();
    expect(log()).toBe('stop: safe to stop\n');
  });

  test('during an uninstall a controller keeps the quorum for the shutdown of the brokers', () => {
    controller(0, lags(1002));
    member.unrecorded('getent', '[ "$2" = kubernetes.default.svc ]');
    member.command('bin/sleep');
    stop();
    expect(member.calls()).toEqual(['sleep 30']);
  });

  test('a single controller stops at once', () => {
    const leader = /^(\d+).*Leader/m.exec(QUORUM)!;
    controller(
      Number(leader[1]) - 1000,
      QUORUM.split('\n')
        .filter((line) => /NodeId|Leader/.test(line))
        .join('\n'),
    );
    stop();
    expect(log()).toBe('stop: safe to stop\n');
  });
});
