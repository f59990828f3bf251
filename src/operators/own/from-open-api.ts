import { QUANTITY_PATTERN, Schema, SchemaShape } from './schema';
import { Fields, isMap, asMap, asMaps } from '../../core/manifests/value';
import { withoutUndefined } from '../../core/plan/absent';

/** The keywords against which synth validates custom resources. The API server checks the others. */
const LIMIT_KEYWORDS = [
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
 * Converts an OpenAPI schema from a CustomResourceDefinition. The result does not contain CEL rules and other keywords
 * without a counterpart in `Schema`; the definition itself keeps them.
 */
export function fromOpenApi(openApiSchema: unknown, optional = false): Schema {
  const keywords = asMap(openApiSchema);
  const { default: defaultValue, description, nullable } = keywords;
  const options = withoutUndefined({
    ...(typeof description === 'string' && { description }),
    default: defaultValue,
    ...(nullable === true && { nullable: true }),
    ...(optional && { optional: true }),
  });
  return Schema._of({
    options,
    limits: Object.fromEntries(Object.entries(keywords).filter(([word]) => LIMIT_KEYWORDS.includes(word))),
    ...readShape(keywords),
  });
}

function readShape(keywords: Fields): Omit<SchemaShape, 'options' | 'limits'> & { readonly limits?: Fields } {
  if (keywords['x-kubernetes-int-or-string'] === true) {
    return { kind: keywords.pattern === QUANTITY_PATTERN ? 'quantity' : 'intOrString' };
  }
  switch (keywords.type) {
    case 'string':
    case 'integer':
    case 'number':
    case 'boolean':
      return { kind: keywords.type };
    case 'array': {
      const keys = keywords['x-kubernetes-list-map-keys'];
      const items = fromOpenApi(keywords.items);
      return keywords['x-kubernetes-list-type'] === 'map'
        ? { kind: 'mapList', items, keys }
        : { kind: keywords['x-kubernetes-list-type'] === 'set' ? 'set' : 'list', items };
    }
    case 'object':
      // in both cases the object may have fields that the schema does not list
      if (
        keywords['x-kubernetes-preserve-unknown-fields'] === true ||
        keywords['x-kubernetes-embedded-resource'] === true
      ) {
        return { kind: 'anything', limits: {} };
      }
      return isMap(keywords.additionalProperties) || keywords.additionalProperties === true
        ? { kind: 'map', items: fromOpenApi(keywords.additionalProperties) }
        : readObjectShape(keywords);
    default:
      return { kind: 'anything', limits: {} };
  }
}

function readObjectShape(keywords: Fields): Omit<SchemaShape, 'options' | 'limits'> {
  const required = Array.isArray(keywords.required) ? keywords.required : [];
  const properties = Object.entries(asMap(keywords.properties)).map(([name, schema]) => [
    name,
    fromOpenApi(schema, !required.includes(name)),
  ]);
  const choices = asMaps(keywords.oneOf).map((each) =>
    Object.keys(each).join() === 'required' && each.required.length === 1 ? String(each.required[0]) : undefined,
  );
  const exactlyOneOf =
    choices.length > 1 && choices.every((name) => name !== undefined) ? (choices as string[]) : undefined;
  return {
    kind: 'object',
    properties: Object.fromEntries(properties),
    exactlyOneOf,
    atomic: keywords['x-kubernetes-map-type'] === 'atomic' || undefined,
  };
}
