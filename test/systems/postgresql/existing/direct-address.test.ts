import { Chart, Size, Testing } from 'cdk8s';
import { existing, HOST, MANAGE } from './declare';
import { ExistingPostgresProps, PostgresAdmin, Risk, Rule } from '../../../../src';
import { warningsOf } from '../../../warnings';
import { deployment, find, shop, variables } from '../../../workloads/grantees/shop';
import { synth, workers } from '../../kafka/connect/declare';

const DIRECT = { host: 'primary.example.com', port: 5432, addresses: ['10.1.0.0/24'] };
const RULE_OF_POOLER = { to: [{ ipBlock: { cidr: '10.0.8.0/22' } }], ports: [{ port: 6543, protocol: 'TCP' }] };
const RULE_OF_SERVER = { to: [{ ipBlock: { cidr: '10.1.0.0/24' } }], ports: [{ port: 5432, protocol: 'TCP' }] };

function pooled(chart: Chart, admin: Partial<PostgresAdmin>, props: Partial<ExistingPostgresProps> = {}) {
  const all = { addresses: ['10.0.8.0/22'], admin: { ...MANAGE.admin, ...admin }, ...props };
  return existing(chart, all).addDatabase('orders');
}

const serviceFiles = (chart: Chart) => Testing.synth(chart).flatMap(({ data }) => data?.['pg_service.conf'] ?? []);

/** Returns the rules for the server in the policies whose names have a prefix. */
function serverRules(chart: Chart, prefix: string): object[] {
  return Testing.synth(chart)
    .filter(({ kind, metadata }) => kind === 'NetworkPolicy' && metadata.name.startsWith(prefix))
    .flatMap(({ spec }) => spec.egress ?? [])
    .filter(({ ports }) => [5432, 6543].includes(ports?.[0].port));
}

test('clients get the pooler, and the Job gets the server and verifies its name', () => {
  const chart = shop({ egress: {} });
  pooled(chart, DIRECT).grantReadWrite(deployment(chart));
  expect(variables(find(chart, 'Deployment').spec.template.spec.containers[0])).toMatchObject({
    PGHOST: HOST,
    PGPORT: '6543',
  });
  expect(serviceFiles(chart)).toEqual([
    expect.stringMatching(/host=primary.example.com\nport=5432\n.*\nsslmode=verify-full/),
  ]);
  expect(serverRules(chart, 'db-egress-of')).toEqual([RULE_OF_POOLER]);
  expect(serverRules(chart, 'db-setup')).toEqual([RULE_OF_SERVER]);
  expect(find(chart, 'ConfigMap', 'db-postgresql-existing').data).toMatchObject({
    address: `${HOST}:6543`,
    adminAddress: 'primary.example.com:5432',
  });
});

test('with only another port, the Job has the host and the ranges of the clients', () => {
  const chart = shop({ egress: {} });
  pooled(chart, { port: 5432 });
  expect(serviceFiles(chart)).toEqual([expect.stringContaining(`host=${HOST}\nport=5432`)]);
  expect(serverRules(chart, 'db-setup')).toEqual([{ ...RULE_OF_POOLER, ports: RULE_OF_SERVER.ports }]);
});

test('the connector and the CronJob of a capture get the server', () => {
  const { chart, connect } = workers({ platform: { egress: {} } });
  connect.addCapture('orders', {
    database: pooled(chart, DIRECT, { retainedWal: Size.gibibytes(2) }),
    tables: ['public.orders'],
  });
  expect(synth(chart).settings('orders')).toMatchObject({ 'database.hostname': DIRECT.host, 'database.port': '5432' });
  expect(serviceFiles(chart)).toEqual(Array(2).fill(expect.stringContaining(DIRECT.host)));
  expect(serverRules(chart, 'db-')).toEqual(Array(3).fill(RULE_OF_SERVER));
});

test.each<[Partial<PostgresAdmin>, RegExp]>([
  [
    { host: 'postgres://master:hunter2@primary.example.com:5432/x' },
    /admin.host(?!.*hunter2)(.|\n )*'primary.example.com'/,
  ],
  [{ port: 70000 }, /admin.port.*from 1 to 65535/],
  [{ addresses: ['10.1.0.5'] }, /admin.addresses.*CIDR/],
])('admin with %j is refused', (admin, message) => {
  expect(() => pooled(shop(), admin)).toThrow(message);
});

test("Supabase's shared pooler gets a warning, and its direct address none", () => {
  const warningsFor = (host: string) => warningsOf(() => pooled(shop(), {}, { host }));
  expect(warningsFor('aws-0-eu-west-1.pooler.supabase.com')).toEqual([expect.stringContaining("can't log in")]);
  expect(warningsFor('db.abcdefgh.supabase.co')).toEqual([]);
});

test('the Job runs in transaction mode only with the risk that its log prints', () => {
  const jobWith = (acceptedRisks: Risk[]) => {
    const chart = shop();
    pooled(chart, {}, { acceptedRisks });
    expect(warningsOf(() => Testing.synth(chart))).toEqual([]);
    expect(JSON.stringify(Testing.synth(chart))).toContain("limitedTo(''transaction mode'')");
    return variables(find(chart, 'Job').spec.template.spec.containers[0]);
  };
  const risk = Risk.accept(Rule.SECURITY_LEAST_PRIVILEGE, 'one team owns all databases').limitedTo('transaction mode');
  expect(jobWith([])).not.toHaveProperty('ACCEPTS_TRANSACTION_MODE');
  expect(jobWith([risk])).toHaveProperty('ACCEPTS_TRANSACTION_MODE');
});
