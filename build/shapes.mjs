// Writes core/prop-check/shapes.json: the names and types of all props, against which each call of a program is checked.
// The copy in src/ is committed, so that tests and examples get the same check without compiling.
// It reads the JavaScript that jsii has compiled, so it runs before bundle.mjs.
import { readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, relative, resolve } from 'node:path';
import ts from 'typescript';

const require = createRequire(import.meta.url);
const LIB = resolve('lib');

// ---- the exports

/** The files that define the exports of the compiled index. Files that re-export them do so by getters. */
function definitions() {
  const all = require(resolve(LIB, 'index.js'));
  const modules = Object.values(require.cache).filter(({ filename }) => filename.startsWith(`${LIB}/`));
  return Object.keys(all).sort().map((name) => {
    const file = modules.find(({ exports }) => Object.getOwnPropertyDescriptor(exports, name)?.value === all[name]);
    if (file === undefined) throw new Error(`lib/index.js exports ${name}, but no file defines it`);
    return { name, path: `./${relative(LIB, file.filename).replace(/\.js$/, '')}` };
  });
}

/** jsii ignores functions, constants and `@internal` types, but `export *` publishes them to JavaScript programs. */
function refuseLeakedInternals(exported) {
  const leaked = exported.filter(({ name }) => typeOf(`cdk8s-data.${name}`) === undefined).map(({ name, path }) => `${name} (${path})`);
  if (leaked.length === 0) return;
  throw new Error(
    `lib/index.js exports names that are not in the jsii assembly: ${leaked.join(', ')}. ` +
      'Move them to a file that src/index.ts does not re-export, or re-export only the public names.',
  );
}

// ---- the shapes

const assemblies = {};

function assembly(name) {
  const folder = name === 'cdk8s-data' ? '.' : dirname(require.resolve(`${name}/package.json`));
  return assemblies[name] ??= JSON.parse(readFileSync(join(folder, '.jsii'), 'utf8'));
}

const typeOf = (fqn) => assembly(fqn.split('.')[0]).types[fqn];
const shortName = (fqn) => fqn.split('.').at(-1);
const isStruct = (fqn) => fqn !== undefined && typeOf(fqn).datatype === true;
const hasMethods = (fqn) => fqn?.startsWith('cdk8s-data.') && typeOf(fqn).kind !== 'enum' && !isStruct(fqn);

const structs = {};
const required = {};
const enums = {};
const members = {};

/** An export of this package or of one that it depends on. */
function valueOf(fqn) {
  const [name, ...path] = fqn.split('.');
  return path.reduce((value, member) => value[member], require(name === 'cdk8s-data' ? resolve(LIB, 'index.js') : name));
}

/** A type as src/core/prop-check/shapes.ts describes it. The structs that it mentions are added to the table. */
function described({ fqn, primitive, collection }) {
  if (collection !== undefined) return described(collection.elementtype) + (collection.kind === 'array' ? '[]' : '{}');
  if (fqn === undefined) return primitive ?? 'any';
  if (typeOf(fqn).kind === 'enum') enums[shortName(fqn)] ??= valueOf(fqn);
  if (isStruct(fqn)) addStruct(fqn);
  else if (typeOf(fqn).kind === 'interface') members[shortName(fqn)] ??= membersOf(fqn);
  return shortName(fqn);
}

/** The members by which an implementation of an interface is recognized. */
function membersOf(fqn) {
  const { name, interfaces = [], properties, methods = [], locationInModule } = typeOf(fqn);
  // One member of a dependency's interface, because its other versions may lack the rest.
  if (!fqn.startsWith('cdk8s-data.')) return [(properties ?? methods)[0].name];
  // The assembly lacks the internal members.
  const { filename } = locationInModule;
  const { statements } = ts.createSourceFile(filename, readFileSync(filename, 'utf8'), ts.ScriptTarget.Latest);
  const declared = statements.find((statement) => ts.isInterfaceDeclaration(statement) && statement.name.text === name);
  const own = declared.members.filter((member) => !member.questionToken).map((member) => member.name.text);
  return [...new Set([...interfaces.flatMap(membersOf), ...own])];
}

function interfacesOf(fqn) {
  const { base, interfaces = [] } = typeOf(fqn);
  return [...new Set([base, ...interfaces].filter(hasMethods).flatMap((parent) => [shortName(parent), ...interfacesOf(parent)]))];
}

function propsOf(fqn) {
  const { interfaces = [], properties = [] } = typeOf(fqn);
  return [...interfaces.flatMap(propsOf), ...properties];
}

function addStruct(fqn) {
  const name = shortName(fqn);
  if (structs[name] !== undefined) return;
  structs[name] = {};
  required[name] = propsOf(fqn).filter((prop) => !prop.optional).map((prop) => prop.name);
  for (const prop of propsOf(fqn)) structs[name][prop.name] = described(prop.type);
}

/** A constructor or a method: its parameters and the type that it returns. */
function call({ parameters = [], returns }) {
  const needs = parameters.filter(({ optional, variadic }) => !optional && !variadic).length;
  return {
    ...parameters.length > 0 && { takes: Object.fromEntries(parameters.map(({ name, type }) => [name, described(type)])) },
    ...needs > 0 && { needs },
    ...parameters.at(-1)?.variadic && { isVariadic: true },
    ...hasMethods(returns?.type.fqn) && { gives: shortName(returns.type.fqn) },
  };
}

function methodsOf(fqn) {
  const { base, interfaces = [], methods = [] } = typeOf(fqn);
  return [...[base, ...interfaces].filter(hasMethods).flatMap(methodsOf), ...methods];
}

function callsOf(methods) {
  return Object.fromEntries(methods.map((method) => [method.name, call(method)]));
}

function shapes() {
  const types = {};
  for (const [fqn, type] of Object.entries(assembly('cdk8s-data').types).filter(([name]) => hasMethods(name))) {
    const methods = methodsOf(fqn);
    types[shortName(fqn)] = {
      ...type.initializer && { constructs: call(type.initializer) },
      statics: callsOf(methods.filter((method) => method.static)),
      methods: callsOf(methods.filter((method) => !method.static)),
      is: interfacesOf(fqn),
    };
    described({ fqn });
  }
  // The library checks what an engine returns.
  addStruct('cdk8s-data.EngineSpec');
  return { structs, required, enums, members, types };
}

/** Writes one line for each prop and each call, sorted by type, so that a diff shows the change of the API. */
function formatShapes(value, path = []) {
  const levels = { structs: 3, types: path[2] === 'statics' || path[2] === 'methods' ? 4 : 3 }[path[0]] ?? 2;
  if (path.length === levels || Object.keys(value).length === 0) return JSON.stringify(value);
  const keys = path.length === 1 ? Object.keys(value).sort() : Object.keys(value);
  const indent = '  '.repeat(path.length);
  const lines = keys.map((key) => `${indent}  "${key}": ${formatShapes(value[key], [...path, key])}`);
  return `{\n${lines.join(',\n')}\n${indent}}`;
}

refuseLeakedInternals(definitions());
const table = `${formatShapes(shapes())}\n`;
for (const root of ['src', 'lib']) writeFileSync(`${root}/core/prop-check/shapes.json`, table);
