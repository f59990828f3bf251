import {
  SchemaOptions,
  ListSchemaOptions,
  MapSchemaOptions,
  NumberSchemaOptions,
  ObjectSchemaOptions,
  ReferenceSchemaOptions,
  StringSchemaOptions,
} from './schema-options';
import { refuse } from '../../core/guarantees/message';
import { withoutUndefined } from '../../core/plan/absent';

/** The kind of a schema, from which the OpenAPI keywords are derived. */
export type SchemaKind =
  | 'object'
  | 'string'
  | 'integer'
  | 'number'
  | 'boolean'
  | 'quantity'
  | 'intOrString'
  | 'list'
  | 'set'
  | 'mapList'
  | 'map'
  | 'anything';

/** The data of a schema, which the checks, the renderers and the validator read. */
export interface SchemaShape {
  readonly kind: SchemaKind;
  readonly options: SchemaOptions;
  /** The fields of an object. */
  readonly properties?: Record<string, Schema>;
  /** The schema of a list's items, or of a map's values. */
  readonly items?: Schema;
  /** The fields that identify the items of a list by key. */
  readonly keys?: string[];
  /** The limits by OpenAPI keyword, such as `minLength` and `enum`. */
  readonly limits: Record<string, any>;
  /** The fields of an object of which exactly one must be set. */
  readonly exactlyOneOf?: string[];
  /** Whether an object is atomic: a field manager that sets a part of it owns the whole object. */
  readonly atomic?: boolean;
}

/**
 * The maximum length of an object's name:
 * https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#dns-subdomain-names
 */
const MAX_NAME_LENGTH = 253;
const MAX_NAMESPACE_LENGTH = 63;

/**
 * The schema of a field in a custom resource. It is rendered as a structural schema in the CustomResourceDefinition,
 * and synth validates custom resources against it.
 *
 * @see https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#specifying-a-structural-schema
 */
export class Schema {
  /**
   * An object with fixed fields. A field is required unless it has a default or is `optional`. Unknown fields are
   * refused at synth, and dropped by the API server.
   */
  public static object(properties: Record<string, Schema>, options: ObjectSchemaOptions = {}): Schema {
    return new Schema({
      kind: 'object',
      options,
      properties: { ...properties },
      limits: {},
      exactlyOneOf: options.exactlyOneOf,
    });
  }

  /** Text. */
  public static string(options: StringSchemaOptions = {}): Schema {
    const { format, maxLength, minLength, oneOf, pattern } = options;
    return new Schema({
      kind: 'string',
      options,
      limits: withoutUndefined({ enum: oneOf, format, maxLength, minLength, pattern }),
    });
  }

  /** A whole number. */
  public static integer(options: NumberSchemaOptions = {}): Schema {
    const { maximum, minimum } = options;
    return new Schema({ kind: 'integer', options, limits: withoutUndefined({ maximum, minimum }) });
  }

  /** A number, with a fraction or without. */
  public static number(options: NumberSchemaOptions = {}): Schema {
    const { maximum, minimum } = options;
    return new Schema({ kind: 'number', options, limits: withoutUndefined({ maximum, minimum }) });
  }

  /** `true` or `false`. */
  public static boolean(options: SchemaOptions = {}): Schema {
    return new Schema({ kind: 'boolean', options, limits: {} });
  }

  /**
   * A Kubernetes quantity, such as `500m`, `4Gi`, `1.5` or `2`. Synth writes it in canonical form, as controllers do.
   */
  public static quantity(options: SchemaOptions = {}): Schema {
    return new Schema({ kind: 'quantity', options, limits: { pattern: QUANTITY_PATTERN } });
  }

  /**
   * A whole number, or text such as `25%`. `pattern`, `minLength` and `maxLength` only apply to text.
   */
  public static intOrString(options: StringSchemaOptions = {}): Schema {
    const { format, maxLength, minLength, oneOf, pattern } = options;
    if (format !== undefined || oneOf !== undefined) {
      refuse({
        path: 'Schema.intOrString',
        what: format !== undefined ? 'format' : 'oneOf',
        got: JSON.stringify(format ?? oneOf),
        expected: 'none, because it would also apply to numbers',
        change: 'use pattern, or Schema.string',
      });
    }
    return new Schema({ kind: 'intOrString', options, limits: withoutUndefined({ maxLength, minLength, pattern }) });
  }

  /** An ordered list. In server-side apply, one field manager owns the whole list. */
  public static list(items: Schema, options: ListSchemaOptions = {}): Schema {
    return new Schema({ kind: 'list', options, items, limits: listLimits(options) });
  }

  /**
   * A list of unique strings, numbers or booleans. In server-side apply, several field managers can each own items. The
   * order has no meaning.
   */
  public static set(items: Schema, options: ListSchemaOptions = {}): Schema {
    return new Schema({ kind: 'set', options, items, limits: listLimits(options) });
  }

  /**
   * A list of objects that are identified by some of their fields. In server-side apply, several field managers can
   * each own items.
   * @param keys the names of these fields. Each must be a string, a whole number or a boolean, and must be required or
   * have a default
   */
  public static mapList(keys: string[], items: Schema, options: ListSchemaOptions = {}): Schema {
    return new Schema({ kind: 'mapList', options, items, keys: [...keys], limits: listLimits(options) });
  }

  /** A map with any keys. All values have the same schema. */
  public static map(values: Schema, options: MapSchemaOptions = {}): Schema {
    const { maxProperties, minProperties } = options;
    return new Schema({
      kind: 'map',
      options,
      items: values,
      limits: withoutUndefined({ maxProperties, minProperties }),
    });
  }

  /**
   * A reference to another object by its name: `{ name }`. With `namespaced` there is also an optional `namespace`,
   * with `key` also the `key` in a Secret or ConfigMap. In server-side apply, one field manager owns the whole
   * reference.
   */
  public static reference(options: ReferenceSchemaOptions = {}): Schema {
    const kind = options.kind ?? 'object';
    return new Schema({
      kind: 'object',
      options,
      atomic: true,
      limits: {},
      properties: {
        name: Schema.string({ description: `Name of the ${kind}.`, minLength: 1, maxLength: MAX_NAME_LENGTH }),
        ...(options.namespaced && {
          namespace: Schema.string({
            description: `Namespace of the ${kind}. Default: that of this object.`,
            minLength: 1,
            maxLength: MAX_NAMESPACE_LENGTH,
            optional: true,
          }),
        }),
        ...(options.key && {
          key: Schema.string({ description: `Key in the ${kind}.`, minLength: 1, maxLength: MAX_NAME_LENGTH }),
        }),
      },
    });
  }

  /**
   * Any JSON, which is stored without changes. Use it for values that the controller passes on, such as a pod template.
   * It is not validated, rules can't read it, and in server-side apply one field manager owns the whole value.
   */
  public static anything(options: SchemaOptions = {}): Schema {
    return new Schema({ kind: 'anything', options, limits: {} });
  }

  /** @internal */
  public static _of(shape: SchemaShape): Schema {
    return new Schema(shape);
  }

  private constructor(
    /** @internal */
    public readonly _shape: SchemaShape,
  ) {}
}

/** The pattern that controller-gen writes for quantities: sigs.k8s.io/controller-tools, pkg/crd/known_types.go. */
export const QUANTITY_PATTERN =
  '^(\\+|-)?(([0-9]+(\\.[0-9]*)?)|(\\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\\+|-)?(([0-9]+(\\.[0-9]*)?)|(\\.[0-9]+))))?$';

function listLimits({ maxItems, minItems }: ListSchemaOptions): Record<string, any> {
  return withoutUndefined({ maxItems, minItems });
}

/** Whether users must set the field. */
export function isRequired({ _shape: { options } }: Schema): boolean {
  return !options.optional && options.default === undefined;
}
