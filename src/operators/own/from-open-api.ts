import { QUANTITY, Schema, SchemaShape } from './schema';
import { Fields, isMap, mapOf, mapsOf } from '../../core/manifests/value';
import { withoutUndefined } from '../../core/plan/absent';

/** The keywords against which synth validates custom resources. The API server checks the others. */
const LIMITS = [
  'enum',
  'format',
  'maxItems',
  'maxLength',
  'maxProperties',
  'maximum',
  'minItems',
  'minLength',
  'minProperties',
  'minimum',
  'pattern',
];

/**
 * Converts an OpenAPI schema from a CustomResourceDefinition. The result does not contain CEL rules and other keywords without a counterpart in
 * `Schema`; the definition itself keeps them.
 */
export function fromOpenApi(given: unknown, optional = false): Schema {
  const words = mapOf(given);
  const { default: standard, description, nullable } = words;
  const options = withoutUndefined({
    ...(typeof description === 'string' && { description }),
    default: standard,
    ...(nullable === true && { nullable: true }),
    ...(optional && { optional: true }),
  });
  return Schema._of({
    options,
    limits: Object.fromEntries(Object.entries(words).filter(([word]) => LIMITS.includes(word))),
    ...typeOf(words),
  });
}

function typeOf(words: Fields): Omit<SchemaShape, 'options' | 'limits'> & { readonly limits?: Fields } {
  if (words['x-kubernetes-int-or-string'] === true) {
    return { kind: words.pattern === QUANTITY ? 'quantity' : 'intOrString' };
  }
  switch (words.type) {
    case 'string':
    case 'integer':
    case 'number':
    case 'boolean':
      return { kind: words.type };
    case 'array': {
      const keys = words['x-kubernetes-list-map-keys'];
      const items = fromOpenApi(words.items);
      return words['x-kubernetes-list-type'] === 'map'
        ? { kind: 'mapList', items, keys }
        : { kind: words['x-kubernetes-list-type'] === 'set' ? 'set' : 'list', items };
    }
    case 'object':
      // in both cases the object may have fields that the schema does not list
      if (words['x-kubernetes-preserve-unknown-fields'] === true || words['x-kubernetes-embedded-resource'] === true) {
        return { kind: 'anything', limits: {} };
      }
      return isMap(words.additionalProperties) || words.additionalProperties === true
        ? { kind: 'map', items: fromOpenApi(words.additionalProperties) }
        : objectOf(words);
    default:
      return { kind: 'anything', limits: {} };
  }
}

function objectOf(words: Fields): Omit<SchemaShape, 'options' | 'limits'> {
  const required = Array.isArray(words.required) ? words.required : [];
  const properties = Object.entries(mapOf(words.properties)).map(([name, schema]) => [
    name,
    fromOpenApi(schema, !required.includes(name)),
  ]);
  const choices = mapsOf(words.oneOf).map((each) =>
    Object.keys(each).join() === 'required' && each.required.length === 1 ? String(each.required[0]) : undefined,
  );
  const exactlyOneOf =
    choices.length > 1 && choices.every((name) => name !== undefined) ? (choices as string[]) : undefined;
  return {
    kind: 'object',
    properties: Object.fromEntries(properties),
    exactlyOneOf,
    atomic: words['x-kubernetes-map-type'] === 'atomic' || undefined,
  };
}
