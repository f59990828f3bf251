import { Schema } from './schema';

/** A schema and its position in the outermost schema. */
export interface SchemaNode {
  /** The path, such as `spec.listeners[].port`, or `spec.labels{}` for the values of a map. */
  readonly path: string;
  readonly schema: Schema;
  /** The schemas that contain this one, from the outermost to the direct parent. */
  readonly above: SchemaNode[];
}

/** Returns the schema and all schemas in it. */
export function walkSchema(schema: Schema, path: string, above: SchemaNode[] = []): SchemaNode[] {
  const node = { path, schema, above };
  const { properties, items } = schema._shape;
  const childAncestors = [...above, node];
  return [
    node,
    ...Object.entries(properties ?? {}).flatMap(([name, property]) =>
      walkSchema(property, path === '' ? name : `${path}.${name}`, childAncestors),
    ),
    ...(items ? walkSchema(items, `${path}${schema._shape.kind === 'map' ? '{}' : '[]'}`, childAncestors) : []),
  ];
}
