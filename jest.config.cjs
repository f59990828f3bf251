// `npm test` runs the project `node`, and `npm run test:tools` the project `tools`. `npx jest <path>` runs both.
const common = require('./test/setup/common.config.cjs');

/** The tests that start other programs than Node.js. */
const TOOL_TESTS = ['<rootDir>/test/**/scripts/**/*.test.ts', '<rootDir>/test/**/*.tools.test.ts'];

module.exports = {
  projects: [
    {
      ...common,
      displayName: 'node',
      testMatch: ['<rootDir>/test/**/*.test.ts', ...TOOL_TESTS.map((pattern) => `!${pattern}`)],
      testEnvironment: '<rootDir>/test/setup/node-only-environment.cjs',
    },
    {
      ...common,
      displayName: 'tools',
      // The example runs in both projects: with the stand-in for Helm, and with Helm.
      testMatch: [...TOOL_TESTS, '<rootDir>/test/examples/shop.test.ts'],
      globalSetup: '<rootDir>/test/setup/required-tools.cjs',
    },
  ],
  coverageProvider: 'v8',
  maxWorkers: '100%', // jest would leave one core free
  testTimeout: 120_000, // some tests start programs, which takes long on a busy machine
  workerGracefulExitTimeout: 10_000, // on a busy machine, jest would take a slow exit for a leak
};
