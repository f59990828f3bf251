import { writeFileSync } from 'node:fs';
import { Member } from './member';

let job: Member;
beforeEach(() => {
  job = new Member('broker', 0, { BOOTSTRAP: 'events-broker.orders.svc:9091', WAIT_SECONDS: '0' });
  job.environment.USERS_DIR = job.path('users');
  job.command('bin/nproc', { out: '1\n' }); // keeps the calls in order
  job.command(
    'kafka/bin/kafka-configs.sh',
    {
      when: '--describe',
      out: "SCRAM credential configs for user-principal 'shop' are SCRAM-SHA-512=iterations=4096\n",
    },
    { when: '--entity-name shop', run: `cat "\${@: -1}" >'${job.path('given')}'; exit 0` },
  );
  job.write('users/web/password', 'Secret456');
});
afterEach(() => job.remove());

const logins = (more = {}) => job.script('logins', { SCRAM_USERS: 'shop shop-login\nweb web-login\n', ...more });
const changed = () => job.calls().flatMap((call) => /--entity-name (\S+)/.exec(call)?.[1] ?? []);

test('a user without a login gets its password first, and each Job sets all passwords', () => {
  job.write('users/shop/password', 'Secret123');
  expect([logins().code, logins().code]).toEqual([0, 0]);
  expect(changed()).toEqual(['web', 'shop', 'web', 'shop']);
});

test.each([
  ['Secret123', false],
  [' a$b, c=[d]$(X)\t', false],
  ['pässwörd€🔑', false],
  ['ab"Tail9', true],
  ['ab\\cd', true],
])('the password %j reaches Kafka unchanged, and is in no argument or log', (password, breaksJaas) => {
  job.write('users/shop/password', password);
  const { code, out } = logins();
  expect(code).toBe(0);
  // JSON and Java's properties have the same escapes for UTF-16
  expect(job.read('given')).toMatch(/^[ -~]+\n$/);
  expect(JSON.parse(`"${job.read('given').trim()}"`)).toBe(`SCRAM-SHA-512=password=${password}`);
  expect(job.calls().join('\n') + out).not.toContain(password);
  expect(out.includes("warning: user shop can't log in with the generated client.properties")).toBe(breaksJaas);
});

test.each([
  ['Secret123\n', 'contains a line break'],
  ['Secret123\r', 'contains a line break'],
  ['Secret123\xe2\x80\xa8', 'contains a line break'],
  ['Secret123\0', 'contains a NUL byte'],
  ['Secret123\xe4', 'is not UTF-8'],
  ['Secret123\xc0\xaf', 'is not UTF-8'],
  ['', 'is empty'],
])('the bytes %j fail the task without a retry, after the other users have their passwords', (bytes, reason) => {
  job.write('users/shop/password', '');
  writeFileSync(job.path('users/shop/password'), bytes, 'latin1');
  const { code, out } = logins();
  expect(code).toBe(3);
  expect(changed()).toEqual(['web']);
  expect(out).toContain(`password not changed: user shop: the password in the Secret shop-login ${reason}`);
  expect(out).not.toContain('Secret123');
});

test('a Secret that appears late is used, and the other passwords are not set again meanwhile', () => {
  expect([logins().code, logins().code]).toEqual([1, 1]);
  expect(changed()).toEqual(['web']);
  job.write('users/shop/password', 'Secret123');
  expect(logins().code).toBe(0);
  expect(changed()).toEqual(['web', 'shop']);
});

test('a Secret that is still missing after five minutes fails the task without a retry', () => {
  job.command('bin/date', { out: '1000\n' });
  expect(logins().code).toBe(1);
  job.command('bin/date', { out: '1300\n' });
  expect(logins()).toMatchObject({
    code: 3,
    out: expect.stringContaining('password not changed: user shop: the Secret shop-login is missing'),
  });
});
