// Jest's environment for `npm test`. Its PATH has only Node.js and the stand-in for Helm, which examples/shop runs.
// So a test that needs another program fails on each machine, and not only on those that lack the program.
const { mkdtempSync, rmSync, symlinkSync } = require('node:fs');
const { tmpdir } = require('node:os');
const { delimiter, join } = require('node:path');
const QuietEnvironment = require('./environment.cjs');

const STAND_INS = join(__dirname, '../../build/stand-ins');

module.exports = class NodeOnlyEnvironment extends QuietEnvironment {
  #originalPath = process.env.PATH;
  #bin;

  async setup() {
    await super.setup();
    this.#bin = mkdtempSync(join(tmpdir(), 'cdk8s-data-'));
    symlinkSync(process.execPath, join(this.#bin, 'node'));
    // Tests read a copy of the variables, but child processes inherit those of the worker.
    process.env.PATH = this.#bin + delimiter + STAND_INS;
    this.global.process.env.PATH = process.env.PATH;
  }

  async teardown() {
    process.env.PATH = this.#originalPath;
    if (this.#bin) rmSync(this.#bin, { recursive: true });
    await super.teardown();
  }
};
