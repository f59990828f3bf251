import { Chart } from 'cdk8s';
import { Job, Pods } from 'cdk8s-plus-27';
import { Construct } from 'constructs';
import { kafka, postgres, rightsOf, secret, valkey, workload } from './programs';
import {
  CassandraCluster,
  CassandraVersion,
  CloudNativePg,
  ConfluentOperator,
  KafkaCluster,
  KafkaConnect,
  KafkaOperation,
  KafkaResource,
  ObjectStore,
  PostgresCluster,
  Risk,
  Rule,
  SecretSync,
  ServerCa,
  SharedUser,
  StrimziOperator,
  ValkeyCluster,
} from '../../../src';
import { collectWarnings, DECLARATIONS, flink, spark, training } from '../../core/platform/stack';
import { PVC_RISK } from '../../systems/kafka/confluent/risk';

collectWarnings();

const ca = ServerCa.publicRoots();
const cloudNativePg = () => ({ operator: CloudNativePg.existing({ version: '1.30.2' }) });
const anonymous = [Rule.SECURITY_AUTHENTICATED, Rule.SECURITY_ENCRYPTED].map((rule) =>
  Risk.accept(rule, 'only the test connects'),
);

describe('PostgreSQL', () => {
  test.each([
    ['without an operator', (chart: Chart) => postgres(chart)],
    ['on CloudNativePG', (chart: Chart) => postgres(chart, cloudNativePg())],
    [
      'as an existing server with admin',
      (chart: Chart) =>
        PostgresCluster.existing(chart, 'db', {
          host: 'db.example.com',
          ca,
          admin: { secret: secret(chart, 'admin') },
        }),
    ],
  ])('%s has the levels of databases and schemas, and the options of users', (_, cluster) => {
    const rights = rightsOf((chart) => {
      const db = cluster(chart);
      const orders = db.addDatabase('orders');
      orders.grantReadWriteData(workload(chart));
      orders.grantReadWrite(workload(chart, 'migrate'));
      orders.addSchema('mart').grantRead(workload(chart, 'report'));
      db.addUser('ci', { createsDatabases: true, memberOf: ['pg_monitor'] });
      db.addUser('idle');
    });
    expect(rights).toEqual([
      'shop/migrate as migrate: read, write, DDL on PostgreSQL shop/db, database orders',
      'shop/report as report: read on PostgreSQL shop/db, schema orders.mart',
      'shop/web as web: read, write on PostgreSQL shop/db, database orders',
      '- as ci: create databases on PostgreSQL shop/db',
      '- as ci: member on PostgreSQL shop/db, role pg_monitor',
      '- as idle:  on PostgreSQL shop/db',
    ]);
  });

  test('a successor has the rights of its predecessor', () => {
    const rights = rightsOf((chart) => {
      const db = postgres(chart);
      const old = db.addUser('old');
      db.addDatabase('orders').allowRead(old);
      db.addUser('new', { successorOf: old });
    });
    expect(rights).toContain('- as new: read on PostgreSQL shop/db, database orders');
  });

  test('the superuser is listed if it can log in', () => {
    expect(rightsOf((chart) => postgres(chart, { ...cloudNativePg(), superuserLogin: {} }))).toEqual([
      '- as postgres: all on PostgreSQL shop/db',
    ]);
  });

  test('a capture lets Kafka Connect replicate', () => {
    const rights = rightsOf((chart) => {
      const connect = new KafkaConnect(chart, 'connect', {
        kafka: kafka(chart),
        replicas: 2,
        image: 'registry.example.com/connect:1',
      });
      connect.addCapture('orders', { database: postgres(chart).addDatabase('orders'), tables: ['public.orders'] });
    });
    expect(rights).toEqual(
      expect.arrayContaining([
        'shop/connect as connect: produce on Kafka shop/events, topic orders.public.orders',
        'shop/connect as connect-orders: replicate on PostgreSQL shop/db',
        'shop/connect as connect-orders: read on PostgreSQL shop/db, database orders',
      ]),
    );
  });
});

describe('Kafka', () => {
  test.each([
    ['without an operator', () => ({})],
    ['on Strimzi', () => ({ operator: StrimziOperator.existing({ version: '1.2.0', watchesAll: true }) })],
    [
      "on Confluent's operator",
      () => ({
        replicas: 3,
        controllers: 3,
        operator: ConfluentOperator.existing({ version: '3.4.0', watchesAll: true }),
        acceptedRisks: [PVC_RISK],
      }),
    ],
  ])('%s has topics, groups, prefixes and wildcards', (_, props) => {
    const rights = rightsOf((chart) => {
      const events = kafka(chart, props());
      const orders = events.addTopic('orders', { partitions: 1 });
      const user = orders.grantConsume(workload(chart), { group: 'web' });
      user.allowProduce('orders', 'web-');
      user.allow(KafkaResource.topicPrefix('tmp-'), [KafkaOperation.ALL]);
      user.allow(KafkaResource.allTopics(), [KafkaOperation.DESCRIBE]);
      user.allow(KafkaResource.cluster(), [KafkaOperation.ALTER_CONFIGS, KafkaOperation.DESCRIBE_CONFIGS]);
    });
    expect(rights.map((line) => line.replace('shop/web as web: ', '').replace(' Kafka shop/events,', ''))).toEqual([
      'describe on all topics',
      'alter configs on cluster',
      'join on group web',
      'consume, produce on topic orders',
      'all on topic prefix tmp-',
      'write on transactional ID prefix web-',
    ]);
  });

  test('without authentication, any client may do all', () => {
    expect(rightsOf((chart) => kafka(chart, { plaintext: true, acceptedRisks: anonymous }))).toEqual([
      'any client as -: all on Kafka shop/events [anonymous]',
    ]);
  });

  test('an anonymous listener counts too', () => {
    const addedListeners = [{ name: 'legacy', port: 9100, anonymous: true, tls: false }];
    const operator = StrimziOperator.existing({ version: '1.2.0', watchesAll: true });
    expect(rightsOf((chart) => kafka(chart, { operator, addedListeners, acceptedRisks: anonymous }))).toEqual([
      'any client as -: all on Kafka shop/events [anonymous]',
    ]);
  });

  const existing = (withAcls: boolean) => (chart: Chart) => {
    const events = KafkaCluster.existing(chart, 'events', {
      bootstrapServers: 'kafka.example.com:9096',
      ca,
      login: { secret: secret(chart, 'login'), username: 'shop' },
      acceptedRisks: [Risk.accept(Rule.SECURITY_LEAST_PRIVILEGE, 'there is one API key').limitedTo('login login')],
      ...(withAcls && { acls: {}, admin: { secret: secret(chart, 'admin'), username: 'admin' } }),
    });
    events.addTopic('orders', { partitions: 1 }).grantProduce(workload(chart));
    events.addTopic('mails', { partitions: 1 }).grantProduce(workload(chart, 'mailer'));
  };

  test('on an existing cluster, grants without acls limit nothing', () => {
    expect(rightsOf(existing(false))).toEqual([
      'shop/mailer as shop: produce on Kafka shop/events, topic mails [login]',
      'shop/web as shop: produce on Kafka shop/events, topic orders [login]',
    ]);
  });

  test('with acls, workloads that share a login have the rights of both', () => {
    expect(rightsOf(existing(true))).toEqual([
      'shop/mailer as shop: produce on Kafka shop/events, topic mails',
      'shop/mailer as shop: produce on Kafka shop/events, topic orders',
      'shop/web as shop: produce on Kafka shop/events, topic mails',
      'shop/web as shop: produce on Kafka shop/events, topic orders',
    ]);
  });
});

describe('Valkey', () => {
  test('has keys, channels and commands', () => {
    const rights = rightsOf((chart) => {
      const cache = valkey(chart);
      const user = cache.grantRead(workload(chart), { keys: 'price:*' });
      user.allowReadWrite('price:*');
      user.allowChannels('news');
      user.allowCommand('script|flush');
    });
    expect(rights).toEqual([
      'shop/web as web: SCRIPT FLUSH on Valkey shop/cache',
      'shop/web as web: publish, subscribe on Valkey shop/cache, channels news',
      'shop/web as web: read, write on Valkey shop/cache, keys price:*',
    ]);
  });

  test('a login with only a password may do all, whatever its grant says', () => {
    const props = { acceptsPasswordOnly: true, acceptedRisks: [anonymous[0]] };
    expect(
      rightsOf((chart) => valkey(chart, props).grantRead(workload(chart), { keys: 'price:*', passwordOnly: true })),
    ).toEqual(['shop/web as web: all on Valkey shop/cache [password-only]']);
  });
});

test('Cassandra has keyspaces', () => {
  const rights = rightsOf((chart) => {
    const users = CassandraCluster.development(chart, 'users', { version: CassandraVersion.V5_0_9 });
    const profiles = users.addKeyspace('profiles');
    profiles.grantReadWrite(workload(chart));
    profiles.grantRead(spark(chart, {}));
  });
  expect(rights).toContain('shop/report as report: read on Cassandra shop/users, keyspace profiles');
  expect(rights).toContain('shop/web as web: read, write, create tables on Cassandra shop/users, keyspace profiles');
});

test('on existing servers with a login, grants limit nothing and name the login or its Secret', () => {
  const rights = rightsOf((chart) => {
    const web = workload(chart);
    const login = { secret: secret(chart, 'db-login'), username: 'app' };
    PostgresCluster.existing(chart, 'db', { host: 'db.example.com', ca, login }).addDatabase('orders').grantRead(web);
    const cache = { host: 'cache.example.com', ca, login: { secret: secret(chart, 'cache-login') } };
    ValkeyCluster.existing(chart, 'cache', cache).grantRead(web, { keys: 'price:*' });
  });
  expect(rights).toEqual([
    'shop/web as app: read on PostgreSQL shop/db, database orders [login]',
    'shop/web as Secret cache-login: read on Valkey shop/cache, keys price:* [login]',
  ]);
});

describe('a shared user', () => {
  test('belongs to the whole namespace in the program of its cluster', () => {
    const rights = rightsOf((chart) => {
      const db = postgres(chart, { secretSync: SecretSync.externalSecrets() });
      const report = db.addUser('report');
      db.addDatabase('orders').allowRead(report);
      db.share(report, new Chart(chart.node.root, 'finance', { namespace: 'finance' }));
    });
    expect(rights).toEqual(['finance/* as report: read on PostgreSQL shop/db, database orders']);
  });

  test('limits nothing in the program of its clients', () => {
    const rights = rightsOf((chart) => {
      const props = { system: 'postgresql', clusterName: 'db', clusterNamespace: 'orders', userName: 'report' };
      new SharedUser(chart, 'mounted', props).connect(workload(chart));
      new SharedUser(chart, 'granted', props).asPostgres().addDatabase('orders').grantRead(workload(chart, 'export'));
    });
    expect(rights).toEqual([
      'shop/export as report: read on PostgreSQL shop/db, database orders [login]',
      'shop/web as report: connect on PostgreSQL orders/db [shared-user]',
    ]);
  });
});

describe('buckets', () => {
  test('a grant names the keys and the endpoint, or the cloud identity', () => {
    const roleArn = 'arn:aws:iam::111122223333:role/web';
    const rights = rightsOf((chart) => {
      ObjectStore.s3({ bucket: 'uploads', path: 'web', roleArn }).grantReadWrite(workload(chart));
      const minio = { bucket: 'lake', endpoint: 'https://minio.example.com', secretName: 'keys' };
      ObjectStore.s3Compatible(minio).grantRead(workload(chart, 'report'));
    });
    expect(rights).toEqual([
      'shop/report as Secret keys: read on bucket s3://lake at https://minio.example.com [bucket]',
      `shop/web as ${roleArn}: read, write on bucket s3://uploads/web [bucket]`,
    ]);
  });

  test.each([
    ['shop/fraud as -: read, write', (chart: Chart) => flink(chart, {})],
    ['shop/report as -: read', (chart: Chart) => spark(chart, {})],
    ['shop/train as -: read, write', (chart: Chart) => training(chart, 'train', {})],
    ['shop/db (backups) as -: read, write', (chart: Chart) => DECLARATIONS.postgres(chart, {})],
    ['shop/db (backups) as -: read, write', (chart: Chart) => DECLARATIONS.cloudNativePg(chart, {})],
    ['shop/users (backups) as -: read, write', (chart: Chart) => DECLARATIONS.k8ssandra(chart, {})],
  ])('the stores of constructs are listed: %s', (right, program) => {
    expect(rightsOf(program)).toEqual([`${right} on bucket s3://shop-data [bucket]`]);
  });
});

test('a workload is named after its construct, so that wrapped ones differ and a renamed Job stays', () => {
  const rights = rightsOf((chart) => {
    const db = postgres(chart);
    const orders = db.addDatabase('orders');
    const user = db.addUser('app');
    const containers = [{ image: 'registry.example.com/web:1' }];
    for (const team of ['billing', 'search']) {
      orders.grantRead(new Job(new Construct(chart, team), 'job', { metadata: { name: `${team}-r42` }, containers }), {
        user,
      });
    }
    orders.grantRead(Pods.select(chart, 'blog', { labels: { app: 'blog' } }), { user });
  });
  expect(rights.map((line) => line.split(' ')[0])).toEqual(['shop/billing/job', 'shop/blog', 'shop/search/job']);
});
