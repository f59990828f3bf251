import { readFileSync } from 'fs';
import { join, relative } from 'path';
import ts from 'typescript';

const ROOT = join(__dirname, '..', '..', '..');
const BUILT_IN_API = /^((apps|autoscaling|batch|policy|(?!sparkoperator)[\w.]+\.k8s\.io)\/)?v\d\w*$/;

/** The compiler rejects these. */
const MISTAKES = {
  'a field of a container': "const value: k8s.Container = { name: 'a', imagePulPolicy: 'Always' }",
  'a field of a pod in a Job': "const value: k8s.JobSpec = { template: { spec: { containers: [], subDomain: 'a' } } }",
  'a value of an enum': "const value: k8s.PodFailurePolicyRule = { action: 'Failjob' }",
  'a field of a result': 'const value = containerSecurity().readOnlyRootFileSystem',
};

/** The compiler accepts these, because it reports unknown fields only in a literal that has a declared type. */
const HIDDEN_MISTAKES = {
  'a spread': "const value = (on: boolean): k8s.Container => ({ name: 'a', ...(on && { typo: 1 }) })",
  'a callback': "const value: k8s.EnvVar[] = ['a'].map((name) => ({ name, typo: 1 }))",
  'a constant': "const one = { name: 'a', env: [{ name: 'b', typo: 1 }] }, value: k8s.Container = one",
  'a lazy value': "const value: k8s.EnvVar = lazy(() => ({ name: 'a', typo: 1 }))",
};

const UNTYPED = "const value: object = { apiVersion: 'apps/v1', kind: 'Deployment', metadata: {} }";
const CORRECT = `const value: k8s.JobSpec = {
  podFailurePolicy: { rules: [{ action: 'FailIndex' }] },
  template: { spec: { containers: [], initContainers: [{ name: 'sidecar', restartPolicy: 'Always' }] } },
}`;

const IMPORTS = `import type * as k8s from './core/manifests/k8s';
import { lazy } from './core/manifests/write/lazy';
import { containerSecurity } from './render/builtin/pods/pod-security';`;

const samples = [...Object.values(MISTAKES), ...Object.values(HIDDEN_MISTAKES), UNTYPED, CORRECT];
const samplePath = (sample: string) => join(ROOT, 'src', `sample-${samples.indexOf(sample)}.ts`);

const { config } = ts.readConfigFile(join(ROOT, 'tsconfig.json'), ts.sys.readFile);
const { options, fileNames } = ts.parseJsonConfigFileContent(config, ts.sys, ROOT);
// The commands only read manifests.
const builders = fileNames.filter(
  (path) => !path.includes('/src/cli/') && /\bk8s\.[A-Z]|apiVersion|render\/builtin/.test(readFileSync(path, 'utf8')),
);
const program = compile();
const checker = program.getTypeChecker();

function compile(): ts.Program {
  const texts = new Map(samples.map((sample) => [samplePath(sample), `${IMPORTS}\n${sample};`]));
  const host = ts.createCompilerHost(options);
  host.readFile = (path) => texts.get(path) ?? ts.sys.readFile(path);
  return ts.createProgram([...builders, ...texts.keys()], { ...options, noUnusedLocals: false }, host);
}

function compilerErrors(sample: string): string[] {
  return program
    .getSemanticDiagnostics(program.getSourceFile(samplePath(sample)))
    .map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, '\n'));
}

function expressionsIn(path: string): ts.Expression[] {
  const found: ts.Expression[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isImportDeclaration(node) || ts.isTypeNode(node)) return;
    if (ts.isExpression(node) && !ts.isLiteralExpression(node)) found.push(node);
    node.forEachChild(visit);
  };
  visit(program.getSourceFile(path)!);
  return found;
}

function location(node: ts.Node): string {
  const file = node.getSourceFile();
  return `${relative(ROOT, file.fileName)}:${file.getLineAndCharacterOfPosition(node.getStart()).line + 1}`;
}

function alternatives(type: ts.Type | undefined): ts.Type[] {
  if (!type) return [];
  return type.isUnion() ? type.types : [type];
}

function itemTypes(types: ts.Type[]): ts.Type[] {
  return types.filter((type) => checker.isArrayType(type)).flatMap((type) => alternatives(type.getNumberIndexType()));
}

const apiTypes = new Map<ts.Type, boolean>();

function isApiType(type: ts.Type): boolean {
  if (!apiTypes.has(type)) {
    const files = type.getProperties().map(({ declarations }) => declarations?.[0]?.getSourceFile().fileName);
    apiTypes.set(
      type,
      files.some((file) => file?.includes('kubernetes-models/')),
    );
  }
  return apiTypes.get(type)!;
}

/** Returns the fields, at any depth, that come from a literal and that the expected type of the API lacks. */
function excessFields(actual: ts.Type[], expected: ts.Type[]): string[] {
  const items = itemTypes(expected);
  if (items.some(isApiType) && itemTypes(actual).length > 0) return excessFields(itemTypes(actual), items);
  if (!expected.some(isApiType)) return [];
  const typesOf = (field: ts.Symbol) => alternatives(checker.getTypeOfSymbol(field));
  return actual
    .flatMap((type) => type.getProperties())
    .flatMap((field) => {
      const written = field.declarations?.find(({ parent }) => parent && ts.isObjectLiteralExpression(parent));
      if (!written) return [];
      const known = expected.flatMap((type) => type.getProperty(field.name) ?? []);
      if (known.length === 0) return [`${location(written)} ${field.name}`];
      return excessFields(typesOf(field), known.flatMap(typesOf));
    });
}

function unknownFields(path: string): string[] {
  const fields = expressionsIn(path).flatMap((node) => {
    const expected = alternatives(checker.getContextualType(node));
    if (![...expected, ...itemTypes(expected)].some(isApiType)) return [];
    return excessFields(alternatives(checker.getTypeAtLocation(node)), expected);
  });
  return [...new Set(fields)];
}

function isBuiltInObject({ properties }: ts.ObjectLiteralExpression): boolean {
  const field = (wanted: string) => properties.find(({ name }) => name?.getText() === wanted);
  const apiVersion = field('apiVersion');
  if (!apiVersion || !ts.isPropertyAssignment(apiVersion) || !field('metadata')) return false;
  const type = checker.getTypeAtLocation(apiVersion.initializer);
  return type.isStringLiteral() && BUILT_IN_API.test(type.value);
}

function untypedObjects(path: string): string[] {
  return expressionsIn(path)
    .filter((node) => ts.isObjectLiteralExpression(node) && isBuiltInObject(node))
    .filter((node) => !alternatives(checker.getContextualType(node)).some(isApiType))
    .map(location);
}

test('native sidecars and pod failure policies compile', () => {
  expect(compilerErrors(CORRECT)).toEqual([]);
});

test.each(Object.entries(MISTAKES))('misspelling %s fails the compiler', (_, sample) => {
  expect(compilerErrors(sample)).toEqual([expect.stringContaining('Did you mean')]);
});

test.each(Object.entries(HIDDEN_MISTAKES))('an unknown field in %s is found', (_, sample) => {
  expect(unknownFields(samplePath(sample))).toEqual([expect.stringMatching(/ typo$/)]);
});

test('a built-in object without a type is found', () => {
  expect(untypedObjects(samplePath(UNTYPED))).toHaveLength(1);
});

test('the library writes no field that the API lacks', () => {
  expect(builders).toContain(join(ROOT, 'src/render/builtin/pods/pod.ts'));
  expect(builders.flatMap(unknownFields)).toEqual([]);
});

test('each built-in object has its type', () => {
  expect(builders.flatMap(untypedObjects)).toEqual([]);
});
