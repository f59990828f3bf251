import { Chart, JsonPatch, Testing } from 'cdk8s';
import { ApiResource } from 'cdk8s-plus-27';
import { cacheChart, cacheController, cacheOperator, cacheResource, cacheVersion, complaints } from './cache';
import {
  Certificates,
  CustomResource,
  OperatorController,
  OperatorProps,
  Platform,
  ResourceScope,
  Schema,
  Scrape,
} from '../../../src';
import { Domain } from '../../../src/core/plan';
import { golden } from '../../render/builtin/golden';
import { structuralFindings } from '../../render/builtin/structure';

expect.addSnapshotSerializer({ test: (value) => typeof value === 'string', print: (value) => value as string });

function objectsOf(controller: Partial<OperatorController> = {}, chart: Chart = cacheChart()): any[] {
  cacheOperator({ controller: cacheController(controller) }, chart);
  return Testing.synth(chart);
}

const CA = Buffer.from('-----BEGIN CERTIFICATE-----\nMII=\n-----END CERTIFICATE-----\n').toString('base64');
const converting = () =>
  cacheResource({
    conversionWebhook: true,
    versions: [cacheVersion({ name: 'v1beta1' }), cacheVersion({ storage: true })],
  });

test('the controller and its rights are rendered as in the snapshot', () => {
  expect(golden(objectsOf().filter(({ kind }) => kind !== 'CustomResourceDefinition'))).toMatchSnapshot();
});

describe.each<[string, Partial<OperatorController>]>([
  ['one pod', {}],
  ['three pods, with metrics for a Prometheus operator', { replicas: 3, metrics: { scrape: Scrape.podMonitor() } }],
  ['two watched namespaces', { watchedNamespaces: ['shop', 'bank'] }],
  ['a webhook', { webhook: {} }],
  ['no leader election', { leaderElection: false }],
])('with %s', (_, controller) => {
  test('the objects are consistent', () => {
    expect(
      structuralFindings(objectsOf(controller), {
        kubernetesMinor: 34,
        externalSecrets: ['cache-operator-webhook-tls'],
      }),
    ).toEqual([]);
  });

  test('the objects match the plan', () => {
    const operator = cacheOperator({ controller: cacheController(controller) });
    const [{ livenessProbe, readinessProbe, placement, replicas }] = (operator as any).workload.readBack().components;
    const [planned] = operator._plan.components;
    expect({ livenessProbe, readinessProbe, placement, replicas }).toEqual({
      livenessProbe: planned.livenessProbe,
      readinessProbe: planned.readinessProbe,
      placement: planned.placement,
      replicas: planned.replicas,
    });
  });
});

test('two pods run on different nodes, and drains evict one at a time', () => {
  const objects = objectsOf({ replicas: 2 });
  const { spec } = objects.find(({ kind }) => kind === 'Deployment').spec.template;
  expect(spec.topologySpreadConstraints).toMatchObject([
    { maxSkew: 1, minDomains: 3, topologyKey: 'kubernetes.io/hostname', whenUnsatisfiable: 'DoNotSchedule' },
  ]);
  expect(objects.find(({ kind }) => kind === 'PodDisruptionBudget').spec).toMatchObject({
    maxUnavailable: 1,
    unhealthyPodEvictionPolicy: 'AlwaysAllow',
  });
});

test('two pods prefer different zones', () => {
  const chart = cacheChart();
  const other = new Chart(chart, 'zoned', { namespace: 'operators' });
  Platform.onPrem({ kubernetesVersion: '1.34', zones: ['a', 'b', 'c'] }).applyTo(other);
  expect(cacheOperator({ controller: cacheController({ replicas: 2 }) }, other)._plan.components[0].placement).toEqual([
    { domain: Domain.HOST, maxPods: 1, required: true },
    { domain: Domain.ZONE, maxPods: 1, required: false },
  ]);
});

test('a single pod has no disruption budget, because it would have no effect', () => {
  expect(objectsOf().some(({ kind }) => kind === 'PodDisruptionBudget')).toBe(false);
});

test('a controller without leader election stops before its replacement starts, and has no rights on Leases', () => {
  const objects = objectsOf({ leaderElection: false });
  expect(objects.find(({ kind }) => kind === 'Deployment').spec.strategy).toEqual({ type: 'Recreate' });
  expect(JSON.stringify(objects)).not.toContain('leases');
});

test('the program is configured with environment variables', () => {
  const [container] = objectsOf({ watchedNamespaces: ['shop', 'bank'], webhook: {} }).find(
    ({ kind }) => kind === 'Deployment',
  ).spec.template.spec.containers;
  expect(Object.fromEntries(container.env.map(({ name, value }: any) => [name, value]))).toEqual({
    HEALTH_PORT: '8081',
    LEADER_ELECTION: 'true',
    LEADER_ELECTION_LEASE: 'cache-operator',
    METRICS_PORT: '8080',
    OPERATOR_NAMESPACE: 'operators',
    WATCH_NAMESPACE: 'shop,bank',
    WEBHOOK_CERTIFICATES: '/tmp/k8s-webhook-server/serving-certs',
    WEBHOOK_PORT: '9443',
  });
});

test('the network policy allows the metrics collector to read metrics, and all clients to call the webhook', () => {
  const { ingress } = objectsOf({ webhook: {} }).find(({ kind }) => kind === 'NetworkPolicy').spec;
  expect(ingress).toEqual([
    {
      from: [{ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'monitoring' } } }],
      ports: [{ port: 8080, protocol: 'TCP' }],
    },
    { ports: [{ port: 9443, protocol: 'TCP' }] },
  ]);
});

describe('a conversion webhook', () => {
  const convertible = (controller: Partial<OperatorController>) => {
    const chart = cacheChart();
    cacheOperator({ resources: [converting()], controller: cacheController(controller) }, chart);
    return Testing.synth(chart);
  };

  test('has a Service and a certificate, and cert-manager writes its certificate authority to the definition', () => {
    const objects = convertible({ webhook: {} });
    const { metadata, spec } = objects.find(({ kind }) => kind === 'CustomResourceDefinition');
    const service = objects.find(
      ({ kind, metadata: { name } }) => kind === 'Service' && name === 'cache-operator-webhook',
    );
    const certificate = objects.find(
      ({ kind, metadata: { name } }) => kind === 'Certificate' && name === 'cache-operator-webhook',
    );
    expect(spec.conversion).toEqual({
      strategy: 'Webhook',
      webhook: {
        clientConfig: {
          service: {
            name: 'cache-operator-webhook',
            namespace: 'operators',
            path: '/convert',
            port: service.spec.ports[0].port,
          },
        },
        conversionReviewVersions: ['v1'],
      },
    });
    expect(metadata.annotations['cert-manager.io/inject-ca-from']).toBe('operators/cache-operator-webhook');
    expect(certificate.spec.dnsNames).toContain('cache-operator-webhook.operators.svc');
    const { template } = objects.find(({ kind }) => kind === 'Deployment').spec;
    expect(template.spec.volumes).toContainEqual({
      name: 'webhook-certificate',
      secret: { defaultMode: 0o440, secretName: certificate.spec.secretName },
    });
  });

  test('can have its certificate authority in a Secret of the user', () => {
    const objects = convertible({ webhook: { certificates: Certificates.secrets({ webhook: 'my-tls' }) } });
    expect(
      objects.find(({ kind }) => kind === 'CustomResourceDefinition').metadata.annotations[
        'cert-manager.io/inject-ca-from-secret'
      ],
    ).toBe('operators/my-tls');
    expect(objects.filter(({ kind }) => kind === 'Certificate')).toEqual([]);
  });

  test('keeps the certificate authority that the user declares', () => {
    const { metadata, spec } = convertible({
      webhook: { certificates: Certificates.secrets({ webhook: 'my-tls' }), caBundle: CA },
    }).find(({ kind }) => kind === 'CustomResourceDefinition');
    expect(spec.conversion.webhook.clientConfig.caBundle).toBe(CA);
    expect(Object.keys(metadata.annotations).filter((key) => key.startsWith('cert-manager'))).toEqual([]);
  });

  test('is refused if the controller has no webhook', () => {
    expect(complaints(() => convertible({}))).toEqual([
      expect.stringContaining('conversionWebhook of Cache: got true with a controller without a webhook'),
    ]);
  });
});

describe('the rights of users', () => {
  const roles = (changes: Parameters<typeof cacheOperator>[0] = {}) => {
    const chart = cacheChart();
    cacheOperator(changes, chart);
    return Testing.synth(chart).filter(
      ({ kind, metadata }) => kind === 'ClusterRole' && JSON.stringify(metadata.labels).includes('aggregate-to'),
    );
  };

  test('are added to the roles of Kubernetes, each of which includes the previous one', () => {
    expect(
      roles().map(({ metadata: { name, labels }, rules }) => [
        name,
        Object.keys(labels)
          .filter((label) => label.includes('aggregate'))
          .join(),
        rules.map(({ resources, verbs }: any) => `${resources}: ${verbs}`).join('; '),
      ]),
    ).toEqual([
      [
        'operators:cache-operator:view',
        'rbac.authorization.k8s.io/aggregate-to-view',
        'caches: get,list,watch; caches/scale: get',
      ],
      [
        'operators:cache-operator:edit',
        'rbac.authorization.k8s.io/aggregate-to-edit',
        'caches: create,delete,patch,update; caches/scale: patch,update',
      ],
      ['operators:cache-operator:admin', 'rbac.authorization.k8s.io/aggregate-to-admin', 'caches: deletecollection'],
    ]);
  });

  test('are omitted with userRoles: false, and for cluster-scoped kinds', () => {
    expect(roles({ userRoles: false })).toEqual([]);
    expect(roles({ resources: [cacheResource({ scope: ResourceScope.CLUSTER })] })).toEqual([]);
  });
});

test('the controller does not get the roles of users', () => {
  const bound = objectsOf()
    .filter(({ kind }) => kind === 'ClusterRoleBinding')
    .map(({ roleRef }) => roleRef.name);
  expect(bound).toEqual(['operators:cache-operator-controller']);
});

test('objects can be patched, and a patch that breaks a rule is refused', () => {
  const chart = cacheChart();
  const operator = cacheOperator({ controller: cacheController({ replicas: 2 }) }, chart);
  operator
    .object('PodDisruptionBudget', 'cache-operator-controller')
    .addJsonPatch(JsonPatch.replace('/spec/maxUnavailable', 2));
  expect(() => Testing.synth(chart)).toThrow('disruption/budget');
});

test.each<[string, () => unknown, string]>([
  [
    'a second pod without leader election',
    () => objectsOf({ leaderElection: false, replicas: 2 }),
    'controller.replicas: got 2 without leader election',
  ],
  [
    'a port that is already used',
    () => objectsOf({ healthPort: 8080 }),
    'port metrics of the controller: got 8080, which is also the port health',
  ],
  ['an invalid port', () => objectsOf({ healthPort: 0 }), 'port health of the controller: got 0'],
  [
    'an empty list of watched namespaces',
    () => objectsOf({ watchedNamespaces: [] }),
    'controller.watchedNamespaces: got none',
  ],
  [
    'a repeated watched namespace',
    () => objectsOf({ watchedNamespaces: ['a', 'a'] }),
    "controller.watchedNamespaces: got 'a' twice",
  ],
  [
    'a pattern for watched namespaces',
    () => objectsOf({ watchedNamespaces: ['team-*'] }),
    "controller.watchedNamespaces: got 'team-*'",
  ],
  [
    'a finalizer on an unknown kind',
    () => objectsOf({ finalizes: ['Cahce'] }),
    "controller.finalizes: got 'Cahce', expected one of Cache\n  fix: did you mean Cache?",
  ],
  ['an invalid image', () => objectsOf({ image: 'Not An Image' }), "controller.image: got the image 'Not An Image'"],
  ['the user root', () => objectsOf({ user: 0 }), 'user of controller: got 0'],
  [
    'the variable WATCH_NAMESPACE',
    () => objectsOf({ pods: { environment: { WATCH_NAMESPACE: 'x' } } }),
    'environment variable WATCH_NAMESPACE of controller',
  ],
  ['an operator without custom resources', () => cacheOperator({ resources: [] }), 'resources: got none'],
  ['a chart without a namespace', () => cacheOperator({}, new Chart(cacheChart(), 'nowhere')), 'namespace: got none'],
  [
    'an unknown kind',
    () => cacheOperator().resource('Cach'),
    "resource: got 'Cach', expected one of Cache\n  fix: did you mean Cache?",
  ],
  ['an unknown object', () => cacheOperator().object('Service', 'x'), 'object: got Service x'],
  ['an invalid operator name', () => cacheOperator({ operatorName: 'Cache_Operator' }), 'name: got "Cache_Operator"'],
  [
    'an invalid namespace of the metrics collector',
    () => objectsOf({ metrics: { collectorNamespace: 'Monitoring' } }),
    "controller.metrics.collectorNamespace: got 'Monitoring'",
  ],
  [
    'a relative path for certificates',
    () => objectsOf({ webhook: { certificatePath: 'certs' } }),
    "controller.webhook.certificatePath: got 'certs'",
  ],
  [
    'an authority without Base64',
    () => objectsOf({ webhook: { caBundle: '-----BEGIN CERTIFICATE-----' } }),
    'controller.webhook.caBundle: got PEM without Base64',
  ],
  [
    'an authority that is not PEM',
    () => objectsOf({ webhook: { caBundle: 'Cg==' } }),
    'controller.webhook.caBundle: got text that is not PEM in Base64',
  ],
  [
    'a right without verbs',
    () => objectsOf({ permissions: [{ apiGroup: '', resource: 'pods', verbs: [] }] }),
    'controller.permissions on pods: got no verb',
  ],
  [
    'a declared schema for the conditions in the status',
    () =>
      cacheOperator({
        resources: [
          cacheResource({ versions: [cacheVersion({ status: Schema.object({ conditions: Schema.anything() }) })] }),
        ],
      }),
    'status.conditions: got a schema of your own',
  ],
])('%s is refused', (_, act, told) => {
  expect(complaints(act)).toEqual([expect.stringContaining(told)]);
});

describe('two operators', () => {
  const second = (changes: Partial<OperatorProps>) => {
    const chart = cacheChart();
    cacheOperator({}, chart);
    return complaints(() =>
      cacheOperator({ operatorName: 'other', ...changes }, new Chart(chart, 'second', { namespace: 'second' })),
    );
  };
  const kind = (changes: Partial<CustomResource>) => [
    cacheResource({ kind: 'Cart', shortNames: [], categories: [], ...changes }),
  ];
  const other = { group: 'shop.example.com', controller: cacheController({ finalizes: [] }) };

  test.each<[string, Partial<OperatorProps>, string]>([
    [
      'a kind',
      {},
      "names of Cache.cache.example.com: got 'caches', which Cache.cache.example.com of operators/cache-operator has",
    ],
    [
      'a plural in the same group',
      { resources: kind({ plural: 'caches' }), controller: other.controller },
      "names of Cart.cache.example.com: got 'caches', which Cache",
    ],
    [
      'a kind in the same group',
      { resources: kind({ kind: 'Cache', plural: 'stores', singular: 'store' }) },
      "got 'Cache', which Cache",
    ],
    [
      'a short name, even in different groups',
      { ...other, resources: kind({ shortNames: ['ca'] }) },
      "operators/second/cache-operator: names of Cart.shop.example.com: got the short name 'ca', which Cache.cache.example.com of operators/cache-operator has",
    ],
    [
      'a short name that is a category of the other',
      { ...other, resources: kind({ shortNames: ['all'] }) },
      "got the short name 'all'",
    ],
    [
      'a category that is a short name of the other',
      { ...other, resources: kind({ categories: ['ca'] }) },
      "got the short name 'ca'",
    ],
  ])('in one app may not share %s', (_, changes, told) => {
    expect(second(changes)).toEqual([expect.stringContaining(told)]);
  });

  test('in one app may share kinds and plurals in different groups, and categories', () => {
    expect(second({ ...other, resources: [cacheResource({ shortNames: [] })] })).toEqual([]);
  });

  test('in different apps may share all names, because each app stands for one cluster', () => {
    expect([cacheOperator(), cacheOperator()]).toHaveLength(2);
  });
});

test('a controller can own custom resources of another operator', () => {
  const rules = objectsOf({
    owns: [ApiResource.custom({ apiGroup: 'kafka.strimzi.io', resourceType: 'kafkas' })],
  }).find(
    ({ kind, metadata }) => kind === 'ClusterRole' && metadata.name === 'operators:cache-operator-controller',
  ).rules;
  expect(rules.map(({ apiGroups, resources }: any) => `${apiGroups}/${resources}`)).toContain(
    'kafka.strimzi.io/kafkas',
  );
});

test('a variable of the controller that is too long for Linux is refused', () => {
  expect(() => objectsOf({ pods: { environment: { RULES: 'x'.repeat(128 * 1024) } } })).toThrow(
    'the size of the variable RULES',
  );
});
