// Compares the tables of `FREE_FIELDS` with the CRDs of the tested versions.
import { readFileSync } from 'fs';
import { parse } from 'yaml';
import { FieldTable, FREE_POD_FIELDS, isWithin } from '../../../src/operators/custom-resources/field-decisions';
import { FREE_FIELDS as STRIMZI } from '../../../src/systems/kafka/strimzi/free-fields';
import { FREE_FIELDS as CLOUDNATIVE_PG } from '../../../src/systems/postgresql/cloudnative-pg/free-fields';
import { decidedDefinitions } from '../decided-definitions';

interface Schema {
  readonly items?: Schema;
  readonly properties?: Record<string, Schema>;
}

const DECISIONS = { ...CLOUDNATIVE_PG, ...STRIMZI };
const fieldsByKind: Record<string, string[]> = {};

/** Returns the paths of the fields that have none below them. */
function listLeaves({ items, properties = {} }: Schema, path: string[] = []): string[] {
  if (items) return listLeaves(items, path);
  const below = Object.entries(properties).flatMap(([key, schema]) => listLeaves(schema, [...path, key]));
  return below.length > 0 ? below : [path.join('.')];
}

beforeAll(async () => {
  for (const file of await decidedDefinitions()) {
    const { names, versions } = parse(readFileSync(file, 'utf8')).spec;
    const { schema } = versions.find(({ name }: { name: string }) => name === 'v1');
    fieldsByKind[names.kind] = listLeaves(schema.openAPIV3Schema.properties.spec);
  }
});

test('each kind that the library writes has a table', () => {
  expect(Object.keys(DECISIONS).sort()).toEqual(Object.keys(fieldsByKind).sort());
});

describe.each(Object.keys(DECISIONS))('%s', (kind) => {
  const { paths } = new FieldTable(DECISIONS[kind]);

  test('each field has a decision', () => {
    const isDecided = (field: string) =>
      paths.some((path) => isWithin(field, path)) || field.split('.').some((key) => FREE_POD_FIELDS.includes(key));
    expect(fieldsByKind[kind].filter((field) => !isDecided(field))).toEqual([]);
  });

  test('each decision is about a field of the CRD', () => {
    expect(paths.filter((path) => !fieldsByKind[kind].some((field) => isWithin(field, path)))).toEqual([]);
  });
});
