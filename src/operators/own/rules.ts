import { isRequired, Schema } from './schema';
import { SchemaRule } from './schema-options';

/**
 * Reserved words, which a rule must escape if they are names of fields. Source: k8s.io/apiserver, pkg/cel/escaping.go.
 */
const CEL_RESERVED_WORDS = [
  'true',
  'false',
  'null',
  'in',
  'as',
  'break',
  'const',
  'continue',
  'else',
  'for',
  'function',
  'if',
  'import',
  'let',
  'loop',
  'package',
  'namespace',
  'return',
  'var',
  'void',
  'while',
];

const ESCAPES: Record<string, string> = { '__': '__underscores__', '.': '__dot__', '-': '__dash__', '/': '__slash__' };

/** Returns the name with which a rule refers to a field, or undefined if no rule can refer to the field. */
export function celFieldName(name: string): string | undefined {
  if (!/^[A-Za-z_./-][A-Za-z0-9_./-]*$/.test(name)) return undefined;
  return CEL_RESERVED_WORDS.includes(name) ? `__${name}__` : name.replace(/__|[./-]/g, (found) => ESCAPES[found]);
}

/**
 * Returns all rules of a schema, including those for immutable fields. The API server does not evaluate
 * `self == oldSelf` when a field is added or removed, so the parent object gets an additional rule for each optional
 * immutable field.
 */
export function effectiveCelRules({ _shape: { options, properties } }: Schema): SchemaRule[] {
  const optionalImmutable = Object.entries(properties ?? {}).filter(
    ([name, field]) =>
      field._shape.options.immutable &&
      !isRequired(field) &&
      field._shape.options.default === undefined &&
      celFieldName(name) !== undefined,
  );
  return [
    ...(options.rules ?? []),
    ...(options.immutable ? [{ rule: 'self == oldSelf', message: 'is immutable' }] : []),
    ...optionalImmutable.map(([name]) => ({
      rule: `has(self.${celFieldName(name)}) == has(oldSelf.${celFieldName(name)})`,
      message: `${name} is immutable: it can't be added or removed`,
    })),
  ];
}

/** Whether the rule compares the value with the previous one. */
export function isTransitionRule({ rule }: SchemaRule): boolean {
  return /\boldSelf\b/.test(rule);
}
