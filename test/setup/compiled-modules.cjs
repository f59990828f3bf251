// Jest compiles each module again for each test file, with vm.compileFunction(), and most test files load over a
// thousand modules. A vm.Script keeps its bytecode and runs in any context, so a worker needs to compile it only once.
// Each test file still evaluates the modules in its own context, and shares no state with other files.
// This saves a third: 18 test files in one worker, with a warm cache, took 22 s instead of 33 s.
const vm = require('node:vm');

const { compileFunction } = vm;
const scripts = new Map();

function compileOnce(code, parameters, options) {
  const { filename, parsingContext } = options ?? {};
  // A shebang is valid only at the start of a script.
  if (!filename || !parsingContext || code.startsWith('#!')) return compileFunction(code, parameters, options);

  const key = `${filename}(${parameters})`;
  if (scripts.get(key)?.code !== code) {
    const script = new vm.Script(`(function (${parameters}) {\n${code}\n})`, { filename, lineOffset: -1 });
    scripts.set(key, { code, script });
  }
  return scripts.get(key).script.runInContext(parsingContext);
}

exports.shareCompiledModules = () => {
  vm.compileFunction = compileOnce;
};
