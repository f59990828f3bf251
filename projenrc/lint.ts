// The linters and the formatter of the TypeScript files.
import { cdk8s, JsonFile } from 'projen';
import { PAGE_SCRIPTS } from './tests';

const LINE_WIDTH = 120;
const DEVELOPMENT_FOLDERS = ['examples', 'bench', 'build', 'conformance', 'projenrc'];
const LINTED = ['src', 'test', ...DEVELOPMENT_FOLDERS, '.projenrc.ts'];
const LINTED_JAVASCRIPT = [`${PAGE_SCRIPTS}/page.mjs`, 'eslint.config.mjs', 'jest.config.cjs'];

/** Programs and manifests of released versions must not change. */
const RELEASED = '/test/fixtures/released/';
const GENERATED = ['/src/systems/kafka/settings/setting-definitions.ts', '/src/systems/kafka-streams/setting-names.ts'];

/** Defines the tasks `lint` and `format`. */
export function configureLint(project: cdk8s.ConstructLibraryCdk8s): void {
  configureEslint(project);
  configureOxlint(project);
  configureFormat(project);
  project.npmignore?.exclude('/.oxfmtrc.json', '/.oxlintrc.json', '/eslint.config.mjs');
  project.addTask('lint', {
    description: 'Run the linters, and check the format',
    exec: 'node build/in-parallel.mjs eslint oxlint format:check',
  });
}

/** ESLint has the rules that read one file at a time, so that it can skip unchanged files. */
function configureEslint(project: cdk8s.ConstructLibraryCdk8s): void {
  project.addDevDeps(
    '@typescript-eslint/eslint-plugin@^8',
    '@typescript-eslint/parser@^8',
    'eslint@^10',
    'eslint-import-resolver-typescript@^4',
    'eslint-plugin-import-x@^4',
  );
  project.addTask('eslint', {
    description: 'Run the rules of eslint.config.mjs',
    execArgs: [
      'eslint',
      '--max-warnings=0',
      '--cache',
      '--cache-strategy=content',
      '--cache-location=.cache/eslint',
      ...LINTED,
      ...LINTED_JAVASCRIPT,
    ],
    receiveArgs: true,
  });
}

/** oxlint has the rules that need types. */
function configureOxlint(project: cdk8s.ConstructLibraryCdk8s): void {
  project.addDevDeps('oxlint@1.101.0', 'oxlint-tsgolint@7.1.2003');
  new JsonFile(project, '.oxlintrc.json', {
    allowComments: true,
    obj: {
      plugins: ['typescript'],
      categories: { correctness: 'off' },
      rules: { 'typescript/no-floating-promises': 'error', 'typescript/return-await': 'error' },
      ignorePatterns: [RELEASED],
    },
  });
  project.addTask('oxlint', {
    description: 'Find promises that nothing awaits',
    execArgs: ['oxlint', '--type-aware', ...LINTED],
  });
}

function configureFormat(project: cdk8s.ConstructLibraryCdk8s): void {
  project.addDevDeps('oxfmt@0.86.0');
  new JsonFile(project, '.oxfmtrc.json', {
    allowComments: true,
    obj: {
      printWidth: LINE_WIDTH,
      singleQuote: true,
      quoteProps: 'consistent',
      embeddedLanguageFormatting: 'off', // it would change the text of templates
      ignorePatterns: [RELEASED, ...GENERATED],
    },
  });
  project.addTask('format', { description: 'Format the TypeScript files', execArgs: ['oxfmt', '**/*.ts'] });
  project.addTask('format:check', {
    description: 'Check the format of the TypeScript files',
    execArgs: ['oxfmt', '--check', '**/*.ts'],
  });
}
