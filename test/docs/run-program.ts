import { compileFunction } from 'vm';
import * as cdk8s from 'cdk8s';
import * as plus from 'cdk8s-plus-27';
import * as ts from 'typescript';
import * as library from '../../src';
import { warningsOf } from '../workloads/training/declare';

const MODULES: Readonly<Record<string, unknown>> = { 'cdk8s': cdk8s, 'cdk8s-plus-27': plus, 'cdk8s-data': library };

/** Runs the TypeScript of a page, which may use the variable `chart`, and returns its exports. */
export function runProgram(program: string, chart?: cdk8s.Chart): Record<string, unknown> {
  const { outputText } = ts.transpileModule(program, {
    compilerOptions: { module: ts.ModuleKind.CommonJS, target: ts.ScriptTarget.ES2022 },
  });
  const exported = {};
  const inBlock = `{\n${outputText}\n}`; // so that it may declare its own chart
  compileFunction(inBlock, ['require', 'exports', 'chart'])((name: string) => MODULES[name], exported, chart);
  return exported;
}

/** Synthesizes the TypeScript of a page in an empty chart, without printing its warnings. */
export function manifestsOf(program: string): string {
  const app = new cdk8s.App();
  let manifests = '';
  warningsOf(() => {
    runProgram(program, new cdk8s.Chart(app, 'shop', { namespace: 'shop' }));
    manifests = app.synthYaml();
  });
  return manifests;
}
