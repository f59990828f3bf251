// The suites are compiled like the unit tests.
const { rootDir, transform, transformIgnorePatterns } = require('../test/setup/common.config.cjs');

module.exports = {
  rootDir,
  transform,
  transformIgnorePatterns,
  testMatch: ['<rootDir>/conformance/**/tests/*.test.ts'],
  moduleNameMapper: { '^cdk8s-data$': '<rootDir>/build/checked-sources.js' },
  testTimeout: 1_800_000,
  reporters: ['default', '<rootDir>/conformance/harness/reporter.cjs'],
};
