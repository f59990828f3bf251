import { Folders } from './folders';
import { claim, configMap, definition, deployment, object, service, statefulSet } from './objects';
import { compareManifests } from '../../../src/cli/check/compare';

const store = (a: number) => object('example.com/v1', 'Store', 's', { spec: { a } });
const labelled = (of: any, labels: object) => ({ ...of, metadata: { ...of.metadata, labels } });
const annotated = (of: any, annotations: object) => ({ ...of, metadata: { ...of.metadata, annotations } });
const scaler = (kind: string, maxReplicas: number) =>
  object('autoscaling/v2', 'HorizontalPodAutoscaler', 'h', {
    spec: { scaleTargetRef: { kind, name: 'store' }, maxReplicas },
  });
const binding = (...names: string[]) =>
  object('rbac.authorization.k8s.io/v1', 'RoleBinding', 'b', {
    subjects: names.map((name) => ({ kind: 'ServiceAccount', name })),
  });
const cronJob = (schedule: string) => object('batch/v1', 'CronJob', 'load', { spec: { schedule } });
const budget = (minAvailable: number) =>
  object('policy/v1', 'PodDisruptionBudget', 'store', { spec: { minAvailable } });
const schema = (properties: object) =>
  definition([{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { properties } } }]);
const alert = (expr: string) =>
  object('monitoring.coreos.com/v1', 'PrometheusRule', 'a', { spec: { groups: [{ name: 'a', rules: [{ expr }] }] } });

test.each<[string, any, any]>([
  ['the strategy of a Deployment', deployment(), deployment({ strategy: { type: 'Recreate' } })],
  ['the number of pods without volumes', deployment(), deployment({ replicas: 5 })],
  ['a label', labelled(service({}), { a: '1' }), labelled(service({}), { a: '2' })],
  [
    'the version of a chart on a custom resource',
    labelled(store(1), { 'helm.sh/chart': 'a-1' }),
    labelled(store(1), { 'helm.sh/chart': 'a-2' }),
  ],
  [
    'the version of a Helm 2 chart on a custom resource',
    labelled(store(1), { chart: 'a-1' }),
    labelled(store(1), { chart: 'a-2' }),
  ],
  ['an annotation of a workload', deployment(), annotated(deployment(), { owner: 'shop' })],
  [
    'a port that is added',
    service({ ports: [{ name: 'a', port: 1 }] }),
    service({
      ports: [
        { name: 'a', port: 1 },
        { name: 'b', port: 2 },
      ],
    }),
  ],
  ['a subject that is added', binding('a'), binding('a', 'b')],
  ['a subject that is removed', binding('a', 'b'), binding('a')],
  ['a claim that grows', claim(), claim({ resources: { requests: { storage: '20Gi' } } })],
  ['the schedule of a CronJob', cronJob('1 * * * *'), cronJob('2 * * * *')],
  ['an autoscaler of a Deployment', scaler('Deployment', 3), scaler('Deployment', 4)],
  ['the description of a field', schema({ a: { description: 'x' } }), schema({ a: { description: 'y' } })],
  [
    'a new field of a custom resource',
    schema({ a: { type: 'string' } }),
    schema({ a: { type: 'string' }, b: { type: 'string' } }),
  ],
  ['an alert', alert('a > 1'), alert('a > 2')],
])('%s is known to be harmless', (_, before, after) => {
  expect(compareManifests([before], [after])).toEqual([expect.objectContaining({ class: 'in place', judged: true })]);
});

test.each<[string, any, any]>([
  ['a custom resource', store(1), store(2)],
  ['the selector of a Service', service({}), service({ selector: { app: 'shop' } })],
  [
    'a targetPort that is added to a port',
    service({ ports: [{ name: 'a', port: 1 }] }),
    service({ ports: [{ name: 'a', port: 1, targetPort: 2 }] }),
  ],
  ['a port that changes', service({ ports: [{ name: 'a', port: 1 }] }), service({ ports: [{ name: 'a', port: 2 }] })],
  [
    'an annotation of a Service',
    service({}),
    annotated(service({}), { 'service.beta.kubernetes.io/aws-load-balancer-scheme': 'internal' }),
  ],
  [
    'a label of a namespace',
    object('v1', 'Namespace', 'n'),
    labelled(object('v1', 'Namespace', 'n'), { 'pod-security.kubernetes.io/enforce': 'restricted' }),
  ],
  [
    'an annotation that lets a tool replace a workload',
    statefulSet(),
    statefulSet({ annotations: { 'argocd.argoproj.io/sync-options': 'Replace=true' } }),
  ],
  ['an autoscaler of a StatefulSet', scaler('StatefulSet', 3), scaler('StatefulSet', 2)],
  ['a budget', budget(1), budget(2)],
])('%s is not judged', (_, before, after) => {
  expect(compareManifests([before], [after])).toEqual([expect.objectContaining({ class: 'in place', judged: false })]);
});

test('a property with the name description is not treated as a description', () => {
  const [before, after] = ['string', 'integer'].map((type) => schema({ description: { type } }));
  expect(compareManifests([before], [after])).toEqual([
    expect.objectContaining({ rule: 'change/resource-schema', judged: true }),
  ]);
});

describe('changes that were not judged', () => {
  let folders: Folders;
  beforeEach(() => {
    folders = new Folders();
  });
  afterEach(() => folders.remove());

  test('are counted in the result, which asks for a review', () => {
    const { exitCode, out } = folders.compare(
      [store(1), configMap({ a: '1' })],
      [store(2), configMap({ a: '2' })],
      '--all',
    );
    expect(exitCode).toBe(0);
    expect(out).toMatch(/Store shop\/s \(\S+all\.yaml:\d+\)\n {2}not judged \(change\/unknown-kind\)\n/);
    expect(out).toMatch(/^no problem found, but 1 change was not judged: review it\n[^]*\n1 in place, 1 not judged\n$/);
  });

  test('are refused with --strict, unless they are let through', () => {
    const strict = folders.compare([store(1)], [store(2)], '--strict');
    expect(strict).toMatchObject({
      exitCode: 1,
      out: expect.stringContaining('must not be applied unchanged: 1 change not judged'),
    });
    expect(folders.check('--strict', '--allow', 'change/unknown-kind')).toMatchObject({
      exitCode: 0,
      out: expect.stringContaining('can be applied'),
    });
  });

  test('do not hide a known problem', () => {
    const { exitCode, out } = folders.compare(
      [store(1), statefulSet()],
      [store(2), statefulSet({ spec: { serviceName: 'shop' } })],
      '--strict',
    );
    expect([exitCode, out]).toEqual([
      1,
      expect.stringContaining('must not be applied unchanged: forbidden by Kubernetes'),
    ]);
  });

  test('keep their class in JSON', () => {
    const { out } = folders.compare([store(1)], [store(2)], '--json');
    expect(JSON.parse(out)).toMatchObject({
      worst: 'in place',
      exitCode: 0,
      findings: [{ class: 'in place', judged: false }],
    });
  });
});
