// The tests that drive Chromium.
const common = require('./common.config.cjs');
const { maxWorkers, testTimeout } = require('../../jest.config.cjs');

module.exports = { ...common, maxWorkers, testTimeout, testMatch: ['<rootDir>/test/**/*.browser.ts'] };
