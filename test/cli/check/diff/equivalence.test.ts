import { compareManifests } from '../../../../src/cli/check/compare';
import { Folders } from '../folders';
import { claim, configMap, deployment, image, job, object, service, statefulSet, template } from '../objects';

const found = (before: any[], after: any[]) =>
  compareManifests(before, after).map(({ object: { kind }, path, rule }) => `${kind} ${path} (${rule})`);
const exported = (of: any, metadata: object = {}) => ({
  ...of,
  metadata: { ...of.metadata, uid: '5c0b', resourceVersion: '1', ...metadata },
});
const containers = (change: object) =>
  deployment({ template: template({ containers: [{ name: 'store', image: 'store:1', ...change }] }) });
const limited = (cpu: unknown, memory: unknown) => containers({ resources: { limits: { cpu, memory } } });

describe('default values', () => {
  test.each<[string, any, any]>([
    [
      'the strategy',
      deployment(),
      deployment({ strategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge: '25%', maxUnavailable: '25%' } } }),
    ],
    [
      'a part of the strategy',
      deployment({ strategy: { type: 'RollingUpdate' } }),
      deployment({ strategy: { rollingUpdate: { maxSurge: '25%' } } }),
    ],
    ['the pull policy of a tagged image', containers({}), containers({ imagePullPolicy: 'IfNotPresent' })],
    [
      'the pull policy of the latest image',
      containers({ image: 'host:5000/store' }),
      containers({ image: 'host:5000/store', imagePullPolicy: 'Always' }),
    ],
    [
      'a probe',
      containers({ livenessProbe: { httpGet: { port: 1 } } }),
      containers({
        livenessProbe: { httpGet: { port: 1, path: '/', scheme: 'HTTP' }, periodSeconds: 10, timeoutSeconds: 1 },
      }),
    ],
    [
      'the protocol of a port',
      containers({ ports: [{ containerPort: 1 }] }),
      containers({ ports: [{ containerPort: 1, protocol: 'TCP' }] }),
    ],
    ['the target port of a Service', service({}), service({ ports: [{ port: 80, targetPort: 80, protocol: 'TCP' }] })],
    ['the number of pods', deployment({ replicas: 1 }), deployment({ replicas: undefined })],
    ['an empty list', containers({}), containers({ env: [], args: [] })],
    ['an empty node selector', deployment(), deployment({ template: template({ nodeSelector: {}, tolerations: [] }) })],
    [
      'the old field for the service account',
      deployment({ template: template({ serviceAccountName: 'a' }) }),
      deployment({ template: template({ serviceAccountName: 'a', serviceAccount: 'a' }) }),
    ],
    [
      'stringData and data of a Secret',
      object('v1', 'Secret', 's', { stringData: { a: 'x' } }),
      object('v1', 'Secret', 's', { data: { a: 'eA==' }, type: 'Opaque' }),
    ],
    [
      'the number of retries of a Job',
      job(),
      job({ backoffLimit: 6, completions: 1, parallelism: 1, podReplacementPolicy: 'TerminatingOrFailed' }),
    ],
  ])('are no change: %s', (_, one, other) => {
    expect(found([one], [other])).toEqual([]);
    expect(found([other], [one])).toEqual([]);
  });

  test.each<[string, any, any, string]>([
    ['another number of pods', deployment({ replicas: 2 }), deployment({ replicas: undefined }), 'spec.replicas'],
    [
      'another pull policy of the latest image',
      containers({ image: 'store' }),
      containers({ image: 'store', imagePullPolicy: 'IfNotPresent' }),
      'spec.template.spec.containers[store].imagePullPolicy',
    ],
    [
      'a host path instead of an empty directory',
      deployment({ template: template({ volumes: [{ name: 'a' }] }) }),
      deployment({ template: template({ volumes: [{ name: 'a', hostPath: { path: '/a' } }] }) }),
      'spec.template.spec.volumes[a].hostPath',
    ],
    [
      'another target port of a Service',
      service({}),
      service({ ports: [{ port: 80, targetPort: 81 }] }),
      'spec.ports[0].targetPort',
    ],
    [
      'another value in a Secret',
      object('v1', 'Secret', 's', { stringData: { a: 'x' } }),
      object('v1', 'Secret', 's', { data: { a: 'eQ==' } }),
      'data',
    ],
    [
      'an empty security context of a container, which changes the pod template',
      containers({}),
      containers({ securityContext: {} }),
      'spec.template.spec.containers[store].securityContext',
    ],
  ])('differ from %s', (_, one, other, path) => {
    expect(compareManifests([one], [other]).map((finding) => finding.path)).toContain(path);
  });
});

test.each([
  [limited('1000m', '1Gi'), limited(1, '1024Mi')],
  [limited('500m', '1.5Gi'), limited(0.5, '1536Mi')],
  [limited('0.1', '1G'), limited('100m', '1000000k')],
  [claim(), claim({ resources: { requests: { storage: '10240Mi' } } })],
])('equal quantities with different units are no change (%#)', (one, other) => {
  expect(found([one], [other])).toEqual([]);
});

test('different quantities are a change, and so are different units in the data of a ConfigMap', () => {
  expect(found([limited('1000m', '1Gi')], [limited('1000m', '1G')])).toEqual([
    'Deployment spec.template.spec.containers[store].resources.limits.memory (change/pod-template)',
  ]);
  expect(found([configMap({ 'limits.cpu': '1' })], [configMap({ 'limits.cpu': '1000m' })])).toHaveLength(1);
});

describe('an export from a cluster', () => {
  test('may have addresses, volumes and annotations that are not in the manifests', () => {
    const live = [
      exported(
        service({
          type: 'LoadBalancer',
          clusterIP: '10.0.0.1',
          clusterIPs: ['10.0.0.1'],
          ports: [{ port: 80, nodePort: 30000 }],
        }),
        { finalizers: ['a'] },
      ),
      exported(claim({ volumeName: 'pvc-1' }), { annotations: { 'pv.kubernetes.io/bind-completed': 'yes' } }),
    ];
    const written = [service({ type: 'LoadBalancer' }), claim()];
    expect(found(live, written)).toEqual([]);
    expect(found(written, live)).toEqual([]);
  });

  test('does not hide a real change', () => {
    expect(found([exported(service({ clusterIP: 'None' }))], [service({})])).toEqual([
      'Service spec.clusterIP (change/service-address)',
    ]);
    expect(found([claim({ volumeName: 'pvc-1' })], [claim()])).toEqual([
      'PersistentVolumeClaim spec.volumeName (change/claim)',
    ]);
    expect(found([exported(statefulSet())], [statefulSet({ spec: { replicas: 1 } })])).toEqual([
      'StatefulSet spec.replicas (change/scale-in-unknown)',
    ]);
  });

  test('may have objects that controllers created', () => {
    const owned = { ownerReferences: [{ kind: 'StatefulSet', name: 'store', controller: true }] };
    const live = [
      exported(statefulSet()),
      exported(object('v1', 'PersistentVolumeClaim', 'data-store-2', { spec: {} })),
      exported(object('v1', 'Pod', 'store-0'), owned),
      exported(object('v1', 'ConfigMap', 'kube-root-ca.crt')),
      exported(object('v1', 'Secret', 'sh.helm.release.v1.store.v1', { type: 'helm.sh/release.v1' })),
    ];
    expect(found(live, [statefulSet()])).toEqual([]);
    expect(found([...live, exported(claim())], [statefulSet()])).toEqual([
      'PersistentVolumeClaim  (change/removed-state)',
    ]);
  });

  test('may have a namespace that the manifests omit', () => {
    const bare = { ...statefulSet({ namespace: null }) };
    expect(found([exported(statefulSet())], [bare])).toEqual([]);
    expect(found([exported(statefulSet()), exported(deployment(), { namespace: 'market' })], [bare])).not.toEqual([]);
  });
});

test('a complete export does not differ from its manifests', () => {
  const folders = new Folders();
  const pods = {
    ...image('1'),
    spec: {
      ...image('1').spec,
      dnsPolicy: 'ClusterFirst',
      restartPolicy: 'Always',
      schedulerName: 'default-scheduler',
      securityContext: {},
      terminationGracePeriodSeconds: 30,
    },
  };
  const live = {
    apiVersion: 'v1',
    kind: 'List',
    items: [
      {
        ...exported(deployment({ template: pods, revisionHistoryLimit: 10, progressDeadlineSeconds: 600 })),
        status: { replicas: 2 },
      },
    ],
  };
  expect(folders.compare([live], [deployment()])).toEqual({ exitCode: 0, out: 'nothing changes\n', err: '' });
  folders.remove();
});
