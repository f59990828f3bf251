import { ApiObject, Chart, Testing } from 'cdk8s';
import {
  CloudNativePg,
  KafkaAuthentication,
  Risk,
  Rule,
  SecretSync,
  StrimziOperator,
  UrlDialect,
} from '../../../../src';
import { cassandra, deployment, find, kafka, postgres, shop, valkey, variables } from '../../grantees/shop';
import { warningsOf } from '../../training/declare';

const PLAINTEXT = {
  acceptsPlaintext: true,
  acceptedRisks: [Risk.accept(Rule.SECURITY_ENCRYPTED, 'the chart has no setting for TLS')],
};
const PASSWORD_ONLY = {
  acceptsPasswordOnly: true,
  acceptedRisks: [Risk.accept(Rule.SECURITY_AUTHENTICATED, 'the chart has no setting for a user')],
};
const CA = '/etc/postgresql/db/trust/ca.crt';

const files = (chart: Chart) =>
  Object.assign(
    {},
    ...Testing.synth(chart)
      .filter(({ kind }) => kind === 'ConfigMap')
      .map(({ data }) => data),
  );
const web = (chart: Chart) => variables(find(chart, 'Deployment').spec.template.spec.containers[0]);

/** The texts that the Jobs write, by `<Secret>/<key>`. */
function written(chart: Chart): Record<string, string> {
  const lines = Testing.synth(chart).flatMap(({ data }) => data?.['connection-secrets']?.trimEnd().split('\n') ?? []);
  return Object.fromEntries(
    lines
      .map((line) => /^(\S+) (\S+) \S+ =(.*);$/.exec(line)!)
      .map(([, secret, key, text]) => [`${secret}/${key}`, text]),
  );
}

test.each([
  [
    UrlDialect.STANDARD,
    `postgresql://my_wiki:{encodedPassword}@db-rw.shop.svc:5432/orders?sslmode=verify-full&sslrootcert=${CA}`,
  ],
  [
    UrlDialect.JDBC,
    `jdbc:postgresql://db-rw.shop.svc:5432/orders?user=my_wiki&password={encodedPassword}&sslmode=verify-full&sslrootcert=${CA}`,
  ],
  [
    UrlDialect.PRISMA,
    `postgresql://my_wiki:{encodedPassword}@db-rw.shop.svc:5432/orders?sslmode=require&sslaccept=strict&sslcert=${CA}`,
  ],
  [
    UrlDialect.ASYNCPG,
    `postgresql+asyncpg://my_wiki:{encodedPassword}@db-rw.shop.svc:5432/orders?ssl=verify-full&dsn=postgresql://?sslrootcert=${CA}`,
  ],
])('the URL of PostgreSQL for %s verifies the server', (urlDialect, url) => {
  const chart = shop();
  postgres(chart).addDatabase('orders').grantRead(deployment(chart, 'my-wiki'), { url: 'DATABASE_URL', urlDialect });
  expect(written(chart)[web(chart).DATABASE_URL]).toBe(url);
});

test('a workload gets a URL for its queue and one for its cache', () => {
  const chart = shop();
  const [cache, wiki] = [valkey(chart), deployment(chart)];
  cache.grantFullAccess(wiki, { url: 'BROKER_URL', urlDialect: UrlDialect.REDIS_PY });
  cache.grantFullAccess(wiki, { url: 'CACHE_URL', database: 1 });
  expect([web(chart).BROKER_URL, web(chart).CACHE_URL].map((key) => written(chart)[key])).toEqual([
    'rediss://wiki:{encodedPassword}@cache.shop.svc:6379/0?ssl_cert_reqs=required&ssl_ca_certs=/etc/valkey/cache/trust/ca.crt',
    'rediss://wiki:{encodedPassword}@cache.shop.svc:6379/1',
  ]);
});

test('three systems write their keys into the one Secret of a chart, and each Job can only read the passwords and change that Secret', () => {
  const chart = shop();
  const wiki = deployment(chart);
  const secret = (keys: Record<string, string>) => ({ secret: { name: 'wiki-env', keys } });
  postgres(chart)
    .addDatabase('pages')
    .grantReadWrite(
      wiki,
      secret({ 'db-password': '{password}', 'db.ini': 'host={host}\nname={database}\npath=${HOME}' }),
    );
  valkey(chart).grantFullAccess(wiki, secret({ 'redis-uri': '{url}' }));
  cassandra(chart)
    .addKeyspace('profiles')
    .grantRead(wiki, secret({ cql: '{username}@{port}' }));
  expect(written(chart)).toEqual({
    'wiki-env/db-password': '{password}',
    'wiki-env/db.ini': 'host=db-rw.shop.svc\\nname=pages\\npath=${HOME}',
    'wiki-env/redis-uri': 'rediss://wiki:{encodedPassword}@cache.shop.svc:6379/0',
    'wiki-env/cql': 'wiki@9042',
  });
  for (const [cluster, task] of [
    ['db', 'setup'],
    ['cache', 'secrets'],
    ['users', 'setup'],
  ]) {
    expect(find(chart, 'Job', `${cluster}-${task}`).spec.template.spec.containers[0].command[1]).toBe(
      '/etc/task/files/connection-secrets.sh',
    );
    const rules = find(chart, 'Role', `${cluster}-${task}`).rules.filter(({ resources }: any) =>
      resources.includes('secrets'),
    );
    expect(rules.map(({ verbs, resourceNames }: any) => [verbs, resourceNames])).toEqual([
      [['create'], undefined],
      [['patch'], ['wiki-env']],
      [['get'], [`${cluster}-wiki-password`, 'wiki-env']],
    ]);
  }
});

test('grants without a URL or a Secret add no script and no Job', () => {
  const chart = shop();
  const wiki = deployment(chart);
  postgres(chart).addDatabase('pages').grantReadWrite(wiki);
  valkey(chart).grantFullAccess(wiki);
  expect(JSON.stringify(Testing.synth(chart))).not.toMatch(/connection-secrets|cache-secrets/);
});

test('a Secret for another namespace is written beside the cluster, and copied once for two clusters', () => {
  const chart = shop();
  const apps = new Chart(chart.node.root as any, 'apps', { namespace: 'apps' });
  const [wiki, secretSync] = [deployment(apps), SecretSync.externalSecrets()];
  postgres(chart, { secretSync })
    .addDatabase('pages')
    .grantRead(wiki, { secret: { name: 'wiki', keys: { db: '{password}' } } });
  valkey(chart, { secretSync }).grantFullAccess(wiki, { secret: { name: 'wiki', keys: { cache: '{password}' } } });
  expect(Object.keys(written(chart))).toEqual(['wiki.for-apps/db', 'wiki.for-apps/cache']);
  const copies = Testing.synth(apps).filter(
    ({ kind, spec }) => kind === 'ExternalSecret' && spec.target.name === 'wiki',
  );
  expect(copies.map(({ spec }) => spec.dataFrom[0].extract.key)).toEqual(['wiki.for-apps']);
  // the chart may have a ServiceAccount with the Secret's name
  expect(
    Testing.synth(apps)
      .filter(({ metadata }) => metadata.name === 'wiki')
      .map(({ kind }) => kind),
  ).toEqual(['Deployment']);
});

describe('a Secret that is copied from another namespace', () => {
  const secret = (key: string) => ({ secret: { name: 'wiki', keys: { [key]: '{password}' } } });

  function granted() {
    const chart = shop();
    const apps = new Chart(chart.node.root as any, 'apps', { namespace: 'apps' });
    const wiki = deployment(apps);
    postgres(chart, { secretSync: SecretSync.externalSecrets() }).addDatabase('pages').grantRead(wiki, secret('db'));
    return { chart, apps, wiki };
  }

  test('takes no keys of a cluster elsewhere, because the copy would remove them', () => {
    const { apps, wiki } = granted();
    expect(() => valkey(apps).grantFullAccess(wiki, secret('cache'))).toThrow(
      'shop/db writes the Secret apps/wiki too, and a copy from another namespace replaces all keys',
    );
  });

  test('is not also declared by the program', () => {
    const { chart, apps } = granted();
    new ApiObject(apps, 'own', { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'wiki' } });
    expect(() => Testing.synth(chart)).toThrow('apps/own declares the Secret wiki too');
  });
});

test.each([
  [{ url: 'DATABASE URL' }, "got the url 'DATABASE URL', expected the name of an environment variable"],
  [{ url: 'PGHOST' }, 'a grant has already set the variable PGHOST to another value'],
  [
    { url: 'URL', urlDialect: UrlDialect.REDIS_PY },
    'expected one of UrlDialect.STANDARD, UrlDialect.JDBC, UrlDialect.ASYNCPG, UrlDialect.PRISMA',
  ],
  [
    { secret: { name: 'Wiki', keys: { a: '{password}' } } },
    'expected the name of a Secret in lower case, and at least one key',
  ],
  [{ secret: { name: 'wiki', keys: { 'a b': '{password}' } } }, "got the key 'a b'"],
  [
    { secret: { name: 'wiki', keys: { a: '{user}' } } },
    'got the placeholder {user} in secret.keys, expected one of {host}, {port}, {username}',
  ],
  [{ plaintext: true }, 'fix: acceptsPlaintext: true and acceptedRisks: [Risk.accept(Rule.SECURITY_ENCRYPTED,'],
])('the options %j are refused', (options, message) => {
  const chart = shop();
  expect(() => postgres(chart).addDatabase('orders').grantRead(deployment(chart), options)).toThrow(message);
});

test("two grants can't give one variable or one key different values", () => {
  const chart = shop();
  const [db, wiki] = [postgres(chart), deployment(chart)];
  const [orders, pages] = ['orders', 'pages'].map((name) => db.addDatabase(name));
  const secret = { name: 'wiki', keys: { name: '{database}' } };
  orders.grantRead(wiki, { url: 'DATABASE_URL', secret });
  expect(() => pages.grantRead(wiki, { url: 'DATABASE_URL' })).toThrow(
    "fix: use another name than 'DATABASE_URL' in this grant",
  );
  expect(() => pages.grantRead(wiki, { secret })).toThrow(
    'another grant writes another value to the key name of the Secret wiki',
  );
});

describe('connections without TLS', () => {
  test.each([postgres, valkey])('are a risk that must be accepted', (declare) => {
    const chart = shop();
    declare(chart, { acceptsPlaintext: true });
    expect(() => Testing.synth(chart)).toThrow(/not encrypted(.|\n )*[Rr]emove acceptsPlaintext/);
  });

  test('reach PostgreSQL only as a declared user', () => {
    const chart = shop();
    postgres(chart, PLAINTEXT).addDatabase('orders').grantRead(deployment(chart), { plaintext: true, url: 'URL' });
    expect(web(chart)).toMatchObject({ PGSSLMODE: 'disable' });
    expect(web(chart)).not.toHaveProperty('PGSSLROOTCERT');
    expect(written(chart)[web(chart).URL]).toMatch(/orders\?sslmode=disable$/);
    expect(files(chart)['pg_hba.conf'].match(/^hostnossl all .*/gm)).toEqual([
      'hostnossl all +cdk8s_data_users all scram-sha-256',
    ]);
  });

  test('reach CloudNativePG and its pooler only as a declared user', () => {
    const chart = shop();
    const operator = CloudNativePg.existing({ version: '1.30.2', watches: ['shop'] });
    postgres(chart, { ...PLAINTEXT, operator, pooler: {} })
      .addDatabase('orders')
      .grantRead(deployment(chart), { plaintext: true });
    expect(
      find(chart, 'Cluster').spec.postgresql.pg_hba.filter((line: string) => line.startsWith('hostnossl all')),
    ).toEqual(['hostnossl all wiki all scram-sha-256', 'hostnossl all all all reject']);
    expect(find(chart, 'Pooler').spec.pgbouncer).toMatchObject({
      parameters: { client_tls_sslmode: 'prefer' },
      pg_hba: expect.arrayContaining(['host all wiki 0.0.0.0/0 scram-sha-256']),
    });
  });

  test.each([
    [1, 6381],
    [3, 6382],
  ])('reach Valkey with %i pods at the usual port of another Service', (replicas, podPort) => {
    const chart = shop();
    valkey(chart, { ...PLAINTEXT, replicas }).grantFullAccess(deployment(chart), { plaintext: true, url: 'URL' });
    expect(web(chart)).toMatchObject({ VALKEY_HOST: 'cache-plain.shop.svc', VALKEY_PORT: '6379' });
    expect(written(chart)[web(chart).URL]).toBe('redis://wiki:{encodedPassword}@cache-plain.shop.svc:6379/0');
    expect(find(chart, 'Service', 'cache-plain').spec.ports).toMatchObject([{ port: 6379, targetPort: 'plain' }]);
    expect(find(chart, 'StatefulSet').spec.template.spec.containers[0].ports).toContainEqual({
      name: 'plain',
      containerPort: podPort,
      protocol: 'TCP',
    });
    expect(find(chart, 'NetworkPolicy', 'cache-client-wiki').spec.ingress[0].ports).toContainEqual({
      port: podPort,
      protocol: 'TCP',
    });
  });
});

describe('a login to Valkey without a user name', () => {
  test('is a risk that must be accepted', () => {
    const [unknown, unaccepted] = [shop(), shop()];
    expect(() => valkey(unknown).grantFullAccess(deployment(unknown), { passwordOnly: true })).toThrow(
      'fix: acceptsPasswordOnly: true and acceptedRisks',
    );
    valkey(unaccepted, { acceptsPasswordOnly: true });
    expect(() => Testing.synth(unaccepted)).toThrow('that send no user name have all permissions of the administrator');
  });

  test('is only possible for the users whose grant asks for it', () => {
    const chart = shop();
    const cache = valkey(chart, PASSWORD_ONLY);
    cache.grantFullAccess(deployment(chart), { passwordOnly: true, url: 'URL' });
    cache.grantFullAccess(deployment(chart, 'worker'));
    expect(files(chart)['password-only']).toBe('wiki\n');
    expect(web(chart)).not.toHaveProperty('VALKEY_USERNAME');
    expect(written(chart)[web(chart).URL]).toBe('rediss://:{encodedPassword}@cache.shop.svc:6379/0');
  });
});

describe('a chart that reads the login of Kafka from a Secret', () => {
  const keys = { brokers: '{host}:{port}', jaas: 'username="{username}" password="{password}";', ca: '{caFile}' };

  function granted(options: object, props = {}): Chart {
    const chart = shop();
    const events = kafka(chart, props);
    const user = events.addUser('wiki', { authentication: KafkaAuthentication.scram() });
    events.addTopic('edits', { partitions: 1 }).grantProduce(deployment(chart), { user, ...options });
    return chart;
  }

  test.each([
    ['built-in objects', {}, 'wiki', 'events-wiki-password'],
    [
      'Strimzi',
      { operator: StrimziOperator.existing({ version: '1.2.0', watches: ['shop'] }) },
      'events-wiki',
      'events-wiki',
    ],
  ])('gets its keys on %s', (_, props, username, passwordSecret) => {
    const chart = granted({ secret: { name: 'wiki-kafka', keys } }, props);
    expect(written(chart)).toEqual({
      'wiki-kafka/brokers': 'events.shop.svc:9094',
      'wiki-kafka/jaas': `username="${username}" password="{password}";`,
      'wiki-kafka/ca': '/etc/kafka/events/trust/ca.crt',
    });
    expect(find(chart, 'Role', 'events-secrets').rules).toContainEqual(
      expect.objectContaining({ verbs: ['get'], resourceNames: [passwordSecret, 'wiki-kafka'] }),
    );
    const { volumes } = find(chart, 'Job', 'events-secrets').spec.template.spec;
    const scripts = find(chart, 'ConfigMap', volumes.find(({ name }: any) => name === 'files').configMap.name);
    expect(Object.keys(scripts.data)).toEqual(
      expect.arrayContaining(['connection-secrets', 'connection-secrets.sh', 'replace-jobs.sh']),
    );
  });

  test('gets no password that the Job for logins skips, but any that Strimzi sets', () => {
    const secret = { name: 'wiki-kafka', keys };
    const checkOf = (chart: Chart) =>
      variables(find(chart, 'Job', 'events-secrets').spec.template.spec.containers[0]).PASSWORD_CHECK;
    const builtin = granted({ secret });
    const operator = StrimziOperator.existing({ version: '1.2.0', watches: ['shop'] });
    expect(files(builtin)[checkOf(builtin)]).toContain('contains a line break');
    expect(checkOf(granted({ secret }, { operator }))).toBeUndefined();
  });

  test('restarts no broker', () => {
    const brokers = (chart: Chart) => find(chart, 'StatefulSet', 'events-broker');
    expect(brokers(granted({ secret: { name: 'wiki-kafka', keys } }))).toEqual(brokers(granted({})));
  });

  test('needs a user with a password', () => {
    const chart = shop();
    const edits = kafka(chart).addTopic('edits', { partitions: 1 });
    expect(() => edits.grantProduce(deployment(chart), { secret: { name: 'wiki-kafka', keys } })).toThrow(
      "'wiki' has a certificate\n  fix: user: cluster.addUser('wiki', { authentication: KafkaAuthentication.scram() })",
    );
  });
});

test.each([
  ['${password}', /becomes a dollar sign and the password/],
  ['${encodedPassword}', /fix: write \{encodedPassword\} for the password alone/],
  ['${host} ${PASSWORD} {password}', /^$/],
])('the text %s is kept, with a warning if a password looks like a variable', (text, warning) => {
  const chart = shop();
  const orders = postgres(chart).addDatabase('orders');
  const secret = { name: 'wiki-env', keys: { ini: text } };
  expect(warningsOf(() => orders.grantRead(deployment(chart, 'wiki'), { secret }))).toMatch(warning);
  expect(written(chart)).toEqual({ 'wiki-env/ini': text });
});
