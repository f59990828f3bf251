// Measures whole processes that synthesize copies of the production stack of examples/shop, beside
// `helm template`.
import { spawnSync } from 'child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'fs';
import { join } from 'path';
import { transpile, ModuleKind, ScriptTarget } from 'typescript';
import { parseAllDocuments } from 'yaml';
import { cpuSeconds, mediansByTurns } from './cpu-time';
import { markdownHeader, markdownRow } from '../src/cli/command/table';

const ROOT = join(__dirname, '..');
const REPORT_USAGE = "require('fs').writeFileSync('usage.json', JSON.stringify(process.cpuUsage()));";

interface StackOptions {
  /** The numbers of stacks, each with the number of its runs. */
  readonly rounds: readonly [stacks: number, runs: number][];
  /** A folder with charts for the baseline. Default: a chart with the objects of one stack. */
  readonly charts?: string;
  /** Another compiled checkout, which synthesizes its own example. */
  readonly other?: string;
}

function replaced(text: string, pattern: RegExp, replacement: string): string {
  if (!pattern.test(text)) {
    throw new Error(`examples/shop/main.ts does not contain ${pattern}. Change bench/stacks.ts with it.`);
  }
  return text.replace(pattern, replacement);
}

/** Returns the example with separate charts, namespaces and buckets for each copy of its production stack. */
function withStacks(example: string, stacks: number): string {
  const [platform] = /Platform\.eks\(\{[^}]*\}\)/.exec(example)!;
  return replaced(
    replaced(
      replaced(example, /watches: \['shop'\]/, 'watches: [chart.namespace!]'),
      /bucket: `shop-/,
      'bucket: `${chart.namespace}-',
    ),
    /^const app = [^]*/m,
    `
    const app = new App();
    ${platform}.applyTo(app);
    for (let i = 0; i < ${stacks}; i++) {
      const chart = (name) => new Chart(app, name + i, { namespace: name + i });
      shop(chart('shop-'), true, chart('spark-'));
    }
    app.synth();`,
  );
}

/** Writes a program as JavaScript that uses the compiled package, and returns its folder. */
function project(folder: string, source: string, library: string): string {
  // The program needs the library's own copy of cdk8s. With a second one, each chart validates the whole app.
  symlinkSync(join(library, 'node_modules'), join(folder, 'node_modules'));
  symlinkSync(join(library, 'examples/shop/charts'), join(folder, 'charts'));
  const linked = replaced(source, /'cdk8s-data'/, JSON.stringify(join(library, 'lib')));
  writeFileSync(
    join(folder, 'main.js'),
    transpile(`${linked}\n${REPORT_USAGE}`, { module: ModuleKind.CommonJS, target: ScriptTarget.ES2022 }),
  );
  return folder;
}

/**
 * Returns the CPU time of a program without its subprocesses: for the third-party chart of each stack, cdk8s starts
 * Helm and another Node.js.
 */
function synthesize(folder: string): number {
  cpuSeconds(folder, process.execPath, 'main.js');
  const { user, system } = JSON.parse(readFileSync(join(folder, 'usage.json'), 'utf8'));
  return (user + system) / 1e6;
}

function filesIn(folder: string): string[] {
  return readdirSync(join(folder, 'dist')).map((file) => readFileSync(join(folder, 'dist', file), 'utf8'));
}

/** Makes an ApiObject of each finished manifest, without the library. */
const PLAIN_PROGRAM = `
  const { readFileSync, writeFileSync } = require('fs');
  const { ApiObject, App, Chart } = require('cdk8s');
  require('cdk8s-plus-27');
  const app = new App();
  JSON.parse(readFileSync('files.json', 'utf8')).forEach((manifests, i) => {
    const chart = new Chart(app, 'chart-' + i);
    manifests.forEach((manifest, n) => new ApiObject(chart, 'object-' + n, manifest));
  });`;

/** Writes the program for the floor, which only saves its input, and the one for cdk8s alone, which synthesizes. */
function plainProjects(scratch: string, files: string[]): string[] {
  const manifests = JSON.stringify(files.map((text) => parseAllDocuments(text)));
  return ["writeFileSync('out.json', readFileSync('files.json'));", 'app.synth();'].map((ending) => {
    const folder = mkdtempSync(join(scratch, 'plain-'));
    symlinkSync(join(ROOT, 'node_modules'), join(folder, 'node_modules'));
    writeFileSync(join(folder, 'files.json'), manifests);
    writeFileSync(join(folder, 'main.js'), [PLAIN_PROGRAM, ending, REPORT_USAGE].join('\n'));
    return folder;
  });
}

/**
 * Writes a chart in which only the namespace is a template. That is the least work that Helm can have with these
 * objects.
 */
function chartOf(folder: string, manifests: string): string {
  mkdirSync(join(folder, 'templates'), { recursive: true });
  writeFileSync(join(folder, 'Chart.yaml'), 'apiVersion: v2\nname: shop\nversion: 1.0.0\n');
  const template = manifests
    .replace(/\{\{/g, '{{ "{{" }}')
    .replace(/^ {2}namespace: shop-0$/gm, '  namespace: {{ .Release.Namespace }}');
  writeFileSync(join(folder, 'templates/all.yaml'), template);
  return folder;
}

/** Prints the table, a row at a time. */
export function measureStacks(
  scratch: string,
  { rounds, charts, other }: StackOptions,
  print: (...lines: string[]) => void,
): void {
  if (spawnSync('helm', ['version']).status !== 0) {
    throw new Error('examples/shop and the baseline need helm. Put it on the PATH.');
  }
  const projectOf = (library: string, stacks: number) => {
    const example = readFileSync(join(library, 'examples/shop/main.ts'), 'utf8');
    return project(mkdtempSync(join(scratch, 'stacks-')), withStacks(example, stacks), library);
  };
  const first = projectOf(ROOT, 1);
  synthesize(first);
  const baselines = charts
    ? readdirSync(charts).map((name) => join(charts, name))
    : [chartOf(join(scratch, 'chart'), filesIn(first).join('---\n'))];
  const render = () =>
    baselines.reduce((sum, chart) => sum + cpuSeconds(scratch, 'helm', 'template', 'shop', chart), 0);

  const columns = [
    'stacks',
    'objects',
    'CPU seconds',
    'floor',
    'cdk8s alone',
    'Helm',
    'ratio',
    'ratio above the floor',
  ];
  print(...markdownHeader([...columns, ...(other ? [`ratio of ${other}`] : [])], { compact: true }));
  for (const [stacks, runs] of rounds) {
    const folders = [ROOT, ...(other ? [other] : [])].map((library) => projectOf(library, stacks));
    synthesize(folders[0]);
    const files = filesIn(folders[0]);
    const [once, floor, alone, own, ...others] = mediansByTurns(runs, [
      render,
      ...[...plainProjects(scratch, files), ...folders].map((folder) => () => synthesize(folder)),
    ]);
    const helm = once * stacks;
    const ratios = [own, own - floor, ...others].map((seconds) => seconds / helm);
    const objects = files.join('').match(/^kind: /gm)!.length;
    print(
      markdownRow([
        stacks,
        objects.toLocaleString('en'),
        ...[own, floor, alone, helm, ...ratios].map((one) => one.toFixed(2)),
      ]),
    );
  }
}
