import { Case } from './cases';
import { definition } from './objects';

const version = (name: string, spec: object, more: object = {}) => ({
  name,
  served: true,
  storage: true,
  schema: { openAPIV3Schema: { type: 'object', properties: { spec: { type: 'object', ...spec } } } },
  ...more,
});
const SPEC = 'spec.versions[v1].schema.openAPIV3Schema.properties.spec';
const size = (schema: object) => ({ properties: { size: { type: 'integer', ...schema } } });
const refused = (when: string, was: object, is: object, path: string, ...says: string[]): Case => ({
  when,
  before: [definition([version('v1', was)])],
  after: [definition([version('v1', is)])],
  finds: [`${SPEC}.${path}`],
  says,
});
const accepted = (when: string, was: object, is: object): Case => ({
  when,
  before: [definition([version('v1', was)])],
  after: [definition([version('v1', is)])],
});
const webhook = (versions: object[]) => ({
  ...definition(versions),
  spec: { ...definition(versions).spec, conversion: { strategy: 'Webhook' } },
});
const KEEPS_UNKNOWN = { 'x-kubernetes-preserve-unknown-fields': true };
const INT_OR_STRING = { 'x-kubernetes-int-or-string': true };
const rule = (...texts: string[]) => ({ 'x-kubernetes-validations': texts.map((text) => ({ rule: text })) });
const [OLD, NEW] = [size({}), { properties: { replicas: { type: 'integer' } } }];
const kept = version('v1', OLD, { storage: false });
const stored = (versions: object[], ...storedVersions: string[]) => ({
  ...definition(versions),
  status: { storedVersions },
});

/** Changes of CustomResourceDefinitions. */
export const DEFINITION_CASES: Record<string, Case[]> = {
  'change/resource-schema': [
    refused(
      'a field is removed',
      { properties: { size: {}, zone: {} } },
      { properties: { size: {} } },
      'properties.zone',
      'drops stored values',
      'in a later commit',
    ),
    refused('all fields are removed', size({}), {}, 'properties', 'drops stored values'),
    refused(
      'a field gets another type',
      size({}),
      size({ type: 'string' }),
      'properties.size.type',
      'stored objects that do not fit the new schema are invalid',
    ),
    refused('a field becomes required', size({}), { ...size({}), required: ['size'] }, 'required', 'are invalid'),
    refused('a maximum is lower', size({ maximum: 9 }), size({ maximum: 5 }), 'properties.size.maximum'),
    refused(
      'a maximum becomes exclusive',
      size({ maximum: 9 }),
      size({ maximum: 9, exclusiveMaximum: true }),
      'properties.size.exclusiveMaximum',
    ),
    refused('a minimum is new', size({}), size({ minimum: 1 }), 'properties.size.minimum'),
    refused(
      'the minimum length increases',
      size({ type: 'string', minLength: 1 }),
      size({ type: 'string', minLength: 3 }),
      'properties.size.minLength',
    ),
    refused('an allowed value is removed', size({ enum: ['a', 'b'] }), size({ enum: ['a'] }), 'properties.size.enum'),
    refused(
      'a pattern is new',
      size({ type: 'string' }),
      size({ type: 'string', pattern: 'b' }),
      'properties.size.pattern',
    ),
    refused('numbers have fewer bits', size({ format: 'int64' }), size({ format: 'int32' }), 'properties.size.format'),
    refused('a field does not accept null anymore', size({ nullable: true }), size({}), 'properties.size.nullable'),
    refused(
      'unknown fields are not stored anymore',
      KEEPS_UNKNOWN,
      {},
      'x-kubernetes-preserve-unknown-fields',
      'drops stored values',
    ),
    refused(
      'a map does not accept arbitrary keys anymore',
      { additionalProperties: { type: 'string' } },
      {},
      'additionalProperties',
      'drops stored values',
    ),
    refused(
      'values in a map get another type',
      { additionalProperties: { type: 'string' } },
      { additionalProperties: { type: 'integer' } },
      'additionalProperties.type',
    ),
    refused(
      'a field of list elements is removed',
      { properties: { disks: { type: 'array', items: size({}) } } },
      { properties: { disks: { type: 'array', items: { properties: {} } } } },
      'properties.disks.items.properties.size',
    ),
    refused(
      'a new rule reads an existing field',
      size({}),
      { ...size({}), ...rule('self.size % 2 == 1') },
      'x-kubernetes-validations',
    ),
    accepted('a field is added', size({}), { properties: { ...size({}).properties, zone: {} } }),
    accepted(
      'limits get wider',
      size({ maximum: 5, minimum: 1, enum: [1] }),
      size({ maximum: 9, enum: [1, 2], format: 'int64' }),
    ),
    accepted('a field accepts strings in addition to whole numbers', size({}), {
      properties: { size: { ...INT_OR_STRING, anyOf: [{ type: 'integer' }, { type: 'string' }], pattern: '%$' } },
    }),
    accepted('a required field has a default', size({}), { ...size({ default: 1 }), required: ['size'] }),
    accepted('a removed field is still stored', size({}), KEEPS_UNKNOWN),
    accepted('unknown fields will be stored', size({}), { ...size({}), ...KEEPS_UNKNOWN }),
    accepted('a new rule reads a new field', size({}), {
      properties: { ...size({}).properties, zone: {} },
      ...rule('!has(self.zone) || self.size > 1'),
    }),
    accepted('a new rule only compares changes', size({}), { ...size({}), ...rule('self.size == oldSelf.size') }),
    accepted(
      'a rule is written differently',
      { ...size({}), ...rule('self.size > 1') },
      { ...size({}), ...rule('1 < self.size') },
    ),
    accepted('only a description changes', size({}), size({ description: 'The size.' })),
    {
      when: 'the version is neither served nor stored',
      before: [definition([version('v1', OLD, { served: false, storage: false }), version('v2', OLD)])],
      after: [definition([version('v1', NEW, { served: false, storage: false }), version('v2', OLD)])],
    },
  ],
  'change/stored-version': [
    {
      when: 'the storage version is removed',
      before: [definition([version('v1', OLD)])],
      after: [definition([version('v2', OLD)])],
      finds: ['spec.versions[v1]'],
      says: ['keep it with served: true', 'status.storedVersions'],
    },
    {
      when: 'a version is removed in which objects may still be stored',
      before: [stored([kept, version('v2', OLD)], 'v1', 'v2')],
      after: [definition([version('v2', OLD)])],
      finds: ['spec.versions[v1]'],
    },
    {
      when: 'all objects are already stored in the remaining version',
      before: [stored([kept, version('v2', OLD)], 'v2')],
      after: [definition([version('v2', OLD)])],
    },
  ],
  'change/storage-version': [
    {
      when: 'the new storage version lacks fields, and there is no conversion webhook',
      before: [definition([version('v1', OLD), version('v2', NEW, { storage: false })])],
      after: [definition([kept, version('v2', NEW)])],
      finds: ['spec.versions[v2].storage'],
      says: ['drops or refuses spec.size', 'add the webhook in a first commit'],
    },
    {
      when: 'the webhook is added in the same change',
      before: [definition([version('v1', OLD)])],
      after: [webhook([kept, version('v2', NEW)])],
      finds: ['spec.versions[v2]'],
      says: ['add the webhook and v2 with storage: false in a first commit'],
    },
    {
      when: 'the webhook is removed while a version needs it',
      before: [webhook([kept, version('v2', NEW)])],
      after: [definition([kept, version('v2', NEW)])],
      finds: ['spec.conversion'],
      says: ['keep the webhook until v1 has served: false'],
    },
    {
      when: 'the webhook already exists',
      before: [webhook([version('v1', OLD), version('v2', NEW, { storage: false })])],
      after: [webhook([kept, version('v2', NEW)])],
    },
    {
      when: 'the webhook is removed together with the last version that needs it',
      before: [webhook([kept, version('v2', NEW)])],
      after: [definition([{ ...kept, served: false }, version('v2', NEW)])],
    },
    {
      when: 'both versions have the same fields',
      before: [definition([version('v1', OLD)])],
      after: [definition([kept, version('v2', OLD)])],
    },
  ],
};
