import { Schema } from './schema';

/** A schema and its position in the outermost schema. */
export interface Place {
  /** The path, such as `spec.listeners[].port`, or `spec.labels{}` for the values of a map. */
  readonly path: string;
  readonly schema: Schema;
  /** The schemas that contain this one, from the outermost to the direct parent. */
  readonly above: Place[];
}

/** Returns the schema and all schemas in it. */
export function places(schema: Schema, path: string, above: Place[] = []): Place[] {
  const place = { path, schema, above };
  const { properties, items } = schema._shape;
  const inside = [...above, place];
  return [
    place,
    ...Object.entries(properties ?? {}).flatMap(([name, property]) =>
      places(property, path === '' ? name : `${path}.${name}`, inside),
    ),
    ...(items ? places(items, `${path}${schema._shape.kind === 'map' ? '{}' : '[]'}`, inside) : []),
  ];
}
