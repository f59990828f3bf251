import { Chart, Testing } from 'cdk8s';
import { CA_FILE, CONNECT, existing, HOST, MANAGE, secret } from './declare';
import {
  BatchJob,
  Delivery,
  ExistingPostgresProps,
  Failure,
  FlinkApplication,
  FlinkVersion,
  IPostgresCluster,
  ObjectStore,
  Risk,
  Rule,
  ServerCa,
  Sink,
  Source,
  SparkApplication,
  SparkVersion,
  StreamProcessor,
  UrlDialect,
} from '../../../../src';
import { BESIDE_DATA } from '../../../risks';
import { warningsOf } from '../../../warnings';
import { deployment, find, postgres, shop, variables } from '../../../workloads/grantees/shop';

type Props = Partial<ExistingPostgresProps>;

const podOf = (chart: Chart, kind: string, name = '') => find(chart, kind, name).spec.template.spec;
const variablesOf = (chart: Chart, kind = 'Deployment', name = '') => variables(podOf(chart, kind, name).containers[0]);
const files = (chart: Chart) => Object.assign({}, ...Testing.synth(chart).map(({ data }) => data));

function granted(props: Props, options = {}): Chart {
  const chart = shop();
  existing(chart, props).addDatabase('orders').grantReadWrite(deployment(chart), options);
  return chart;
}

describe('with a login', () => {
  test('a grant refers to the Secret of the program, and needs no Job', () => {
    const chart = granted(CONNECT);
    expect(variablesOf(chart)).toEqual({
      PGHOST: HOST,
      PGPORT: '6543',
      PGDATABASE: 'orders',
      PGUSER: 'login/user',
      PGPASSWORD: 'login/pass',
      PGSSLMODE: 'verify-full',
      PGSSLROOTCERT: CA_FILE,
    });
    expect(find(chart, 'Job')).toBeUndefined();
    expect(find(chart, 'ConfigMap', 'db-postgresql-existing').data).toMatchObject({
      address: `${HOST}:6543`,
      level: 'connect',
    });
    expect(files(chart).url).toBe(`postgresql://${HOST}:6543/?sslmode=verify-full&sslrootcert=${CA_FILE}`);
  });

  test('a Job writes the URL, with the encoded user name', () => {
    const jdbc = { url: 'URL', urlDialect: UrlDialect.JDBC };
    const urlOf = (props: Props) => files(granted(props, jdbc))['connection-secrets'];
    expect(urlOf(CONNECT)).toContain(`//${HOST}:6543/orders?user={encodedSecretUsername}&password={encodedPassword}&`);
    expect(urlOf({ login: { secret: secret('login'), username: 'app@eu' } })).toContain('?user=app%40eu&');
  });

  test('a database may have a name that SQL must quote', () => {
    const chart = shop();
    existing(chart, CONNECT).addDatabase('My-App').grantRead(deployment(chart));
    expect(variablesOf(chart).PGDATABASE).toBe('My-App');
  });

  test('options that no Job applies get a warning', () => {
    const db = existing(shop(), CONNECT);
    expect(warningsOf(() => db.addDatabase('orders', { extensions: ['vector'], locale: 'C' }))).toEqual([
      expect.stringContaining('no Job applies its extensions and locale'),
    ]);
    expect(warningsOf(() => db.addUser('tests', { createsDatabases: true }))).toEqual([
      expect.stringContaining('no Job applies its createsDatabases'),
    ]);
  });

  test('a server whose certificate lacks the host is verified by its CA alone', () => {
    expect(variablesOf(granted({ ...CONNECT, verifiesHost: false })).PGSSLMODE).toBe('verify-ca');
  });

  test('a proxy without TLS and without a login gives a URL without a Secret', () => {
    const acceptedRisks = [Rule.SECURITY_ENCRYPTED, Rule.SECURITY_AUTHENTICATED].map((rule) =>
      Risk.accept(rule, 'a proxy in the pod does both'),
    );
    const client = variablesOf(granted({ ca: undefined, plaintext: true, acceptedRisks }, { url: 'URL' }));
    expect(client).toEqual({
      PGHOST: HOST,
      PGPORT: '6543',
      PGDATABASE: 'orders',
      PGSSLMODE: 'disable',
      URL: `postgresql://${HOST}:6543/orders?sslmode=disable`,
    });
  });
});

describe('with an administrator', () => {
  test('clients get users of their own, and only the Job gets the administrator', () => {
    const chart = granted(MANAGE);
    expect(variablesOf(chart)).toMatchObject({ PGUSER: 'wiki', PGPASSWORD: 'db-wiki-password/password' });
    expect(JSON.stringify(podOf(chart, 'Deployment'))).not.toContain('master');
    expect(variablesOf(chart, 'Job', 'db-setup')).toMatchObject({ PGUSER: 'master', PGPASSWORD: 'master/password' });
    expect(files(chart)['pg_service.conf']).toContain(
      `host=${HOST}\nport=6543\ndbname=postgres\nsslmode=verify-full\n`,
    );
  });

  test('the roles are marked with the namespace and the name, unless the program has a name', () => {
    expect(files(granted(MANAGE))['declared.sql']).toContain("this user for shop/db'");
    expect(files(granted({ ...MANAGE, programName: 'staging' }))['declared.sql']).toContain("this user for staging'");
  });

  test('the Job gets the public roots from an init container', () => {
    const { initContainers } = podOf(granted({ ...MANAGE, ca: ServerCa.publicRoots() }), 'Job', 'db-setup');
    expect(initContainers[0].command.join(' ')).toContain('/etc/postgresql/existing/trust/ca.crt');
  });

  test('the Job may reach only the addresses of the server', () => {
    const chart = shop({ egress: {} });
    existing(chart, { ...MANAGE, addresses: ['10.0.8.0/22'] });
    expect(find(chart, 'NetworkPolicy', 'db-setup-egress').spec.egress).toContainEqual({
      to: [{ ipBlock: { cidr: '10.0.8.0/22' } }],
      ports: [{ port: 6543, protocol: 'TCP' }],
    });
  });
});

test.each<[string, (chart: Chart) => IPostgresCluster, string]>([
  ['a declared cluster', (chart) => postgres(chart), 'report'],
  ['a server with an administrator', (chart) => existing(chart, MANAGE), 'report'],
  ['a server with a login', (chart) => existing(chart, CONNECT), 'reader'],
])('one function gives a workload its own login on %s', (_, declare, role) => {
  const chart = shop();
  const db = declare(chart);
  const user = db.addUser('report', { login: { secret: secret('report'), username: 'reader' } });
  db.addDatabase('orders').grantRead(deployment(chart), { user });
  expect(variablesOf(chart)).toMatchObject({ PGUSER: role, PGSSLROOTCERT: db.caFile });
});

describe('in reads and writes', () => {
  const image = 'registry.example.com/work:1';
  const STATED = { guarantees: { survives: Failure.ZONE, keepsAcknowledgedWrites: true } };

  function stream(props: Props, sink: typeof Sink.idempotent): Chart {
    const chart = shop();
    new StreamProcessor(chart, 'enrich', {
      application: FlinkApplication.jar({
        version: FlinkVersion.of('2.3.0'),
        image,
        jar: 'local:///opt/flink/usrlib/work.jar',
        entryClass: 'shop.Work',
      }),
      parallelism: 1,
      state: ObjectStore.s3({ bucket: 'shop', region: 'eu-central-1' }),
      release: '1',
      reads: [Source.external('orders')],
      writes: [sink(existing(chart, { ...CONNECT, ...props }).addDatabase('orders'))],
      guarantees: { delivery: Delivery.EXACTLY_ONCE },
    });
    return chart;
  }

  test('a job gets the grants and the variables', () => {
    const chart = shop();
    const db = existing(chart, MANAGE);
    const application = SparkApplication.python({ version: SparkVersion.V4_3_0, image, file: 'local:///app/work.py' });
    const flows = { reads: [db.addDatabase('orders')], writes: [db.addDatabase('reports')] };
    new BatchJob(chart, 'nightly', { application, executors: 1, run: 'r1', acceptedRisks: BESIDE_DATA, ...flows });
    expect(variablesOf(chart, 'Job', 'nightly')).toMatchObject({ PGHOST: HOST, PGUSER: 'nightly' });
    expect(files(chart)['declared.sql']).toContain('{nightly:orders_reader,nightly:reports_owner}');
  });

  test('a delivery needs the statement that the server keeps its commits', () => {
    expect(() => Testing.synth(stream({}, Sink.idempotent))).toThrow(
      /db\/orders.* can lose (.|\n )*keepsAcknowledgedWrites: true/,
    );
    expect(JSON.stringify(Testing.synth(stream(STATED, Sink.idempotent)))).toContain('"name":"PGUSER","valueFrom"');
  });

  test('transactions need the statement that the server prepares them', () => {
    expect(() => stream(STATED, Sink.transactional)).toThrow('fix: preparesTransactions: true');
    expect(() => Testing.synth(stream({ ...STATED, preparesTransactions: true }, Sink.transactional))).not.toThrow();
  });
});

test.each<[string, () => unknown, string]>([
  ['a login beside the administrator', () => granted({ ...CONNECT, ...MANAGE }), 'login: with admin, each client gets'],
  ['no CA', () => granted({ ...MANAGE, ca: undefined }), 'ServerCa.publicRoots()'],
  ['an address with a port', () => granted({ ...MANAGE, host: 'db:5432' }), "host: 'db'"],
  [
    'public roots for any host',
    () => granted({ ...MANAGE, ca: ServerCa.publicRoots(), verifiesHost: false }),
    'would accept the certificate of any host',
  ],
  [
    'Prisma without the host name',
    () => granted({ ...MANAGE, verifiesHost: false }, { url: 'URL', urlDialect: UrlDialect.PRISMA }),
    'urlDialect',
  ],
  ['a plaintext grant on a server with TLS', () => granted(CONNECT, { plaintext: true }), 'declared with TLS'],
  ['a quote in the name of the program', () => granted({ ...MANAGE, programName: "it's" }), 'programName'],
  [
    'a space in the database of the administrator',
    () => granted({ admin: { ...MANAGE.admin, database: 'a b' } }),
    'admin.database',
  ],
  [
    'a managed database that SQL must quote',
    () => existing(shop(), MANAGE).addDatabase('my-app'),
    "addDatabase('my_app')",
  ],
  ['a database with a slash', () => existing(shop(), CONNECT).addDatabase('a/b'), "fix: addDatabase('orders')"],
  [
    'an import',
    () => existing(shop(), MANAGE).addDatabase('orders', { importFrom: { host: HOST } }),
    'only a declared cluster imports',
  ],
])('%s is refused', (_, declare, message) => {
  expect(declare).toThrow(message);
});
