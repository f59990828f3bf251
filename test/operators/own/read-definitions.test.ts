import { App, Chart, Testing } from 'cdk8s';
import { ApiResource } from 'cdk8s-plus-27';
import { Operator, OperatorProps } from '../../../src';
import { folderWith } from '../vendor/stand-ins';

/** A definition as controller-gen v0.19.0 writes it, with keywords that `Schema` does not support. */
function generated(): any {
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: {
      name: 'kettles.kitchen.example.com',
      annotations: { 'controller-gen.kubebuilder.io/version': 'v0.19.0' },
    },
    spec: {
      group: 'kitchen.example.com',
      names: { kind: 'Kettle', listKind: 'KettleList', plural: 'kettles', singular: 'kettle' },
      scope: 'Namespaced',
      versions: [
        {
          name: 'v1',
          served: true,
          storage: true,
          subresources: { status: {} },
          schema: {
            openAPIV3Schema: {
              type: 'object',
              required: ['spec'],
              properties: {
                apiVersion: { type: 'string' },
                kind: { type: 'string' },
                metadata: { type: 'object' },
                spec: {
                  type: 'object',
                  required: ['liters'],
                  properties: {
                    liters: { type: 'integer', format: 'int32', minimum: 0, multipleOf: 2 },
                    lid: { type: 'string', enum: ['open', 'shut'], default: 'shut' },
                    water: {
                      'type': 'object',
                      'properties': { hard: { type: 'boolean' } },
                      'x-kubernetes-preserve-unknown-fields': true,
                    },
                  },
                },
                status: { type: 'object', properties: { celsius: { type: 'number' } } },
              },
            },
          },
        },
      ],
    },
  };
}

function operator(changes: Partial<OperatorProps> = {}) {
  const chart = new Chart(new App(), 'kitchen', { namespace: 'kitchen' });
  return new Operator(chart, 'kettle', {
    definitions: [folderWith({ 'kettles.yaml': [generated()] })],
    controller: {
      image: 'r.example.com/kettle:1.0.0',
      owns: [ApiResource.SERVICES],
      leaseName: 'da1d9c86.example.com',
      webhook: { validating: [{ kind: 'Kettle' }], converting: ['Kettle'] },
    },
    ...changes,
  });
}

const synth = () => Testing.synth(Chart.of(operator()));

test('the schema of a generated definition is not changed', () => {
  const { metadata, spec } = synth().find(({ kind }) => kind === 'CustomResourceDefinition');
  expect(spec.versions).toEqual(generated().spec.versions);
  expect(metadata.annotations).toMatchObject({
    'controller-gen.kubebuilder.io/version': 'v0.19.0',
    'cert-manager.io/inject-ca-from': 'kitchen/kettle-webhook',
  });
  expect(spec.conversion).toMatchObject({
    strategy: 'Webhook',
    webhook: { clientConfig: { service: { path: '/convert' } } },
  });
});

test('a generated definition determines the rights, the webhooks, the types and the validation of custom resources', () => {
  const objects = synth();
  const rules = objects.filter(({ kind }) => kind.endsWith('Role')).flatMap((role) => role.rules);
  expect(rules).toContainEqual(
    expect.objectContaining({
      apiGroups: ['kitchen.example.com'],
      resources: ['kettles/status'],
      verbs: ['patch', 'update'],
    }),
  );
  expect(rules).toContainEqual(
    expect.objectContaining({ resources: ['leases'], resourceNames: ['da1d9c86.example.com'] }),
  );
  expect(
    objects.find(({ kind }) => kind === 'ValidatingWebhookConfiguration').webhooks[0].clientConfig.service.path,
  ).toBe('/validate-kitchen-example-com-v1-kettle');
  const kettle = operator().resource('Kettle');
  expect(kettle.typescript()).toContain("lid: 'open' | 'shut';");
  expect(kettle.typescript()).toContain('water?: unknown;');
  const create = (spec: any) =>
    kettle.create(new Chart(new App(), 'a', { namespace: 'a' }), 'one', { spec }).toJson().spec;
  expect(create({ liters: 2, water: { any: 1 } })).toEqual({ liters: 2, lid: 'shut', water: { any: 1 } });
  expect(() => create({ litres: 2 })).toThrow('fix: did you mean liters?');
});

test('files without definitions cause an error with the path of the construct', () => {
  expect(() => operator({ definitions: ['/nowhere'] })).toThrow(
    'kitchen/kettle: /nowhere: definitions: got no file or folder with that name',
  );
  expect(() => operator({ definitions: undefined })).toThrow('kitchen/kettle: resources: got none');
});
