import { Member, recorded } from './member';

let member: Member;
afterEach(() => member.remove());

const STORES = ['tls.key', 'tls.crt', 'ca.crt'];
const NOON = 1_795_392_000; // a multiple of six hours, the period of the checks

/**
 * Prepares the start of a broker. `turns`: a command for each wait of renew.sh; the server ends after the last one, or
 * when it gets SIGTERM.
 */
function kind(ordinal: number, turns: string[], more: Record<string, string> = {}) {
  member = new Member('broker', ordinal, {
    CLUSTER_ID: 'x',
    ADVERTISED: 'INTERNAL:9091',
    TLS: 'true',
    STOP_WAIT_SECONDS: '0',
    ...more,
  });
  member.listen(9091);
  for (const store of STORES) {
    member.write(`tls/member/${store}`, `first ${store}\n`);
    member.write(`tls/admin/${store}`, `admin ${store}\n`);
  }
  member.write('member/files/server.properties', 'process.roles=broker');
  member.write('data/log/meta.properties', 'cluster.id=x\n');
  member.command('bin/getent', { out: '10.0.0.1 x\n' });
  member.command('bin/openssl', { code: 1 }); // the certificate in use expires soon
  member.command('bin/date', { out: `${NOON + 60}\n` });
  const turn = `"$(grep -c '^sleep [0-9]*$' '${member.path('calls')}')"`;
  const pauseOfPolling = { when: '0.2' };
  member.command('bin/sleep', pauseOfPolling, {
    run: [
      `case ${turn} in`,
      ...turns.map((what, i) => `${i + 1}) ${what.replace(/@/g, member.path('tls/member'))} ;;`),
      `*) touch '${member.path('over')}'; exit 1 ;; esac; exit 0`,
    ].join(' '),
  });
  member.command('kafka/bin/kafka-server-start.sh', {
    run: [
      `trap "echo stopped >'${member.path('server')}'; exit 143" TERM;`,
      `until [ -e '${member.path('over')}' ]; do PATH=/usr/bin:/bin sleep 0.1; done; exit 0`,
    ].join(' '),
  });
  return () => member.script('start');
}

const restarted = () => member.has('server');
const questions = () => member.calls().filter((call) => call.startsWith('kafka-topics.sh'));

test.each(['tls.key', 'tls.crt'])(
  'a member whose certificate expires soon restarts at the next check if %s has changed',
  (store) => {
    const start = kind(0, ['true', `echo renewed >'@/${store}'`]);
    member.command('kafka/bin/kafka-topics.sh');
    const { code, out } = start();
    expect(code).toBe(143);
    expect(restarted()).toBe(true);
    expect(out).toContain('renew: restarting to load the new certificate\n');
  },
);

test('a new certificate causes no restart while the one in use is valid for long enough', () => {
  const start = kind(0, ["echo renewed >'@/tls.crt'", 'true']);
  member.command('kafka/bin/kafka-topics.sh');
  member.command('bin/openssl', { code: 0 });
  start();
  expect(restarted()).toBe(false);
  expect(questions()).toEqual([]);
  expect(member.calls()).toContain(`openssl x509 -noout -checkend 2592000 -in ${member.path('member/keystore.pem')}`);
});

test('without openssl, any new certificate causes a restart, because the expiry date is unknown', () => {
  const start = kind(0, ["echo renewed >'@/tls.crt'"]);
  member.command('kafka/bin/kafka-topics.sh');
  member.command('bin/openssl', { code: 127 });
  start();
  expect(restarted()).toBe(true);
});

test('without a new certificate, a member does not restart, although its certificate expires soon', () => {
  const start = kind(0, ['true', 'true', "touch '@/tls.crt'"]);
  member.command('kafka/bin/kafka-topics.sh');
  expect(start().code).toBe(0);
  expect(restarted()).toBe(false);
  expect(questions()).toEqual([]);
});

test("a member that can't stop safely waits for the next check", () => {
  const start = kind(0, ["echo renewed >'@/tls.crt'", 'true', "touch '@/back'"]);
  const views = ['under-replicated', 'at-min-isr'].map((view) => {
    member.write(view, recorded(`4.3.1-${view}-broker-2-dead`));
    return `*${view}*) cat '${member.path(view)}' ;;`;
  });
  member.command('kafka/bin/kafka-topics.sh', {
    run: `[ -e '${member.path('tls/member/back')}' ] || case $* in ${views.join(' ')} esac; exit 0`,
  });
  expect(start().out).toMatch(
    /(a new one is available\n(?!renew: restarting).*){2}a new one is available\nrenew: restarting to load the new certificate\n/,
  );
  expect(restarted()).toBe(true);
  expect(member.read('proc/1/fd/1')).toContain('stop: restart postponed: still unsafe after 0 s');
});

test('a member does not restart if the state of the cluster is unknown', () => {
  const start = kind(0, ["echo renewed >'@/tls.crt'"]);
  member.command('kafka/bin/kafka-topics.sh', { code: 1, err: 'no' });
  start();
  expect(questions()).not.toEqual([]);
  expect(restarted()).toBe(false);
});

test('a missing file does not count as a new certificate', () => {
  const start = kind(0, ["rm '@/tls.crt'"]);
  member.command('kafka/bin/kafka-topics.sh');
  start();
  expect(restarted()).toBe(false);
});

test.each([
  [0, 21540], // its check is in the current minute, so the next one is six hours later
  [1, 840],
  [2, 1740],
  [23, 20640],
  [24, 21600], // one minute after broker 0, which is this second; the next check is six hours later
  [25, 900],
  [359, 21480],
])('broker %i checks after %i s, at a different time than the others', (ordinal, seconds) => {
  const start = kind(ordinal, []);
  start();
  expect(member.calls().filter((call) => call.startsWith('sleep'))).toEqual([`sleep ${seconds}`]);
});

test('without TLS, there are no checks', () => {
  const start = kind(0, [], { TLS: 'false' });
  member.write('over', '');
  start();
  expect(member.calls().some((call) => call.startsWith('sleep'))).toBe(false);
});
