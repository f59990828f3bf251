/*
 * Measures the CPU time of the README's first program with each launcher, and that of the commands on its manifests:
 *   npm run compile && npx tsx bench/start.ts [--runs 11] [--venv <folder>]... [<another compiled checkout>]
 * `--venv` is a virtual environment of Python with the wheel of this checkout. A second one is that of the other.
 */

import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'fs';
import { join, resolve } from 'path';
import { parseArgs } from 'util';
import { ModuleKind, ScriptTarget, transpile } from 'typescript';
import { cpuSeconds, mediansByTurns } from './cpu-time';
import { markdownHeader, markdownRow } from '../src/cli/command/table';
import { inTemporaryFolder } from '../src/cli/repository/tools';

const { values: options, positionals: others } = parseArgs({
  allowPositionals: true,
  options: { runs: { type: 'string', default: '11' }, venv: { type: 'string', multiple: true, default: [] } },
});
const ROOT = join(__dirname, '..');
const COMMAND = 'node_modules/cdk8s-data/bin/cdk8s-data';
const TSX_FOR_COMMONJS = 'node --require tsx/cjs main.ts';

/** The rows. Each runs in a project, where `venv` is the virtual environment. */
const CALLS: Record<string, string[]> = {
  'an empty Node.js': ['node', '/dev/null'],
  'Node.js with cdk8s and cdk8s-plus': ['node', '--require', 'cdk8s-plus-27', '/dev/null'],
  '`node main.js`': ['node', 'main.js'],
  [`\`${TSX_FOR_COMMONJS}\``]: TSX_FOR_COMMONJS.split(' '),
  '`node --import tsx main.ts`': ['node', '--import', 'tsx', 'main.ts'],
  '`npx tsx main.ts`': ['npx', 'tsx', 'main.ts'],
  [`\`cdk8s synth\` with \`${TSX_FOR_COMMONJS}\``]: ['node_modules/.bin/cdk8s', 'synth', '--app', TSX_FOR_COMMONJS],
  '`cdk8s synth` with `npx tsx main.ts`': ['node_modules/.bin/cdk8s', 'synth', '--app', 'npx tsx main.ts'],
  '`python main.py`': ['venv/bin/python', join(ROOT, 'examples/quickstart-python/main.py')],
  '`cdk8s-data --help`': [COMMAND, '--help'],
  '`cdk8s-data survives`': [COMMAND, 'survives'],
  '`cdk8s-data check`': [COMMAND, 'check', '--previous', 'previous'],
  '`npx cdk8s-data check`': ['npx', 'cdk8s-data', 'check', '--previous', 'previous'],
  "the wheel's `cdk8s-data check`": ['venv/bin/cdk8s-data', 'check', '--previous', 'previous'],
};

/** Writes a project with a copy of the package in node_modules, because tsx treats other folders as sources. */
function project(folder: string, checkout: string, venv: string | undefined): string {
  const modules = join(folder, 'node_modules');
  for (const part of ['bin', 'lib', 'package.json']) {
    cpSync(join(checkout, part), join(modules, 'cdk8s-data', part), { recursive: true });
  }
  for (const name of readdirSync(join(checkout, 'node_modules')).filter((one) => !one.startsWith('.'))) {
    symlinkSync(join(checkout, 'node_modules', name), join(modules, name));
  }
  mkdirSync(join(modules, '.bin'));
  for (const name of ['tsx', 'cdk8s']) {
    symlinkSync(join(checkout, 'node_modules/.bin', name), join(modules, '.bin', name));
  }
  symlinkSync(join(folder, COMMAND), join(modules, '.bin/cdk8s-data'));
  if (venv) symlinkSync(resolve(venv), join(folder, 'venv'));
  writeFileSync(join(folder, 'package.json'), '{ "private": true }');

  const program = readFileSync(join(ROOT, 'examples/quickstart/main.ts'), 'utf8');
  const compile = (source: string) => transpile(source, { module: ModuleKind.CommonJS, target: ScriptTarget.ES2022 });
  writeFileSync(join(folder, 'main.ts'), program);
  writeFileSync(join(folder, 'main.js'), compile(program));
  writeFileSync(join(folder, 'previous.js'), compile(program.replace('partitions: 12', 'partitions: 6')));
  cpuSeconds(folder, 'env', 'CDK8S_OUTDIR=previous', 'node', 'previous.js');
  return folder;
}

inTemporaryFolder((home) => {
  const projects = [ROOT, ...others].map((checkout, i) =>
    project(join(home, `project-${i}`), resolve(checkout), options.venv[i]),
  );
  const rows = Object.entries(CALLS).map(([title, call]) => ({
    title,
    measurements: projects.map((folder) =>
      call[0].startsWith('venv') && !existsSync(join(folder, 'venv')) ? () => NaN : () => cpuSeconds(folder, ...call),
    ),
  }));
  const all = rows.flatMap(({ measurements }) => measurements);
  mediansByTurns(1, all); // fills the caches of tsx and jsii
  const times = mediansByTurns(Number(options.runs), all);
  console.log(markdownHeader(['CPU ms', 'this checkout', ...others], { compact: true }).join('\n'));
  for (const { title } of rows) {
    const cells = times.splice(0, projects.length).map((time) => (Number.isNaN(time) ? '' : (1000 * time).toFixed(0)));
    console.log(markdownRow([title, ...cells]));
  }
});
