// Compares the recipe of examples/kafka/keda.ts with KEDA's CRDs, and with the parameters of its Kafka scaler.
import { readFileSync } from 'fs';
import { join } from 'path';
import { Yaml } from 'cdk8s';
import { recorder } from '../../../harness/record';
import { CRD_FILES, declareKedaResources, kedaDefinitions, SCALERS_FILE } from '../keda/suite';

interface Schema {
  readonly type: string;
  readonly items?: Schema;
  readonly properties?: Record<string, Schema>;
  readonly additionalProperties?: Schema;
  readonly required?: string[];
}

interface Parameter {
  readonly name: string;
  readonly optional?: boolean;
  readonly default?: string;
  readonly allowedValue?: string[];
  readonly metadataVariableReadable?: boolean;
  readonly triggerAuthenticationVariableReadable?: boolean;
}

const record = recorder('kafka-keda', false);
const resources = declareKedaResources();
const scaledObject = resources.find(({ kind }) => kind === 'ScaledObject')!;
const authentication = resources.find(({ kind }) => kind === 'TriggerAuthentication')!;
let folder: string;

/** Returns the paths of unknown fields, missing fields, and values of another type. */
function findMismatches(value: any, schema: Schema | undefined, path: string): string[] {
  if (schema === undefined) return [path];
  if (schema.type === 'integer') return Number.isInteger(value) ? [] : [path];
  if (schema.type !== (Array.isArray(value) ? 'array' : typeof value)) return [path];
  if (typeof value !== 'object') return [];
  const { items, properties, additionalProperties, required = [] } = schema;
  return [...new Set([...required, ...Object.keys(value)])].flatMap((key) =>
    findMismatches(value[key], items ?? properties?.[key] ?? additionalProperties, `${path}.${key}`),
  );
}

function findMismatchesOfSpec(kind: string, spec: object): string[] {
  const definitions = CRD_FILES.flatMap((file) => Yaml.load(join(folder, file)));
  const [{ schema }] = definitions.find((each) => each.spec.names.kind === kind).spec.versions;
  return findMismatches(spec, schema.openAPIV3Schema.properties.spec, 'spec');
}

beforeAll(async () => {
  folder = await kedaDefinitions();
});

test('the recipe fits the CRDs, unlike a missing, a mistyped and a misspelled field', () =>
  record('resources', async () => {
    expect(resources.flatMap(({ kind, spec }) => findMismatchesOfSpec(kind, spec))).toEqual([]);
    const wrong = { triggers: scaledObject.spec.triggers, minReplicaCount: '1', maxReplicas: 6 };
    const paths = ['spec.scaleTargetRef', 'spec.minReplicaCount', 'spec.maxReplicas'];
    expect(findMismatchesOfSpec('ScaledObject', wrong)).toEqual(paths);
    return { objects: resources.length };
  }));

// The CRDs accept any names and values of parameters.
test('the Kafka scaler reads all parameters, and needs no others', () =>
  record('scaler', async () => {
    const [{ type, metadata }] = scaledObject.spec.triggers;
    const { scalers } = JSON.parse(readFileSync(join(folder, SCALERS_FILE), 'utf8'));
    const parameters: Parameter[] = scalers.find((scaler: { type: string }) => scaler.type === type).parameters;
    const named = (name: string) => parameters.find((parameter) => parameter.name === name);
    for (const [name, value] of Object.entries(metadata)) {
      expect(named(name)).toMatchObject({ name, metadataVariableReadable: true });
      expect(named(name)!.allowedValue ?? [value]).toContain(value);
    }
    for (const { parameter: name } of authentication.spec.secretTargetRef) {
      expect(named(name)).toMatchObject({ name, triggerAuthenticationVariableReadable: true });
    }
    const required = parameters.filter((parameter) => !parameter.optional && parameter.default === undefined);
    expect(required.map(({ name }) => name).filter((name) => !(name in metadata))).toEqual([]);
    return { objects: resources.length };
  }));
