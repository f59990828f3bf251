// Jest's environment for the unit tests. It holds back what they write to stderr, such as the warnings of fixtures and
// the stderr of execFileSync(), and shows it only for tests that fail. console.log() is always shown.
const { TestEnvironment } = require('jest-environment-node');
const { shareCompiledModules } = require('./compiled-modules.cjs');

module.exports = class QuietEnvironment extends TestEnvironment {
  #console;
  #originalWrite;
  /** Written while the file is loaded, and in beforeAll() and afterAll(). */
  #outsideTests = [];
  #current = this.#outsideTests;
  #hasFinishedCleanly = false;

  constructor(config, context) {
    super(config, context);
    this.#console = context.console;
    // V8 reports coverage by offsets in the script, which the wrapper of a shared module would shift.
    if (!config.globalConfig.collectCoverage) shareCompiledModules();
  }

  async setup() {
    await super.setup();
    this.#originalWrite = process.stderr.write;
    process.stderr.write = (chunk, ...rest) => {
      this.#current.push(Buffer.from(chunk));
      const callback = rest.find((argument) => typeof argument === 'function');
      if (callback) process.nextTick(callback);
      return true;
    };
    // Jest explains a call of process.exit() on stderr, and tears nothing down afterwards.
    process.on('exit', this.#release);
  }

  handleTestEvent({ name, test }, state) {
    if (name === 'test_started') {
      this.#current = [];
    } else if (name === 'test_done') {
      if (test.errors.length > 0) {
        this.#show('stderr outside the tests', this.#outsideTests);
        this.#show(`stderr of "${test.name}"`, this.#current);
      }
      this.#current = this.#outsideTests;
    } else if (name === 'run_finish') {
      this.#hasFinishedCleanly = state.unhandledErrors.length === 0;
    }
  }

  async teardown() {
    process.off('exit', this.#release);
    this.#release();
    await super.teardown();
  }

  #show(title, chunks) {
    const text = Buffer.concat(chunks.splice(0)).toString().trimEnd();
    if (text !== '') this.#console.log(`${title}:\n${text}`);
  }

  /** Restores stderr, and writes the held output if the file has failed outside its tests. */
  #release = () => {
    process.stderr.write = this.#originalWrite;
    if (!this.#hasFinishedCleanly) process.stderr.write(Buffer.concat(this.#current));
  };
};
