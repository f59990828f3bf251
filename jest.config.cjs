// `npm test` runs the project `node`, and `npm run test:tools` the project `tools`. `npx jest <path>` runs both.
const common = require('./test/setup/common.config.cjs');

/** The tests that start other programs than Node.js. */
const TOOL_TESTS = ['/test/.*/scripts/.*\\.test\\.ts$', '/test/.*\\.tools\\.test\\.ts$'];

module.exports = {
  projects: [
    {
      ...common,
      displayName: 'node',
      testMatch: ['<rootDir>/test/**/*.test.ts'],
      testPathIgnorePatterns: TOOL_TESTS,
      testEnvironment: '<rootDir>/test/setup/node-only-environment.cjs',
    },
    {
      ...common,
      displayName: 'tools',
      testRegex: TOOL_TESTS,
      globalSetup: '<rootDir>/test/setup/required-tools.cjs',
    },
  ],
  coverageProvider: 'v8',
  maxWorkers: '100%', // jest would leave one core free
  testTimeout: 120_000, // some tests start programs, which takes long on a busy machine
  workerGracefulExitTimeout: 10_000, // on a busy machine, jest would take a slow exit for a leak
};
