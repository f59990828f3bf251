import * as cdk8s from 'cdk8s';
import * as plus from 'cdk8s-plus-27';
import { untyped as d } from './untyped';
import { warningsOf } from '../../warnings';

const { Chart, Size, Testing } = cdk8s;
const PACKAGES: Record<string, any> = { cdk8s, 'cdk8s-data': d, 'cdk8s-plus-27': plus };

type Program = (chart: cdk8s.Chart) => unknown;

const newChart = (namespace?: string) => new Chart(Testing.app(), 'apps', { namespace });

/** Returns the error of a first run, or otherwise its warnings. */
function firstRun(program: Program, namespace?: string): string {
  try {
    return warningsOf(() => program(newChart(namespace))).join('\n');
  } catch (error) {
    return (error as Error).message;
  }
}

/** Runs the declaration in a message with only the names that it imports, and returns the objects. */
function secondRun(text: string): any[] {
  const code = text
    .slice(text.indexOf('\nimport '))
    .replace(/^import (.*) from (.*);$/gm, 'const $1 = packages[$2];')
    .replace('const chart =', 'chart =');
  let objects: any[] = [];
  warningsOf(() => {
    const run = new Function('packages', 'app', 'chart', `${code}\nreturn chart;`);
    objects = Testing.synth(run(PACKAGES, Testing.app(), newChart('apps')));
  });
  return objects;
}

test('one error lists missing props, wrong types, misspelled names and the namespace', () => {
  expect(firstRun((chart) => new d.KafkaCluster(chart, 'events', { replica: 1, storage: '500Gi' }))).toBe(
    `apps/events: replica: there is no such prop
  fix: replicas: 1
apps/events: version: this required prop is missing
  fix: add it
apps/events: storage: got '500Gi', expected a value of type DataStorage
  fix: storage: DataStorage.persistent(Size.gibibytes(500))
apps/events: namespace: got none, expected the chart's namespace, because names and certificates contain it
  fix: new Chart(app, 'apps', { namespace: 'apps' })

A whole declaration, with your values and examples for the rest:

import { Chart, Size } from 'cdk8s';
import { DataStorage, Failure, KafkaCluster, KafkaVersion } from 'cdk8s-data';

const chart = new Chart(app, 'apps', { namespace: 'apps' });
new KafkaCluster(chart, 'events', {
  storage: DataStorage.persistent(Size.gibibytes(500)),
  replicas: 1,
  guarantees: { survives: Failure.NONE },
  version: KafkaVersion.of('4.3.1'),
});
`,
  );
});

describe('the second run synthesizes', () => {
  const CLUSTERS = ['CassandraCluster', 'KafkaCluster', 'PostgresCluster', 'ValkeyCluster'] as const;

  test.each([...CLUSTERS, 'StreamProcessor', 'TrainingJob', 'BatchJob'] as const)('%s without props', (name) => {
    for (const props of [undefined, {}]) {
      expect(secondRun(firstRun((chart) => new d[name](chart, 'first', props)))).not.toEqual([]);
    }
  });

  test.each(['KafkaCluster', 'PostgresCluster', 'ValkeyCluster'] as const)('%s.existing() without props', (name) => {
    const text = firstRun((chart) => d[name].existing(chart, 'first', {}));
    expect(text).toContain('login: { secret: ');
    expect(secondRun(text)).not.toEqual([]);
  });

  test.each(CLUSTERS.flatMap((name) => [1, 2, '3', 5].map((replicas) => [name, replicas] as const)))(
    '%s with %j replicas',
    (name, replicas) => {
      const text = firstRun((chart) => new d[name](chart, 'first', { replicas, storage: Size.gibibytes(37) }), 'apps');
      expect(JSON.stringify(secondRun(text))).toContain('"37Gi"');
    },
  );

  test.each<[string, Program, string[]]>([
    [
      'values as in a Helm chart',
      (chart) =>
        new d.PostgresCluster(chart, 'db', {
          version: 16,
          instances: 1,
          storageSize: '37Gi',
          resources: { limits: { memory: '3Gi', cpu: '1.5' } },
        }),
      ['postgres:16.', '37Gi', '3Gi', '1500m'],
    ],
    [
      'right types, as in Python, without a namespace and guarantees',
      (chart) =>
        new d.PostgresCluster(chart, 'db', {
          version: d.PostgresVersion.V17,
          replicas: 1,
          storage: d.DataStorage.persistent(Size.gibibytes(37), { storageClass: 'quick' }),
        }),
      ['37Gi', 'quick'],
    ],
    [
      'a Flink application with a text as its version and no image',
      (chart) =>
        new d.StreamProcessor(chart, 'count', {
          application: d.FlinkApplication.jar({ version: '2.2', jar: 'local:///app/count.jar' }),
          parallelism: 6,
        }),
      ['2.2.0', 'count.jar'],
    ],
    [
      'the path of a jar, which fails before the processor is reached',
      () =>
        d.FlinkApplication.jar({ version: d.FlinkVersion.V2_3_0, image: 'example.com/count:1', jar: '/app/count.jar' }),
      ['example.com/count:1', 'local:///app/count.jar'],
    ],
    ['Flink with Python', () => d.FlinkApplication.python({}), []],
    ['Flink SQL', () => d.FlinkApplication.sql({}), []],
    ['Spark with a jar', () => d.SparkApplication.jar({}), []],
    ['Spark with Python', () => d.SparkApplication.python({ file: 'local:///app/report.py' }), ['report.py']],
    ['PyTorch', () => d.PyTorch.distributed({}), []],
    ['PyTorch on several nodes', () => d.PyTorch.distributed({ nodes: '4' }), []],
    ['JAX', () => d.Jax.distributed({}), []],
    ['TensorFlow', () => d.TensorFlow.multiWorker({}), []],
    [
      'a training with a command line and GPUs',
      (chart) =>
        new d.TrainingJob(chart, 'tune', {
          image: 'example.com/tune:1',
          command: 'python tune.py --epochs 3',
          gpus: 1,
          memory: '24Gi',
        }),
      ['"tune.py","--epochs","3"', 'nvidia.com/gpu', '24Gi'],
    ],
    [
      'FlinkApplication as a construct',
      (chart) =>
        new d.FlinkApplication(chart, 'count', {
          image: 'example.com/count:1',
          script: '/app/count.py',
          parallelism: 6,
        }),
      ['example.com/count:1', '/app/count.py', 'parallelism.default: 6'],
    ],
    [
      'PyTorch as a construct',
      (chart) => new d.PyTorch(chart, 'tune', { image: 'example.com/tune:1' }),
      ['example.com/tune:1'],
    ],
  ])('%s', (_, program, kept) => {
    const objects = secondRun(firstRun(program));
    expect(objects).not.toEqual([]);
    expect(kept.filter((value) => !JSON.stringify(objects).includes(value))).toEqual([]);
  });
});

test('a declaration imports no word of its comments', () => {
  const text = firstRun((chart) => new d.ValkeyCluster(chart, 'cache', { replicas: 2 }), 'apps');
  expect(text).toContain('/* Sentinel needs');
  expect(text).toContain("import { ValkeyCluster, ValkeyVersion } from 'cdk8s-data';");
});

test('a declaration keeps the platform of the app', () => {
  const text = firstRun((chart) => {
    d.Platform.gke({ region: 'us-central1', kubernetesVersion: '1.34' }).applyTo(chart);
    new d.PostgresCluster(chart, 'db', { replicas: 3 });
  });
  expect(text).toContain('operator: CloudNativePg');
  expect(text).not.toContain('platform:');
});

test('a version that is too old is not replaced in silence', () => {
  expect(firstRun((chart) => new d.KafkaCluster(chart, 'events', { version: '3.9' }))).toContain(
    "version: got '3.9', expected 4.2.0 or later, because",
  );
});

test('a declaration does not repeat maps, which may have secrets', () => {
  const text = firstRun((chart) => new d.TrainingJob(chart, 'tune', { pods: { environment: { TOKEN: 'hunter2' } } }));
  expect(text).toContain('/* environment: yours */');
  expect(text).not.toContain('hunter2');
});

test('other calls list all their missing props too', () => {
  expect(firstRun(() => d.ObjectStore.s3Compatible({ bucket: 'backups' }))).toMatch(/endpoint: .*\n.*secretName: /);
});

describe('a private constructor', () => {
  test.each([
    ['FlinkApplication', 'fix: new StreamProcessor() with application: FlinkApplication.jar(...) or'],
    ['SparkApplication', 'fix: new StreamProcessor() with application: SparkApplication.jar(...) or'],
    ['PyTorch', 'fix: new TrainingJob() with framework: PyTorch.distributed(...)'],
    ['KafkaTopic', 'fix: use kafkaCluster.addTopic(...)'],
    ['PostgresDatabase', 'fix: use postgresCluster.addDatabase(...)'],
  ] as const)('of %s names the call that works', (name, hint) => {
    const text = firstRun((chart) => new d[name](chart, 'mistaken', {}));
    expect(text).toContain(`apps/mistaken: new ${name}: ${name} is not a construct`);
    expect(text).toContain(hint);
  });

  test('is refused although it would work', () => {
    expect(() => new d.KafkaVersion('4.3.1')).toThrow('this constructor is private\n  fix: use KafkaVersion.of(...)');
  });
});

test('a required prop is missing although the call could do without it', () => {
  expect(() => d.Platform.eks({ region: 'us-east-1' })).toThrow(
    "Platform.eks: storageClass: got nothing, expected a string\n  fix: storageClass: '...'",
  );
});
