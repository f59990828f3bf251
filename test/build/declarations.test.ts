// Tests the compiled package, which users' programs are compiled against. Run `npm run compile` first.
import { readFileSync } from 'fs';
import { join, relative } from 'path';
import ts from 'typescript';

const ROOT = join(__dirname, '..', '..');
const { peerDependencies, dependencies } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
const INSTALLED = [...Object.keys({ ...peerDependencies, ...dependencies }), 'typescript'];

/** Compiles a declaration file without `skipLibCheck`, and with only the packages that users have. */
function errorsOfUser(entry: string): string[] {
  const options: ts.CompilerOptions = {
    lib: ['lib.es2022.d.ts'],
    module: ts.ModuleKind.Node16,
    skipDefaultLibCheck: true,
    strict: true,
    types: [],
  };
  const host = ts.createCompilerHost(options);
  host.fileExists = (path) => {
    const name = /node_modules\/((@[^/]+\/)?[^/]+)/.exec(relative(ROOT, path))?.[1];
    return (name === undefined || INSTALLED.includes(name)) && ts.sys.fileExists(path);
  };
  const program = ts.createProgram([join(ROOT, entry)], options, host);
  return ts.getPreEmitDiagnostics(program).map((error) => ts.formatDiagnostic(error, host));
}

test('the public declarations need no package that users lack', () => {
  expect(errorsOfUser('lib/index.d.ts')).toEqual([]);
});

test('a declaration that needs a development package is found', () => {
  expect(errorsOfUser('lib/core/manifests/k8s.d.ts').join()).toContain("Cannot find module 'kubernetes-models/v1'");
});
