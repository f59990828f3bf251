import { Chart } from 'cdk8s';
import { Deployment, Secret } from 'cdk8s-plus-27';
import {
  Delivery,
  ExistingKafkaProps,
  Failure,
  FlinkApplication,
  FlinkOperator,
  FlinkVersion,
  IKafkaCluster,
  KafkaAuthentication,
  KafkaCluster,
  KafkaConnect,
  KafkaLoginMethod,
  KafkaMirrorSource,
  KafkaTopicOptions,
  KafkaVariables,
  ObjectStore,
  Risk,
  Rule,
  SecretSync,
  ServerCa,
  StreamProcessor,
  StreamProcessorProps,
} from '../../../../src';
import { jar } from '../../../workloads/stream/declare';
import { checked } from '../../checked';
import { application } from '../../kafka-streams/declare';
import { OPERATOR, python } from '../../spark/declare';
import { chartOf, kafka, postgres, STRIMZI, synth } from '../connect/declare';

const SERVERS = 'b-1.example.com:9096,b-2.example.com:9096';
const FOLDER = '/etc/kafka/events';
const secret = (name: string) => Secret.fromSecretName(chartOf(), name, name);
const ADMIN = { admin: { secret: secret('admin'), username: 'admin' } };
const ACLS = { ...ADMIN, acls: { loginPrincipal: 'User:sa-1' } };
const RELIABLE = { guarantees: { survives: Failure.ZONE, keepsAcknowledgedWrites: true } };

function existing(props: Partial<ExistingKafkaProps> = {}, chart = chartOf(), id = 'events') {
  const events = KafkaCluster.existing(chart, id, {
    bootstrapServers: SERVERS,
    ca: ServerCa.fromSecret(secret('cas'), 'root.pem'),
    login: { secret: secret('login'), usernameKey: 'key', passwordKey: 'token' },
    ...props,
  });
  return { chart, events };
}

const web = (chart: Chart) =>
  new Deployment(chart, 'web', { metadata: { name: 'web' }, containers: [{ image: 'web' }] });

describe('the level "connect"', () => {
  test.each<[string, Partial<ExistingKafkaProps>, Record<string, unknown>]>([
    [
      'SCRAM-SHA-512 with a name from the Secret',
      {},
      {
        'security.protocol': 'SASL_SSL',
        'sasl.mechanism': 'SCRAM-SHA-512',
        'sasl.jaas.config': expect.stringContaining(
          `ScramLoginModule required username="\${directory:${FOLDER}/user:username}"`,
        ),
        'ssl.truststore.certificates': `\${directory:${FOLDER}/trust:ca.crt}`,
      },
    ],
    ['SCRAM-SHA-256', { loginMethod: KafkaLoginMethod.scramSha256() }, { 'sasl.mechanism': 'SCRAM-SHA-256' }],
    [
      'PLAIN',
      { loginMethod: KafkaLoginMethod.plain() },
      { 'sasl.jaas.config': expect.stringContaining('PlainLoginModule') },
    ],
    [
      'mTLS',
      { loginMethod: KafkaLoginMethod.certificate({ privateKeyKey: 'user.key' }) },
      { 'security.protocol': 'SSL', 'ssl.keystore.key': `\${directory:${FOLDER}/user:tls.key}` },
    ],
    ['a password without TLS', { ca: undefined, plaintext: true }, { 'security.protocol': 'SASL_PLAINTEXT' }],
  ])('a client logs in with %s', (_, props, properties) => {
    expect(existing(props).events.clientProperties()).toMatchObject({ 'bootstrap.servers': SERVERS, ...properties });
  });

  test('a login with IAM needs no Secret, no trust store and no accepted risk', () => {
    const iam = {
      'security.protocol': 'SASL_SSL',
      'sasl.jaas.config': 'software.amazon.msk.auth.iam.IAMLoginModule required awsRoleArn="arn";',
    };
    const { chart, events } = existing({
      ca: ServerCa.publicRoots(),
      login: undefined,
      loginMethod: KafkaLoginMethod.custom(iam),
    });
    events.grantConnect(web(chart));
    expect(events.clientProperties()).toEqual({
      'bootstrap.servers': SERVERS,
      'acks': 'all',
      'auto.offset.reset': 'earliest',
      'isolation.level': 'read_committed',
      ...iam,
    });
    expect(
      synth(chart)
        .pod('Deployment', 'web')
        .volumes.filter((volume: any) => volume.secret),
    ).toEqual([]);
  });

  test("variables refer to the user's Secret, and no Job runs", () => {
    const { chart, events } = existing();
    events.addTopic('orders', { partitions: 1 }).grantProduce(web(chart), { variables: KafkaVariables.LIBRDKAFKA });
    const { objects, pod, find } = synth(chart);
    expect(pod('Deployment', 'web').containers[0].env).toEqual(
      expect.arrayContaining([
        { name: 'KAFKA_SASL_USERNAME', valueFrom: { secretKeyRef: { name: 'login', key: 'key' } } },
        { name: 'KAFKA_SASL_PASSWORD', valueFrom: { secretKeyRef: { name: 'login', key: 'token' } } },
        { name: 'KAFKA_SSL_CA_LOCATION', value: `${FOLDER}/trust/ca.crt` },
      ]),
    );
    expect(objects.map(({ kind }) => kind)).not.toContain('Job');
    expect(find('ConfigMap', 'events-kafka-existing').data).toMatchObject({ address: SERVERS, level: 'connect' });
  });

  test('a user with its own Secret logs in with its name, as on a declared cluster', () => {
    const { events } = existing();
    const user = events.addUser('report', { authentication: KafkaAuthentication.scram({ secret: secret('own') }) });
    expect([user.principal, user.secretName]).toEqual(['User:report', 'own']);
  });

  test('a grant with secret gets a Job that writes it', () => {
    const { chart, events } = existing();
    events.grantConnect(web(chart), {
      secret: { name: 'for-chart', keys: { broker: '{host}:{port} {caFile}' }, caFile: '/ca.pem' },
    });
    expect(JSON.stringify(synth(chart).find('ConfigMap', 'events-secrets'))).toContain('b-1.example.com:9096 /ca.pem');
  });

  test('clients without a login need an accepted risk', () => {
    const declare = (props: Partial<ExistingKafkaProps>) => {
      const { chart, events } = existing({ login: undefined, ...props });
      events.grantConnect(web(chart));
      return synth(chart);
    };
    expect(() => declare({})).toThrow('without credentials');
    declare({ acceptedRisks: [Risk.accept(Rule.SECURITY_AUTHENTICATED, 'only the security group protects it')] });
  });
});

describe('the level "manage"', () => {
  function managed(props: Partial<ExistingKafkaProps>, options: KafkaTopicOptions = { partitions: 2 }, granted = true) {
    const { chart, events } = existing(props);
    const [orders, workload] = [events.addTopic('orders', options), web(chart)];
    if (granted) orders.grantProduce(workload);
    return synth(chart);
  }

  test('the Job creates topics as the administrator, and no ACLs', () => {
    const { variables, find, pod } = managed(ADMIN);
    expect(variables('Job', 'events-sync')).toMatchObject({ TOPICS: 'orders 2 3\n', RECORD: 'events-kafka-created' });
    expect(variables('Job', 'events-sync')).not.toHaveProperty('ADMIN_PRINCIPAL');
    expect(find('ConfigMap', 'events-sync').data['admin.properties']).toContain('username="admin"');
    expect(JSON.stringify(pod('Deployment', 'web'))).not.toContain('admin');
  });

  test('with acls it gets the principals', () => {
    expect(managed(ACLS).variables('Job', 'events-sync')).toMatchObject({
      ADMIN_PRINCIPAL: 'User:admin',
      ACLS: 'DESCRIBE TOPIC LITERAL orders User:sa-1\nWRITE TOPIC LITERAL orders User:sa-1\n',
    });
  });

  test('check stops a shorter retention, and reports a removed grant without asking for revoke()', () => {
    const kept = (ms: string) => managed(ACLS, { partitions: 2, config: { 'retention.ms': ms } }).objects;
    expect(checked(kept('-1'), kept('1000'))).toEqual({ exitCode: 1, text: expect.stringContaining('events/orders') });
    const { text } = checked(managed(ACLS).objects, managed(ACLS, undefined, false).objects);
    expect(text).toContain('clients that still use topic orders are refused');
    expect(text).not.toContain('revoke(');
  });

  test.each<[string, Partial<ExistingKafkaProps>, string]>([
    ['a URL', { bootstrapServers: 'SASL_SSL://a.example.com:9092' }, "bootstrapServers: 'a.example.com:9092'"],
    ['acls without admin', { acls: {} }, 'or:  remove acls'],
    ['acls for a login whose name is unknown', { ...ADMIN, acls: {} }, 'acls.loginPrincipal'],
    ['a principal without its type', { ...ADMIN, acls: { adminPrincipal: 'admin' } }, 'expected a principal'],
    ['an adopted topic that is not declared', { ...ADMIN, adoptTopics: ['order'] }, "'order' is not declared"],
    ['mTLS without TLS', { ca: undefined, plaintext: true, loginMethod: KafkaLoginMethod.certificate() }, 'needs TLS'],
    ['a CA without TLS', { loginMethod: KafkaLoginMethod.custom({ 'security.protocol': 'PLAINTEXT' }) }, 'has no TLS'],
  ])('%s is refused', (_, props, text) => {
    expect(() => managed(props)).toThrow(text);
  });

  test.each([
    ['sasl.jaas.config', 'Module required clientSecret="abc";'],
    ['ssl.key.password', 'abc'],
  ])('a secret in %s is refused', (name, value) => {
    expect(() => KafkaLoginMethod.custom({ 'security.protocol': 'SASL_SSL', [name]: value })).toThrow(
      'would be readable',
    );
  });
});

describe('reads and writes', () => {
  const STATE = { state: ObjectStore.s3({ bucket: 'state' }) };
  const FLINK = { ...STATE, release: '1' };
  const SPARK = { ...STATE, application: python(), guarantees: { survives: Failure.NONE } };
  const SQL = FlinkApplication.sql({
    version: FlinkVersion.V2_3_0,
    image: 'registry.example.com/sql:1',
    statements: "CREATE TABLE a (id INT) WITH ('format' = 'json') LIKE `events/orders`; INSERT INTO a SELECT 1;",
  });

  function processor(
    props: Partial<StreamProcessorProps>,
    cluster: Partial<ExistingKafkaProps> = RELIABLE,
    namespace = 'shop',
  ) {
    const { chart, events } = existing(cluster);
    const [orders, alerts] = ['orders', 'alerts'].map((name) => events.addTopic(name, { partitions: 4 }));
    const own = new Chart(chart.node.root as any, 'own', { namespace });
    new StreamProcessor(own, 'fraud', {
      application: jar(),
      parallelism: 2,
      reads: [orders],
      writes: [alerts],
      ...props,
    });
    return JSON.stringify(synth(own).objects);
  }

  test.each<[string, Partial<StreamProcessorProps>]>([
    ['Flink', FLINK],
    [
      "Flink's operator",
      {
        ...STATE,
        application: jar({ version: FlinkVersion.of('2.2.0') }),
        operator: FlinkOperator.existing({ version: '1.15.0', watches: ['shop'] }),
      },
    ],
    ['Kafka Streams', { application: application() }],
    ['Spark', SPARK],
    ["Spark's operator", { ...SPARK, operator: OPERATOR }],
  ])('the pods of %s get the login and the CA under their usual names', (_, props) => {
    const manifests = processor(props);
    expect(manifests).toContain('{"key":"token","path":"password"}');
    expect(manifests).toContain('{"key":"root.pem","path":"ca.crt"}');
  });

  test('a processor in another namespace gets a copy', () => {
    expect(processor(FLINK, { ...RELIABLE, secretSync: SecretSync.externalSecrets() }, 'risk')).toContain(
      '"secretName":"fraud.events.shop"',
    );
  });

  test("a table of Flink SQL inherits the login, and only Kafka's own classes are shaded", () => {
    const props = { ...FLINK, application: SQL };
    expect(processor(props)).toContain("= 'org.apache.flink.kafka.shaded.org.apache.kafka.common.security.scram.");
    const loginMethod = KafkaLoginMethod.custom({
      'security.protocol': 'SASL_SSL',
      'sasl.jaas.config': 'com.example.Login required;',
    });
    expect(processor(props, { ...RELIABLE, loginMethod })).toContain("= 'com.example.Login required;'");
  });

  test('the rule of delivery uses the stated guarantees and transaction timeout', () => {
    const props = { ...FLINK, guarantees: { delivery: Delivery.EXACTLY_ONCE } };
    processor(props);
    expect(() => processor(props, {})).toThrow('keepsAcknowledgedWrites: true');
    const brokerSettings = { 'transaction.max.timeout.ms': '60000' };
    expect(() => processor(props, { ...RELIABLE, brokerSettings })).toThrow('time out after 60 s');
  });
});

describe('Kafka Connect', () => {
  const workers = (chart: Chart, cluster: IKafkaCluster) =>
    KafkaConnect.forCluster(chart, 'connect', { kafka: cluster, replicas: 2 });

  test('the workers have a group and topics with their namespace, which the Job adopts', () => {
    const { chart, events } = existing({ ...ACLS, replicationFactor: 2 });
    workers(chart, events);
    const { objects, variables } = synth(chart);
    const properties = objects.find(({ data }) => data?.['worker.properties']).data['worker.properties'];
    for (const line of [
      'group.id=shop.connect',
      'offset.storage.replication.factor=2',
      'producer.sasl.mechanism=SCRAM-SHA-512',
    ]) {
      expect(properties.split('\n')).toContain(line);
    }
    expect(variables('Job', 'events-sync')).toMatchObject({
      ADOPTED_TOPICS: 'shop.connect-config\nshop.connect-offset\nshop.connect-status\n',
      ACLS: expect.stringContaining('READ GROUP LITERAL shop.connect User:sa-1'),
    });
  });

  test('forCluster() with a declared cluster equals the constructor', () => {
    const [one, other] = [chartOf(), chartOf()];
    workers(one, kafka(one, 'events'));
    new KafkaConnect(other, 'connect', { kafka: kafka(other, 'events'), replicas: 2 });
    expect(synth(one).objects).toEqual(synth(other).objects);
  });

  test('a capture writes to it, and its readers know what is stated', () => {
    const { chart, events } = existing(ADMIN);
    const database = postgres(chart, 'db').addDatabase('orders');
    const capture = workers(chart, events).addCapture('orders', { database, tables: ['public.orders'] });
    expect(synth(chart).topics('events')).toContainEqual(expect.stringMatching(/^orders.public.orders 1 3/));
    expect(capture.topic('public.orders')._upstream).toMatchObject({ losesWrites: true });
  });

  test('the heartbeat topic of a capture has no segment.ms, which providers refuse', () => {
    const { chart, events } = existing(ADMIN);
    const database = postgres(chart, 'db').addDatabase('orders');
    workers(chart, events).addCapture('orders', { database, tables: ['public.orders'] });
    const heartbeats = synth(chart)
      .topics('events')
      .find((line: string) => line.startsWith('heartbeat.orders '));
    expect(heartbeats).toContain('retention.ms=3600000');
    expect(heartbeats).not.toContain('segment.ms');
  });

  test('it is the target of a mirror', () => {
    const { chart, events } = existing(ADMIN);
    const old = kafka(chart, 'old');
    old.addTopic('orders', { partitions: 6 });
    workers(chart, events).addMirror('move', {
      source: KafkaMirrorSource.cluster(old),
      topics: ['orders'],
      groups: [],
    });
    const { settings, topics } = synth(chart);
    expect(settings('move')).toMatchObject({ 'target.cluster.bootstrap.servers': SERVERS, 'replication.factor': '3' });
    expect(topics('events')).toContain('orders 6 3');
  });

  test('it is the source of a mirror on Strimzi, whose workers get only the keys of the login', () => {
    const { chart, events } = existing({ loginMethod: KafkaLoginMethod.plain() });
    const target = kafka(chart, 'new', STRIMZI);
    target.addTopic('orders', { partitions: 6, config: { 'retention.ms': '-1' } });
    workers(chart, target).addMirror('move', {
      source: KafkaMirrorSource.cluster(events),
      topics: ['orders'],
      groups: [],
    });
    const { find } = synth(chart);
    expect(find('KafkaConnector', 'move').spec.config['source.cluster.sasl.jaas.config']).toContain(
      `/mnt${FOLDER}/user:password`,
    );
    expect(
      find('KafkaConnect', 'connect').spec.template.pod.volumes.map((volume: any) => volume.secret),
    ).toContainEqual({
      secretName: 'login',
      items: [
        { key: 'token', path: 'password' },
        { key: 'key', path: 'username' },
      ],
    });
  });

  test('a mirror between two names of one cluster is refused', () => {
    const { chart, events } = existing();
    const source = KafkaMirrorSource.cluster(existing({}, chart, 'same').events);
    expect(() => workers(chart, events).addMirror('loop', { source, topics: ['orders'], groups: [] })).toThrow(
      'without end',
    );
  });
});
