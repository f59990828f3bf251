/**
 * The machine-readable reason for which a rule refuses a value: https://kubernetes.io/docs/reference/using-api/cel/
 */
export enum SchemaRuleReason {
  /** The value is wrong. */
  INVALID = 'FieldValueInvalid',
  /** The value is not allowed here. */
  FORBIDDEN = 'FieldValueForbidden',
  /** A value is missing. */
  REQUIRED = 'FieldValueRequired',
  /** The value occurs twice. */
  DUPLICATE = 'FieldValueDuplicate',
}

/**
 * A validation rule in the Common Expression Language (CEL). The API server evaluates it for every object; synth does
 * not.
 *
 * The API server estimates the worst-case cost of a rule before it accepts the CRD. Set `maxItems`, `maxLength` and
 * `maxProperties` on all values over which a rule iterates.
 *
 * @see https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#validation-rules
 */
export interface SchemaRule {
  /**
   * An expression that is true for valid values, such as `self.minReplicas <= self.replicas`. With `oldSelf`, it is
   * only evaluated if the value already existed before the update.
   */
  readonly rule: string;
  /** The error message, which describes the expected value on one line. */
  readonly message: string;
  /**
   * An expression that returns the error message, for messages that contain values. If its evaluation fails, `message`
   * is used. Write `'got %d'.format([self.replicas])`, because the API server's cost estimate counts
   * `'got ' + string(self.replicas)` as a text of unlimited length.
   * @default - none
   */
  readonly messageExpression?: string;
  /**
   * The reason for which the value is refused.
   * @default SchemaRuleReason.INVALID
   */
  readonly reason?: SchemaRuleReason;
  /**
   * The field to which the message refers, relative to the field that has the rule, such as `.replicas`.
   * @default - the field that has the rule
   */
  readonly fieldPath?: string;
}

/**
 * Options of all schemas.
 */
export interface SchemaOptions {
  /**
   * The description of the field, for `kubectl explain`.
   * @default - none
   */
  readonly description?: string;
  /**
   * Whether the field may be omitted. A field with a default may always be omitted.
   * @default false
   */
  readonly optional?: boolean;
  /**
   * The value that the API server sets if the field is missing. It must match the schema.
   * @default - none
   */
  readonly default?: any;
  /**
   * Whether `null` is a valid value, which differs from a missing field.
   * @default false
   */
  readonly nullable?: boolean;
  /**
   * Whether the value can't be changed once the object exists. An optional field can't be added or removed either.
   * Fields in lists without keys can't be immutable.
   * If the field is in an optional object, it can still be removed together with that object. To prevent this, make the
   * object immutable or required.
   * @default false
   */
  readonly immutable?: boolean;
  /**
   * Validation rules in the Common Expression Language (CEL).
   * @default - none
   */
  readonly rules?: SchemaRule[];
}

/**
 * Options of an object.
 */
export interface ObjectSchemaOptions extends SchemaOptions {
  /**
   * Names of optional fields without defaults, of which exactly one must be set.
   * @default - any of the fields may be set
   */
  readonly exactlyOneOf?: string[];
}

/**
 * The formats of strings that the API server validates. It ignores all other formats.
 * Source: k8s.io/apiextensions-apiserver, pkg/apiserver/validation/formats.go.
 */
export enum SchemaFormat {
  /** Base64. */
  BYTE = 'byte',
  /** `10.0.0.0/8`. */
  CIDR = 'cidr',
  /** `2026-01-31`. */
  DATE = 'date',
  /** `2026-01-31T12:00:00Z`. */
  DATE_TIME = 'date-time',
  /** `1h30m`. */
  DURATION = 'duration',
  /** An email address. */
  EMAIL = 'email',
  /** A host name (RFC 1034). */
  HOSTNAME = 'hostname',
  /** `10.0.0.1`. */
  IPV4 = 'ipv4',
  /** `fd00::1`. */
  IPV6 = 'ipv6',
  /** `00:00:5e:00:53:01`. */
  MAC = 'mac',
  /** Any text. Tools hide it. */
  PASSWORD = 'password',
  /** An absolute URI, or an absolute path. */
  URI = 'uri',
  /** `123e4567-e89b-12d3-a456-426614174000`. */
  UUID = 'uuid',
}

/**
 * Options of strings.
 */
export interface StringSchemaOptions extends SchemaOptions {
  /**
   * A regular expression (RE2) that must match a part of the text. Use `^...$` to match the whole text.
   * @default - none
   */
  readonly pattern?: string;
  /**
   * The valid values.
   * @default - all
   */
  readonly oneOf?: string[];
  /**
   * The format of the text.
   * @default - any
   */
  readonly format?: SchemaFormat;
  /**
   * The minimum number of characters.
   * @default 0
   */
  readonly minLength?: number;
  /**
   * The maximum number of characters. Rules that read the text need this limit.
   * @default - no limit
   */
  readonly maxLength?: number;
}

/**
 * Options of numbers.
 */
export interface NumberSchemaOptions extends SchemaOptions {
  /**
   * The smallest valid number.
   * @default - no limit
   */
  readonly minimum?: number;
  /**
   * The largest valid number.
   * @default - no limit
   */
  readonly maximum?: number;
}

/**
 * Options of lists.
 */
export interface ListSchemaOptions extends SchemaOptions {
  /**
   * The minimum number of items.
   * @default 0
   */
  readonly minItems?: number;
  /**
   * The maximum number of items. Rules that iterate over the list, and rules of its items, need this limit.
   * @default - no limit
   */
  readonly maxItems?: number;
}

/**
 * Options of maps.
 */
export interface MapSchemaOptions extends SchemaOptions {
  /**
   * The minimum number of entries.
   * @default 0
   */
  readonly minProperties?: number;
  /**
   * The maximum number of entries. Rules that iterate over the map, and rules of its values, need this limit.
   * @default - no limit
   */
  readonly maxProperties?: number;
}

/**
 * Options of references.
 */
export interface ReferenceSchemaOptions extends SchemaOptions {
  /**
   * The kind of the referenced object, such as `Secret`. It is only used in descriptions.
   * @default 'object'
   */
  readonly kind?: string;
  /**
   * Whether the object may be in another namespace. All users who may write the custom resource can then read such
   * objects through the controller.
   * @default false
   */
  readonly namespaced?: boolean;
  /**
   * Whether the reference selects one key of the object.
   * @default false
   */
  readonly key?: boolean;
}
