// The type check, and the two kinds of unit tests: those that need only Node.js, and those that start other programs.
import { cdk8s, javascript } from 'projen';

/** The script of the page of `survives` runs in browsers. */
export const PAGE_SCRIPTS = 'src/cli/survives/page/scripts';

/** TypeScript 7 checks types several times as fast. jsii, ESLint and some tests need the API of version 6. */
export const NATIVE_TSC = 'node node_modules/typescript-native/bin/tsc';

/** Defines `typecheck`, `test` and the other tasks that run jest, which jest.config.cjs configures. */
export function configureTests(project: cdk8s.ConstructLibraryCdk8s): void {
  project.addDevDeps(
    '@swc/core@^1',
    '@swc/jest@^0.2',
    '@types/jest@^30',
    'jest@^30',
    'jest-environment-node@^30', // test/setup/environment.cjs extends it
    'typescript-native@npm:typescript@~7.1.2',
  );
  project.npmignore?.exclude('/coverage/', '/jest.config.cjs');
  defineTypeCheck(project);

  // Some tests read the compiled library.
  project.testTask.description = 'Compile, check the types, and run the tests that need only Node.js';
  project.testTask.reset('node build/in-parallel.mjs compile typecheck');
  project.testTask.execArgs(['jest', '--selectProjects', 'node', '--ci'], { receiveArgs: true });

  project.addTask('test:tools', {
    description: 'Run the tests that start bash, git, helm and other programs (needs Linux; after compile)',
    execArgs: ['jest', '--selectProjects', 'tools', '--ci'],
    receiveArgs: true,
  });
  project.addTask('test:update', {
    description: 'Accept changed snapshots',
    execArgs: ['jest', '--updateSnapshot'],
    receiveArgs: true,
  });
  project.addTask('test:browser', {
    description: 'Test the page of `survives` in Chromium (after compile)',
    exec: 'jest --ci --config test/setup/browser.config.cjs test/cli',
  });
}

function defineTypeCheck(project: cdk8s.ConstructLibraryCdk8s): void {
  // The page has the types of the DOM, which the library must not see.
  new javascript.TypescriptConfig(project, {
    fileName: `${PAGE_SCRIPTS}/tsconfig.json`,
    include: ['*.mjs'],
    exclude: [],
    compilerOptions: { allowJs: true, checkJs: true, noEmit: true, lib: ['es2022', 'dom'], types: ['node'] },
  }).addExtends(project.tsconfig!);

  project.addTask('typecheck', {
    description: 'Check the types of the library, the tests and the examples',
    steps: [
      { exec: `${NATIVE_TSC} -p test/tsconfig.json --incremental --tsBuildInfoFile .cache/test.tsbuildinfo` },
      { exec: `${NATIVE_TSC} -p ${PAGE_SCRIPTS}` },
    ],
  });
}
