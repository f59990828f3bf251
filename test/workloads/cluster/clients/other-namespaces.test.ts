import { App, Chart, Duration, Size, Testing } from 'cdk8s';
import { Deployment } from 'cdk8s-plus-27';
import {
  Certificates,
  DataStorage,
  FlinkApplication,
  FlinkVersion,
  KafkaAuthentication,
  KafkaCluster,
  KafkaClusterProps,
  KafkaVersion,
  ObjectStore,
  Platform,
  SecretSync,
  SharedUser,
  StreamProcessor,
  StrimziOperator,
} from '../../../../src';
import { isAccessRecord } from '../../../../src/cli/access/records';

const COPY = 'report.events.orders';
const SHARED = { system: 'kafka', clusterName: 'events', clusterNamespace: 'orders', userName: 'report' };
const SCRAM = { authentication: KafkaAuthentication.scram() };

function declare(props: Partial<KafkaClusterProps> = {}) {
  const app = new App();
  Platform.onPrem({ kubernetesVersion: '1.34' }).applyTo(app);
  const [orders, finance] = ['orders', 'finance'].map((namespace) => new Chart(app, namespace, { namespace }));
  const events = new KafkaCluster(orders, 'events', {
    version: KafkaVersion.V4_3_1,
    replicas: 3,
    storage: DataStorage.persistent(Size.gibibytes(1)),
    secretSync: SecretSync.externalSecrets(),
    ...props,
  });
  return { app, orders, finance, events, topic: events.addTopic('orders', { partitions: 3 }) };
}
const workload = (chart: Chart, id = 'report') =>
  new Deployment(chart, id, { metadata: { name: id }, containers: [{ image: 'report' }] });
const find = (chart: Chart, kind: string, name: string) =>
  Testing.synth(chart).find((object) => object.kind === kind && object.metadata.name === name);
const readable = (orders: Chart) => find(orders, 'Role', 'report.events.for-finance').rules;
const only = (...resourceNames: string[]) => [
  { apiGroups: [''], resources: ['secrets'], verbs: ['get'], resourceNames },
];
const volumes = (chart: Chart, name = 'report') => find(chart, 'Deployment', name).spec.template.spec.volumes;
const FINANCE = { matchLabels: { 'kubernetes.io/metadata.name': 'finance' } };

describe('a grant to a workload in another namespace', () => {
  test('mounts a copy of the certificate, admits the pods, and lets the namespace read no other Secret', () => {
    const { orders, finance, topic } = declare();
    topic.grantConsume(workload(finance), { group: 'report' });
    expect(volumes(finance)).toMatchObject([{ configMap: { name: COPY } }, { secret: { secretName: COPY } }]);
    expect(find(finance, 'ConfigMap', COPY).data['client.properties']).toContain('events.orders.svc');
    expect(find(finance, 'ExternalSecret', COPY).spec).toMatchObject({
      dataFrom: [{ extract: { key: 'events-report-tls' } }],
      target: { name: COPY },
    });
    expect(find(finance, 'SecretStore', COPY).spec.provider.kubernetes).toMatchObject({
      remoteNamespace: 'orders',
      auth: { serviceAccount: { name: COPY } },
    });
    expect(readable(orders)).toEqual(only('events-report-tls'));
    expect(find(orders, 'RoleBinding', 'report.events.for-finance').subjects).toEqual([
      { kind: 'ServiceAccount', name: COPY, namespace: 'finance' },
    ]);
    expect(find(orders, 'NetworkPolicy', 'events-client-report').spec.ingress[0].from).toMatchObject([
      { namespaceSelector: FINANCE },
    ]);
  });

  test('with a password reads the authority from its own certificate, because the Secret of the brokers contains their key', () => {
    const { orders, finance, events } = declare();
    events.connect(workload(finance), events.addUser('report', SCRAM));
    expect(readable(orders)).toEqual(only('events-report-password', 'events-report-tls'));
    expect(find(orders, 'Certificate', 'events-report').spec.secretName).toBe('events-report-tls');
    expect(find(finance, 'ExternalSecret', COPY).spec.data).toMatchObject([
      { secretKey: 'ca.crt', remoteRef: { key: 'events-report-tls', property: 'ca.crt' } },
    ]);
  });

  test('on Strimzi copies the Secrets of the operator', () => {
    const { orders, finance, topic } = declare({
      operator: StrimziOperator.existing({ version: '1.2.0', watches: ['orders'] }),
    });
    topic.grantProduce(workload(finance));
    expect(readable(orders)).toEqual(only('events-report', 'events-cluster-ca-cert'));
  });

  test('creates one copy in each namespace for all workloads of a user', () => {
    const { app, finance, events } = declare();
    const user = events.addUser('report', SCRAM);
    const legal = new Chart(app, 'legal', { namespace: 'legal' });
    for (const client of [workload(finance), workload(finance, 'second'), workload(legal)]) {
      events.connect(client, user);
    }
    for (const chart of [finance, legal]) {
      const created = Testing.synth(chart)
        .filter(({ kind }) => kind !== 'Deployment')
        .map(({ kind, metadata }) => `${metadata.namespace} ${kind}`);
      expect(created).toEqual(
        ['ServiceAccount', 'SecretStore', 'ExternalSecret', 'ConfigMap'].map((kind) => `${chart.namespace} ${kind}`),
      );
    }
  });

  test('also works for a stream processor', () => {
    const { finance, topic } = declare();
    const application = FlinkApplication.jar({
      version: FlinkVersion.V2_3_0,
      image: 'report:1',
      jar: 'local:///opt/flink/usrlib/report.jar',
    });
    new StreamProcessor(finance, 'report', {
      application,
      parallelism: 1,
      state: ObjectStore.s3({ bucket: 'state' }),
      release: '1',
      reads: [topic],
    });
    const mounted = volumes(finance, 'report-worker').filter(({ name }: any) => name.startsWith('kafka-'));
    expect(mounted).toMatchObject([{ secret: { secretName: COPY } }, { configMap: { name: COPY } }]);
    expect(find(finance, 'ConfigMap', COPY)).toMatchObject({
      metadata: { namespace: 'finance' },
      data: { 'consumer.properties': expect.stringContaining('group.id=report') },
    });
    expect(find(finance, 'ExternalSecret', COPY).metadata.namespace).toBe('finance');
  });
});

describe('a shared user', () => {
  test('gives a workload of another program the same pods and objects as a grant', () => {
    const [granted, shared] = [declare(), declare()];
    granted.events.connect(workload(granted.finance), granted.events.addUser('report', SCRAM));
    shared.events.share(shared.events.addUser('report', SCRAM), shared.finance);
    const theirs = new Chart(new App(), 'finance', { namespace: 'finance' });
    new SharedUser(theirs, 'events', SHARED).connect(workload(theirs));
    const withoutRecord = Testing.synth(theirs).filter((object) => !isAccessRecord(object));
    expect([...withoutRecord, ...Testing.synth(shared.finance)]).toEqual(Testing.synth(granted.finance));
  });

  test.each([
    [undefined, {}],
    [{ app: 'report' }, { matchLabels: { app: 'report' } }],
  ])('with podLabels %j admits these pods of the namespace', (podLabels, podSelector) => {
    const { orders, finance, events } = declare();
    events.share(events.addUser('report', SCRAM), finance, { podLabels });
    expect(find(orders, 'NetworkPolicy', 'events-client-report').spec.ingress).toEqual([
      { from: [{ namespaceSelector: FINANCE, podSelector }], ports: [{ port: 9094, protocol: 'TCP' }] },
    ]);
  });

  test.each([
    [5, '5m0s'],
    [60, '1h0m0s'],
    [90, '1h30m0s'],
  ])('is refreshed every %d minutes, in the spelling of the operator', (minutes, written) => {
    const { finance, events } = declare({
      secretSync: SecretSync.externalSecrets({ refreshEvery: Duration.minutes(minutes) }),
    });
    events.share(events.addUser('report'), finance);
    expect(find(finance, 'ExternalSecret', COPY).spec.refreshInterval).toBe(written);
  });
});

const OWN_SECRETS = { certificates: Certificates.secrets({ broker: 'a', controller: 'b', admin: 'c' }) };

test.each<[string, Partial<KafkaClusterProps>, (declared: ReturnType<typeof declare>) => unknown, string]>([
  [
    'sharing without secretSync',
    { secretSync: undefined },
    ({ events, finance }) => events.share(events.addUser('a'), finance),
    'fix: secretSync: SecretSync.externalSecrets()',
  ],
  [
    'sharing a user of another cluster',
    {},
    ({ events, finance }) => events.share(declare().events.addUser('a'), finance),
    'of another cluster',
  ],
  [
    'sharing with the own namespace',
    {},
    ({ events, orders }) => events.share(events.addUser('a'), orders),
    'can mount the Secret events-a-tls',
  ],
  [
    'a workload without a namespace',
    {},
    ({ app, topic }) => topic.grantProduce(workload(new Chart(app, 'bare'))),
    'got no namespace',
  ],
  [
    'own Secrets without one for the authority',
    OWN_SECRETS,
    ({ events, finance }) => events.share(events.addUser('a', SCRAM), finance),
    "a Secret for 'a' with only ca.crt",
  ],
  [
    'a refresh every 30 s',
    {},
    () => SecretSync.externalSecrets({ refreshEvery: Duration.seconds(30) }),
    'fix: Duration.minutes(1)',
  ],
  [
    'a system in upper case',
    {},
    ({ finance }) => new SharedUser(finance, 'events', { ...SHARED, system: 'Kafka' }),
    "fix: system: 'kafka'",
  ],
])('%s is an error', (_, props, wrong, text) => {
  const declared = declare(props);
  expect(() => wrong(declared)).toThrow(text);
});
