import { readdirSync } from 'fs';
import { join } from 'path';
import { compileFunction } from 'vm';
import * as cdk8s from 'cdk8s';
import * as plus from 'cdk8s-plus-27';
import * as ts from 'typescript';
import { snippetsOf } from './snippets';
import * as library from '../../src';
import { warningsOf } from '../workloads/training/declare';

const DOCS = join(__dirname, '../../docs');
const MODULES: Readonly<Record<string, unknown>> = { 'cdk8s': cdk8s, 'cdk8s-plus-27': plus, 'cdk8s-data': library };
/** These programs read a vendored release or the output of controller-gen. */
const READS_FILES = /new StrimziOperator\(|definitions: \[/;

const programs = readdirSync(DOCS, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.md'))
  .sort()
  .flatMap((page) => snippetsOf(join(DOCS, page)))
  .flatMap(({ at, statements }) =>
    statements === undefined || READS_FILES.test(statements) ? [] : [[at, statements]],
  );

function synthesize(statements: string): void {
  const app = new cdk8s.App();
  const chart = new cdk8s.Chart(app, 'shop', { namespace: 'shop' });
  const { outputText } = ts.transpileModule(statements, {
    compilerOptions: { module: ts.ModuleKind.CommonJS, target: ts.ScriptTarget.ES2022 },
  });
  compileFunction(outputText, ['require', 'exports', 'chart'])((name: string) => MODULES[name], {}, chart);
  app.synthYaml();
}

test.each(programs)('the program at %s synthesizes in an empty chart', (_at, statements) => {
  expect(() => warningsOf(() => synthesize(statements))).not.toThrow();
});
