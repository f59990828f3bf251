import { Duration, Size } from 'cdk8s';
import { CONNECT, existing, HOST, MANAGE } from './declare';
import { ExistingPostgresProps, KafkaCaptureOptions, Risk, Rule, ServerCa } from '../../../../src';
import { expectAcceptableError } from '../../../risks';
import { warningsOf } from '../../../warnings';
import { synth, workers } from '../../kafka/connect/declare';

const LIMITED = { retainedWal: Size.gibibytes(2) };
const WITHOUT_TRIGGER = Risk.accept(Rule.DATA_INTEGRITY, 'our migrations set the identities').limitedTo(
  'capture orders: no event trigger',
);

function captured(props: Partial<ExistingPostgresProps>, options: Partial<KafkaCaptureOptions> = {}) {
  const acceptedRisks = props.admin ? [] : [WITHOUT_TRIGGER];
  const { chart, connect } = workers({ platform: { egress: {} }, props: { acceptedRisks } });
  const database = existing(chart, { ...LIMITED, ...props }).addDatabase('orders');
  const capture = connect.addCapture('orders', { database, tables: ['public.Orders'], ...options });
  return { capture, ...synth(chart) };
}

test('the connector has its own user, and the CA under the key of the program', () => {
  const { settings, capture, objects } = captured({ ...MANAGE, addresses: ['10.0.8.0/22'] });
  expect(settings('orders')).toMatchObject({
    'database.hostname': HOST,
    'database.port': '6543',
    'database.user': 'connect_orders',
    'database.sslmode': 'verify-full',
    'database.sslrootcert': expect.stringMatching(/cas_rds\.pem\/rds\.pem$/),
    'slot.name': capture.slotName,
    'slot.failover': 'false',
  });
  const ofWorkers = objects.filter(
    ({ spec }) => spec?.podSelector?.matchLabels?.['app.kubernetes.io/component'] === 'worker',
  );
  expect(JSON.stringify(ofWorkers)).toContain('10.0.8.0/22');
});

test('without an administrator it reads the user name and the password from the Secret', () => {
  expect(captured(CONNECT).settings('orders')).toMatchObject({
    'database.user': expect.stringMatching(/^\$\{directory:.*login_user:user\}$/),
    'database.password': expect.stringMatching(/^\$\{directory:.*login_pass:pass\}$/),
  });
});

test("with the public roots it uses Java's", () => {
  const settings = captured({ ...MANAGE, ca: ServerCa.publicRoots() }).settings('orders');
  expect(settings['database.sslfactory']).toBe('org.postgresql.ssl.DefaultJavaSSLFactory');
  expect(settings['database.sslrootcert']).toBeUndefined();
});

test('it creates a failover slot if the server copies such slots', () => {
  expect(captured({ ...MANAGE, synchronizesSlots: true }).settings('orders')['slot.failover']).toBe('true');
});

test('two programs have different slots, which a declared cluster would not drop', () => {
  const slots = ['staging', 'production'].map((programName) => captured({ ...MANAGE, programName }).capture.slotName);
  expect(slots[0]).not.toBe(slots[1]);
  expect(slots[0]).toMatch(/^cdk8s_[0-9a-f]{8}_connect_orders$/);
});

test('whole rows without an administrator are refused, because no Job installs the event trigger', () => {
  expectAcceptableError((acceptedRisks) => {
    const { chart, connect } = workers({ props: { acceptedRisks } });
    const database = existing(chart, { ...LIMITED, ...CONNECT }).addDatabase('orders');
    connect.addCapture('orders', { database, tables: ['public.orders'] });
  }, /has no admin, so no Job installs the event trigger.*write admin on that server/is);
});

test('a slot without a stated limit is refused, because it can fill the disk', () => {
  expectAcceptableError((acceptedRisks) => {
    const { chart, connect } = workers({ props: { acceptedRisks } });
    connect.addCapture('orders', {
      database: existing(chart, MANAGE).addDatabase('orders'),
      tables: ['public.orders'],
    });
  }, /retains the write-ahead log \(WAL\)(.|\n )*retainedWal: Size/);
  expect(warningsOf(() => captured(MANAGE))).toEqual([]);
});

test('without an administrator it names the publication to create, and its CronJob creates none', () => {
  expect(warningsOf(() => captured(CONNECT))).toEqual([
    expect.stringMatching(/CREATE PUBLICATION cdk8s_\w+ FOR TABLE public\."Orders" /),
  ]);
  const { capture, find } = captured(CONNECT);
  expect(find('ConfigMap', 'db-captures').data[`${capture.slotName}.capture.sql`]).not.toContain('publish.sql');
});

test('the longest absence follows from the stated limit, and the printed fix is accepted', () => {
  const options = { longestAbsence: Duration.hours(1) };
  expect(() => captured(MANAGE, options)).toThrow('retainedWal: Size.gibibytes(4)');
  expect(captured({ ...MANAGE, retainedWal: Size.gibibytes(4) }, options).capture.longestAbsence.toSeconds()).toBe(
    4096,
  );
});

test('a server without a login is refused', () => {
  expect(() => captured({})).toThrow('has no login for the connector');
});
