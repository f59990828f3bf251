import { Schema, SchemaShape } from './schema';
import { SchemaFormat } from './schema-options';
import { refuse } from '../../core/guarantees/message';

/**
 * The fields from which GitOps tools read the health of an object: kstatus and the health checks of Argo CD compare
 * `observedGeneration` with the object's generation, and read the condition `Ready`. Source of the fields and limits:
 * k8s.io/apimachinery, pkg/apis/meta/v1, Condition.
 */
const GENERATION = 'observedGeneration';
const CONDITIONS = 'conditions';

const CONDITION_SCHEMA = Schema.object({
  type: Schema.string({ maxLength: 316, minLength: 1, description: 'What it is about, such as Ready.' }),
  status: Schema.string({ oneOf: ['True', 'False', 'Unknown'], description: 'Whether it holds.' }),
  observedGeneration: Schema.integer({
    minimum: 0,
    optional: true,
    description: 'The generation of the object that it is about.',
  }),
  lastTransitionTime: Schema.string({ format: SchemaFormat.DATE_TIME, description: 'When its status changed last.' }),
  reason: Schema.string({
    pattern: '^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$',
    minLength: 1,
    maxLength: 1024,
    description: 'Why, in a word for programs.',
  }),
  message: Schema.string({ maxLength: 32768, description: 'Why, for a person.' }),
});

/** Returns the declared status with the fields that every status has. */
export function resolveStatusSchema(path: string, declared: Schema | undefined): Schema {
  const shape: SchemaShape = declared?._shape ?? { kind: 'object', options: {}, properties: {}, limits: {} };
  if (shape.kind !== 'object') {
    refuse({
      path,
      what: 'status',
      got: shape.kind,
      expected: 'an object',
      change: 'write status: Schema.object({ ... })',
    });
  }
  const reservedField = [GENERATION, CONDITIONS].find((name) => name in shape.properties!);
  if (reservedField !== undefined) {
    refuse({
      path,
      what: `status.${reservedField}`,
      got: 'a schema of your own',
      expected: 'none, because every status already has this field',
      change: 'remove it',
    });
  }
  return Schema.object(
    {
      ...shape.properties,
      [GENERATION]: Schema.integer({
        minimum: 0,
        optional: true,
        description: 'The generation of the object that the controller saw last.',
      }),
      [CONDITIONS]: Schema.mapList(['type'], CONDITION_SCHEMA, {
        optional: true,
        description: 'How the object is, by type.',
      }),
    },
    { ...shape.options, optional: true, exactlyOneOf: shape.exactlyOneOf },
  );
}
