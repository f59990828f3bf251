import { FlinkVersion, Metrics } from '../../../src';
import { complaint, configuration, declare, synth } from '../../workloads/stream/declare';

/** Returns the whole configuration, which the snapshots of the examples omit. */
const file = (name: string, change = {}, options = {}) =>
  synth({ metrics: Metrics.ofSystem(), ...change }, options).find('ConfigMap', name).data;

test('the configuration of a worker contains all derived settings', () => {
  expect(file('fraud-worker')['config.yaml']).toMatchInlineSnapshot(`
"application-result-store.delete-on-commit: false
blob.server.port: 6124
env.java.default-opts.all: "-Dpekko.remote.classic.use-passive-connections=off"
execution.checkpointing.dir: s3://shop-flink/streams/fraud/checkpoints
execution.checkpointing.externalized-checkpoint-retention: RETAIN_ON_CANCELLATION
execution.checkpointing.incremental: true
execution.checkpointing.interval: 60 s
execution.checkpointing.savepoint-dir: s3://shop-flink/streams/fraud/savepoints
fs.s3a.aws.credentials.provider: com.amazonaws.auth.DefaultAWSCredentialsProviderChain
high-availability.cluster-id: /streams/fraud.1-6b86b273ff
high-availability.jobmanager.port: 6123
high-availability.storageDir: s3://shop-flink/streams/fraud/ha
high-availability.type: kubernetes
io.tmp.dirs: /var/lib/flink/work/tmp
job-result-store.delete-on-commit: false
jobmanager.bind-host: 0.0.0.0
jobmanager.rpc.port: 6123
kubernetes.cluster-id: fraud.1-6b86b273ff
kubernetes.namespace: streams
metrics.internal.query-service.port: 6125
metrics.reporter.prom.factory.class: org.apache.flink.metrics.prometheus.PrometheusReporterFactory
metrics.reporter.prom.filterLabelValueCharacters: false
metrics.reporter.prom.port: 9249
metrics.reporter.prom.scope.variables.additional: "flink_processor:streams/fraud"
metrics.reporters: prom
parallelism.default: 4
pipeline.max-parallelism: 720
process.working-dir: /var/lib/flink/work/process
rest.bind-address: 0.0.0.0
rest.port: 8081
restart-strategy.type: exponential-delay
state.backend.type: rocksdb
table.exec.source.idle-timeout: 1 min
taskmanager.bind-host: 0.0.0.0
taskmanager.data.port: 6121
taskmanager.memory.process.size: 4096m
taskmanager.numberOfTaskSlots: 1
taskmanager.rpc.port: 6122
web.cancel.enable: false
web.rescale.enable: false
web.submit.enable: false
"
`);
});

test('the configurations of leaders and workers differ only in the memory', () => {
  const lines = (name: string): string[] => file(name)['config.yaml'].split('\n');
  const [leader, worker] = [lines('fraud-leader'), lines('fraud-worker')];
  expect(leader.filter((line) => !worker.includes(line))).toEqual(['jobmanager.memory.process.size: 2048m']);
  expect(worker.filter((line) => !leader.includes(line))).toEqual(['taskmanager.memory.process.size: 4096m']);
});

test.each([
  ['plain', 'plain'],
  ['file:///a/b', 'file:///a/b'],
  ['10 min', '10 min'],
  ['a: b', '"a: b"'],
  ['a #b', '"a #b"'],
  ['*a', '"*a"'],
  ['null', '"null"'],
  ['"x"', '"\\"x\\""'],
])('YAML: %s is written as %s', (value, written) => {
  expect(file('fraud-leader', {}, { config: { 'a.b': value } })['config.yaml']).toContain(`a.b: ${written}\n`);
});

test('values for Flink 1.x are written without quotes', () => {
  const told = { version: FlinkVersion.of('1.20.3'), config: { 'a.b': 'x: "y" z' } };
  expect(file('fraud-leader', {}, told)['flink-conf.yaml']).toContain('a.b: x: "y" z\n');
});

test('the work only needs the workers that the parallelism fills, and additional workers are standbys', () => {
  const { groups } = declare({ parallelism: 7 }, { slotsPerWorker: 2, workers: 6 }).processor._plan;
  expect(groups.map(({ name, copies, servesWith }) => [name, copies, servesWith])).toEqual([
    ['leadership', 2, 1],
    ['work', 6, 4],
  ]);
});

const refusal = (key: string, props = {}) => complaint(() => declare(props, { config: { [key]: 'x' } }));

test('all derived settings are refused in config', () => {
  const derived = new Set(
    ['leader', 'worker'].flatMap((component) =>
      Object.keys(configuration(synth({ metrics: Metrics.ofSystem() }).find, `fraud-${component}`)),
    ),
  );
  // Users may change how the pods access the store, add options for Java, and choose the idle timeout.
  for (const key of [...derived].filter((name) => !/^(fs|env\.java|table)\./.test(name))) {
    expect(refusal(key)).toContain('because the library derives it');
  }
});

/** Deprecated names of derived settings that Flink 2.3.0 still accepts. Flink 1.20 accepts more. */
test.each([
  'high-availability',
  'recovery.mode',
  'high-availability.zookeeper.path.namespace',
  'recovery.zookeeper.storageDir',
  'recovery.jobmanager.port',
  'restart-strategy',
  'state.backend',
  'state.backend.incremental',
  'state.backend.local-recovery',
  'state.backend.fs.checkpointdir',
  'state.checkpoint-storage',
  'state.checkpoints.dir',
  'savepoints.state.backend.fs.dir',
  'state.savepoints.dir',
  'execution.savepoint.path',
  'taskmanager.network.memory.max',
  'taskmanager.tmp.dirs',
  'web.address',
  'taskmanager.state.local.root-dirs',
  'jobmanager.web.port',
  'jobmanager.web.submit.enable',
  'cluster.id',
  'jobmanager.heap.size',
  'taskmanager.heap.size',
])('the deprecated name %s of a derived setting is refused', (key) =>
  expect(refusal(key)).toContain('because the library derives it'),
);

test.each([
  's3.access-key',
  's3.secret-key',
  'fs.azure.account.key.shop.dfs.core.windows.net',
  'fs.azure.account.oauth2.client.secret',
  'fs.s3a.session.token',
  'security.ssl.rest.keystore-password',
  'fs.oss.accessKeySecret',
  'fs.gs.auth.service.account.private.key',
])('the secret %s is refused in config', (key) => expect(refusal(key)).toContain('got a value, expected no secret'));

test('settings for tuning are accepted', () => {
  const config = {
    'execution.checkpointing.mode': 'AT_LEAST_ONCE',
    'execution.checkpointing.unaligned.enabled': 'true',
    'fs.azure.account.keyprovider.shop.dfs.core.windows.net':
      'org.apache.flink.fs.azurefs.EnvironmentVariableKeyProvider',
    'high-availability.kubernetes.leader-election.lease-duration': '6 s',
    'restart-strategy.exponential-delay.max-backoff': '10 s',
    'security.delegation.tokens.enabled': 'false',
    'state.backend.rocksdb.predefined-options': 'FLASH_SSD_OPTIMIZED',
  };
  expect(configuration(synth({}, { config }).find, 'fraud-worker')).toMatchObject(config);
});

test('partitions without records hold back no watermark, unless config says so', () => {
  const KEY = 'table.exec.source.idle-timeout';
  expect(configuration(synth().find, 'fraud-leader')[KEY]).toBe('1 min');
  expect(configuration(synth({}, { config: { [KEY]: '0 s' } }).find, 'fraud-leader')[KEY]).toBe('0 s');
});
