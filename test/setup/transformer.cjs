// Compiles TypeScript for jest, file by file; `npm test` checks the types in another step. Unlike ts-jest, it loads the
// compiler only for a file that is not in jest's cache. It does not move jest.mock() above the imports.
const { createHash } = require('node:crypto');
const { readFileSync } = require('node:fs');
const { version } = require('typescript/package.json');
const { target, alwaysStrict, esModuleInterop } = require('../../tsconfig.json').compilerOptions;

const compilerOptions = { target, alwaysStrict, esModuleInterop, module: 'commonjs', sourceMap: true };

const hash = (...parts) => createHash('sha256').update(parts.join('\0')).digest('hex');
const SETTINGS = hash(readFileSync(__filename, 'utf8'), version, JSON.stringify(compilerOptions));

exports.getCacheKey = (source, fileName, { instrument }) => hash(SETTINGS, fileName, instrument, source);

exports.process = (source, fileName) => {
  const ts = require('typescript');
  const { outputText, sourceMapText, diagnostics } = ts.transpileModule(source, {
    fileName,
    compilerOptions,
    reportDiagnostics: true,
    jsDocParsingMode: ts.JSDocParsingMode.ParseNone,
  });
  if (diagnostics.length > 0) throw new Error(ts.formatDiagnostics(diagnostics, ts.createCompilerHost({})));
  return { code: outputText, map: { ...JSON.parse(sourceMapText), sources: [fileName] } };
};
