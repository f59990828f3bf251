import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Member } from './member';

let member: Member;
afterEach(() => member.remove());

/**
 * A certificate that was created with openssl. Its names are events, *.events-broker.orders.svc, kafka.example.com,
 * broker-{0,1,12}.kafka.example.com, a name of 142 characters, and *.wild.example.com.
 */
const CERTIFICATE = readFileSync(join(__dirname, 'recorded/broker-certificate.pem'), 'utf8');
const LABEL = 'a'.repeat(60);

function prepare(ordinal: number, host = 'broker-{ordinal}.kafka.example.com', port = '9095') {
  member = new Member('broker', ordinal, {
    CLUSTER_ID: '-Qx0sEsBTWGH7pVJ_a8bcQ',
    ADVERTISED: 'CLIENTS:9092 INTERNAL:9091',
    EXTERNAL_HOST: host,
    EXTERNAL_PORT: port,
    CERTIFICATE_WAIT_SECONDS: '0',
    TLS: 'true',
  });
  member.write('member/files/server.properties', 'process.roles=broker');
  member.write('tls/member/tls.key', 'key\n');
  member.write('tls/member/tls.crt', CERTIFICATE);
  member.write('data/log/meta.properties', 'cluster.id=-Qx0sEsBTWGH7pVJ_a8bcQ\n');
  member.command('bin/getent', { out: '10.0.0.1 x\n' });
  member.command('kafka/bin/kafka-server-start.sh', {});
  member.command('bin/sleep', { code: 1 }); // otherwise the test would wait until the next check of renew.sh
}
const start = (more = {}) => member.script('external', more);
const started = () => member.calls().some((call) => call.startsWith('kafka-server-start.sh'));
const advertised = () => /^advertised\.listeners=(.*)$/m.exec(member.read('member/server.properties'))?.[1].split(',');

test('a broker advertises an external address with its ordinal, in addition to the internal ones', () => {
  prepare(12);
  expect(start().code).toBe(0);
  expect(advertised()).toEqual([
    'CLIENTS://events-broker-12.events-broker.orders.svc:9092',
    'INTERNAL://events-broker-12.events-broker.orders.svc:9091',
    'EXTERNAL://broker-12.kafka.example.com:9095',
  ]);
  expect(member.read('member/server.properties')).toContain('node.id=12\n');
  expect(started()).toBe(true);
});

test('with node ports, each broker advertises its own port, and all can share the host name', () => {
  prepare(2, 'kafka.example.com', '30093+{ordinal}');
  start();
  expect(advertised()!.at(-1)).toBe('EXTERNAL://kafka.example.com:30095');
});

test('a broker waits until its internal name resolves, but not for the external one', () => {
  prepare(1);
  start();
  expect(member.calls().filter((call) => call.startsWith('getent'))).toEqual([
    'getent hosts events-broker-1.events-broker.orders.svc',
  ]);
});

describe('a certificate', () => {
  test.each([
    ['that contains the name', 1, 'broker-{ordinal}.kafka.example.com'],
    [
      'that contains the name of more than 127 characters, whose length is encoded in two bytes,',
      1,
      `broker-{ordinal}.${LABEL}.${LABEL}.example.com`,
    ],
    ['with a wildcard that covers the name', 7, 'broker-{ordinal}.wild.example.com'],
  ])('%s is accepted', (_, ordinal, host) => {
    prepare(ordinal, host);
    expect(start().code).toBe(0);
    expect(started()).toBe(true);
  });

  test.each([
    ['with only the names of other brokers', 2, 'broker-{ordinal}.kafka.example.com', 'broker-2.kafka.example.com'],
    ['that contains the name only as the end of another one', 2, '{ordinal}.kafka.example.com', '2.kafka.example.com'],
    [
      'that contains the name only as the beginning of another one',
      1,
      'broker-{ordinal}.kafka.example',
      'broker-1.kafka.example',
    ],
    [
      'with a wildcard for a different subdomain',
      1,
      'broker-{ordinal}.more.wild.example.com',
      'broker-1.more.wild.example.com',
    ],
  ])('%s is refused', (_, ordinal, host, name) => {
    prepare(ordinal, host);
    const outcome = start();
    expect(outcome.code).toBe(1);
    expect(outcome.out).toContain(`refused: the certificate of this broker has no name ${name}`);
    expect(started()).toBe(false);
  });

  test('that is not the first one of the chain is ignored', () => {
    prepare(1);
    member.write(
      'tls/member/tls.crt',
      `-----BEGIN CERTIFICATE-----\n${Buffer.from('another').toString('base64')}\n-----END CERTIFICATE-----\n${CERTIFICATE}`,
    );
    expect(start().code).toBe(1);
  });

  test('that is not mounted yet delays the start', () => {
    prepare(1);
    member.write('tls/member/tls.crt', '');
    // the kubelet renews the mounted Secret
    member.command('bin/sleep', {
      when: '2',
      run: `[ ! -s '${member.path('tls/member/tls.crt')}' ] || exit 1; printf '%s' '${CERTIFICATE}' >'${member.path('tls/member/tls.crt')}'; exit 0`,
    });
    expect(start({ CERTIFICATE_WAIT_SECONDS: '60' }).code).toBe(0);
    expect(started()).toBe(true);
  });
});
