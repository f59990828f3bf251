import { Chart, Duration, JsonPatch, Size, Testing } from 'cdk8s';
import { parse } from 'yaml';
import { cassandra, find, kafka, mountPaths, postgres, shop, valkey, variables } from './shop';
import {
  BatchJob,
  Checkpoints,
  FlinkApplication,
  FlinkOperator,
  FlinkVersion,
  JobSetController,
  KafkaStreamsApplication,
  KafkaStreamsVersion,
  KubeflowTrainer,
  ObjectStore,
  PyTorch,
  SecretSync,
  SparkApplication,
  SparkOperator,
  SparkVersion,
  StreamProcessor,
  TrainingJob,
  TrainingOperator,
  Volcano,
} from '../../../src';
import { podTemplatesIn } from '../../../src/core/manifests/pod-specs';
import { BuiltinWorkload } from '../../../src/render/builtin/builtin-workload';
import { BESIDE_DATA } from '../../risks';

const store = ObjectStore.s3({ bucket: 'shop', region: 'eu-central-1' });
const image = 'registry.example.com/work:1';
const spark = SparkApplication.python({ version: SparkVersion.V4_3_0, image, file: 'local:///app/work.py' });
const sparkOperator = SparkOperator.existing({ version: '2.5.2', watches: ['shop'] });

function flink(chart: Chart, props: object = { release: '1' }) {
  const application = FlinkApplication.jar({
    version: FlinkVersion.of('1.20.3'),
    image,
    jar: 'local:///opt/flink/usrlib/work.jar',
    entryClass: 'shop.Work',
  });
  return new StreamProcessor(chart, 'work', { application, parallelism: 2, state: store, ...props });
}

function batch(chart: Chart, props = {}, id = 'work') {
  return new BatchJob(chart, id, { application: spark, acceptedRisks: BESIDE_DATA, executors: 2, ...props });
}

function training(chart: Chart, props = {}, id = 'work') {
  return new TrainingJob(chart, id, {
    run: 'r1',
    framework: PyTorch.distributed({ nodes: 1 }),
    image,
    command: ['torchrun', 'train.py'],
    resources: { memory: { limit: Size.gibibytes(1) } },
    checkpoints: Checkpoints.store(store, { every: Duration.minutes(10), takes: Duration.seconds(20) }),
    ...props,
  });
}

/** The pods that run the job's image, also those that a Spark driver creates from one of its variables. */
function podsOfWork(chart: Chart): any[] {
  const pods = Testing.synth(chart)
    .flatMap((object) => podTemplatesIn(object))
    .map(({ pod }) => pod);
  const launched = pods
    .flatMap(({ spec }) => spec.containers[0].env ?? [])
    .filter(({ value }) => /^kind: Pod$/m.test(value ?? ''));
  return [...pods, ...launched.map(({ value }) => parse(value!))].filter(({ metadata }) => {
    const { 'app.kubernetes.io/instance': instance = '', 'app.kubernetes.io/component': component } =
      metadata?.labels ?? {};
    return instance.startsWith('work') && component !== 'wait';
  });
}

const JOBS: [string, number, (chart: Chart, reads: any[]) => any][] = [
  ['Flink', 2, (chart) => flink(chart)],
  [
    'Flink on its operator',
    2,
    (chart) =>
      flink(chart, {
        operator: FlinkOperator.existing({ version: '1.15.0', watches: ['shop'] }),
        acceptedRisks: BESIDE_DATA,
      }),
  ],
  [
    'Kafka Streams',
    1,
    (chart, reads) =>
      new StreamProcessor(chart, 'work', {
        application: KafkaStreamsApplication.image({ version: KafkaStreamsVersion.V4_3_1, image }),
        parallelism: 2,
        reads,
      }),
  ],
  [
    'a Spark stream',
    2,
    (chart) =>
      new StreamProcessor(chart, 'work', {
        application: spark,
        acceptedRisks: BESIDE_DATA,
        parallelism: 2,
        state: store,
      }),
  ],
  ['a run of Spark', 2, (chart) => batch(chart, { run: 'r1' })],
  ['a schedule of Spark', 2, (chart) => batch(chart, { schedule: '0 4 * * *' })],
  ['Spark on its operator', 2, (chart) => batch(chart, { run: 'r1', operator: sparkOperator })],
  ['a schedule on the Spark operator', 2, (chart) => batch(chart, { schedule: '0 4 * * *', operator: sparkOperator })],
  ['a training', 1, (chart) => training(chart)],
  ['a training that follows another', 1, (chart) => training(chart, { after: training(chart, {}, 'first') })],
  [
    'a training as a JobSet',
    1,
    (chart) => training(chart, { operator: JobSetController.existing({ version: '0.12.0' }) }),
  ],
  [
    'a training as a PyTorchJob',
    1,
    (chart) => training(chart, { operator: TrainingOperator.existing({ version: '1.9.4' }) }),
  ],
  [
    'a training as a TrainJob',
    1,
    (chart) => training(chart, { operator: KubeflowTrainer.existing({ version: '2.3.0' }) }),
  ],
  ['a training on Volcano', 1, (chart) => training(chart, { operator: Volcano.existing({ version: '1.15.1' }) })],
];

test.each(JOBS)("%s has the variables of a grant instead of the platform's", (_, count, declare) => {
  const chart = shop({ pods: { environment: { PGHOST: 'legacy', DATABASE_URL: 'legacy', TZ: 'UTC' } } });
  const job = declare(chart, [kafka(chart).addTopic('orders', { partitions: 2 })]);
  postgres(chart).addDatabase('orders').grantRead(job, { url: 'DATABASE_URL' });

  const containers = podsOfWork(chart).map(({ spec }) => spec.containers[0]);
  expect(containers).toHaveLength(count);
  for (const main of containers) {
    expect(variables(main)).toMatchObject({
      PGHOST: 'db-rw.shop.svc',
      DATABASE_URL: expect.stringMatching(/^db-work-url/),
      TZ: 'UTC',
    });
    expect(main.env.filter(({ value }: any) => value === 'legacy')).toEqual([]);
  }
});

test("the url of a grant replaces a job's own variable", () => {
  const chart = shop();
  const job = training(chart, { pods: { environment: { DATABASE_URL: 'sqlite://', PGDATABASE: 'own' } } });
  postgres(chart).addDatabase('orders').grantRead(job, { url: 'DATABASE_URL' });
  expect(variables(podsOfWork(chart)[0].spec.containers[0])).toMatchObject({
    DATABASE_URL: expect.stringMatching(/^db-work-url/),
    PGDATABASE: 'own',
  });
});

test.each(JOBS)('%s takes the grants of all systems in all its pods', (_, count, declare) => {
  const chart = shop();
  const topic = kafka(chart).addTopic('orders', { partitions: 2 });
  const job = declare(chart, [topic]);
  postgres(chart).addDatabase('orders').grantReadWrite(job, { url: 'DATABASE_URL' });
  valkey(chart).grantRead(job, { keys: 'price:*' });
  cassandra(chart).addKeyspace('profiles').grantRead(job);
  topic.grantProduce(job);

  const pods = podsOfWork(chart);
  expect(pods).toHaveLength(count);
  const policies = Testing.synth(chart).filter(
    ({ kind, metadata }) => kind === 'NetworkPolicy' && metadata.name.endsWith('-client-work'),
  );
  expect(policies).toHaveLength(4);
  for (const {
    metadata,
    spec: {
      containers: [main],
      volumes,
    },
  } of pods) {
    expect(variables(main)).toMatchObject({
      PGDATABASE: 'orders',
      PGPASSWORD: 'db-work-password/password',
      DATABASE_URL: 'db-work-url/orders.standard',
      VALKEY_USERNAME: 'work',
      CASSANDRA_KEYSPACE: 'profiles',
    });
    expect(mountPaths(main)).toEqual(
      expect.arrayContaining(['/etc/postgresql/db/trust', '/etc/valkey/cache/trust', '/etc/cassandra/users/trust']),
    );
    expect(mountPaths(main).filter((path) => path === '/etc/kafka/events/user')).toHaveLength(1);
    expect(volumes.find(({ name }: any) => name === 'postgresql-db-trust').secret.items).toEqual([
      { key: 'ca.crt', path: 'ca.crt' },
    ]);
    for (const { spec } of policies) {
      expect(metadata.labels).toMatchObject(spec.ingress[0].from[0].podSelector.matchLabels);
    }
  }
});

test.each(JOBS)('%s gets one file with the authorities of its earlier and later grants', (_, count, declare) => {
  const chart = shop();
  const topic = kafka(chart).addTopic('orders', { partitions: 2 });
  const job = declare(chart, [topic]);
  topic.grantProduce(job);
  valkey(chart).grantFullAccess(job, { caBundle: { variable: 'SSL_CERT_FILE' } });
  postgres(chart).addDatabase('orders').grantRead(job);

  const pods = podsOfWork(chart);
  expect(pods).toHaveLength(count);
  for (const {
    spec: {
      containers: [main],
      initContainers,
      volumes,
    },
  } of pods) {
    expect(variables(main).SSL_CERT_FILE).toBe('/etc/ca-bundle/ca.crt');
    expect([main, initContainers[0]].map((container) => mountPaths(container).includes('/etc/ca-bundle'))).toEqual([
      true,
      true,
    ]);
    const { sources } = volumes.find(({ name }: any) => name === 'ca-bundle-sources').projected;
    expect(sources.map(({ secret }: any) => secret.name)).toEqual([
      'cache-server-tls',
      'db-server-tls',
      'events-work-tls',
    ]);
  }
});

test('a TrainJob refers to the runtime that has the grant', () => {
  const chart = shop();
  valkey(chart).grantFullAccess(training(chart, { operator: KubeflowTrainer.existing({ version: '2.3.0' }) }));
  expect(find(chart, 'TrainJob').spec.runtimeRef.name).toBe(find(chart, 'TrainingRuntime').metadata.name);
});

test('a grant can be limited to the driver', () => {
  const chart = shop();
  postgres(chart)
    .addDatabase('orders')
    .grantRead(batch(chart, { run: 'r1' }), { containers: ['driver'] });
  expect(podsOfWork(chart).map(({ spec }) => variables(spec.containers[0]).PGUSER)).toEqual(['work', undefined]);
});

test('a variable that the job declares is kept', () => {
  const chart = shop();
  postgres(chart)
    .addDatabase('orders')
    .grantRead(training(chart, { pods: { environment: { PGHOST: 'db-rw' } } }));
  expect(variables(podsOfWork(chart)[0].spec.containers[0])).toMatchObject({ PGHOST: 'db-rw', PGUSER: 'work' });
});

test('the runs of a job share a user, and removing one changes no other', () => {
  const declare = (...runs: string[]) => {
    const chart = shop();
    const orders = postgres(chart).addDatabase('orders');
    const users = runs.map((run) => orders.grantRead(training(chart, { jobName: 'work', run }, run)));
    return {
      users,
      last: find(chart, 'Job', 'work-r2'),
      policy: find(chart, 'NetworkPolicy', 'db-client-work'),
      all: Testing.synth(chart),
    };
  };
  const [both, one] = [declare('r1', 'r2'), declare('r2')];
  expect(both.users[0]).toBe(both.users[1]);
  expect(both.last).toEqual(one.last);
  expect(both.policy.spec.ingress).toHaveLength(2);
  expect(both.all.map(({ metadata }) => metadata.name).filter((name) => name.includes('client'))).toEqual([
    'db-work-client',
    'db-client-work',
  ]);
});

test('a patch of the job applies to the pods with the grant, and is the only difference that the rules see', () => {
  const chart = shop();
  const job = training(chart);
  job.object('Job', 'work-r1-node').addJsonPatch(JsonPatch.add('/spec/template/spec/runtimeClassName', 'nvidia'));
  postgres(chart).addDatabase('orders').grantRead(job);
  const [{ spec }] = podsOfWork(chart);
  expect([spec.runtimeClassName, variables(spec.containers[0]).PGUSER]).toEqual(['nvidia', 'work']);
});

test('a job in another namespace gets copies of its Secrets', () => {
  const chart = shop();
  const research = new Chart(chart.node.root as any, 'research', { namespace: 'research' });
  postgres(chart, { secretSync: SecretSync.externalSecrets() })
    .addDatabase('orders')
    .grantRead(training(research), { url: 'DATABASE_URL' });
  const copies = Testing.synth(research)
    .filter(({ kind }) => kind === 'ExternalSecret')
    .map(({ spec }) => spec.target.name);
  expect(variables(podsOfWork(research)[0].spec.containers[0])).toMatchObject({
    PGPASSWORD: `${copies[0]}/password`,
    DATABASE_URL: `${copies[1]}/orders.standard`,
  });
});

test('a processor that reads a topic keeps its user in later grants', () => {
  const chart = shop();
  const events = kafka(chart);
  const topic = events.addTopic('orders', { partitions: 2 });
  const job = flink(chart, { release: '1', reads: [topic] });
  expect(topic.grantProduce(job).userName).toBe('work');
  expect(() => topic.grantProduce(job, { user: events.addUser('other') })).toThrow(
    "expected 'work', as which the workload is already connected",
  );
});

test('the pods of a job are rendered again once for all grants of its reads', () => {
  const chart = shop();
  const orders = postgres(chart).addDatabase('orders').withOptions({ url: 'ORDERS_URL' });
  const replacePods = jest.spyOn(BuiltinWorkload.prototype, 'replacePods');
  batch(chart, { run: 'r1', reads: [orders] });
  const { length: renderings } = replacePods.mock.calls;
  replacePods.mockRestore();

  expect(renderings).toBe(1);
  expect(podsOfWork(chart).map(({ spec }) => 'ORDERS_URL' in variables(spec.containers[0]))).toEqual([true, true]);
});

test('each kind of job can be admitted', () => {
  const chart = shop();
  const db = postgres(chart);
  for (const job of [flink(chart), batch(chart, { run: 'r1' }, 'report'), training(chart, {}, 'churn')]) db.admit(job);
  expect(
    find(chart, 'NetworkPolicy', 'db-admitted-1').spec.ingress.map(
      ({ from }: any) => from[0].podSelector.matchLabels['app.kubernetes.io/instance'],
    ),
  ).toEqual(['work', 'report-r1', 'churn-r1']);
});

test('a cluster takes no grant', () => {
  const chart = shop();
  expect(() => postgres(chart).addDatabase('orders').grantRead(valkey(chart))).toThrow(
    'got the ValkeyCluster shop/cache, expected a workload of cdk8s-plus',
  );
});
