import { Chart, Testing } from 'cdk8s';
import { KafkaLoginMethod, SecretSync, SharedUser, SharedUserProps } from '../../src';
import { warningsOf } from '../warnings';
import { deployment, find, kafka, postgres, shop, valkey, variables } from '../workloads/grantees/shop';

const secretSync = SecretSync.externalSecrets();

const finance = (platform = {}) => new Chart(shop(platform).node.root, 'finance', { namespace: 'finance' });
const containerOf = (chart: Chart) => find(chart, 'Deployment').spec.template.spec.containers[0];
const writtenText = (chart: Chart) =>
  Testing.synth(chart)
    .flatMap(({ data }) => data?.['connection-secrets'] ?? [])
    .map((line) => line.slice(line.indexOf('=')));

function shared(chart: Chart, system: string, clusterName: string, props: Partial<SharedUserProps> = {}): SharedUser {
  return new SharedUser(chart, 'shared', {
    system,
    clusterName,
    clusterNamespace: 'shop',
    userName: 'my-report',
    ...props,
  });
}

/** Returns the charts of one program that has the cluster and grants it to a workload of the namespace finance. */
function inOneProgram(platform = {}): { owner: Chart; client: Chart } {
  const owner = shop(platform);
  return { owner, client: new Chart(owner.node.root, 'finance', { namespace: 'finance' }) };
}

test.each([[{}], [{ fullDnsNames: true }]])(
  'a user of PostgreSQL has the variables and the URL of a grant in one program, on the platform %j',
  (platform) => {
    const { owner, client } = inOneProgram(platform);
    const options = { url: 'DATABASE_URL' };
    postgres(owner, { secretSync }).addDatabase('orders').grantRead(deployment(client, 'my-report'), options);
    const theirs = finance(platform);
    shared(theirs, 'postgresql', 'db').asPostgres().addDatabase('orders').grantRead(deployment(theirs), options);
    expect(variables(containerOf(theirs))).toEqual({
      ...variables(containerOf(client)),
      DATABASE_URL: expect.stringMatching(/^db-wiki-url\/orders\.standard\./),
    });
    expect(writtenText(theirs)).toEqual(writtenText(owner));
    expect(writtenText(theirs)).toEqual([expect.stringContaining(':5432/orders?')]);
  },
);

test('so has a user of Valkey', () => {
  const { owner, client } = inOneProgram();
  valkey(owner, { secretSync }).grantFullAccess(deployment(client, 'my-report'), { url: 'URL' });
  const theirs = finance();
  shared(theirs, 'valkey', 'cache').asValkey().grantFullAccess(deployment(theirs), { url: 'URL' });
  expect(variables(containerOf(theirs))).toEqual({
    ...variables(containerOf(client)),
    URL: expect.stringMatching(/^cache-wiki-url\/0\.standard\./),
  });
  expect(writtenText(theirs)).toEqual(writtenText(owner));
});

test.each([
  [undefined, 9092, 'SSL'],
  [KafkaLoginMethod.scramSha512(), 9094, 'SASL_SSL'],
])('a user of Kafka connects to the port for its credentials', (loginMethod, port, protocol) => {
  const theirs = finance();
  const events = shared(theirs, 'kafka', 'events').asKafka({ loginMethod });
  const user = events.addTopic('orders', { partitions: 3 }).grantConsume(deployment(theirs), { group: 'report' });
  expect(events.clientProperties(user)).toMatchObject({
    'bootstrap.servers': kafka(shop()).bootstrapServers().replace('9092', String(port)),
    'security.protocol': protocol,
  });
  const { volumes } = find(theirs, 'Deployment').spec.template.spec;
  expect(volumes.flatMap(({ secret }: any) => secret?.secretName ?? [])).toEqual(
    Array(2).fill('my-report.events.shop'),
  );
  expect(find(theirs, 'Job')).toBeUndefined();
});

test('the host, the name on the server and the name in this program can be chosen', () => {
  const theirs = finance();
  shared(theirs, 'postgresql', 'db')
    .asPostgres({ host: 'db-pooler.shop.svc', username: 'other', clusterName: 'orders' })
    .addDatabase('orders')
    .grantRead(deployment(theirs));
  expect(variables(containerOf(theirs))).toMatchObject({
    PGHOST: 'db-pooler.shop.svc',
    PGUSER: 'other',
    PGPASSWORD: 'my-report.db.shop/password',
    PGSSLROOTCERT: '/etc/postgresql/orders/trust/ca.crt',
  });
});

test.each([
  ['postgres', 'postgresql'],
  ['redis', 'valkey'],
])("the system '%s' is refused", (system, meant) => {
  expect(() => shared(finance(), system, 'db')).toThrow(`fix: system: '${meant}'`);
  expect(warningsOf(() => shared(finance(), meant, 'db'))).toEqual([]);
});

test('the method of another system, a second call, and files that would be mounted twice are refused', () => {
  const theirs = finance();
  const [user, wiki] = [shared(theirs, 'valkey', 'cache'), deployment(theirs)];
  expect(() => user.asPostgres()).toThrow("the system of this user is 'valkey'");
  user.asValkey().grantFullAccess(wiki);
  expect(() => user.asValkey()).toThrow('fix: use the result of the first call');
  expect(() => user.connect(wiki)).toThrow(`has already mounted its files in ${user.mountPath}`);
});
