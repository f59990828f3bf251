import { App, Chart, Size, Testing } from 'cdk8s';
import { Deployment, Namespaces, NetworkPolicyIpBlock, Secret } from 'cdk8s-plus-27';
import { DataStorage, KafkaAuthentication, KafkaCluster, KafkaClusterProps, KafkaVersion } from '../../../src';

function declare(props: Partial<KafkaClusterProps> = {}) {
  const chart = new Chart(new App(), 'shop', { namespace: 'orders' });
  const cluster = new KafkaCluster(chart, 'events', {
    version: KafkaVersion.V4_3_1,
    replicas: 3,
    storage: DataStorage.persistent(Size.gibibytes(1)),
    ...props,
  });
  const workload = (id: string) =>
    new Deployment(chart, id, { metadata: { name: id }, containers: [{ name: 'main', image: 'x' }] });
  const objects = (): any[] => Testing.synth(chart);
  const job = (name = 'sync') =>
    objects().find((o) => o.kind === 'Job' && o.metadata.name.startsWith(`events-${name}-`));
  const environment = (name?: string) =>
    Object.fromEntries(job(name).spec.template.spec.containers[0].env.map((e: any) => [e.name, e.value]));
  return { chart, cluster, workload, objects, job, environment };
}

describe('topics', () => {
  test('are passed to a single Job, one per line', () => {
    const { cluster, environment } = declare();
    cluster.addTopic('orders', { partitions: 12 });
    cluster.addTopic('invoices', {
      partitions: 3,
      replicationFactor: 3,
      config: { 'retention.ms': '-1', 'cleanup.policy': 'compact,delete' },
    });
    expect(environment().TOPICS).toBe('orders 12 3\ninvoices 3 3 cleanup.policy=compact,delete retention.ms=-1\n');
  });

  test("get a Job with a new name when one is added, because a Job can't be changed", () => {
    const name = (...topics: string[]) => {
      const { cluster, job } = declare();
      topics.forEach((topic) => cluster.addTopic(topic, { partitions: 1 }));
      return job().metadata.name;
    };
    expect(name('a')).toBe(name('a'));
    expect(name('a', 'b')).not.toBe(name('a'));
  });

  test('fail their Job at once after a refused change, without a retry', () => {
    const { cluster, job } = declare();
    cluster.addTopic('a', { partitions: 1 });
    expect(job().spec.podFailurePolicy.rules).toContainEqual({
      action: 'FailJob',
      onExitCodes: { containerName: 'task', operator: 'In', values: [3] },
    });
  });

  test.each([
    [
      'a replication factor of 2',
      { partitions: 1, replicationFactor: 2 },
      "addTopic('a').replicationFactor is 2, but for survives: Failure.NODE it must be 3 or more",
    ],
    [
      'a minimum of one in-sync replica',
      { partitions: 1, config: { 'min.insync.replicas': '1' } },
      "addTopic('a').config['min.insync.replicas'] is 1, but for keepsAcknowledgedWrites it must be 2 or more",
    ],
    [
      'allowing unclean elections',
      { partitions: 1, config: { 'unclean.leader.election.enable': 'true' } },
      "addTopic('a').config['unclean.leader.election.enable'] is true, but for keepsAcknowledgedWrites it must be 'false'",
    ],
  ])('are refused if %s breaks the guarantees', (_, options, expected) => {
    const { cluster, objects } = declare();
    cluster.addTopic('a', options as any);
    expect(objects).toThrow(expected);
  });
});

describe('a workload with access to a topic', () => {
  test('gets its own user with a certificate, and only the ACLs for writing', () => {
    const { cluster, workload, objects, environment } = declare();
    cluster.addTopic('orders', { partitions: 1 }).grantProduce(workload('web'));
    expect(environment().ACLS).toBe(
      'DESCRIBE TOPIC LITERAL orders User:CN=web,OU=events,O=orders\nWRITE TOPIC LITERAL orders User:CN=web,OU=events,O=orders\n',
    );
    expect(objects().find((o) => o.kind === 'Certificate' && o.metadata.name === 'events-web').spec).toMatchObject({
      commonName: 'web',
      secretName: 'events-web-tls',
      subject: { organizations: ['orders'], organizationalUnits: ['events'] },
      usages: ['digital signature', 'client auth'],
    });
  });

  test('gets its credentials and the client configuration as files', () => {
    const { cluster, workload, objects } = declare();
    cluster.addTopic('orders', { partitions: 1 }).grantProduce(workload('web'));
    const { spec } = objects().find((o) => o.kind === 'Deployment').spec.template;
    expect(spec.containers[0].volumeMounts.map((m: any) => m.mountPath)).toEqual([
      '/etc/kafka/events/config',
      '/etc/kafka/events/user',
    ]);
    expect(spec.volumes.map((v: any) => v.configMap?.name ?? v.secret.secretName)).toEqual([
      'events-web-client',
      'events-web-tls',
    ]);
    expect(objects().find((o) => o.metadata.name === 'events-web-client').data['client.properties'])
      .toMatchInlineSnapshot(`
"acks=all
auto.offset.reset=earliest
bootstrap.servers=events.orders.svc:9092
config.providers=directory
config.providers.directory.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
isolation.level=read_committed
security.protocol=SSL
ssl.keystore.certificate.chain=\${directory:/etc/kafka/events/user:tls.crt}
ssl.keystore.key=\${directory:/etc/kafka/events/user:tls.key}
ssl.keystore.type=PEM
ssl.truststore.certificates=\${directory:/etc/kafka/events/user:ca.crt}
ssl.truststore.type=PEM
"
`);
  });

  test('is admitted by a NetworkPolicy to the port for its authentication method', () => {
    const { cluster, workload, objects } = declare();
    cluster.addTopic('orders', { partitions: 1 }).grantProduce(workload('web'));
    const policy = objects().find((o) => o.kind === 'NetworkPolicy' && o.metadata.name === 'events-client-web');
    expect(policy.spec).toMatchObject({
      podSelector: { matchLabels: { 'app.kubernetes.io/instance': 'events', 'app.kubernetes.io/component': 'broker' } },
      policyTypes: ['Ingress'],
      ingress: [{ ports: [{ port: 9092, protocol: 'TCP' }] }],
    });
  });

  test('has a single user for reading and writing', () => {
    const { cluster, workload, objects, environment } = declare();
    const [orders, invoices] = ['orders', 'invoices'].map((name) => cluster.addTopic(name, { partitions: 1 }));
    const web = workload('web');
    orders.grantConsume(web, { group: 'web' });
    invoices.grantProduce(web, { transactionalIdPrefix: 'web-' });
    expect(
      objects().filter((o) => o.kind === 'NetworkPolicy' && o.metadata.name.startsWith('events-client-')),
    ).toHaveLength(1);
    expect(
      environment()
        .ACLS.split('\n')
        .map((line: string) => line.replace(/ User:.*/, '')),
    ).toEqual([
      'READ GROUP LITERAL web',
      'DESCRIBE TOPIC LITERAL invoices',
      'WRITE TOPIC LITERAL invoices',
      'DESCRIBE TOPIC LITERAL orders',
      'READ TOPIC LITERAL orders',
      'DESCRIBE TRANSACTIONAL_ID PREFIXED web-',
      'WRITE TRANSACTIONAL_ID PREFIXED web-',
      '',
    ]);
  });

  test('can share a user with another workload', () => {
    const { cluster, workload, objects } = declare();
    const orders = cluster.addTopic('orders', { partitions: 1 });
    const user = orders.grantProduce(workload('web'));
    orders.grantProduce(workload('batch'), { user });
    expect(
      objects()
        .filter((o) => o.kind === 'NetworkPolicy')
        .map((o) => o.metadata.name),
    ).toEqual(expect.arrayContaining(['events-client-web']));
  });

  test('gets credentials in all its containers', () => {
    const { chart, cluster, objects } = declare();
    const web = new Deployment(chart, 'web', {
      containers: [
        { name: 'main', image: 'x' },
        { name: 'proxy', image: 'y' },
      ],
    });
    cluster.addTopic('orders', { partitions: 1 }).grantProduce(web);
    const { containers } = objects().find((o) => o.kind === 'Deployment').spec.template.spec;
    expect(containers.map((c: any) => c.volumeMounts.length)).toEqual([2, 2]);
    expect(containers[1].volumeMounts).toEqual(containers[0].volumeMounts);
  });

  test('can be in another chart with the same namespace', () => {
    const { chart, cluster, objects } = declare();
    const other = new Chart(App.of(chart), 'web', { namespace: 'orders' });
    cluster
      .addTopic('orders', { partitions: 1 })
      .grantProduce(new Deployment(other, 'web', { containers: [{ image: 'x' }] }));
    const [
      {
        spec: { template },
      },
    ] = Testing.synth(other);
    expect(template.spec.volumes.map((v: any) => v.configMap?.name ?? v.secret.secretName)).toEqual([
      'events-web-client',
      'events-web-tls',
    ]);
    expect(objects().find((o) => o.metadata.name === 'events-client-web').spec.ingress[0].from).toEqual([
      {
        podSelector: { matchLabels: template.metadata.labels },
        namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'orders' } },
      },
    ]);
  });

  test("in another namespace can't mount the Secret without secretSync, but can be admitted", () => {
    const { chart, cluster, objects } = declare();
    const report = new Deployment(new Chart(App.of(chart), 'finance', { namespace: 'finance' }), 'report', {
      containers: [{ image: 'x' }],
    });
    const user = cluster.addUser('finance');
    expect(() => cluster.connect(report, user)).toThrow('fix: secretSync: SecretSync.externalSecrets()');
    cluster.admit(report, user);
    expect(objects().find((o) => o.metadata.name === 'events-admitted-1').spec.ingress[0]).toMatchObject({
      from: [{ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'finance' } } }],
      ports: [{ port: 9092 }],
    });
  });
});

describe('removing one of several clients', () => {
  const named = (objects: any[], kind: string) =>
    Object.fromEntries(objects.filter((o) => o.kind === kind).map((o) => [o.metadata.name, o]));
  const admittedBy = (policy: any) =>
    (policy.spec.ingress ?? []).flatMap(({ from }: any) => from.map((peer: any) => JSON.stringify(peer)));

  const sharing = (...ids: string[]) => {
    const declared = declare();
    const orders = declared.cluster.addTopic('orders', { partitions: 1 });
    const user = declared.cluster.addUser('shared');
    for (const id of ids) orders.grantProduce(declared.workload(id), { user });
    return declared.objects();
  };
  const admitting = (...cidrs: string[]) => {
    const declared = declare();
    for (const cidr of cidrs) {
      declared.cluster.admit(NetworkPolicyIpBlock.ipv4(declared.chart, cidr.replace(/\W/g, '-'), cidr));
    }
    return declared.objects();
  };

  // a tool may delete old objects before it applies new ones: in between, only policies that exist in both states
  // remain
  test.each<[string, any[], any[]]>([
    ['a workload that shares its user', sharing('a', 'b', 'c'), sharing('b', 'c')],
    [
      'an admitted peer',
      admitting('10.1.0.0/16', '10.2.0.0/16', '10.3.0.0/16'),
      admitting('10.2.0.0/16', '10.3.0.0/16'),
    ],
  ])('%s never blocks the others, in any order of apply and delete', (_, before, after) => {
    const [former, next] = [before, after].map((objects) => named(objects, 'NetworkPolicy'));
    const between = Object.entries(former)
      .filter(([name]) => name in next)
      .flatMap(([, policy]) => admittedBy(policy));
    const clients = Object.entries(next)
      .filter(([name]) => /client|admitted/.test(name))
      .flatMap(([, policy]) => admittedBy(policy));
    expect(clients.length).toBeGreaterThan(0);
    expect(between).toEqual(expect.arrayContaining(clients));
  });

  test('changes no other workload with the same user', () => {
    const [before, after] = [sharing('a', 'b', 'c'), sharing('b', 'c')].map((objects) => named(objects, 'Deployment'));
    expect(after).toEqual({ b: before.b, c: before.c });
  });
});

test.each([
  ['with two brokers', { replicas: 2 }, 'replication/acknowledged-copies'],
  ['with one broker', { replicas: 1 }, 'availability/single-point'],
  [
    'with a default replication factor that is too low',
    { config: { 'default.replication.factor': '2' } },
    "config['default.replication.factor'] is 2, but for survives: Failure.NODE it must be 3 or more",
  ],
])('%s, the error names the cause and not the topic, which sets no replication factor', (_, props, cause) => {
  const { cluster, objects } = declare(props);
  cluster.addTopic('orders', { partitions: 1 });
  expect(objects).toThrow(cause);
  expect(objects).not.toThrow("addTopic('orders')");
});

describe('a user with a password', () => {
  test('gets a random password that a Job generates in the cluster, so no manifest contains it', () => {
    const { cluster, workload, objects, environment, job } = declare();
    const orders = cluster.addTopic('orders', { partitions: 1 });
    orders.grantConsume(workload('report'), {
      group: 'report',
      user: cluster.addUser('report', { authentication: KafkaAuthentication.scram() }),
    });
    expect(environment('passwords').SECRETS).toBe('events-report-password\n');
    expect(environment()).toMatchObject({
      SCRAM_USERS: 'report events-report-password\n',
      PRINCIPALS: 'User:report\n',
    });
    expect(job().spec.template.spec.volumes).toContainEqual({
      name: 'user-report',
      secret: { secretName: 'events-report-password', defaultMode: 0o440, optional: true },
    });
    expect(objects().some((o) => o.kind === 'Secret')).toBe(false);
    expect(objects().find((o) => o.metadata.name === 'events-report-client').data['client.properties']).toContain(
      'password="${directory:/etc/kafka/events/user:password}"',
    );
  });

  test('can use a password from an existing Secret', () => {
    const { chart, cluster, objects, environment } = declare();
    const secret = Secret.fromSecretName(chart, 'mine', 'report-password');
    cluster.addUser('report', { authentication: KafkaAuthentication.scram({ secret }) }).allowProduce('orders');
    expect(objects().some((o) => o.metadata.name.startsWith('events-passwords'))).toBe(false);
    expect(environment().SCRAM_USERS).toBe('report report-password\n');
  });

  test('gets the CA certificate of the cluster, but none of its private keys', () => {
    const { cluster, workload, objects } = declare();
    const user = cluster.addUser('report', { authentication: KafkaAuthentication.scram() });
    cluster.addTopic('orders', { partitions: 1 }).grantConsume(workload('report'), { group: 'g', user });
    const { volumes } = objects().find((o) => o.kind === 'Deployment').spec.template.spec;
    expect(volumes).toContainEqual({
      name: 'kafka-events-trust',
      secret: { secretName: 'events-broker-tls', items: [{ key: 'ca.crt', path: 'ca.crt' }] },
    });
  });
});

describe('a user with successorOf', () => {
  const scram = { authentication: KafkaAuthentication.scram() };

  test('has its own password, and both users have all ACLs that either of them gets', () => {
    const { cluster, environment } = declare();
    const report = cluster.addUser('report', scram);
    report.allowConsume('orders', 'report');
    const next = cluster.addUser('report-2', { ...scram, successorOf: report });
    next.allowProduce('reports');
    const rights = (user: string) =>
      environment()
        .ACLS.split('\n')
        .filter((line: string) => line.endsWith(` ${user}`))
        .map((line: string) => line.replace(` ${user}`, ''));
    expect(rights('User:report')).toEqual([
      'READ GROUP LITERAL report',
      'DESCRIBE TOPIC LITERAL orders',
      'READ TOPIC LITERAL orders',
      'DESCRIBE TOPIC LITERAL reports',
      'WRITE TOPIC LITERAL reports',
    ]);
    expect(rights('User:report-2')).toEqual(rights('User:report'));
    expect(environment('passwords').SECRETS).toBe('events-report-password\nevents-report-2-password\n');
    expect(environment().SCRAM_USERS).toBe('report events-report-password\nreport-2 events-report-2-password\n');
  });

  test('and its predecessor have the same ACLs while the pods of a workload are replaced', () => {
    const { cluster, workload, environment } = declare();
    const next = cluster.addUser('report-2', { ...scram, successorOf: cluster.addUser('report', scram) });
    cluster.addTopic('orders', { partitions: 1 }).grantConsume(workload('billing'), { group: 'billing', user: next });
    for (const user of ['report', 'report-2']) {
      expect(environment().ACLS).toContain(`READ TOPIC LITERAL orders User:${user}\n`);
    }
  });

  test('can only succeed a user of the same cluster', () => {
    const [one, other] = [declare().cluster, declare().cluster];
    const report = other.addUser('report');
    expect(() => one.addUser('report-2', { successorOf: report })).toThrow(
      "addUser('report-2').successorOf: got the user 'report' of another cluster",
    );
  });
});

test('admit() opens the port for the authentication method of the user to pods outside of the program', () => {
  const { chart, cluster, objects } = declare();
  const report = cluster.addUser('report', { authentication: KafkaAuthentication.scram() });
  cluster.admit(Namespaces.select(chart, 'finance', { names: ['finance'] }), report);
  expect(objects().find((o) => o.metadata.name === 'events-admitted-1').spec).toMatchObject({
    podSelector: { matchLabels: { 'app.kubernetes.io/component': 'broker' } },
    ingress: [
      {
        ports: [{ port: 9094 }],
        from: [{ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'finance' } } }],
      },
    ],
  });
});

test('revoke() passes a user without a mark to the Job', () => {
  const { cluster, environment } = declare();
  cluster.revoke('User:former');
  expect(environment().REVOKED).toBe('User:former\n');
});

test('the Job of a cluster without users still revokes the removed ones', () => {
  const { cluster } = declare();
  const { environment } = cluster._plan.tasks.find(({ name }) => name === 'users')!;
  expect(environment).toMatchObject({ PRINCIPALS: '', MARK_GROUP: 'cdk8s-data.declared-user' });
});
