import { readFileSync } from 'fs';
import { join } from 'path';
import { App, Chart, Cron, Size, Testing } from 'cdk8s';
import { CronJob, Deployment, Pods } from 'cdk8s-plus-27';
import { parse } from 'yaml';
import {
  Certificates,
  ConfluentOperator,
  DataStorage,
  KafkaCluster,
  KafkaClusterProps,
  KafkaOperation,
  KafkaResource,
  KafkaStreamsApplication,
  KafkaStreamsVersion,
  KafkaVersion,
  Metrics,
  Platform,
  Scrape,
  StreamProcessor,
  StrimziOperator,
} from '../../../../src';
import { AlertRule } from '../../../workloads/properties/all-alerts';
import { withPvcRisk } from '../confluent/risk';

const NAME = 'events-group-offsets';
const image = 'registry.example.com/worker:1';
const containers = [{ image }];

function declare(props: Partial<KafkaClusterProps> = {}, platform: object = {}) {
  const app = new App();
  Platform.onPrem({ zones: ['a', 'b', 'c'], kubernetesVersion: '1.34', ...platform }).applyTo(app);
  const chart = new Chart(app, 'shop', { namespace: 'shop' });
  const kafka = new KafkaCluster(chart, 'events', {
    version: KafkaVersion.V4_3_1,
    replicas: 3,
    storage: DataStorage.persistent(Size.gibibytes(10)),
    metrics: Metrics.ofSystem(),
    ...props,
  });
  const objects = () => Testing.synth(chart);
  const find = (kind: string, name = NAME) => objects().find((one) => one.kind === kind && one.metadata.name === name);
  const rules = (name = NAME): AlertRule[] => find('PrometheusRule', name).spec.groups[0].rules;
  return {
    chart,
    kafka,
    objects,
    find,
    rules,
    orders: kafka.addTopic('orders.v1', { partitions: 3 }),
    worker: (id = 'worker', replicas = 1) => new Deployment(chart, id, { containers, replicas }),
    groups: () => rules().flatMap(({ labels }) => labels.consumergroup ?? []),
  };
}

const watches = ['shop'];

test.each([
  ['built-in objects', undefined, { user: 'events-group-offsets-tls' }, 'user/ca.crt', 'user/tls.crt'],
  [
    'Strimzi',
    StrimziOperator.existing({ version: '1.2.0', watches }),
    { user: NAME, trust: 'events-cluster-ca-cert' },
    'trust/ca.crt',
    'user/user.crt',
  ],
  [
    "Confluent's operator",
    ConfluentOperator.existing({ version: '3.4.0', watches, globalLicense: true }),
    { user: 'events-group-offsets-tls' },
    'user/ca.crt',
    'user/tls.crt',
  ],
])(
  'on %s, the exporter logs in with its own certificate, and only Prometheus reaches it',
  (_, operator, secrets, ca, login) => {
    const { kafka, orders, worker, find, objects } = declare(withPvcRisk({ operator }), { egress: {} });
    orders.grantConsume(worker(), { group: 'billing' });

    const { metadata, spec } = find('Deployment').spec.template;
    const [{ command, ports }] = spec.containers;
    expect(command).toEqual(
      expect.arrayContaining([
        `--kafka.server=${kafka.bootstrapServers()}`,
        `--tls.ca-file=/etc/kafka/${ca}`,
        `--tls.cert-file=/etc/kafka/${login}`,
      ]),
    );
    const volumes: { name: string; secret?: { secretName: string } }[] = spec.volumes;
    expect(
      Object.fromEntries(
        volumes.flatMap(({ name, secret }) => (secret ? [[name.split('-').at(-1), secret.secretName]] : [])),
      ),
    ).toEqual(secrets);
    expect(find('PodMonitor').spec.podMetricsEndpoints).toEqual([{ port: ports[0].name }]);
    expect(find('NetworkPolicy').spec.ingress).toEqual([
      {
        from: [{ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'monitoring' } } }],
        ports: [{ port: 9308, protocol: 'TCP' }],
      },
    ]);
    const [admitted] = find('NetworkPolicy', 'events-client-group-offsets').spec.ingress[0].from;
    const egress = objects().find((one) => one.metadata.name.startsWith('events-egress-of-group-offsets'));
    for (const { matchLabels } of [admitted.podSelector, egress.spec.podSelector]) {
      expect(matchLabels).toEqual(find('Deployment').spec.selector.matchLabels);
      expect(metadata.labels).toMatchObject(matchLabels);
    }
  },
);

test('its user may only describe the monitored groups and their topics, and a further grant does not restart it', () => {
  const { kafka, orders, worker, find } = declare();
  orders.grantConsume(worker(), { group: 'billing' });
  const before = find('Deployment');
  kafka.addTopic('clicks', { partitions: 1 }).grantConsume(worker('second'), { group: 'stats' });
  kafka.addTopic('private', { partitions: 1 }).grantConsume(worker('third'), { group: 'audit', monitored: false });

  const { rights } = kafka._plan.principals!.find(({ name }) => name === 'group-offsets')!;
  expect(rights.map(({ name, operations }) => `${name} ${operations.join()}`)).toEqual(
    ['billing', 'stats', 'clicks', 'orders.v1'].map((name) => `${name} DESCRIBE`),
  );
  expect(find('Deployment')).toEqual(before);
});

test('with supplied certificates it has a password, so that the program needs no further Secret', () => {
  const names = ['broker', 'controller', 'admin', 'worker'];
  const { orders, worker, find } = declare({
    certificates: Certificates.secrets(Object.fromEntries(names.map((name) => [name, `own-${name}`]))),
  });
  orders.grantConsume(worker(), { group: 'billing' });
  const {
    containers: [{ command, env }],
    volumes,
  } = find('Deployment').spec.template.spec;
  expect(command).toContain('--sasl.username=group-offsets');
  expect(env).toContainEqual({
    name: 'SASL_USER_PASSWORD',
    valueFrom: { secretKeyRef: { name: 'events-group-offsets-password', key: 'password' } },
  });
  expect(volumes.find(({ name }: { name: string }) => name.endsWith('trust')).secret).toMatchObject({
    secretName: 'own-broker',
    items: [{ key: 'ca.crt', path: 'ca.crt' }],
  });
});

test("it follows the cluster's registry and nodes, and gets none of the members' variables", () => {
  const { orders, worker, find } = declare({
    imageRegistry: 'mirror.example.com',
    pods: { nodeSelector: { pool: 'data' }, environment: { OF_MEMBERS: '1' } },
  });
  orders.grantConsume(worker(), { group: 'billing' });
  const { spec } = find('Deployment').spec.template;
  expect(spec.containers[0].image).toBe('mirror.example.com/danielqsj/kafka-exporter:v1.9.0');
  expect(spec.nodeSelector).toMatchObject({ pool: 'data' });
  expect(JSON.stringify(spec)).not.toContain('OF_MEMBERS');
});

test('only consumers that are meant to run all the time get the alert, unless their grant says otherwise', () => {
  const { chart, orders, worker, groups } = declare();
  const nightly = (id: string) => new CronJob(chart, id, { containers, schedule: Cron.daily() });
  orders.grantConsume(worker(), { group: 'running' });
  orders.grantConsume(Pods.select(chart, 'others', { labels: { app: 'other' } }), { group: 'selected' });
  orders.grantConsume(worker('paused', 0), { group: 'paused' });
  orders.grantConsume(worker('standby', 0), { group: 'running' });
  orders.grantConsume(nightly('nightly'), { group: 'nightly' });
  orders.grantConsume(nightly('asked'), { group: 'asked', monitored: true });
  orders.grantConsume(worker('quiet'), { group: 'quiet', monitored: false });
  orders.grantConsume(worker('any'), { group: '*' });
  expect(groups()).toEqual(['running', 'selected', 'asked']);
});

test.each<[string, Partial<KafkaClusterProps>]>([
  ['without metrics', { metrics: undefined }],
  ['if the alert is off', { metrics: Metrics.ofSystem({ alerts: { KafkaConsumerStopped: { enabled: false } } }) }],
])('there is no exporter %s', (_, props) => {
  const { orders, worker, objects } = declare(props);
  orders.grantConsume(worker(), { group: 'billing' });
  expect(JSON.stringify(objects())).not.toContain('group-offsets');
});

test('a stream processor has its own alerts, and adds no exporter', () => {
  const { chart, kafka, orders, objects } = declare();
  const application = KafkaStreamsApplication.image({ version: KafkaStreamsVersion.V4_3_1, image });
  const processor = new StreamProcessor(chart, 'totals', { application, parallelism: 2, reads: [orders] });
  kafka.addTopic('rates', { partitions: 1 }).grantConsume(processor, { group: 'rates' });
  expect(JSON.stringify(objects())).not.toContain('group-offsets');
});

test('markers are allowed for on the topics of transactional producers, also if these are declared later', () => {
  const { kafka, orders, worker, rules } = declare();
  const consumer = worker();
  const others = ['plain', 'ledger-a'].map((name) => kafka.addTopic(name, { partitions: 1 }));
  for (const topic of [orders, ...others]) topic.grantConsume(consumer, { group: 'billing' });
  const marked = () => /topic=~"([^"]+)"\}\[5m\]\)\) - scalar/.exec(rules()[1].expr)?.[1];
  others[0].grantProduce(worker('plain'));
  expect(marked()).toBeUndefined();
  orders
    .grantProduce(worker('shop'), { transactionalIdPrefix: 'shop-' })
    .allow(KafkaResource.topicPrefix('ledger-'), [KafkaOperation.WRITE]);
  expect(marked()).toBe('ledger-a|orders[.]v1');
});

test('the alerts of many groups are divided among objects that kubectl can apply', () => {
  const { orders, worker, objects } = declare();
  const consumer = worker();
  for (let group = 0; group < 201; group++) orders.grantConsume(consumer, { group: `group-${group}` });
  const parts = objects().filter(({ kind, metadata }) => kind === 'PrometheusRule' && metadata.name.startsWith(NAME));
  expect(parts.map(({ spec }) => spec.groups[0].rules.length)).toEqual([101, 100, 1]);
  expect(JSON.stringify(parts[0]).length).toBeLessThan(256 * 1024);
});

test('with annotations, the exporter has them, and the alerts with their runbooks are in a file', () => {
  const { orders, worker, find } = declare({ metrics: Metrics.ofSystem({ scrape: Scrape.annotations() }) });
  orders.grantConsume(worker(), { group: 'billing' });
  expect(find('Deployment').spec.template.metadata.annotations['prometheus.io/port']).toBe('9308');
  const rules: AlertRule[] = parse(find('ConfigMap', `${NAME}-alerts`).data[`shop-${NAME}-alerts.yaml`]).groups[0]
    .rules;
  expect(rules.map(({ annotations }) => annotations.runbook_url.split('/docs/')[1])).toEqual([
    'runbooks/kafka.md#kafkaconsumersunmonitored',
    'runbooks/kafka.md#kafkaconsumerstopped',
  ]);
  const page = readFileSync(join(__dirname, '../../../../docs/runbooks/kafka.md'), 'utf8');
  for (const { alert } of rules) expect(page).toContain(`\n### ${alert}\n`);
});
