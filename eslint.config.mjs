// The rules that read one file at a time. Those that need types are in projenrc/lint.ts.
import typescript from '@typescript-eslint/eslint-plugin';
import parser from '@typescript-eslint/parser';
import { defineConfig, globalIgnores } from 'eslint/config';
import { createTypeScriptImportResolver } from 'eslint-import-resolver-typescript';
import { importX } from 'eslint-plugin-import-x';

const MEMBER_ORDER = [
  ...['public', 'protected', 'private'].flatMap((access) => [`${access}-static-field`, `${access}-static-method`]),
  'field',
  'constructor',
  'method',
];

export default defineConfig(
  globalIgnores(['**/*.js', '**/*.d.ts', 'test/fixtures/released/']),
  {
    files: ['**/*.ts', '**/page.mjs', '**/*.config.*', 'test/setup/*.cjs'],
    languageOptions: { parser },
    plugins: { '@typescript-eslint': typescript, 'import-x': importX },
    settings: {
      // This project resolves the import 'cdk8s-data'.
      'import-x/resolver-next': [createTypeScriptImportResolver({ project: 'test/tsconfig.json' })],
    },
    rules: {
      '@typescript-eslint/member-ordering': ['error', { default: MEMBER_ORDER }],
      '@typescript-eslint/no-require-imports': 'error',
      '@typescript-eslint/no-shadow': 'error',
      'curly': ['error', 'multi-line', 'consistent'],
      'dot-notation': 'error',
      'import-x/no-duplicates': 'error',
      'import-x/no-extraneous-dependencies': [
        'error',
        { devDependencies: ['**/{test,examples,bench,build,conformance,projenrc,.vitepress}/**', '.projenrc.ts', '*.config.*'] },
      ],
      'import-x/order': [
        'error',
        { groups: ['builtin', 'external', ['index', 'sibling'], 'parent'], alphabetize: { order: 'asc', caseInsensitive: true } },
      ],
      'no-bitwise': 'error',
      'no-nested-ternary': 'error',
      'no-restricted-syntax': [
        'error',
        {
          selector: 'SpreadElement > ConditionalExpression > ObjectExpression[properties.length=0]',
          message: 'Write the optional field itself, withoutUndefined({ ... }), or ...(condition && { ... }).',
        },
      ],
    },
  },
  // Jest loads these files itself, so they are CommonJS.
  { files: ['**/*.cjs'], rules: { '@typescript-eslint/no-require-imports': 'off' } },
  { files: ['src/render/builtin/**/*.ts'], rules: { '@typescript-eslint/no-explicit-any': 'error' } },
  {
    files: ['src/**/*.ts'],
    ignores: ['src/systems/kafka/settings/setting-definitions.ts', 'src/systems/kafka-streams/setting-names.ts'], // generated
    // The formatter wraps the code as far as it can, but leaves comments alone.
    rules: { 'max-len': ['error', { code: Number.MAX_SAFE_INTEGER, comments: 120, ignoreUrls: true }] },
  },
);
