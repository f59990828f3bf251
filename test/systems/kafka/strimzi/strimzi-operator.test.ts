import { App, Chart, Duration, JsonPatch, Size } from 'cdk8s';
import { Cpu } from 'cdk8s-plus-27';
import { stringify } from 'yaml';
import { OperatorInstall, Platform, StrimziOperator, StrimziOperatorProps } from '../../../../src';
import { strimzi, vendored } from '../../../operators/vendor/stand-ins';

let folder: string;
let install: OperatorInstall;
beforeAll(async () => {
  folder = await vendored({ 'strimzi@1.2.0': strimzi(), 'strimzi@1.3.0': strimzi('1.3.0') });
  install = OperatorInstall.vendored({ folder });
});

function newChart(kubernetesVersion = '1.34'): Chart {
  const app = new App();
  Platform.onPrem({ kubernetesVersion, zones: ['a', 'b', 'c'] }).applyTo(app);
  return new Chart(app, 'operators', { namespace: 'strimzi' });
}

function installed(props: Partial<StrimziOperatorProps> = {}, chart = newChart()): any[] {
  new StrimziOperator(chart, 'strimzi', { version: '1.2.0', install, ...props });
  return chart.toJson();
}

const named = (objects: any[]) =>
  objects.map(
    ({ kind, metadata: { namespace, name } }) => `${kind} ${namespace === undefined ? '' : `${namespace}/`}${name}`,
  );
const controller = (objects: any[]) =>
  objects.find(({ kind }) => kind === 'Deployment').spec.template.spec.containers[0];
const variable = (objects: any[], name: string) => controller(objects).env.find((one: any) => one.name === name)?.value;

describe('from a vendored release', () => {
  test('the objects match the snapshot, except CRDs', () => {
    const objects = installed({
      watches: ['shop', 'orders'],
      replicas: 2,
      imageRegistry: 'registry.example.com/mirror',
      resources: { memory: { limit: Size.mebibytes(512) }, cpu: { request: Cpu.millis(300) } },
    });
    expect(
      objects
        .filter(({ kind }) => kind !== 'CustomResourceDefinition')
        .map((object) => stringify(object))
        .join('---\n'),
    ).toMatchSnapshot();
  });

  test('cluster-scoped objects have no namespace, although the chart has one', () => {
    for (const { kind, metadata } of installed()) {
      expect([kind, metadata.namespace]).toEqual([
        kind,
        /^(Cluster|CustomResource)/.test(kind) ? undefined : 'strimzi',
      ]);
    }
  });

  test("the subject of each binding is the operator's ServiceAccount in its namespace", () => {
    const subjects = installed({ watches: ['orders'] }).flatMap((object) => object.subjects ?? []);
    expect(subjects).toHaveLength(5);
    expect(new Set(subjects.map(({ namespace, name }) => `${namespace}/${name}`))).toEqual(
      new Set(['strimzi/strimzi-cluster-operator']),
    );
  });

  const bindings = (objects: any[]) => named(objects).filter((name) => /Binding/.test(name));

  test('the operator watches its own namespace by default', () => {
    const objects = installed();
    expect(variable(objects, 'STRIMZI_NAMESPACE')).toBe('strimzi');
    expect(variable(objects, 'STRIMZI_OPERATOR_NAMESPACE_LABELS')).toBeUndefined();
    expect(bindings(objects).filter((name) => !name.includes(' strimzi/'))).toEqual([
      'ClusterRoleBinding strimzi-cluster-operator',
    ]);
  });

  test('the operator has permissions only in the namespaces that it watches', () => {
    const objects = installed({ watches: ['shop', 'orders'] });
    expect(variable(objects, 'STRIMZI_NAMESPACE')).toBe('orders,shop');
    expect(variable(objects, 'STRIMZI_OPERATOR_NAMESPACE_LABELS')).toBe('kubernetes.io/metadata.name=strimzi');
    expect(bindings(objects)).toEqual([
      'ClusterRoleBinding strimzi-cluster-operator',
      ...['strimzi-cluster-operator', 'strimzi-cluster-operator-entity-operator-delegation'].flatMap((name) => [
        `RoleBinding orders/${name}`,
        `RoleBinding shop/${name}`,
      ]),
      'RoleBinding strimzi/strimzi-cluster-operator-leader-election',
      'RoleBinding orders/strimzi-cluster-operator-watched',
      'RoleBinding shop/strimzi-cluster-operator-watched',
    ]);
  });

  test('an operator for all namespaces has cluster-wide permissions', () => {
    const objects = installed({ watchesAll: true });
    expect(variable(objects, 'STRIMZI_NAMESPACE')).toBe('*');
    expect(bindings(objects)).toEqual([
      'ClusterRoleBinding strimzi-cluster-operator',
      'ClusterRoleBinding strimzi-cluster-operator-namespaced',
      'ClusterRoleBinding strimzi-cluster-operator-entity-operator-delegation',
      'RoleBinding strimzi/strimzi-cluster-operator-leader-election',
      'ClusterRoleBinding strimzi-cluster-operator-watched',
    ]);
  });

  test('another image registry applies to all images', () => {
    const text = JSON.stringify(installed({ imageRegistry: 'registry.example.com/mirror' }));
    expect(text).not.toContain('quay.io');
    expect(text).toContain(
      '4.2.1=registry.example.com/mirror/strimzi/kafka:1.2.0-kafka-4.2.1\\n4.3.1=registry.example.com/mirror/strimzi/kafka:1.2.0-kafka-4.3.1\\n',
    );
  });

  test('pull Secrets also apply to the Kafka clusters', () => {
    expect(variable(installed({ pods: { imagePullSecrets: ['one', 'two'] } }), 'STRIMZI_IMAGE_PULL_SECRETS')).toBe(
      'one,two',
    );
  });

  test('CRDs can be in a separate chart', () => {
    const chart = newChart();
    const definitions = new Chart(chart.node.root, 'definitions');
    const operator = new StrimziOperator(chart, 'strimzi', {
      version: '1.2.0',
      install: OperatorInstall.vendored({ folder, definitionsIn: definitions }),
    });
    expect(operator.definitions).toHaveLength(10);
    expect(new Set(definitions.toJson().map(({ kind }: any) => kind))).toEqual(new Set(['CustomResourceDefinition']));
    expect(chart.toJson().map(({ kind }: any) => kind)).not.toContain('CustomResourceDefinition');
  });

  test('a patched object is marked with an annotation', () => {
    const chart = newChart();
    const operator = new StrimziOperator(chart, 'strimzi', { version: '1.2.0', install });
    operator.object('Deployment', 'strimzi-cluster-operator').addJsonPatch(JsonPatch.replace('/spec/replicas', 3));
    expect(chart.toJson().find(({ kind }: any) => kind === 'Deployment')).toMatchObject({
      metadata: { annotations: { 'cdk8s-data/patched': 'true' } },
      spec: { replicas: 3 },
    });
    expect(() => operator.object('Deployment', 'other')).toThrow(
      /object: got Deployment other, expected one of CustomResourceDefinition kafkabridges.*Deployment strimzi-cluster-operator, NetworkPolicy strimzi-cluster-operator\n {2}fix: use an existing object/,
    );
  });

  test('the order of the watched namespaces does not change the output', () => {
    expect(JSON.stringify(installed({ watches: ['a', 'b'] }))).toBe(JSON.stringify(installed({ watches: ['b', 'a'] })));
  });

  test('an untested version prints a warning and is marked with an annotation', () => {
    const written = jest.spyOn(process.stderr, 'write').mockImplementation(() => true);
    try {
      expect(installed().find(({ kind }) => kind === 'Deployment').metadata.annotations).toBeUndefined();
      expect(written).not.toHaveBeenCalled();
      expect(installed({ version: '1.3.0' }).find(({ kind }) => kind === 'Deployment').metadata.annotations).toEqual({
        'cdk8s-data/unproven': 'strimzi 1.3.0',
      });
      expect(written.mock.calls.flat()).toEqual([
        expect.stringContaining(
          "warning: operators/strimzi: version: strimzi 1.3.0 is not covered by this library's tests",
        ),
      ]);
    } finally {
      written.mockRestore();
    }
  });
});

describe('with Helm', () => {
  const props = {
    watches: ['orders'],
    replicas: 2,
    imageRegistry: 'registry.example.com/mirror',
    resources: { memory: { limit: Size.mebibytes(512) } },
    pods: {
      labels: { team: 'a' },
      annotations: { note: 'b' },
      nodeSelector: { pool: 'c' },
      tolerations: [{ key: 'd' }],
      priorityClass: 'e',
      imagePullSecrets: ['f'],
      environment: { G: 'h' },
    },
  };

  test('the Application for Argo CD matches the snapshot', () => {
    expect(
      installed({ install: OperatorInstall.argoCd(), ...props })
        .map((object) => stringify(object))
        .join('---\n'),
    ).toMatchSnapshot();
  });

  test('the HelmRelease for Flux and its source match the snapshot', () => {
    expect(
      installed({ install: OperatorInstall.flux({ every: Duration.minutes(5) }), ...props })
        .map((object) => stringify(object))
        .join('---\n'),
    ).toMatchSnapshot();
  });

  test('props that are not set add no values', () => {
    const [application] = installed({
      install: OperatorInstall.argoCd({ namespaceName: 'gitops', project: 'platform' }),
    });
    expect(application.metadata).toEqual({ name: 'strimzi', namespace: 'gitops' });
    expect(application.spec.project).toBe('platform');
    expect(application.spec.source.helm).toEqual({ releaseName: 'strimzi', valuesObject: {} });
    expect(installed({ install: OperatorInstall.argoCd(), watchesAll: true })[0].spec.source.helm.valuesObject).toEqual(
      {
        watchAnyNamespace: true,
        image: { operatorNamespaceLabels: 'kubernetes.io/metadata.name=strimzi' },
      },
    );
  });

  test('the operator also watches its own namespace, because the chart always adds it', () => {
    const operator = new StrimziOperator(newChart(), 'strimzi', {
      version: '1.2.0',
      watches: ['orders'],
      install: OperatorInstall.flux(),
    });
    expect(operator.watchedNamespaces).toEqual(['orders', 'strimzi']);
    expect(operator.definitions).toEqual([]);
    expect(() => operator._checkUsable('shop/events', 'strimzi')).not.toThrow();
  });

  test('no lock file is needed', () => {
    const home = process.cwd();
    process.chdir('/');
    try {
      expect(named(installed({ install: OperatorInstall.flux() }))).toEqual([
        'OCIRepository strimzi/strimzi',
        'HelmRelease strimzi/strimzi',
      ]);
    } finally {
      process.chdir(home);
    }
  });
});

describe('an existing operator', () => {
  test.each([
    ['0.48.0', /1\.0\.0 or later, because .*kafka\.strimzi\.io\/v1.*\n {2}fix: upgrade the operator first/],
    ['0.48', /fix: write the three numbers of the installed version, which must be 1\.0\.0 or later/],
  ])('with the version %s is refused, without advice to declare a version that is not installed', (version, error) => {
    expect(() => StrimziOperator.existing({ version })).toThrow(error);
  });

  test('has its default namespace and watches the declared namespaces', () => {
    const operator = StrimziOperator.existing({ version: '1.2.0', watches: ['orders'] });
    expect([operator.operatorName, operator.version, operator.namespaceName, operator.watchedNamespaces]).toEqual([
      'strimzi',
      '1.2.0',
      'strimzi',
      ['orders'],
    ]);
    expect(StrimziOperator.existing({ version: '1.2.0', namespaceName: 'kafka' }).watchedNamespaces).toEqual(['kafka']);
    expect(StrimziOperator.existing({ version: '1.2.0', watchesAll: true }).watchedNamespaces).toBeUndefined();
  });

  test.each([
    [
      'installed',
      () => new StrimziOperator(newChart(), 'strimzi', { version: '1.2.0', install, watches: ['shop', 'orders'] }),
    ],
    ['existing', () => StrimziOperator.existing({ version: '1.2.0', watches: ['shop', 'orders'] })],
  ])('or an installed one checks the namespace and the Kubernetes version: %s', (_, make) => {
    const operator = make();
    expect(() => operator._checkUsable('a/events', 'orders')).not.toThrow();
    expect(() => operator._checkUsable('a/events', 'billing')).toThrow(
      "a/events: operator: got StrimziOperator in strimzi, which watches orders, shop, expected an operator that watches billing, because it ignores objects in other namespaces\n  fix: watches: ['billing', 'orders', 'shop']",
    );
    expect(() => operator._checkUsable('a/events', 'orders', 30)).not.toThrow();
    expect(() => operator._checkUsable('a/events', 'orders', 29)).toThrow(
      'a/events: kubernetesVersion: got 1.29, expected 1.30 or later, which StrimziOperator 1.2.0 requires',
    );
  });

  test('of an untested version prints a warning', () => {
    const written = jest.spyOn(process.stderr, 'write').mockImplementation(() => true);
    try {
      StrimziOperator.existing({ version: '1.2.3' });
      expect(written).not.toHaveBeenCalled();
      StrimziOperator.existing({ version: '2.0.0' });
      expect(written.mock.calls.flat()).toEqual([
        expect.stringContaining('warning: StrimziOperator.existing: version: strimzi 2.0.0'),
      ]);
    } finally {
      written.mockRestore();
    }
  });

  test('with watchesAll watches every namespace', () => {
    expect(() =>
      StrimziOperator.existing({ version: '1.2.0', watchesAll: true })._checkUsable('a/events', 'billing'),
    ).not.toThrow();
  });
});

describe('the operator is refused', () => {
  test.each<[string, Partial<StrimziOperatorProps>, string]>([
    [
      'with a version that is too old',
      { version: '0.45.0' },
      "operators/strimzi: version: got '0.45.0', expected 1.0.0 or later, because the library needs an operator that uses the API kafka.strimzi.io/v1\n  fix: version: '1.2.0'",
    ],
    [
      'with a version that is not a number',
      { version: 'latest' },
      "version: got 'latest', expected a version in the form 1.2.0\n  fix: version: '1.2.0'",
    ],
    ['with a version that lacks a number', { version: 'v1.2' }, "fix: version: '1.2.0'"],
    [
      'with a version that was not vendored',
      { version: '1.1.0' },
      "got strimzi 1.2.0, 1.3.0, expected strimzi 1.1.0\n  fix: version: '1.3.0'\n  or:  run npx cdk8s-data vendor strimzi@1.1.0",
    ],
    [
      'with both watches and watchesAll',
      { watches: ['orders'], watchesAll: true },
      'watches: got orders and watchesAll, expected only one of them',
    ],
    ['without a namespace to watch', { watches: [] }, 'watches: got no namespace, expected at least one'],
    ['with a namespace that is listed twice', { watches: ['orders', 'orders'] }, "watches: got 'orders' twice"],
    [
      'with an invalid namespace to watch',
      { watches: ['Orders'] },
      "watches: got 'Orders', expected the name of a namespace",
    ],
    ['with an invalid namespace for the operator', { namespaceName: 'a.b' }, "namespaceName: got 'a.b'"],
    ['with a fraction of a pod', { replicas: 1.5 }, 'replicas: got 1.5, expected a whole number of 1 or more'],
    ['with a URL as registry', { imageRegistry: 'https://registry.example.com' }, 'imageRegistry: got'],
    [
      'with an environment variable that permissions depend on',
      { pods: { environment: { STRIMZI_NAMESPACE: '*' } } },
      "pods.environment.STRIMZI_NAMESPACE: got '*', expected no value, because permissions depend on it\n  fix: write watches",
    ],
    [
      'with a pull policy and Helm',
      { install: OperatorInstall.argoCd(), pods: { pullImages: 'Never' } },
      'pods.pullImages',
    ],
    ['with another ServiceAccount', { pods: { existingServiceAccount: 'own' } }, 'pods.existingServiceAccount'],
    [
      'with sidecars and Helm',
      { install: OperatorInstall.argoCd(), pods: { sidecars: [{ name: 'x' }] } },
      'pods.sidecars: got 1, expected none, because the chart does not support additional containers',
    ],
  ])('%s', (_, props, error) => expect(() => installed(props)).toThrow(error));

  test('on a Kubernetes version that is too old', () => {
    expect(() => installed({}, newChart('1.29'))).toThrow(
      "operators/strimzi: kubernetesVersion: got 1.29, expected 1.30 or later, which StrimziOperator 1.2.0 requires\n  fix: kubernetesVersion: '1.34' in the platform",
    );
  });

  test('an undeclared Kubernetes version is not too old', () => {
    expect(
      () =>
        new StrimziOperator(new Chart(new App(), 'operators', { namespace: 'strimzi' }), 'strimzi', {
          version: '1.2.0',
          install,
        }),
    ).not.toThrow();
  });

  test('without a namespace', () => {
    expect(
      () => new StrimziOperator(new Chart(newChart().node.root, 'other'), 'strimzi', { version: '1.2.0', install }),
    ).toThrow("namespace: got none, expected the namespace for the operator\n  fix: namespaceName: 'strimzi'");
  });

  test.each<[string, Partial<StrimziOperatorProps>, Partial<StrimziOperatorProps>, string]>([
    ['the same namespace', { watches: ['orders', 'shop'] }, { watches: ['billing', 'shop'] }, 'shop'],
    ['all', { watchesAll: true }, { watches: ['billing'] }, 'billing'],
    ['all, twice', { watchesAll: true }, { watchesAll: true }, 'all namespaces'],
    ['all, after one', { watches: ['orders'] }, { watchesAll: true }, 'orders'],
  ])('if it is a second one that watches %s', (_, one, two, both) => {
    const chart = newChart();
    new StrimziOperator(chart, 'one', { version: '1.2.0', install, ...one });
    const other = new Chart(chart.node.root, 'more', { namespace: 'more' });
    expect(() => new StrimziOperator(other, 'two', { version: '1.2.0', install, ...two })).toThrow(
      `more/two: operator: got a second StrimziOperator that watches ${both}, expected only one, and operators/one exists already`,
    );
  });

  test('if it is a second one for other namespaces, because its CRDs and ClusterRoles have the same names', () => {
    const chart = newChart();
    new StrimziOperator(chart, 'one', { version: '1.2.0', install, watches: ['orders'] });
    expect(
      () =>
        new StrimziOperator(new Chart(chart.node.root, 'more', { namespace: 'more' }), 'two', {
          version: '1.2.0',
          install,
          watches: ['shop'],
        }),
    ).toThrow(
      "more/two: operator: got a second StrimziOperator, expected only one in a Kubernetes cluster, because operators/one has cluster-scoped CRDs and ClusterRoles with the same names\n  fix: remove it, and write watches: ['orders', 'shop'] there",
    );
  });

  test('with invalid options of OperatorInstall', () => {
    expect(() => OperatorInstall.vendored({ folder: '' })).toThrow('folder: got an empty string');
    expect(() => OperatorInstall.argoCd({ namespaceName: 'Argo CD' })).toThrow(
      "namespaceName: got 'Argo CD', expected the name of a namespace",
    );
    expect(() => OperatorInstall.argoCd({ project: '' })).toThrow(
      "project: got '', expected the name of an Argo CD project",
    );
    expect(() => OperatorInstall.flux({ every: Duration.seconds(5) })).toThrow(
      'every: got 5 s, expected whole seconds, 60 or more',
    );
  });
});
