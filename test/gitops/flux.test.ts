import { Chart, Duration, JsonPatch, Size } from 'cdk8s';
import { annotationsOf, chartWith, flux, folders, object } from './apps';
import { DataStorage, FluxSource, GitOpsLayout, GitOpsTool, KafkaCluster, KafkaVersion } from '../../src';
import { golden } from '../render/builtin/golden';

const PRUNE = 'kustomize.toolkit.fluxcd.io/prune';
const SUBSTITUTE = 'kustomize.toolkit.fluxcd.io/substitute';

test('three stages become three Kustomizations that wait for each other, and the one for definitions never prunes', () => {
  const app = folders();
  const layout = new GitOpsLayout(app, 'shop', {
    tool: flux(),
    definitions: [chartWith(app, 'definitions')],
    operators: [chartWith(app, 'operators', 'Secret')],
    workloads: [chartWith(app, 'kafka', 'Kafka')],
  });
  expect(golden(layout.toJson())).toMatchSnapshot();
});

test('all options of the tool are rendered', () => {
  const app = folders();
  const tool = GitOpsTool.flux({
    source: FluxSource.ociRepository('shop', 'sources'),
    namespaceName: 'apps',
    dependsOn: ['cert-manager'],
    serviceAccountName: 'deployer',
    interval: Duration.hours(1),
    timeout: Duration.seconds(90),
  });
  const layout = new GitOpsLayout(app, 'shop', {
    tool,
    definitions: [chartWith(app, 'definitions')],
    workloads: [chartWith(app, 'kafka', 'Service')],
  });
  const [definitions, kafka] = layout.toJson();
  expect(definitions.spec.dependsOn).toBeUndefined();
  expect(kafka.metadata.namespace).toBe('apps');
  expect(kafka.spec).toMatchObject({
    dependsOn: [{ name: 'shop-definitions' }, { name: 'cert-manager' }],
    sourceRef: { kind: 'OCIRepository', name: 'shop', namespace: 'sources' },
    serviceAccountName: 'deployer',
    interval: '60m',
    timeout: '90s',
  });
});

test('FluxSource has a function for each kind of source', () => {
  const { _kind, _name, _namespaceName } = FluxSource.bucket('shop');
  expect([_kind, _name, _namespaceName]).toEqual(['Bucket', 'shop', undefined]);
  expect(FluxSource.gitRepository('shop', 'flux')._kind).toBe('GitRepository');
});

describe('annotations', () => {
  const marked = (kind: string, more: any = {}) => {
    const app = folders();
    const chart = new Chart(app, 'all');
    object(chart, kind, 'x', more);
    new GitOpsLayout(app, 'shop', { tool: flux(), definitions: [chart] });
    return annotationsOf(chart, kind, 'x');
  };

  test.each(['CustomResourceDefinition', 'Namespace', 'PersistentVolumeClaim', 'PersistentVolume'])(
    'disable pruning of %s objects',
    (kind) => {
      expect(marked(kind)).toEqual({ [PRUNE]: 'disabled' });
    },
  );
  test.each(['ConfigMap', 'Deployment', 'Certificate', 'Kafka'])('are not added to %s objects', (kind) => {
    expect(marked(kind)).toBeUndefined();
  });
  test('disable substitution for a script with a variable in braces', () => {
    expect(marked('ConfigMap', { data: { 'run.sh': 'echo "${HOSTNAME##*-}"\n' } })).toEqual({
      [SUBSTITUTE]: 'disabled',
    });
  });
  test('disable substitution for a script with two dollar signs', () => {
    expect(marked('ConfigMap', { data: { 'run.sh': 'echo $$\n' } })).toEqual({ [SUBSTITUTE]: 'disabled' });
  });
  test('disable substitution for a command with a variable in braces', () => {
    expect(
      marked('Deployment', { spec: { template: { spec: { containers: [{ name: 'c', args: ['${A}'] }] } } } }),
    ).toEqual({ [SUBSTITUTE]: 'disabled' });
  });
  test('are not added for a variable without braces', () => {
    expect(marked('ConfigMap', { data: { 'run.sh': 'echo $HOSTNAME\n' } })).toBeUndefined();
  });
  test('of the user are kept', () => {
    const metadata = { annotations: { [PRUNE]: 'enabled' }, labels: { [SUBSTITUTE]: 'enabled' } };
    expect(marked('Namespace', { metadata, data: '${A}' })).toEqual({ [PRUNE]: 'enabled' });
  });
  test('disable substitution for a variable in braces that a patch adds', () => {
    const app = folders();
    const chart = new Chart(app, 'all');
    object(chart, 'ConfigMap', 'x', { data: { a: 'b' } }).addJsonPatch(JsonPatch.replace('/data/a', '${B}'));
    new GitOpsLayout(app, 'shop', { tool: flux(), workloads: [chart] });
    expect(annotationsOf(chart, 'ConfigMap', 'x')).toEqual({ [SUBSTITUTE]: 'disabled' });
  });
});

test('substitution is disabled for every object of a Kafka cluster that contains variables in braces', () => {
  const app = folders();
  const chart = new Chart(app, 'kafka', { namespace: 'shop' });
  const events = new KafkaCluster(chart, 'events', {
    version: KafkaVersion.V4_3_1,
    replicas: 3,
    storage: DataStorage.persistent(Size.gibibytes(1)),
  });
  events.addTopic('orders', { partitions: 3 });
  new GitOpsLayout(app, 'shop', { tool: flux(), workloads: [chart], existingNamespaces: ['shop'] });
  const braces = chart.toJson().filter((json) => JSON.stringify(json).includes('${'));
  expect(braces.length).toBeGreaterThan(0);
  expect(braces.map(({ metadata }) => metadata.annotations?.[SUBSTITUTE])).toEqual(braces.map(() => 'disabled'));
});

test('a Kafka resource of Strimzi that is still being created does not count as failed', () => {
  const app = folders();
  const layout = new GitOpsLayout(app, 'shop', { tool: flux(), workloads: [chartWith(app, 'kafka', 'Kafka')] });
  expect(layout.toJson()[0].spec.healthCheckExprs).toEqual([
    {
      apiVersion: 'kafka.strimzi.io/v1',
      kind: 'Kafka',
      current: expect.stringContaining(
        "status.?conditions.orValue([]).exists(c, c.type == 'Ready' && c.status == 'True') && ",
      ),
      failed:
        "status.?conditions.orValue([]).exists(c, c.type == 'NotReady' && c.status == 'True' && c.?reason.orValue('') != 'Creating')",
    },
  ]);
});

test.each([
  [{ interval: Duration.seconds(30) }, 'GitOpsTool.flux: interval: got 30 s, expected whole seconds, 60 or more'],
  [{ timeout: Duration.millis(500) }, 'GitOpsTool.flux: timeout: got 0.5 s'],
  [{ dependsOn: ['Cert Manager'] }, "dependsOn: got 'Cert Manager'"],
  [{ namespaceName: 'Flux' }, "namespaceName: got 'Flux'"],
])('an invalid option is refused: %j', (options, message) => {
  expect(() => GitOpsTool.flux(options as any)).toThrow(message);
});

test('a source with an invalid name is refused', () => {
  expect(() => FluxSource.gitRepository('Shop')).toThrow("FluxSource: name: got 'Shop'");
});

describe('a chart with a TrainingRuntime', () => {
  function kustomizations(chartId = 'training'): any[] {
    const app = folders();
    const chart = chartWith(app, chartId);
    const layout = new GitOpsLayout(app, 'shop', {
      tool: flux(),
      operators: [chartWith(app, 'trainer')],
      workloads: [chart],
    });
    // after the layout
    object(chart, 'TrainingRuntime', 'mnist-r7', { apiVersion: 'trainer.kubeflow.org/v1alpha1' });
    layout.toJson();
    return layout.toJson().slice(1);
  }

  test('waits for a Kustomization that creates only its runtimes and namespaces, and prunes nothing', () => {
    const [chart, runtimes, ...others] = kustomizations();
    expect(others).toEqual([]);
    expect(chart.spec.dependsOn).toEqual([{ name: 'shop-trainer' }, { name: 'shop-training-runtimes' }]);
    expect(runtimes.spec.path).toBe(chart.spec.path);
    expect(golden([runtimes])).toMatchSnapshot();
  });

  test('gets a valid name for that Kustomization if its own name is long', () => {
    const names = ['a', 'b'].map((last) => kustomizations(`${'x'.repeat(57)}${last}`)[1].metadata.name);
    expect(names.map((name) => name.length)).toEqual([63, 63]);
    expect(names[0]).not.toBe(names[1]);
  });
});
