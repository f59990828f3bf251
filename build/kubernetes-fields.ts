// Generates the table with the types of all fields of Kubernetes' own kinds. Go downloads the sources of Kubernetes as
// a module. For a newer Kubernetes, change VERSION, and run `npm run generate -- kubernetes-fields`.
import { execFileSync } from 'child_process';
import { readFileSync } from 'fs';
import { join } from 'path';

const VERSION = 'v1.37.3';

interface Schema {
  readonly '$ref'?: string;
  readonly 'type'?: string;
  readonly 'format'?: string;
  readonly 'items'?: Schema;
  readonly 'additionalProperties'?: Schema;
  readonly 'properties'?: Record<string, Schema>;
  readonly 'x-kubernetes-group-version-kind'?: readonly {
    readonly group: string;
    readonly version: string;
    readonly kind: string;
  }[];
}

/**
 * Definitions that accept other values than their schema: https://github.com/kubernetes/apimachinery (UnmarshalJSON of
 * each).
 */
const SPECIAL: Record<string, string> = {
  'io.k8s.apimachinery.pkg.api.resource.Quantity': 'quantity',
  'io.k8s.apimachinery.pkg.util.intstr.IntOrString': 'int-or-string',
  'io.k8s.apimachinery.pkg.runtime.RawExtension': 'any',
  'io.k8s.apimachinery.pkg.apis.meta.v1.FieldsV1': 'any',
};

/**
 * Returns short names: `PodSpec`, or `apps.v1.DeploymentSpec` with group and version if another definition has the same
 * name.
 */
function shortNames(definitions: Record<string, Schema>): Map<string, string> {
  const names = Object.keys(definitions);
  const last = (name: string, parts: number) => name.split('.').slice(-parts).join('.');
  const count = new Map<string, number>();
  for (const name of names) count.set(last(name, 1), (count.get(last(name, 1)) ?? 0) + 1);
  return new Map(names.map((name) => [name, last(name, count.get(last(name, 1)) === 1 ? 1 : 3)]));
}

/** Returns the types by name, each as one text: `replicas:int32 template:PodTemplateSpec`. */
function fieldTable(definitions: Record<string, Schema>): {
  kinds: Record<string, string>;
  types: Record<string, string>;
} {
  const names = shortNames(definitions);
  const types: Record<string, string> = {};

  const typeOf = (schema: Schema): string => {
    if (schema.$ref !== undefined) return named(schema.$ref.replace('#/definitions/', ''));
    if (schema.type === 'array') return `[${typeOf(schema.items ?? {})}]`;
    if (schema.type === 'object') return `{${typeOf(schema.additionalProperties ?? {})}}`;
    if (schema.type === 'string') return schema.format === 'byte' ? 'base64' : 'string';
    return schema.type === 'integer' ? (schema.format ?? 'int64') : (schema.type ?? 'any');
  };
  const named = (definition: string): string => {
    if (Object.hasOwn(SPECIAL, definition)) return SPECIAL[definition];
    const { properties, ...schema } = definitions[definition];
    if (!properties) return typeOf(schema);
    const name = names.get(definition)!;
    if (types[name] === undefined) {
      types[name] = ''; // some types refer to themselves
      types[name] = Object.entries(properties)
        .map(([field, of]) => `${field}:${typeOf(of)}`)
        .join(' ');
    }
    return name;
  };

  const kinds = Object.entries(definitions).flatMap(([definition, schema]) => {
    const [kind, ...others] = schema['x-kubernetes-group-version-kind'] ?? [];
    if (!kind || others.length > 0 || !schema.properties?.metadata?.$ref?.endsWith('.ObjectMeta')) return [];
    return [[[kind.group, kind.version, kind.kind].filter((part) => part !== '').join('/'), named(definition)]];
  });
  const sorted = <T>(entries: Iterable<[string, T]>) =>
    Object.fromEntries([...entries].sort(([a], [b]) => (a < b ? -1 : 1)));
  return { kinds: sorted(kinds as [string, string][]), types: sorted(Object.entries(types)) };
}

export function kubernetesFieldsJson(): string {
  const { Dir: sources } = JSON.parse(
    execFileSync('go', ['mod', 'download', '-json', `k8s.io/kubernetes@${VERSION}`], {
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'inherit'],
    }),
  );
  const { definitions } = JSON.parse(readFileSync(join(sources, 'api/openapi-spec/swagger.json'), 'utf8'));
  const table = { source: `Kubernetes ${VERSION}, api/openapi-spec/swagger.json`, ...fieldTable(definitions) };
  return `${JSON.stringify(table, undefined, 1)}\n`;
}
