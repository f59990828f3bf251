import { celFieldName, isTransitionRule } from './rules';
import { isRequired, Schema, SchemaKind } from './schema';
import { validateValue, re2ToRegExp, formatSchemaValue } from './validate-value';
import { walkSchema, SchemaNode } from './walk';
import { formatMessage } from '../../core/guarantees/message';
import { nearestWord } from '../../core/guarantees/nearest';

/** A mistake at one position in a schema. */
interface Finding {
  readonly what: string;
  readonly got: string;
  readonly expected: string;
  readonly change: string;
}

type SchemaValidator = (node: SchemaNode) => Finding[];

const SCALAR_KINDS: SchemaKind[] = ['string', 'integer', 'number', 'boolean'];
const KEY_KINDS: SchemaKind[] = ['string', 'integer', 'boolean'];
/** The limit of RE2: https://github.com/google/re2/wiki/Syntax */
const MAX_REPETITIONS = 1000;
const BOUNDS = [
  ['minLength', 'maxLength'],
  ['minItems', 'maxItems'],
  ['minProperties', 'maxProperties'],
];

/**
 * Returns a message for each mistake in a schema, with its path. These are schemas that the API server would refuse,
 * and schemas that it would accept but that can't work. Sources: k8s.io/apiextensions-apiserver v0.36.3,
 * pkg/apis/apiextensions/validation/validation.go and pkg/apiserver/schema/validation.go.
 * @param root the schema with the fields that rules can read in every resource: `apiVersion`, `kind`, `metadata`
 * @param path the path of the construct, followed by the kind and the version
 */
export function validateSchema(root: Schema, path: string): string[] {
  return walkSchema(root, '').flatMap((node) =>
    VALIDATORS.flatMap((check) => check(node)).map((finding) =>
      formatMessage({
        ...finding,
        path,
        what: `${node.path || 'schema'}: ${finding.what}`,
      }),
    ),
  );
}

const VALIDATORS: SchemaValidator[] = [
  validateLimits,
  validatePattern,
  validateOneOf,
  validateDefault,
  validateExactlyOneOf,
  validateSet,
  validateMapList,
  validateImmutable,
  validateNullable,
  validateRules,
  validateTransitionRules,
  validateFieldNames,
];

function validateLimits({
  schema: {
    _shape: { limits },
  },
}: SchemaNode): Finding[] {
  const invalidCounts = BOUNDS.flat()
    .filter((keyword) => limits[keyword] !== undefined && (!Number.isInteger(limits[keyword]) || limits[keyword] < 0))
    .map((keyword) => ({
      what: keyword,
      got: formatSchemaValue(limits[keyword]),
      expected: 'a whole number of 0 or more',
      change: `write ${keyword}: 1`,
    }));
  const notFinite = ['minimum', 'maximum']
    .filter((keyword) => limits[keyword] !== undefined && !Number.isFinite(limits[keyword]))
    .map((keyword) => ({ what: keyword, got: String(limits[keyword]), expected: 'a number', change: 'remove it' }));
  const reversedBounds = [...BOUNDS, ['minimum', 'maximum']]
    .filter(
      ([minKeyword, maxKeyword]) =>
        limits[minKeyword] !== undefined && limits[maxKeyword] !== undefined && limits[minKeyword] > limits[maxKeyword],
    )
    .map(([minKeyword, maxKeyword]) => ({
      what: maxKeyword,
      got: String(limits[maxKeyword]),
      expected: `at least ${limits[minKeyword]}, the value of ${minKeyword}`,
      change: `raise ${maxKeyword}, or lower ${minKeyword}`,
    }));
  return [...invalidCounts, ...notFinite, ...reversedBounds];
}

function validatePattern({
  schema: {
    _shape: {
      limits: { pattern },
    },
  },
}: SchemaNode): Finding[] {
  if (pattern === undefined) return [];
  const plain = pattern.replace(/\\\\/g, '');
  const unsupported = /\(\?<?[=!]/.exec(plain)?.[0] ?? /\\[1-9]/.exec(plain)?.[0];
  if (unsupported !== undefined) {
    return [
      {
        what: 'pattern',
        got: `'${unsupported}'`,
        expected: 'an RE2 expression, which has no lookaround and no backreferences',
        change: 'remove it, or use a rule',
      },
    ];
  }
  if (pattern.includes('\\Q')) return []; // quotes the text until \E
  const skeleton = pattern
    .replace(/\\./g, 'x')
    .replace(/\[\^?\]?(?:\[:\w+:\]|[^\]])*\]/g, 'x')
    .replace(/\(\?(?:P?<\w+>|[a-zA-Z-]*:)/g, '(')
    .replace(/\(\?[a-zA-Z-]*\)/g, 'x');
  const excessiveRepetition = skeleton
    .match(/\{\d+(?:,\d*)?\}/g)
    ?.find((each: string) => each.match(/\d+/g)!.some((count) => Number(count) > MAX_REPETITIONS));
  if (excessiveRepetition !== undefined) {
    return [
      {
        what: 'pattern',
        got: `'${excessiveRepetition}'`,
        expected: `at most ${MAX_REPETITIONS} repetitions`,
        change: 'use minLength and maxLength',
      },
    ];
  }
  // RE2 may accept an expression that JavaScript refuses, but neither accepts open brackets or a repetition of nothing
  if (re2ToRegExp(pattern)) return [];
  const change = suggestPatternFix(skeleton);
  return change === undefined
    ? []
    : [{ what: 'pattern', got: formatSchemaValue(pattern), expected: 'a regular expression', change }];
}

function suggestPatternFix(skeleton: string): string | undefined {
  if (!hasBalancedBrackets(skeleton)) return 'close all brackets';
  if (REPEATS_NOTHING.test(skeleton)) return 'write an expression before the repetition';
  return REPEATS_TWICE.test(skeleton) ? 'remove one of the two repetitions' : undefined;
}

const REPEATS_NOTHING = /(?:^|[(|])(?:[*+?]|\{\d+(?:,\d*)?\})/;
/** A question mark after a repetition does not count as a second one: it only makes the first one lazy. */
const REPEATS_TWICE = /(?=((?:[*+?]|\{\d+(?:,\d*)?\})\??))\1(?:[*+?]|\{\d+(?:,\d*)?\})/;

function hasBalancedBrackets(skeleton: string): boolean {
  let open = 0;
  for (const character of skeleton) {
    if (character === '(') open++;
    if (character === ')') open--;
    if (open < 0 || character === '[') return false;
  }
  return open === 0;
}

function validateOneOf({
  schema: {
    _shape: {
      limits: { enum: values },
    },
  },
}: SchemaNode): Finding[] {
  if (values === undefined) return [];
  const duplicate = values.find((value: string, at: number) => values.indexOf(value) !== at);
  if (values.length === 0) return [{ what: 'oneOf', got: 'no value', expected: 'one or more', change: 'remove it' }];
  return duplicate === undefined
    ? []
    : [{ what: 'oneOf', got: `'${duplicate}' twice`, expected: 'each value once', change: 'remove one' }];
}

function validateDefault({ schema, above }: SchemaNode): Finding[] {
  const { options } = schema._shape;
  if (options.default === undefined) return [];
  const parent = above.at(-1)?.schema._shape;
  if (parent && parent.kind !== 'object') {
    return [
      {
        what: 'default',
        got: formatSchemaValue(options.default),
        expected: 'none, because missing items and map values get no default',
        change: 'remove it',
      },
    ];
  }
  return validateValue(schema, options.default, 'default').errors.map(({ path, ...rest }) => ({ what: path, ...rest }));
}

function validateExactlyOneOf({
  schema: {
    _shape: { exactlyOneOf: alternatives, properties },
  },
}: SchemaNode): Finding[] {
  if (alternatives === undefined) return [];
  const known = Object.keys(properties!);
  if (alternatives.length < 2) {
    return [
      {
        what: 'exactlyOneOf',
        got: formatSchemaValue(alternatives),
        expected: 'two names or more',
        change: 'remove it, or require the field',
      },
    ];
  }
  return alternatives.flatMap((name): Finding[] => {
    if (!known.includes(name)) {
      const change = known.length > 0 ? `did you mean ${nearestWord(name, known).word}?` : 'remove it';
      return [
        {
          what: 'exactlyOneOf',
          got: `'${name}'`,
          expected: `one of ${known.join(', ') || 'the fields, but there are none'}`,
          change,
        },
      ];
    }
    const alwaysSetReason = whyAlwaysSet(properties![name]);
    return alwaysSetReason === undefined
      ? []
      : [
          {
            what: 'exactlyOneOf',
            got: `${name}, ${alwaysSetReason}`,
            expected: 'optional fields without defaults, because this one is always set',
            change: `make ${name} optional, without a default`,
          },
        ];
  });
}

function whyAlwaysSet(field: Schema): string | undefined {
  if (isRequired(field)) return 'a required field';
  return field._shape.options.default === undefined ? undefined : 'a field with a default';
}

function validateSet({
  schema: {
    _shape: { kind, items },
  },
}: SchemaNode): Finding[] {
  if (kind !== 'set' || SCALAR_KINDS.includes(items!._shape.kind)) return [];
  return [
    {
      what: 'items of a set',
      got: items!._shape.kind,
      expected: `one of ${SCALAR_KINDS.join(', ')}`,
      change:
        items!._shape.kind === 'object'
          ? 'use Schema.mapList, with the fields that identify an item'
          : 'use Schema.list',
    },
  ];
}

function validateMapList({
  schema: {
    _shape: { kind, items, keys },
  },
}: SchemaNode): Finding[] {
  if (kind !== 'mapList') return [];
  const { kind: itemKind, properties = {} } = items!._shape;
  if (itemKind !== 'object') {
    return [
      { what: 'items of a list by key', got: itemKind, expected: 'object', change: 'use Schema.set, or Schema.list' },
    ];
  }
  if (keys!.length === 0) {
    return [{ what: 'keys', got: 'none', expected: 'the fields that identify an item', change: 'name one' }];
  }
  const duplicates = keys!
    .filter((key, at) => keys!.indexOf(key) !== at)
    .map((key) => ({ what: 'keys', got: `'${key}' twice`, expected: 'each once', change: 'remove one' }));
  return [
    ...duplicates,
    ...keys!.flatMap((key): Finding[] => {
      const field = properties[key];
      if (!field) {
        const known = Object.keys(properties);
        const change = known.length > 0 ? `did you mean ${nearestWord(key, known).word}?` : 'add fields to the items';
        return [
          {
            what: 'keys',
            got: `'${key}'`,
            expected: `fields of the items: ${known.join(', ') || 'they have none'}`,
            change,
          },
        ];
      }
      if (!KEY_KINDS.includes(field._shape.kind)) {
        return [
          {
            what: `key ${key}`,
            got: field._shape.kind,
            expected: `one of ${KEY_KINDS.join(', ')}`,
            change: 'choose another field',
          },
        ];
      }
      if (!isRequired(field) && field._shape.options.default === undefined) {
        return [
          {
            what: `key ${key}`,
            got: 'an optional field without a default',
            expected: 'a required one, or one with a default',
            change: 'remove optional, or add a default',
          },
        ];
      }
      return field._shape.options.nullable
        ? [
            {
              what: `key ${key}`,
              got: 'a field that may be null',
              expected: 'one that may not',
              change: 'remove nullable',
            },
          ]
        : [];
    }),
  ];
}

function validateImmutable({ schema, above }: SchemaNode): Finding[] {
  const { options } = schema._shape;
  if (!options.immutable) return [];
  if (options.nullable) {
    return [
      {
        what: 'immutable',
        got: 'a field that may be null',
        expected: 'one that may not, because rules cannot read null',
        change: 'make it optional instead of nullable',
      },
    ];
  }
  const name = Object.entries(above.at(-1)?.schema._shape.properties ?? {}).find(([, field]) => field === schema)?.[0];
  return name === undefined || celFieldName(name) !== undefined
    ? []
    : [
        {
          what: 'immutable',
          got: `the field ${formatSchemaValue(name)}`,
          expected: 'a name that rules can refer to, with letters, digits and ._-/',
          change: 'rename it',
        },
      ];
}

function validateNullable({ schema, above }: SchemaNode): Finding[] {
  const list = above.at(-1)?.schema._shape;
  if (!schema._shape.options.nullable || !list || !['set', 'mapList'].includes(list.kind)) return [];
  return [
    {
      what: 'nullable',
      got: 'items that may be null',
      expected: 'items that may not, in a set or a list by key',
      change: 'remove nullable',
    },
  ];
}

/**
 * Whether rules can read the value. They can't read free JSON, because it has no type, nor lists and maps of free JSON.
 */
function isVisibleToRules({ _shape: { kind, items } }: Schema): boolean {
  return kind !== 'anything' && (items === undefined || isVisibleToRules(items));
}

/** Validates the rules of a schema, apart from their CEL expressions, which only the API server compiles. */
function validateRules({ schema }: SchemaNode): Finding[] {
  return (schema._shape.options.rules ?? []).flatMap(
    ({ rule, message: text, messageExpression, fieldPath }): Finding[] => {
      const what = `rule ${formatSchemaValue(rule)}`;
      if (rule.trim() === '') {
        return [{ what: 'rule', got: 'an empty one', expected: 'an expression', change: 'remove it' }];
      }
      if (text.trim() === '' || /[\r\n]/.test(text.trim())) {
        return [
          {
            what: `${what}: message`,
            got: formatSchemaValue(text),
            expected: 'one line that describes the expected value',
            change: 'write one line',
          },
        ];
      }
      if (messageExpression !== undefined && messageExpression.trim() === '') {
        return [
          { what: `${what}: messageExpression`, got: 'an empty one', expected: 'an expression', change: 'remove it' },
        ];
      }
      if (!isVisibleToRules(schema)) {
        return [
          {
            what,
            got: 'a rule on free JSON',
            expected: 'a rule on fields that the schema describes, because rules cannot read others',
            change: 'describe the field, or check it in the controller',
          },
        ];
      }
      if (fieldPath !== undefined && !hasFieldAtPath(schema, fieldPath)) {
        return [
          {
            what: `${what}: fieldPath`,
            got: formatSchemaValue(fieldPath),
            expected: 'the relative path of a field',
            change: "write it like '.replicas'",
          },
        ];
      }
      return [];
    },
  );
}

/** Whether a path such as `.spec.replicas` or `['a.b']` leads to a field. */
function hasFieldAtPath(schema: Schema, path: string): boolean {
  const steps = path.match(/\.[^.[\]]+|\['(?:[^'\\]|\\.)+'\]/g) ?? [];
  if (steps.length === 0 || steps.join('') !== path) return false;
  let current: Schema | undefined = schema;
  for (const step of steps) {
    const name = step.startsWith('.') ? step.slice(1) : step.slice(2, -2);
    current = current._shape.properties?.[name] ?? (current._shape.kind === 'map' ? current._shape.items : undefined);
    if (!current) return false;
  }
  return true;
}

/**
 * Refuses comparisons with the old value in lists without keys and in atomic objects, because the API server can't
 * match their parts with the old ones.
 */
function validateTransitionRules({ schema, above }: SchemaNode): Finding[] {
  const unkeyedAncestor = above.find(
    ({
      schema: {
        _shape: { kind, atomic },
      },
    }) => kind === 'list' || kind === 'set' || atomic,
  );
  const { immutable: isImmutable, rules: ownRules = [] } = schema._shape.options;
  const comparison = isImmutable
    ? 'immutable'
    : ownRules.filter(isTransitionRule).map(({ rule }) => `rule ${formatSchemaValue(rule)}`)[0];
  if (!unkeyedAncestor || comparison === undefined) return [];
  return [
    {
      what: comparison,
      got: `a comparison with the old value, in ${unkeyedAncestor.path}`,
      expected: 'none in lists without keys and in atomic objects, because their parts have no known old value',
      change: `put it on ${unkeyedAncestor.path} as a whole, or use Schema.mapList`,
    },
  ];
}

function validateFieldNames({
  schema: {
    _shape: { properties },
  },
}: SchemaNode): Finding[] {
  return Object.keys(properties ?? {})
    .filter((name) => name === '')
    .map(() => ({
      what: 'properties',
      got: 'an empty name',
      expected: 'a name',
      change: 'name it',
    }));
}
