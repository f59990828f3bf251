import { readdirSync, readFileSync } from 'fs';
import { join } from 'path';
import { Chart, Duration, Size, Testing } from 'cdk8s';
import { Cpu } from 'cdk8s-plus-27';
import { untyped as d, shapes } from './untyped';
import { FAMILIAR_NAMES } from '../../../src/core/prop-check/familiar-names';
import { propTypeAt } from '../../../src/core/prop-check/nested-props';
import { validateArgumentTypes } from '../../../src/core/prop-check/wrong-values';
import { warningsOf } from '../../warnings';

const chart = () => new Chart(Testing.app(), 'shop', { namespace: 'shop' });
const storage = () => d.DataStorage.persistent(Size.gibibytes(50));
const store = () => d.ObjectStore.s3({ bucket: 'shop' });
const single = { replicas: 1, guarantees: { survives: d.Failure.NONE, servesDuringMaintenance: false } };

const kafka = (props = {}, scope = chart()) =>
  new d.KafkaCluster(scope, 'events', { version: d.KafkaVersion.V4_3_1, replicas: 3, storage: storage(), ...props });
const postgres = (props = {}) =>
  new d.PostgresCluster(chart(), 'db', { version: d.PostgresVersion.V17, ...single, storage: storage(), ...props });
const valkey = (props = {}) =>
  new d.ValkeyCluster(chart(), 'cache', { version: d.ValkeyVersion.V8, ...single, ...props });
const cassandra = (props = {}) =>
  new d.CassandraCluster(chart(), 'ring', {
    version: d.CassandraVersion.V5_0_9,
    replicas: 3,
    storage: storage(),
    ...props,
  });
const flink = (props = {}) =>
  d.FlinkApplication.jar({ version: d.FlinkVersion.V2_3_0, image: 'a.io/job:1', jar: 'local:///job.jar', ...props });
const stream = (props = {}) =>
  new d.StreamProcessor(chart(), 'fraud', {
    application: flink(),
    parallelism: 2,
    state: store(),
    release: '1',
    ...props,
  });
const spark = (props = {}) =>
  d.SparkApplication.python({ version: d.SparkVersion.V4_3_0, image: 'a.io/job:1', file: 'local:///job.py', ...props });
const training = (props = {}) =>
  new d.TrainingJob(chart(), 'tune', {
    run: 'r1',
    image: 'a.io/tune:1',
    command: ['python', 'tune.py'],
    resources: { memory: { limit: Size.gibibytes(8) } },
    ...props,
  });
const topic = (config: object) => kafka().addTopic('clicks', { partitions: 1, config });

/** Returns the error of a call, or otherwise its warnings. */
function messageOf(call: () => unknown): string {
  try {
    return warningsOf(call).join('\n');
  } catch (error) {
    return (error as Error).message;
  }
}

/** For each type, a value as people type it and its code. */
const TYPED: Record<string, [typed: unknown, code: string]> = {
  'Cpu': ['370m', 'Cpu.millis(370)'],
  'DataStorage': ['37Gi', 'DataStorage.persistent(Size.gibibytes(37))'],
  'Duration': ['37h', 'Duration.hours(37)'],
  'IStore': ['s3://kiwi/a', "ObjectStore.s3({ bucket: 'kiwi', path: 'a' })"],
  'ObjectStore': ['gs://kiwi', "ObjectStore.gcs({ bucket: 'kiwi' })"],
  'Size': ['37Gi', 'Size.gibibytes(37)'],
  'boolean': ['false', 'false'],
  'number': ['37', '37'],
  'string[]': ['kiwi', "['kiwi']"],
};

describe('a value of a wrong type is in the hint', () => {
  test('for each prop of the library', () => {
    const library = { shapes, origins: new WeakMap<object, never>(), exported: () => undefined };
    const lost: string[] = [];
    let count = 0;
    for (const [struct, props] of Object.entries(shapes.structs)) {
      for (const [prop, type] of Object.entries(props).filter(([, each]) => each in TYPED)) {
        const [typed, code] = TYPED[type];
        const call = { type: 'Any', callee: 'any', shape: { takes: { props: struct } }, args: [{ [prop]: typed }] };
        const { change } = validateArgumentTypes(library, call).find(({ what }) => what === prop)!;
        if (change !== `write ${prop}: ${code}`) lost.push(`${struct}.${prop}: ${change}`);
        count++;
      }
    }
    expect(lost).toEqual([]);
    expect(count).toBeGreaterThan(400);
  });
});

test.each<[() => unknown, string]>([
  // versions
  [() => d.PostgresVersion.of('16'), "fix: PostgresVersion.of('16.15')"],
  [() => d.PostgresVersion.of('17.4-alpine'), "fix: PostgresVersion.of('17.4')"],
  [() => d.FlinkVersion.of('2.2'), "fix: FlinkVersion.of('2.2.0')"],
  [() => d.FlinkVersion.of('v1_20'), "fix: FlinkVersion.of('1.20.0')"],
  [() => d.SparkVersion.of('3.5'), "fix: SparkVersion.of('3.5.0')"],
  [() => d.KafkaVersion.of('4.2'), "fix: KafkaVersion.of('4.2.0')"],
  [() => d.KafkaStreamsVersion.of('3.9'), "fix: KafkaStreamsVersion.of('3.9.0')"],
  [() => d.ValkeyVersion.of('9'), "fix: ValkeyVersion.of('9."],
  [() => d.CassandraVersion.of('5.0'), "fix: CassandraVersion.of('5.0.9')"],
  [() => new d.CloudNativePg(chart(), 'cnpg', { version: '1.31' }), "fix: version: '1.31.0'"],
  // quantities
  [() => d.DataStorage.persistent('1.5T'), 'Size.gibibytes(1536)'],
  [() => d.DataStorage.persistent(500), 'Size.gibibytes(500)'],
  [() => training({ deadline: '1h30m' }), 'deadline: Duration.minutes(90)'],
  [() => postgres({ backup: { store: store(), keep: '2 weeks' } }), 'keep: Duration.days(14)'],
  [() => stream({ checkpointEvery: Duration.millis(2500) }), 'checkpointEvery: Duration.seconds(3)'],
  [() => stream({ checkpointEvery: Duration.days(2) }), 'checkpointEvery: Duration.days(1)'],
  [() => d.Scrape.podMonitor({ every: Duration.minutes(5) }), 'every: Duration.minutes(1)'],
  [() => kafka().addTopic('clicks', { partitions: 2.5 }), 'partitions: 3'],
  [
    () => d.FlinkOperator.existing({ version: '1.15.0', autoscaling: { targetUtilization: 60 } }),
    'targetUtilization: 0.6',
  ],
  // settings
  [() => topic({ 'retention.hours': '24' }), "fix: write 'retention.ms': '86400000'"],
  [() => topic({ 'log.retention.minutes': '5' }), "fix: write 'retention.ms': '300000'"],
  [() => topic({ 'retention.gb': '2' }), "fix: write 'retention.bytes': '2147483648'"],
  [() => topic({ 'retention.ms': '3d' }), "fix: write 'retention.ms': '259200000'"],
  [() => kafka({ config: { 'log.retention.days': '3' } }), "'log.retention.ms': '259200000'"],
  [() => postgres({ config: { shared_buffers: '256Mi' } }), "fix: shared_buffers: '256MB'"],
  [() => postgres({ config: { statement_timeout: '5m' } }), "fix: statement_timeout: '5min'"],
  [() => valkey({ config: { appendfsync: 'Allways' } }), "fix: write 'appendfsync': 'always'"],
  [() => cassandra({ jvmOptions: ['-Xmx6g'] }), 'fix: heap: Size.gibibytes(6)'],
  // names from other tools
  [() => kafka({ resources: { limits: { memory: '12Gi' } } }), 'memory: { limit: Size.gibibytes(12) }'],
  [() => kafka().addTopic('clicks', { partitions: 1, retention: '3d' }), "'retention.ms': '259200000'"],
  [() => kafka({ storageClass: 'fast' }), "storage: DataStorage.persistent(..., { storageClass: 'fast' })"],
  [() => training({ gpus: 4 }), 'accelerators: Accelerator.nvidia({ perWorker: 4 })'],
  [() => training({ timeout: '48h' }), 'deadline: Duration.hours(48)'],
  // choices
  [() => d.Platform.onPrem({ fullDnsNames: 'no' }), 'fix: fullDnsNames: false'],
  [() => d.Platform.gke({ region: 'us-east1', autopilot: 0 }), 'fix: autopilot: false'],
  [() => kafka({ guarantees: { keepsAcknowledgedWrites: 'off' } }), 'keepsAcknowledgedWrites: false'],
  [() => d.Platform.onPrem({ serviceMesh: 'Linkerd2' }), 'fix: serviceMesh: ServiceMesh.LINKERD'],
  [() => kafka({ decision: { data: 'caches' } }), 'data: DataRole.CACHE'],
  [() => kafka({ decision: { onCall: 'Always' } }), 'onCall: OnCall.ALWAYS'],
  [() => d.Sweep.list([{ lr: '1' }], { best: 'high' }), 'fix: best: BestScore.HIGHEST'],
  [() => d.Sweep.list([{ lr: '1' }], { best: 'max' }), 'one of BestScore.LOWEST, BestScore.HIGHEST\n  fix: best: ...'],
  [() => valkey({ config: { 'maxmemory-policy': 'volatile-ttl' } }), 'fix: eviction: ValkeyEviction.VOLATILE_TTL'],
  [() => valkey({ config: { 'down-after-milliseconds': '8000' } }), 'fix: failoverAfter: Duration.seconds(8)'],
  // spellings
  [() => d.Platform.eks({ region: 'eu-west-2', storageClass: 'gp3', zones: ['2b'] }), "fix: write 'b' instead"],
  [() => d.Platform.gke({ region: 'us-east1', zones: ['us-east1d'] }), "fix: write 'd' instead"],
  [() => d.Platform.aks({ region: 'eastus', zones: ['zone-2'] }), "fix: write '2' instead"],
  [() => d.Platform.onPrem({ kubernetesVersion: '>=1.31' }), "fix: kubernetesVersion: '1.31'"],
  [() => d.Platform.onPrem({ clusterDomain: 'k8s.Example.com.' }), "fix: clusterDomain: 'k8s.example.com'"],
  [() => d.Platform.onPrem({ egress: { apiServerPorts: [6443, 0] } }), 'fix: apiServerPorts: [6443]'],
  [() => kafka({ decision: { name: 'shop events' } }), "name: 'shop-events'"],
  [() => kafka({ config: { 'num io threads': '4' } }), "fix: write the name 'num.io.threads'"],
  [() => topic({ cleanupPolicy: 'compact, delete' }), "fix: config: { 'cleanup.policy': 'compact,delete' }"],
  [() => cassandra({ jvmOptions: ['-Da=1 Db=2'] }), "fix: jvmOptions: ['-Da=1', '-Db=2']"],
  [() => training({ run: 'V1.2' }), "fix: run: 'v1-2'"],
  [() => training({ image: 'https://a.io/tune:V1' }), "fix: image: 'a.io/tune:V1'"],
  [() => training({ image: 'a.io/Tune:V1' }), "fix: image: 'a.io/tune:V1'"],
  [() => training({ command: 'python a.py && ls' }), "fix: command: ['sh', '-c', 'python a.py && ls']"],
  [() => kafka({ imageRegistry: 'https://a.io/mirror/' }), "fix: imageRegistry: 'a.io/mirror'"],
  [() => kafka().addTopic('page views', { partitions: 1 }), "fix: addTopic('page-views', ...)"],
  [() => d.DataStorage.persistent(Size.gibibytes(1), { storageClass: 'Fast_SSD' }), "fix: storageClass: 'fast-ssd'"],
  [() => d.Platform.aks({ region: 'West Europe' }), "fix: region: 'westeurope'"],
  [() => d.Platform.eks({ region: 'eu-west-2a', storageClass: 'gp3' }), "fix: region: 'eu-west-2'"],
  [() => d.Platform.gke({ region: 'europe-west4-a' }), "fix: region: 'europe-west4'"],
  [() => d.ObjectStore.s3({ bucket: 's3://kiwi' }), "fix: bucket: 'kiwi'"],
  [() => d.ObjectStore.s3({ bucket: 's3://kiwi/daily/' }), "fix: bucket: 'kiwi', path: 'daily'"],
  [
    () => d.ObjectStore.s3Compatible({ bucket: 'kiwi', endpoint: 'minio:9000', secretName: 'a' }),
    "fix: endpoint: 'https://minio:9000'",
  ],
  [() => d.KafkaExternalAccess.nodePort({ bootstrapHost: 'Kafka.a.io:9094', firstNodePort: 30100 }), "'kafka.a.io'"],
  [() => d.Platform.onPrem({ egress: { apiServerAddresses: ['10.1.2.3'] } }), "['10.1.2.3/32']"],
  [() => d.Savepoint.to('1.2.3'), "fix: write '1-2-3'"],
  [() => flink({ jar: 'https://a.io/count.jar' }), "jar: 'local:///opt/flink/usrlib/count.jar'"],
  [() => spark({ file: '/work/count.py' }), "file: 'local:///work/count.py'"],
  [() => d.KafkaMirrorSource.external({ bootstrapServers: 'SSL://a:9093, b:9093' }), "'a:9093,b:9093'"],
  [
    () => postgres({ restore: { store: store(), clusterName: 'db', before: '2027-03-01 10:30+01:00' } }),
    "before: '2027-03-01T09:30:00Z'",
  ],
])("hint %# keeps the user's value", (declare, hint) => {
  expect(messageOf(declare)).toContain(hint);
});

/** Returns the props that a piece of code declares. */
function evaluateProps(code: string): object {
  const names: Record<string, unknown> = { Cpu, Duration, Size };
  for (const name of code.match(/\b[A-Z]\w+(?=\.)/g) ?? []) names[name] ??= (d as any)[name];
  return new Function(...Object.keys(names), `return { ${code} };`)(...Object.values(names));
}

describe('a name at another level', () => {
  const memory = { limit: Size.gibibytes(8) };
  const GPUS = 'accelerators: Accelerator.nvidia({ perWorker: 8 })';
  const development = (props = {}) =>
    d.ValkeyCluster.development(chart(), 'cache', { version: d.ValkeyVersion.V8, ...props });

  test.each<[(props: object) => unknown, object, string]>([
    [training, { resources: { memory, gpus: 8 } }, GPUS],
    [training, { resources: { memory, 'nvidia.com/gpu': '8' } }, GPUS],
    [training, { pods: { gpu: 8 } }, GPUS],
    [
      training,
      { resources: { memory, requests: { 'memory': '9Gi', 'ephemeral-storage': '7Gi', 'nvidia.com/gpu': 8 } } },
      `resources: { memory: { request: Size.gibibytes(9) }, ephemeralStorage: { request: Size.gibibytes(7) } }, ${GPUS}`,
    ],
    [training, { pods: { deadline: '2h' } }, 'deadline: Duration.hours(2)'],
    [kafka, { priorityClassName: 'data' }, "pods: { priorityClass: 'data' }"],
    [kafka, { limits: { memory: '6Gi' } }, 'resources: { memory: { limit: Size.gibibytes(6) } }'],
    [kafka, { resources: { storageSize: '70Gi' } }, 'storage: DataStorage.persistent(Size.gibibytes(70))'],
    [development, { memory: '1Gi' }, 'resources: { memory: { limit: Size.gibibytes(1) } }'],
  ])('leads to the prop with the value, which ends the error (%#)', (declare, props, code) => {
    expect(messageOf(() => declare(props))).toContain(`no such prop\n  fix: ${code} instead`);
    expect(messageOf(() => declare(evaluateProps(code)))).not.toMatch(/no such prop|got /);
  });

  test('stays at its level if that has the prop', () => {
    const operator = d.CloudNativePg.existing({ version: '1.30.2' });
    const platform = d.Platform.onPrem({ kubernetesVersion: '1.34' });
    expect(messageOf(() => postgres({ operator, platform, pooler: { instances: 4 } }))).toContain(
      'fix: pooler: { replicas: 4 } instead',
    );
  });

  test('leads from a framework to its construct', () => {
    expect(messageOf(() => d.PyTorch.distributed({ nodes: 2, gpus: 8 }))).toContain(
      `fix: ${GPUS} in the construct that takes this PyTorch instead`,
    );
  });

  test('is in the whole declaration of a call that fails', () => {
    expect(messageOf(() => training({ image: undefined, resources: { memory, gpu: 8 } }))).toContain(`  ${GPUS},`);
  });
});

test('the hint for a Kafka version that is too old offers no operator, which could not help', () => {
  expect(messageOf(() => d.KafkaVersion.of('3.9.1'))).toMatch(/4\.2\.0 or later(?!.*operator)/);
});

test('the hint for a user that exists names the prop of the construct', () => {
  const scope = chart();
  const events = kafka({}, scope);
  const orders = events.addTopic('orders', { partitions: 1 });
  for (const user of ['connect', 'fraud', 'report-r1']) events.addUser(user);
  const hints = [
    () => new d.KafkaConnect(scope, 'connect', { kafka: events, replicas: 2 }),
    () => new d.StreamProcessor(scope, 'fraud', { application: flink(), parallelism: 1, reads: [orders] }),
    () => new d.BatchJob(scope, 'report', { application: spark(), executors: 1, run: 'r1', reads: [orders] }),
  ].map((declare) => /fix: (\w+): /.exec(messageOf(declare))?.[1]);
  expect(hints).toEqual(['connectName', 'processorName', 'jobName']);
});

describe('the hints in the sources', () => {
  const SOURCES = join(__dirname, '../../../src');
  const sources = readdirSync(SOURCES, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts') && !file.startsWith('cli'))
    .map((file) => ({
      file,
      code: readFileSync(join(SOURCES, file), 'utf8').replace(/\/\*[^]*?\*\/|^\s*\/\/.*/gm, ''),
    }));
  const found = (pattern: RegExp) =>
    sources.flatMap(({ file, code }) => [...code.matchAll(pattern)].map(([, ...names]) => ({ file, names })));

  test('name props that exist', () => {
    const props = new Set(Object.values(shapes.structs).flatMap(Object.keys));
    // The table lacks the structs that no program passes.
    for (const { names } of found(/^ {2}readonly (\w+)\??:/gm)) props.add(names[0]);
    // a prop of cdk8s, a key of cassandra.yaml, and a field of FlinkDeployment
    const OF_OTHERS = ['yamlOutputType', 'enabled', 'upgradeMode'];
    const named = found(/\b(?:[Ww]rite|[Aa]dd|[Rr]emove) (?:\{ )?(?!it:)([a-z][A-Za-z]+): (?:\{ ([a-z][A-Za-z]+): )?/g);
    const unknown = named.flatMap(({ file, names: [prop, inner] }) =>
      [prop, ...(inner && prop !== 'config' ? [inner] : [])]
        .filter((name) => !props.has(name) && !OF_OTHERS.includes(name))
        .map((name) => `${file}: ${name}`),
    );
    expect(unknown).toEqual([]);
    expect(named.length).toBeGreaterThan(200);
  });

  test('name members that exist', () => {
    const classes: Record<string, any> = {
      ...Object.fromEntries(Object.keys(d).map((name) => [name, (d as any)[name]])),
      Cpu,
      Duration,
      Size,
    };
    const named = found(/(?<![\w./])([A-Z]\w+)\.(\w+)\b(?!\$)/g).filter(({ names: [type] }) =>
      Object.hasOwn(classes, type),
    );
    const unknown = named.filter(
      ({ names: [type, member] }) => !(member in classes[type] || member in (classes[type].prototype ?? {})),
    );
    expect(unknown.map(({ file, names }) => `${file}: ${names.join('.')}`)).toEqual([]);
    expect(named.length).toBeGreaterThan(500);
  });

  test('replace names of other tools with props that exist', () => {
    for (const [struct, names] of Object.entries(FAMILIAR_NAMES)) {
      for (const { convert } of Object.values(names)) {
        for (const path of Object.keys(convert?.('1') ?? {})) expect(propTypeAt(shapes, struct, path)).toBeDefined();
      }
    }
  });
});
