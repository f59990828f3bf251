// The options that all kinds of tests below test/ share.
const { join } = require('node:path');

module.exports = {
  rootDir: join(__dirname, '../..'),
  // swc compiles file by file, and `npm run typecheck` checks the types.
  transform: { '\\.ts$|/fast-check/.*\\.js$': [require.resolve('@swc/jest'), { jsc: { target: 'esnext' } }] },
  transformIgnorePatterns: ['/node_modules/(?!fast-check/)'], // it is only an ES module
  testEnvironment: '<rootDir>/test/setup/environment.cjs',
  moduleNameMapper: {
    // Tests get the check of props that users get.
    '^(cdk8s-data|(\\.\\./)+src)$': '<rootDir>/build/checked-sources.js',
    '/user-frames$': '<rootDir>/test/setup/no-user-frames.cjs',
  },
  // Reading a global is slow in jest's sandbox.
  sandboxInjectedGlobals: ['Array', 'JSON', 'Map', 'Math', 'Number', 'Object', 'Set', 'String'],
  clearMocks: true,
  coveragePathIgnorePatterns: ['<rootDir>/(?!src/)'],
};
