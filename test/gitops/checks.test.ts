import { App, Chart } from 'cdk8s';
import { argoCd, chartWith, folders, object } from './apps';
import { GitOpsLayout, GitOpsLayoutProps } from '../../src';

beforeEach(() => jest.spyOn(process.stderr, 'write').mockReturnValue(true));
afterEach(() => jest.restoreAllMocks());

/** Returns the error at synthesis of an app with a layout, or an empty string. */
function said(app: App, props: Partial<GitOpsLayoutProps>): string {
  new GitOpsLayout(app, 'shop', { tool: argoCd(), ...props });
  try {
    app.synthYaml();
    return '';
  } catch (error) {
    return (error as Error).message;
  }
}

const inNamespace = (app: App, id: string, namespace: string) => {
  const chart = new Chart(app, id, { namespace });
  object(chart, 'ConfigMap', id);
  return chart;
};

describe('charts', () => {
  test('with objects are accepted', () => {
    const app = new App();
    expect(said(app, { workloads: [chartWith(app, 'kafka')] })).toBe('');
  });
  test('without objects are refused, because git does not keep empty folders', () => {
    const app = new App();
    expect(said(app, { definitions: [new Chart(app, 'later')], workloads: [chartWith(app, 'kafka')] })).toContain(
      'definitions: got later, which has no objects, expected charts with objects\n  fix: remove it until it has objects',
    );
  });
});

describe('objects without a namespace', () => {
  const of = (kind: string) => {
    const app = new App();
    const chart = new Chart(app, 'kafka');
    object(chart, kind, 'c', { metadata: { namespace: undefined } });
    return said(app, { workloads: [chart] });
  };

  test('are refused if their kind needs one, because GitOps tools have no current namespace', () => {
    expect(of('ConfigMap')).toContain(
      "workloads: got ConfigMap c of kafka without a namespace, expected a namespace, because GitOps tools have no current namespace\n  fix: new Chart(app, 'kafka', { namespace: 'orders' })",
    );
  });
  test.each(['Namespace', 'PersistentVolume', 'Cache'])(
    'are accepted if their kind is cluster-scoped or unknown: %s',
    (kind) => {
      expect(of(kind)).toBe('');
    },
  );
});

describe('CustomResourceDefinitions', () => {
  test('in the definitions are accepted', () => {
    const app = new App();
    expect(
      said(app, { definitions: [chartWith(app, 'definitions', 'CustomResourceDefinition', 'caches.example.com')] }),
    ).toBe('');
  });
  test.each(['operators', 'workloads'])('in the %s are refused, and the error lists them', (stage) => {
    const app = new App();
    const chart = chartWith(app, 'cache', 'CustomResourceDefinition', 'caches.example.com');
    object(chart, 'CustomResourceDefinition', 'rings.example.com');
    expect(said(app, { [stage]: [chart] })).toContain(
      `${stage}: got the CRDs caches.example.com, rings.example.com in cache, expected CRDs in separate charts`,
    );
  });
});

describe('namespaces', () => {
  test('that no chart creates are refused, and the error names the first chart that uses them', () => {
    const app = new App();
    expect(
      said(app, { workloads: [inNamespace(app, 'kafka', 'orders'), inNamespace(app, 'clients', 'orders')] }),
    ).toContain(
      "namespace orders of kafka: got no object that creates it, expected a Namespace object in a chart of definitions, or a namespace that exists already\n  fix: create it there\n  or:  existingNamespaces: ['orders']",
    );
  });
  test('in existingNamespaces are accepted', () => {
    const app = new App();
    expect(said(app, { workloads: [inNamespace(app, 'kafka', 'orders')], existingNamespaces: ['orders'] })).toBe('');
  });
  test.each(['default', 'kube-system'])('that every Kubernetes cluster has are accepted: %s', (namespace) => {
    const app = new App();
    expect(said(app, { workloads: [inNamespace(app, 'kafka', namespace)] })).toBe('');
  });
  test.each(['definitions', 'workloads'])('that are created in the %s are accepted for workloads', (stage) => {
    const app = new App();
    const charts = { definitions: [] as Chart[], workloads: [inNamespace(app, 'kafka', 'orders')] };
    charts[stage as 'definitions' | 'workloads'].push(chartWith(app, 'namespaces', 'Namespace', 'orders'));
    expect(said(app, charts)).toBe('');
  });
  test('that are created in the workloads are refused for operators, which are applied earlier', () => {
    const app = new App();
    const charts = {
      operators: [inNamespace(app, 'operator', 'system')],
      workloads: [chartWith(app, 'namespaces', 'Namespace', 'system')],
    };
    expect(said(app, charts)).toContain(
      'namespace system of operator: got an object that creates it in workloads, which are applied later',
    );
  });
});

describe('files', () => {
  test('of objects with the same kind and name in two namespaces are refused, because they would overwrite each other', () => {
    const app = folders();
    const chart = new Chart(app, 'kafka');
    for (const namespace of ['default', 'kube-system']) object(chart, 'ConfigMap', 'c', { metadata: { namespace } });
    expect(said(app, { workloads: [chart] })).toContain(
      'file ConfigMap.c of kafka: got ConfigMap default/c and ConfigMap kube-system/c, expected one object',
    );
  });
  test('may contain such objects if each chart is a single file', () => {
    const app = new App();
    const chart = new Chart(app, 'kafka');
    for (const namespace of ['default', 'kube-system']) object(chart, 'ConfigMap', 'c', { metadata: { namespace } });
    expect(said(app, { workloads: [chart] })).toBe('');
  });
  test('of such objects in two charts are accepted', () => {
    const app = folders();
    const charts = ['default', 'kube-system'].map((namespace) => inNamespace(app, namespace, namespace));
    for (const chart of charts) object(chart, 'ConfigMap', 'c');
    expect(said(app, { workloads: charts })).toBe('');
  });
  test('are refused if one chart depends on another, because cdk8s would number them', () => {
    const app = new App();
    const [kafka, clients] = [chartWith(app, 'kafka'), chartWith(app, 'clients', 'Secret')];
    clients.addDependency(kafka);
    expect(said(app, { workloads: [kafka, clients] })).toContain(
      'order of charts: got clients, which depends on another chart, expected no order between charts',
    );
  });
  test('are refused if a chart is inside another one, because cdk8s would number them', () => {
    const app = new App();
    const kafka = chartWith(app, 'kafka');
    object(new Chart(kafka, 'inner'), 'Secret', 'c');
    expect(said(app, { workloads: [kafka] })).toContain(
      'order of charts: got kafka/inner, a chart in a chart, expected no order between charts',
    );
  });
  test('are accepted if objects in the same chart depend on each other', () => {
    const app = new App();
    const kafka = chartWith(app, 'kafka');
    object(kafka, 'Secret', 's').addDependency(kafka.apiObjects[0]);
    expect(said(app, { workloads: [kafka] })).toBe('');
  });
});
