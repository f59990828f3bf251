import { effectiveCelRules } from './rules';
import { isRequired, Schema, SchemaKind } from './schema';
import { SchemaRule } from './schema-options';
import type * as k8s from '../../core/manifests/k8s';
import { withoutUndefined } from '../../core/plan/absent';

/**
 * The OpenAPI keywords for each kind. Atomic is the default type of lists, but is written so that readers of the
 * definition see it.
 */
const KEYWORDS_BY_KIND: Record<SchemaKind, k8s.JSONSchemaProps> = {
  object: { type: 'object' },
  string: { type: 'string' },
  integer: { type: 'integer' },
  number: { type: 'number' },
  boolean: { type: 'boolean' },
  quantity: { 'anyOf': [{ type: 'integer' }, { type: 'string' }], 'x-kubernetes-int-or-string': true },
  intOrString: { 'anyOf': [{ type: 'integer' }, { type: 'string' }], 'x-kubernetes-int-or-string': true },
  list: { 'type': 'array', 'x-kubernetes-list-type': 'atomic' },
  set: { 'type': 'array', 'x-kubernetes-list-type': 'set' },
  mapList: { 'type': 'array', 'x-kubernetes-list-type': 'map' },
  map: { type: 'object' },
  anything: { 'x-kubernetes-preserve-unknown-fields': true },
};

/**
 * Returns the structural schema without fields that the API server would drop, such as empty maps and lists and
 * `nullable: false`.
 */
export function toOpenApi(schema: Schema): k8s.JSONSchemaProps {
  const { kind, options, properties, items, keys, limits, exactlyOneOf, atomic } = schema._shape;
  const names = Object.keys(properties ?? {});
  const required = names.filter((name) => isRequired(properties![name])).sort();
  const rules = effectiveCelRules(schema);
  return {
    ...KEYWORDS_BY_KIND[kind],
    ...limits,
    ...withoutUndefined({ description: options.description, default: options.default }),
    ...(options.nullable && { nullable: true }),
    ...(names.length > 0 && {
      properties: Object.fromEntries(names.map((name) => [name, toOpenApi(properties![name])])),
    }),
    ...(required.length > 0 && { required }),
    ...(exactlyOneOf && { oneOf: exactlyOneOf.map((name) => ({ required: [name] })) }),
    ...(items && kind === 'map' && { additionalProperties: toOpenApi(items) }),
    ...(items && kind !== 'map' && { items: toOpenApi(items) }),
    ...withoutUndefined({ 'x-kubernetes-list-map-keys': keys }),
    ...(atomic && { 'x-kubernetes-map-type': 'atomic' }),
    ...(rules.length > 0 && { 'x-kubernetes-validations': rules.map(validationRule) }),
  };
}

function validationRule({ rule, message, messageExpression, reason, fieldPath }: SchemaRule): k8s.ValidationRule {
  return withoutUndefined({
    rule,
    message,
    messageExpression,
    reason,
    fieldPath,
  });
}
