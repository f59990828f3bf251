import { Chart, JsonPatch, Size, Testing } from 'cdk8s';
import {
  BatchJob,
  CassandraCluster,
  CassandraVersion,
  CloudNativePg,
  DataStorage,
  FlinkApplication,
  FlinkOperator,
  FlinkVersion,
  KafkaCluster,
  KafkaVersion,
  ObjectStore,
  SparkApplication,
  SparkOperator,
  SparkVersion,
  StreamProcessor,
  StrimziOperator,
  ValkeyCluster,
  ValkeyVersion,
} from '../../../src';
import { workers } from '../../systems/kafka/connect/declare';
import { chartOn, collectWarnings, flink, postgres, spark, training } from '../platform/stack';

const warnings = collectWarnings();
const members = { replicas: 3, storage: DataStorage.persistent(Size.gibibytes(100)) };
const image = 'registry.example.com/app:1.0';

/** Returns a request in mebibytes, with a limit of 8 GiB. */
const requesting = (mebibytes: number) => ({
  memory: { request: Size.mebibytes(mebibytes), limit: Size.gibibytes(8) },
});

function synth(declare: (chart: Chart) => unknown): any[] {
  const chart = chartOn();
  declare(chart);
  return Testing.synth(chart);
}

/** Returns the memory requests of all containers with a limit of 8 GiB. */
function requestsIn(value: any): string[] {
  if (typeof value !== 'object' || value === null) return [];
  return value.limits?.memory === '8Gi' ? [value.requests.memory] : Object.values(value).flatMap(requestsIn);
}

const kafka = (chart: Chart, props: object) =>
  new KafkaCluster(chart, 'events', { version: KafkaVersion.V4_3_1, ...members, ...props });

describe.each<[string, string, (chart: Chart, resources: object) => unknown]>([
  ['Kafka', '4096 MiB for the heap', (chart, resources) => kafka(chart, { resources })],
  [
    "Kafka's controllers",
    '4096 MiB for the heap',
    (chart, controllerResources) => kafka(chart, { controllerResources }),
  ],
  [
    'Strimzi',
    '4096 MiB for the heap',
    (chart, resources) =>
      kafka(chart, { resources, operator: StrimziOperator.existing({ version: '1.2.0', watchesAll: true }) }),
  ],
  [
    'Cassandra',
    '4096 MiB for the heap',
    (chart, resources) =>
      new CassandraCluster(chart, 'users', { version: CassandraVersion.V5_0_9, ...members, resources }),
  ],
  ['PostgreSQL', '2048 MiB for shared_buffers', (chart, resources) => postgres(chart, {}, { resources })],
  [
    'CloudNativePG',
    '3072 MiB for shared_buffers',
    (chart, resources) =>
      postgres(
        chart,
        {},
        { resources, config: { shared_buffers: '3GB' }, operator: CloudNativePg.existing({ version: '1.30.2' }) },
      ),
  ],
  [
    'Valkey',
    '4614 MiB for maxmemory',
    (chart, resources) => new ValkeyCluster(chart, 'cache', { version: ValkeyVersion.V8, ...members, resources }),
  ],
])('%s', (_, needed, declare) => {
  const requests = (resources: object) => requestsIn(synth((chart) => declare(chart, resources)));

  test('requests less than the limit, with a warning of eviction', () => {
    expect(requests(requesting(6144))).toEqual(['6Gi']);
    expect(warnings()).toMatch(/request 6 GiB and may use 8 GiB.*evict/);
  });

  test(`needs a request of ${needed}`, () => {
    const mebibytes = parseInt(needed);
    expect(() => requests(requesting(mebibytes - 1))).toThrow(
      new RegExp(`${needed}.*\n  fix: .*Size.mebibytes.${mebibytes}`),
    );
    expect(requests(requesting(mebibytes))).toHaveLength(1);
  });

  test.each(['request', 'limit'])('takes a single %s as both, without a warning', (field) => {
    expect(requests({ memory: { [field]: Size.gibibytes(8) } })).toEqual(['8Gi']);
    expect(warnings()).not.toContain('evict them');
  });
});

test('a broker needs less memory with an operator, whose probes start no JVM', () => {
  const operator = StrimziOperator.existing({ version: '1.2.0', watchesAll: true });
  const limited = (mebibytes: number, props: object) => () =>
    synth((chart) => kafka(chart, { resources: { memory: { limit: Size.mebibytes(mebibytes) } }, ...props }));
  expect(limited(512, {})).toThrow('at least 768 MiB');
  expect(limited(511, { operator })).toThrow('at least 512 MiB');
  expect(limited(512, { operator })).not.toThrow();
});

test('a request above the limit is refused', () => {
  expect(() => kafka(chartOn(), { resources: requesting(9000) })).toThrow('a request of at most the limit');
});

test('a harmless patch needs no accepted risk for the declared request', () => {
  const objects = synth((chart) =>
    kafka(chart, { resources: requesting(6144) })
      .object('StatefulSet', 'events-broker')
      .addJsonPatch(JsonPatch.add('/spec/template/spec/priorityClassName', 'high')),
  );
  expect(requestsIn(objects)).toEqual(['6Gi']);
});

test.each<[string, (resources: object) => any[]]>([
  ['a training', (resources) => synth((chart) => training(chart, 'train', {}, { resources }))],
  ['Kafka Connect', (resources) => Testing.synth(workers({ props: { resources } }).chart)],
  ['a JobManager', (leaderResources) => synth((chart) => flink(chart, {}, { leaderResources }))],
  ['a TaskManager', (workerResources) => synth((chart) => flink(chart, {}, { workerResources }))],
  ["Spark's driver", (driverResources) => synth((chart) => spark(chart, {}, { driverResources }))],
])('%s holds no data, and requests less without a warning', (_, manifests) => {
  expect(requestsIn(manifests(requesting(6144)))).toEqual(['6Gi']);
  expect(warnings()).not.toContain('evict them');
});

test('the Flink operator gives the process the request, and gets the limit as a factor', () => {
  const application = FlinkApplication.jar({
    version: FlinkVersion.of('2.2.1'),
    image,
    jar: 'local:///opt/flink/usrlib/app.jar',
    workerResources: requesting(4096),
  });
  const operator = FlinkOperator.existing({ version: '1.15.0', watchesAll: true });
  const state = ObjectStore.s3({ bucket: 'shop-data' });
  const objects = synth(
    (chart) => new StreamProcessor(chart, 'fraud', { application, operator, parallelism: 2, state }),
  );
  expect(objects.find(({ kind }) => kind === 'FlinkDeployment').spec).toMatchObject({
    flinkConfiguration: { 'kubernetes.taskmanager.memory.limit-factor': '2' },
    taskManager: { resource: { memory: '4Gi' } },
  });
});

test("only Spark's operator can give executors a higher limit", () => {
  const application = SparkApplication.python({
    version: SparkVersion.V4_3_0,
    image,
    file: 'local:///app/report.py',
    executorResources: requesting(4096),
  });
  const job = (props: object) =>
    synth((chart) => new BatchJob(chart, 'report', { application, run: 'r1', executors: 2, ...props }));
  expect(() => job({})).toThrow('sets their limit to their request');
  const objects = job({ operator: SparkOperator.existing({ version: '2.5.2', watches: ['shop'] }) });
  expect(objects.find(({ kind }) => kind === 'SparkApplication').spec.executor.memoryLimit).toBe('8192m');
});
