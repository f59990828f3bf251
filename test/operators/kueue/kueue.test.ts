import { App, Chart, Size } from 'cdk8s';
import { parse } from 'yaml';
import { Kueue, KueueProps, OperatorInstall } from '../../../src';
import { defaultFrameworks } from '../../../src/operators/kueue/frameworks';
import { declare } from '../../workloads/training/declare';
import { BY, EVERYTHING, operators, valuesOf } from '../in-the-cluster';

function asked(props: Partial<KueueProps> = {}) {
  const chart = operators('kueue-system');
  new Kueue(chart, 'kueue', { version: '0.19.2', ...BY.argoCd, watches: ['research'], ...props });
  return chart;
}

const configuration = (props: Partial<KueueProps> = {}) =>
  parse(valuesOf(asked(props)).managerConfig.controllerManagerConfigYaml);
const selector = (props: Partial<KueueProps>) => configuration(props).managedJobsNamespaceSelector.matchExpressions;

test('the webhooks handle only the declared namespaces', () => {
  expect(selector({ watches: ['research', 'adverts'] })).toEqual([
    { key: 'kubernetes.io/metadata.name', operator: 'In', values: ['adverts', 'research'] },
  ]);
});

test('with watchesAll, the webhooks exclude kube-system and the namespaces of Kueue and the GitOps tool', () => {
  const all = { watches: undefined, watchesAll: true };
  expect(selector(all)).toEqual([
    { key: 'kubernetes.io/metadata.name', operator: 'NotIn', values: ['argocd', 'kube-system', 'kueue-system'] },
  ]);
  expect(selector({ ...all, install: OperatorInstall.argoCd({ namespaceName: 'delivery' }) })[0].values).toEqual([
    'delivery',
    'kube-system',
    'kueue-system',
  ]);
  expect(selector({ ...all, ...BY.flux })[0].values).toEqual(['flux-system', 'kube-system', 'kueue-system']);
  expect(selector({ ...all, excludes: ['events'] })[0].values).toEqual([
    'argocd',
    'events',
    'kube-system',
    'kueue-system',
  ]);
});

describe('a job with a queue', () => {
  function queued(namespace: string, props: Partial<KueueProps>) {
    const kueue = new Kueue(operators('kueue-system'), 'kueue', { version: '0.19.2', ...BY.argoCd, ...props });
    return declare({ queue: kueue.queue('gpus', { flavors: [] }) }, new Chart(new App(), 'jobs', { namespace }));
  }

  test.each(['kueue-system', 'argocd', 'events'])('is refused in %s, which Kueue leaves out', (namespace) => {
    expect(() => queued(namespace, { watchesAll: true, excludes: ['events'] })).toThrow(
      'would start without its queue',
    );
    expect(() => queued(namespace, { watches: [namespace] })).not.toThrow();
  });

  test('is accepted in any other namespace', () => {
    expect(() => queued('research', { watchesAll: true, excludes: ['events'] })).not.toThrow();
  });

  test('is refused in the namespace of an existing Kueue that manages all others', () => {
    const queue = Kueue.existing({ version: '0.19.2', watchesAll: true }).queue('gpus', { flavors: [] });
    const chart = new Chart(new App(), 'jobs', { namespace: 'kueue-system' });
    expect(() => declare({ queue }, chart)).toThrow('would start without its queue');
  });
});

test('Kueue suspends the declared kinds of work, by default those that are not deprecated', () => {
  expect(configuration().integrations.frameworks).toEqual([
    'batch/job',
    'jobset.x-k8s.io/jobset',
    'trainer.kubeflow.org/trainjob',
  ]);
  expect(configuration({ frameworks: ['kubeflow.org/tfjob'] }).integrations.frameworks).toEqual(['kubeflow.org/tfjob']);
});

test('the kinds of work that an existing Kueue suspends by default depend on its version', () => {
  expect(defaultFrameworks('0.18.6')).toContain('kubeflow.org/tfjob');
  expect(defaultFrameworks('0.19.0')).toEqual(['batch/job', 'jobset.x-k8s.io/jobset', 'trainer.kubeflow.org/trainjob']);
});

test('all props that the chart supports become its values', () => {
  const { labels: _, environment: __, ...pods } = EVERYTHING;
  expect(
    valuesOf(
      asked({
        ...BY.flux,
        replicas: 2,
        resources: { memory: { limit: Size.gibibytes(1) } },
        imageRegistry: 'registry.example.com',
        pods,
      }),
    ),
  ).toMatchSnapshot();
});

test('invalid props are refused', () => {
  expect(() => asked({ watches: undefined })).toThrow(
    'operators/kueue: watches: got none, expected the namespaces with jobs, because no objects can be created in these namespaces while the webhooks are down\n  ' +
      "fix: watches: ['research']\n  or:  watchesAll: true",
  );
  expect(() => asked({ excludes: ['events'] })).toThrow(
    'operators/kueue: excludes: got events, together with watches, expected only one of them, because namespaces that are not listed in watches are excluded anyway\n  fix: remove excludes',
  );
  expect(() => asked({ watches: undefined, watchesAll: true, excludes: ['No'] })).toThrow(
    "operators/kueue: excludes: got 'No', expected the name of a namespace",
  );
  expect(() => asked({ frameworks: ['ray.io/rayjob'] })).toThrow(
    "operators/kueue: frameworks: got 'ray.io/rayjob', expected some of batch/job, jobset.x-k8s.io/jobset, trainer.kubeflow.org/trainjob, kubeflow.org/tfjob, kubeflow.org/pytorchjob, sparkoperator.k8s.io/sparkapplication\n  fix: remove it",
  );
  expect(() => asked({ frameworks: [] })).toThrow('operators/kueue: frameworks: got none, expected at least one');
  expect(() => asked({ pods: { environment: { A: 'b' } } })).toThrow(
    'operators/kueue: pods.environment: got {"A":"b"}, expected none, because the chart does not support it',
  );
});

test('an existing Kueue has its default namespace and watches the declared namespaces or all', () => {
  const kueue = Kueue.existing({ version: '0.19.2', watches: ['research'] });
  expect([kueue.operatorName, kueue.namespaceName, kueue.watchedNamespaces]).toEqual([
    'kueue',
    'kueue-system',
    ['research'],
  ]);
  expect(Kueue.existing({ version: '0.18.6' }).watchedNamespaces).toBeUndefined();
  expect(() => Kueue.existing({ version: '0.19.2', frameworks: ['pod'] })).toThrow(
    "Kueue.existing: frameworks: got 'pod', expected some of",
  );
});
