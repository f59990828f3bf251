import { Testing } from 'cdk8s';
import { cacheChart, cacheController, cacheOperator, cacheResource, cacheVersion, complaints } from './cache';
import {
  AdmissionFailurePolicy,
  AdmissionOperation,
  Certificates,
  CustomResource,
  OperatorController,
  OperatorWebhook,
  ResourceScope,
} from '../../../src';

function objectsOf(
  webhook: OperatorWebhook,
  resource: Partial<CustomResource> = {},
  controller: Partial<OperatorController> = {},
): any[] {
  const chart = cacheChart();
  cacheOperator(
    { resources: [cacheResource(resource)], controller: cacheController({ webhook, ...controller }) },
    chart,
  );
  return Testing.synth(chart);
}

const configuration = (sort: string, objects: any[]) =>
  objects.find(({ kind }) => kind === `${sort}WebhookConfiguration`);
const one = (webhook: OperatorWebhook, resource?: Partial<CustomResource>, controller?: Partial<OperatorController>) =>
  configuration('Validating', objectsOf(webhook, resource, controller)).webhooks[0];

test('a webhook that declares only its kind gets a complete configuration', () => {
  const objects = objectsOf({ validating: [{ kind: 'Cache' }], mutating: [{ kind: 'Cache' }] });
  expect(configuration('Validating', objects)).toEqual({
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingWebhookConfiguration',
    metadata: {
      name: 'operators.cache-operator',
      labels: {
        'app.kubernetes.io/name': 'cache-operator',
        'app.kubernetes.io/instance': 'cache-operator',
        'app.kubernetes.io/managed-by': 'cdk8s-data',
      },
      annotations: { 'cert-manager.io/inject-ca-from': 'operators/cache-operator-webhook' },
    },
    webhooks: [
      {
        name: 'v1.caches.cache.example.com',
        admissionReviewVersions: ['v1'],
        clientConfig: {
          service: {
            name: 'cache-operator-webhook',
            namespace: 'operators',
            path: '/validate-cache-example-com-v1-cache',
            port: 9443,
          },
        },
        failurePolicy: 'Fail',
        matchPolicy: 'Equivalent',
        namespaceSelector: {
          matchExpressions: [
            { key: 'kubernetes.io/metadata.name', operator: 'NotIn', values: ['kube-system', 'operators'] },
          ],
        },
        rules: [
          {
            apiGroups: ['cache.example.com'],
            apiVersions: ['v1'],
            operations: ['CREATE', 'UPDATE'],
            resources: ['caches'],
            scope: 'Namespaced',
          },
        ],
        sideEffects: 'None',
        timeoutSeconds: 10,
      },
    ],
  });
  expect(configuration('Mutating', objects).webhooks).toEqual([
    {
      ...configuration('Validating', objects).webhooks[0],
      clientConfig: expect.objectContaining({
        service: expect.objectContaining({ path: '/mutate-cache-example-com-v1-cache' }),
      }),
      reinvocationPolicy: 'Never',
    },
  ]);
});

test('the configuration refers to the address for which the Service and the certificate exist', () => {
  const objects = objectsOf({ port: 8443, validating: [{ kind: 'Cache' }] });
  const { service } = configuration('Validating', objects).webhooks[0].clientConfig;
  const found = objects.find(({ kind, metadata: { name } }) => kind === 'Service' && name === service.name);
  expect(found.spec.ports.map(({ port }: any) => port)).toEqual([service.port]);
  expect(
    objects.find(({ kind, metadata: { name } }) => kind === 'Certificate' && name === service.name).spec.dnsNames,
  ).toContain(`${service.name}.${service.namespace}.svc`);
});

test('the declared options of a webhook are in the configuration', () => {
  expect(
    one({
      validating: [
        {
          kind: 'Cache',
          operations: [AdmissionOperation.DELETE],
          path: '/may-go',
          timeoutSeconds: 30,
          failurePolicy: AdmissionFailurePolicy.IGNORE,
        },
      ],
    }),
  ).toMatchObject({
    clientConfig: { service: { path: '/may-go' } },
    failurePolicy: 'Ignore',
    rules: [{ operations: ['DELETE'] }],
    timeoutSeconds: 30,
  });
  expect(
    configuration('Mutating', objectsOf({ mutating: [{ kind: 'Cache', reinvoked: true }] })).webhooks[0]
      .reinvocationPolicy,
  ).toBe('IfNeeded');
});

test('a controller with watched namespaces validates only objects in these', () => {
  expect(
    one({ validating: [{ kind: 'Cache' }] }, {}, { watchedNamespaces: ['shop', 'bank'] }).namespaceSelector,
  ).toEqual({ matchExpressions: [{ key: 'kubernetes.io/metadata.name', operator: 'In', values: ['bank', 'shop'] }] });
});

test('a webhook for a cluster-scoped kind has no namespace selector', () => {
  const { namespaceSelector, rules } = one({ validating: [{ kind: 'Cache' }] }, { scope: ResourceScope.CLUSTER });
  expect([namespaceSelector, rules[0].scope]).toEqual([undefined, 'Cluster']);
});

test('a certificate authority of the user is in the configuration, and cert-manager does not replace it', () => {
  const caBundle = Buffer.from('-----BEGIN CERTIFICATE-----').toString('base64');
  const { metadata, webhooks } = configuration(
    'Validating',
    objectsOf({ certificates: Certificates.secrets({ webhook: 'my-tls' }), caBundle, validating: [{ kind: 'Cache' }] }),
  );
  expect([webhooks[0].clientConfig.caBundle, metadata.annotations]).toEqual([caBundle, undefined]);
});

test('a webhook receives the storage version, or the declared version', () => {
  const versions = [
    cacheVersion({ name: 'v1beta1' }),
    cacheVersion({ storage: true }),
    cacheVersion({ name: 'v2', served: false }),
  ];
  expect(one({ validating: [{ kind: 'Cache' }] }, { versions }).rules[0].apiVersions).toEqual(['v1']);
  expect(one({ validating: [{ kind: 'Cache', version: 'v1beta1' }] }, { versions }).rules[0].apiVersions).toEqual([
    'v1beta1',
  ]);
});

test('an operator without admission webhooks has no configuration', () => {
  expect(objectsOf({}).filter(({ kind }) => /WebhookConfiguration$/.test(kind))).toEqual([]);
});

const both = (changes: Partial<CustomResource> = {}) => ({
  versions: [cacheVersion({ storage: true }), cacheVersion({ name: 'v2', served: false })],
  ...changes,
});

test.each<[string, OperatorWebhook, string, Partial<CustomResource> | undefined]>(
  (
    [
      [
        'a kind that the operator does not define',
        { validating: [{ kind: 'Cach' }] },
        "controller.webhook: validating of Cach: got the kind 'Cach', expected one of Cache\n  fix: did you mean Cache?",
      ],
      [
        'a version that is not served',
        { mutating: [{ kind: 'Cache', version: 'v2' }] },
        "mutating of Cache: got version 'v2', expected one that is served: v1\n  fix: did you mean v1?",
        both(),
      ],
      [
        'a timeout of 0 seconds',
        { validating: [{ kind: 'Cache', timeoutSeconds: 0 }] },
        'timeoutSeconds: got 0, expected a whole number from 1 to 30\n  fix: timeoutSeconds: 1',
      ],
      [
        'a timeout that is too long',
        { validating: [{ kind: 'Cache', timeoutSeconds: 31 }] },
        'timeoutSeconds: got 31, expected a whole number from 1 to 30\n  fix: timeoutSeconds: 30',
      ],
      [
        'a timeout with a fraction',
        { validating: [{ kind: 'Cache', timeoutSeconds: 1.5 }] },
        'timeoutSeconds: got 1.5',
      ],
      ['an empty list of operations', { validating: [{ kind: 'Cache', operations: [] }] }, 'operations: got none'],
      [
        'a repeated operation',
        { validating: [{ kind: 'Cache', operations: [AdmissionOperation.CREATE, AdmissionOperation.CREATE] }] },
        'operations: got CREATE twice',
      ],
      [
        'a mutating webhook for DELETE',
        { mutating: [{ kind: 'Cache', operations: [AdmissionOperation.DELETE] }] },
        'operations: got DELETE, expected CREATE or UPDATE',
      ],
      ['a path without a slash', { validating: [{ kind: 'Cache', path: 'validate' }] }, "path: got 'validate'"],
      [
        'a path in upper case',
        { validating: [{ kind: 'Cache', path: '/validateCache' }] },
        "path: got '/validateCache'",
      ],
      [
        'a path that two webhooks use',
        { validating: [{ kind: 'Cache', path: '/ask' }], mutating: [{ kind: 'Cache', path: '/ask' }] },
        "validating of Cache: path: got '/ask', which mutating of Cache also uses",
      ],
      [
        'the path of the conversion',
        { validating: [{ kind: 'Cache', path: '/convert' }] },
        "path: got '/convert', which the conversion between versions also uses",
        both({ conversionWebhook: true }),
      ],
      [
        'a second validating webhook for one version',
        { validating: [{ kind: 'Cache' }, { kind: 'Cache', path: '/other' }] },
        'validating of Cache: got two for v1, expected one',
      ],
    ] as [string, OperatorWebhook, string, Partial<CustomResource>?][]
  ).map(([situation, webhook, told, resource]) => [situation, webhook, told, resource]),
)('%s is refused', (_, webhook, told, resource) => {
  expect(complaints(() => objectsOf(webhook, resource))).toEqual([
    expect.stringMatching(new RegExp(`^operators/cache-operator: .*${told.replace(/[.?]/g, '\\$&')}`)),
  ]);
});
