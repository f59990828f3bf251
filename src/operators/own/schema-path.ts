import { Schema } from './schema';

/** The target of a path. */
export interface PathTarget {
  /** The schema; undefined for fields of `metadata`. */
  readonly schema?: Schema;
  /** The type of a field of `metadata`, as in a printer column. */
  readonly metadataType?: 'string' | 'integer' | 'date';
}

/** The fields of `metadata` that a column may show. Source: k8s.io/apimachinery, pkg/apis/meta/v1, ObjectMeta. */
const METADATA_FIELD_TYPES: Record<string, 'string' | 'integer' | 'date'> = {
  name: 'string',
  namespace: 'string',
  uid: 'string',
  resourceVersion: 'string',
  generateName: 'string',
  generation: 'integer',
  creationTimestamp: 'date',
  deletionTimestamp: 'date',
  deletionGracePeriodSeconds: 'integer',
  labels: 'string',
  annotations: 'string',
  finalizers: 'string',
  ownerReferences: 'string',
};

const PATH_STEP = /\.[^.[\]]+|\[[^\]]*\]/g;

/**
 * Returns the target of a JSON path such as `.status.conditions[?(@.type=="Ready")].status` in a schema, or undefined
 * if the schema has no such field.
 */
export function findPathTarget(root: Schema, path: string): PathTarget | undefined {
  const steps = path.match(PATH_STEP) ?? [];
  if (steps.length === 0 || steps.join('') !== path) return undefined;
  if (steps[0] === '.metadata') return findMetadataTarget(steps);
  let current: Schema = root;
  for (const step of steps) {
    const next = findChildSchema(current, step);
    if (!next) return undefined;
    if (next._shape.kind === 'anything') return { schema: next };
    current = next;
  }
  return { schema: current };
}

function findMetadataTarget(steps: string[]): PathTarget | undefined {
  const name = steps[1]?.slice(1);
  const hasKeys = ['labels', 'annotations'].includes(name);
  return name in METADATA_FIELD_TYPES && (steps.length === 2 || hasKeys)
    ? { metadataType: METADATA_FIELD_TYPES[name] }
    : undefined;
}

function findChildSchema({ _shape: { kind, properties, items } }: Schema, step: string): Schema | undefined {
  const quoted = /^\['(.+)'\]$/.exec(step)?.[1];
  const name = quoted ?? (step.startsWith('.') ? step.slice(1).replace(/\\(.)/g, '$1') : undefined);
  if (name !== undefined) return properties?.[name] ?? (kind === 'map' ? items : undefined);
  return ['list', 'set', 'mapList'].includes(kind) ? items : undefined;
}
