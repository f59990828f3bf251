// Replaces the JavaScript that jsii has compiled, a file for each source, by bundles, because Node.js needs longer to find and
// open a file than to run it. A program loads only the bundles of the systems that it uses, and a command only its own.
// The declarations for TypeScript, the scripts and the tables stay where they are.
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, posix, relative, sep } from 'node:path';
import { build } from 'esbuild';

const filesIn = (folder) => readdirSync(folder, { recursive: true }).map((file) => posix.join(folder, ...file.split(sep)));
const pathFrom = (folder, file) => relative(folder, file).replaceAll(sep, '/');

const { types, version } = JSON.parse(readFileSync('.jsii', 'utf8'));
const EXPORTS = Object.values(types)
  .filter(({ kind }) => kind !== 'interface')
  .map(({ name, fqn, kind, locationInModule: { filename: file } }) => ({ name, fqn, kind, file, entry: entryOf(file) }));

/** Nearly all programs need what this file imports. As a part of each entry it is one bundle, and not a hundred. */
const COMMON = 'src/workloads/cluster/data-cluster.ts';

/** The parser of js-yaml, without its writer. The package's `exports` make Node.js load the resolver of ES modules. */
const JS_YAML = 'js-yaml.js';

/** Modules of Node.js that are slow to load, and that most runs don't need. Only functions are imported from them. */
const LATE_MODULES = ['"child_process"', '"crypto"', '"zlib"'];

/** The exports of a folder are loaded together. Each folder in that of a system, such as an operator's, is loaded alone. */
function entryOf(file) {
  const folders = file.split('/').slice(1, -1);
  return `bundles/${folders.slice(0, folders[0] === 'systems' ? 3 : folders[0] === 'core' ? 1 : 2).join('-')}`;
}

/** The files of the command line that are loaded by their path: by the launchers, by the name of a command, or late. */
function commandEntries() {
  const sources = filesIn('src/cli').filter((file) => file.endsWith('.ts'));
  const required = sources.flatMap((file) =>
    [...readFileSync(file, 'utf8').matchAll(/\brequire\('(\..*?)'\)/g)].map(([, path]) => `${posix.join(file, '..', path)}.ts`),
  );
  const named = sources.filter((file) => /^src\/cli\/(main|survives\/validation|\w+\/(cli|usage))\.ts$/.test(file));
  return [...new Set([...named, ...required])];
}

/** Returns a source with what it would have as a file of its own, compiled by jsii. `toCommonJs` defines `__lib`. */
function completedSource(file) {
  const text = readFileSync(file, 'utf8');
  if (/^export (let|var) /m.test(text)) throw new Error(`${file} exports a variable, which other bundles would copy. Export a function.`);
  const own = (path) => `__lib + '/${pathFrom('src', path)}'`;
  const requiresByPath = file.startsWith('src/cli/') && /\brequire\(['`]\./.test(text);
  // jsii finds the type of an instance by this member. esbuild renames some classes, and errors print their names.
  const classes = EXPORTS.filter((one) => one.file === file && one.kind === 'class').map(
    ({ name, fqn }) =>
      `Object.defineProperty(${name}, 'name', { value: '${name}' })[Symbol.for('jsii.rtti')] = { fqn: '${fqn}', version: '${version}' };`,
  );
  return [
    text.includes('__dirname') ? `const __dirname = ${own(dirname(file))};` : '',
    requiresByPath ? `import { createRequire } from 'module'; const require = createRequire(${own(file)});` : '',
    text.replace("require('js-yaml')", `require(__lib + '/${JS_YAML}')`),
    ...classes,
  ].join('');
}

const SOURCES = {
  name: 'sources',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^bundles\// }, ({ path }) => ({ path, namespace: 'exports' }));
    onLoad({ filter: /./, namespace: 'exports' }, ({ path }) => ({
      contents: [
        `import './${COMMON}';`,
        ...EXPORTS.filter(({ entry }) => entry === path).map(({ name, file }) => `export { ${name} } from './${file}';`),
      ].join(''),
      resolveDir: '.',
    }));
    onLoad({ filter: /\.ts$/ }, ({ path }) => ({ contents: completedSource(pathFrom('.', path)), loader: 'ts' }));
  },
};

function toRequire(_, names, from) {
  if (!names) return `require(${from});`;
  if (!LATE_MODULES.includes(from)) return `const ${names.replaceAll(' as ', ': ')} = require(${from});`;
  return [...names.matchAll(/(\w+)(?: as (\w+))?/g)]
    .map(([, name, alias = name]) => `const ${alias} = (...args) => require(${from}).${name}(...args);`)
    .join('\n');
}

/** esbuild shares code between bundles only as ES modules, and its own conversion would put two getters before each import. */
function toCommonJs({ path, text }, { imports }) {
  const statement = /^import (?:(\{[^}]*\}) from )?(".*");$/gm;
  if ([...text.matchAll(statement)].length !== imports.filter(({ kind }) => kind === 'import-statement').length) {
    throw new Error(`${path} has a default import, an import of a namespace, or a text that looks like an import. Import by name.`);
  }
  const converted = text
    .replace(statement, toRequire)
    .replace(/\nexport (\{[^}]*\});\n$/, (_, names) => `\nmodule.exports = ${names.replace(/(\S+) as (\w+)/g, '$2: $1')};\n`);
  const lib = text.includes('__lib') ? `const __lib = require("path").join(__dirname, "${pathFrom(dirname(path), 'lib')}");\n` : '';
  return `"use strict";\n${lib}${converted}`;
}

async function bundle(entryPoints, chunkFolder) {
  const { outputFiles, metafile } = await build({
    entryPoints,
    outdir: 'lib',
    chunkNames: `${chunkFolder}/[hash]`,
    bundle: true,
    splitting: true,
    format: 'esm',
    platform: 'node',
    target: 'node26',
    packages: 'external',
    plugins: [SOURCES],
    write: false,
    metafile: true,
  });
  for (const file of outputFiles) {
    mkdirSync(dirname(file.path), { recursive: true });
    writeFileSync(file.path, toCommonJs(file, metafile.outputs[pathFrom('.', file.path)]));
  }
}

const INDEX = `"use strict";
// Written by build/bundle.mjs: a bundle is loaded when one of its exports is first read.
Object.defineProperty(exports, "__esModule", { value: true });
// Node.js finds the names of ES module imports in this line.
${EXPORTS.map(({ name }) => `exports.${name} = `).join('')}void 0;
require("./core/prop-check/exports").defineExports(exports, {
${EXPORTS.map(({ name, entry }) => `  ${name}: () => require("./${entry}").${name},`).join('\n')}
}, () => require("./core/prop-check/shapes.json"));
`;

const atOwnPath = (file) => ({ in: `./${file}`, out: pathFrom('src', file).replace(/\.ts$/, '') });
const libraryEntries = [...new Set(EXPORTS.map(({ entry }) => entry))].map((entry) => ({ in: entry, out: entry }));

for (const file of filesIn('lib')) if (file.endsWith('.js')) rmSync(file);
await bundle([atOwnPath('src/core/prop-check/exports.ts'), ...libraryEntries], 'bundles');
await bundle(commandEntries().map(atOwnPath), 'cli/bundles');
await build({
  stdin: { contents: "export { constructFromEvents, defineScalarTag, FAILSAFE_SCHEMA, mapTag, parseEvents } from 'js-yaml';", resolveDir: '.' },
  outfile: `lib/${JS_YAML}`,
  bundle: true,
  format: 'cjs',
  target: 'node26',
});
writeFileSync('lib/index.js', INDEX);
