import { Chart, Testing } from 'cdk8s';
import { Deployment, EnvValue, Pods } from 'cdk8s-plus-27';
import { Construct } from 'constructs';
import { KafkaAuthentication, UrlGrantOptions, PostgresCluster, ServerCa } from '../../../../src';
import { cassandra, deployment, find, kafka, postgres, shop, valkey, variables } from '../../grantees/shop';

const containerOf = (chart: Chart) => find(chart, 'Deployment', 'wiki').spec.template.spec.containers[0];
const written = (chart: Chart): string =>
  Testing.synth(chart)
    .flatMap(({ data }) => data?.['connection-secrets'] ?? [])
    .join('');

type Grant = (chart: Chart, workload: Construct, options: UrlGrantOptions) => unknown;
const toPostgres: Grant = (chart, workload, options) =>
  postgres(chart).addDatabase('orders').grantRead(workload, options);

describe('environment', () => {
  test.each<[string, string, Grant]>([
    ['PostgreSQL', 'db-rw.shop.svc', toPostgres],
    ['Valkey', 'cache', (chart, workload, options) => valkey(chart).grantFullAccess(workload, options)],
    [
      'Cassandra',
      'users',
      (chart, workload, options) => cassandra(chart).addKeyspace('people').grantRead(workload, options),
    ],
    [
      'Kafka',
      'events',
      (chart, workload, options) => {
        const events = kafka(chart);
        const user = events.addUser('wiki', { authentication: KafkaAuthentication.scram() });
        events.addTopic('orders', { partitions: 1 }).grantProduce(workload, { ...options, user });
      },
    ],
  ])('of %s has plain addresses, and passwords only from Secrets', (_, host, grant) => {
    const chart = shop();
    grant(chart, deployment(chart), {
      environment: { HOST: '{host}', WORD: '{password}', LOGIN: '{username}:{password}' },
    });
    const { HOST, WORD, LOGIN } = variables(containerOf(chart));
    expect([HOST, WORD, LOGIN]).toEqual([
      expect.stringContaining(host),
      expect.stringMatching(/-wiki-password\/password$/),
      expect.stringMatching(/-wiki-url\/text\.\w{8}$/),
    ]);
    expect(written(chart)).toMatch(new RegExp(`^${LOGIN.replace('/', ' ')} \\S+ =wiki:\\{password\\};\\n$`));
  });

  test("replaces a chart's default, keeps dollar signs as text, and needs no Job for a bare password", () => {
    const chart = shop();
    const own = { containers: [{ name: 'web', image: 'wiki:1', env: [{ name: 'DB', value: 'sqlite' }] }] };
    toPostgres(chart, deployment(chart, 'wiki', own), { environment: { DB: '$(a) {database}', WORD: '{password}' } });
    expect(containerOf(chart).env.filter(({ name }: any) => name === 'DB')).toEqual([
      { name: 'DB', value: '$$(a) orders' },
    ]);
    expect(written(chart)).toBe('');
  });

  test('gives a Kafka user with a certificate its CA, but no password', () => {
    const grant = (environment: Record<string, string>) => {
      const chart = shop();
      kafka(chart).addTopic('orders', { partitions: 1 }).grantProduce(deployment(chart), { environment });
      return variables(containerOf(chart));
    };
    expect(grant({ CA_PATH: '{caFile}' })).toEqual({ CA_PATH: '/etc/kafka/events/user/ca.crt' });
    expect(() => grant({ WORD: '{password}' })).toThrow('a password in environment needs a user with a password');
  });

  test.each<[Record<string, string>, string]>([
    [{ 'db-host': '{host}' }, 'the name of an environment variable'],
    [{ HOST: '{hostname}' }, 'the placeholder {hostname} in environment'],
    [{ PGHOST: '{port}' }, 'a grant has already set the variable PGHOST'],
  ])('%j is refused', (environment, message) => {
    const chart = shop();
    expect(() => toPostgres(chart, deployment(chart), { environment })).toThrow(message);
  });

  test('is refused for selected pods, and with the password of a server without a login', () => {
    const [chart, environment] = [shop(), { WORD: '{password}' }];
    const pods = Pods.select(chart, 'blog', { labels: { app: 'blog' } });
    expect(() => toPostgres(chart, pods, { environment })).toThrow('environment needs the containers of a workload');
    const open = PostgresCluster.existing(chart, 'open', { host: 'db.example.com', ca: ServerCa.publicRoots() });
    expect(() => open.addDatabase('orders').grantRead(deployment(chart), { environment })).toThrow('has no login');
  });
});

test('in a workload of cdk8s-plus, only the granted variables to which its own refer are moved before them', () => {
  const names = (text: string) => {
    const chart = shop();
    const containers = [{ image: 'wiki:1', envVariables: { OWN: EnvValue.fromValue(text) } }];
    toPostgres(chart, new Deployment(chart, 'wiki', { metadata: { name: 'wiki' }, containers }), { url: 'URL' });
    return Object.keys(variables(containerOf(chart))).slice(0, 4);
  };
  expect(names('$(PGPASSWORD) $(URL)')).toEqual(['URL', 'PGPASSWORD', 'OWN', 'PGHOST']);
  expect(names('$$(PGPASSWORD)')).toEqual(['OWN', 'PGHOST', 'PGPORT', 'PGUSER']);
});
