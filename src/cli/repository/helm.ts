/*
 * Renders the charts of a repository with helm: each with its default values, and with each file such as values-prod.yaml.
 */

import { mkdirSync, readFileSync, realpathSync, writeFileSync } from 'fs';
import { basename, dirname, join, relative, sep } from 'path';
import { textOf } from './kustomization';
import { setOrigins } from './places';
import { Rendering, Unit } from './rendering';
import { hashOf, inTemporaryFolder, installed, Output, runTool } from './tools';
import { jsonText } from '../../core/manifests/json-text';
import { keyOf } from '../../core/manifests/kube-object';
import { filesIn, MOST_MEGABYTES, statusOf } from '../../core/manifests/read/folder';
import { ManifestFile, readObjects, Written } from '../../core/manifests/read/manifests';
import { readYaml } from '../../core/manifests/read/yaml';
import { at, isMap, same } from '../../core/manifests/value';
import { progress } from '../command/progress';

export const CHART_NAME = 'Chart.yaml';

/** The files that only Helm reads. Others in the folder of a chart may be manifests. */
const OF_CHART = /^(Chart\.yaml|requirements\.yaml|values[^/]*|(templates|charts|crds)\/.*)$/;
const MORE_VALUES = /^values[-._][^/]+\.ya?ml$/;

/** A schema may refer to URLs, which Helm downloads. The option exists since Helm 3.16. */
const FLAGS = ['--include-crds', '--skip-tests', '--skip-schema-validation'];

const KNOWN_ERRORS = [
  {
    pattern: /missing in charts/,
    reason: 'its dependencies are not in its folder charts/',
    next: 'run helm dependency build for it',
  },
  { pattern: /unknown flag/, reason: 'this version of Helm may download schemas', next: 'install Helm 3.16 or later' },
];

/** `inputs`: the folders out of which no link of a chart may lead. */
export function renderCharts(files: readonly string[], inputs: readonly string[], rendering: Rendering): void {
  const folders = new Set(files.map((file) => dirname(file)));
  const isDependency = (folder: string) =>
    basename(dirname(folder)) === 'charts' && folders.has(dirname(dirname(folder)));
  const bounds = inputs.map((input) => `${realpathSync(input)}${sep}`);
  [...folders]
    .filter((folder) => !isDependency(folder))
    .forEach((folder, i, all) => {
      progress('rendering chart', i, all.length);
      renderChart(folder, bounds, rendering);
    });
}

function renderChart(folder: string, bounds: readonly string[], rendering: Rendering): void {
  const names = filesIn(folder, 'chart', /(?<!\.md)$/).map((file) => relative(folder, file).replaceAll(sep, '/'));
  const own = names.filter((name) => OF_CHART.test(name)).map((name) => join(folder, name));
  const description = readYaml(textOf(join(folder, CHART_NAME)))[0]?.value;
  const obstacle = obstacleOf(folder, names, bounds);
  const content = obstacle ?? hashOf(...names.flatMap((name) => [name, readFileSync(join(folder, name), 'latin1')]));
  const helm = installed('helm');
  const release =
    /^[a-z0-9]([a-z0-9-]{0,50}[a-z0-9])?$/.exec(jsonText(at(description, 'name') ?? '').slice(1, -1))?.[0] ?? 'release';
  const results = [undefined, ...names.filter((name) => MORE_VALUES.test(name))].map((values) => {
    const unit: Unit = {
      name: values ? join(folder, values) : folder,
      file: join(folder, values ?? CHART_NAME),
      content,
    };
    if (at(description, 'type') === 'library') return rendering.skip(unit, 'a library chart');
    if (obstacle) {
      return rendering.skip(
        unit,
        `the chart is not rendered: ${obstacle}`,
        'run helm template yourself, and name the output instead',
      );
    }
    if (helm === undefined) return rendering.skip(unit, 'the chart is not rendered', 'install helm');
    const render = () => template(helm, release, folder, names, values);
    const output = rendering.outputs.of(`${content} ${values}`, () =>
      rendering.options.withoutRandom ? withoutRandom(render(), render) : render(),
    );
    const known = 'error' in output ? KNOWN_ERRORS.find(({ pattern }) => pattern.test(output.error)) : undefined;
    if (known) return rendering.skip(unit, `the chart is not rendered: ${known.reason}`, known.next);
    const objects = rendering.add(
      unit,
      output,
      'helm',
      'run helm template with your values, and name the output instead',
    );
    if (objects && 'text' in output) addOrigins(objects, output.text, folder, unit);
    return objects !== false;
  });
  // without Helm, the files that have no actions are still manifests
  rendering.claim(
    results.includes(true)
      ? own
      : own.filter((file) => !/templates|crds/.test(relative(folder, file)) || textOf(file).includes('{{')),
  );
}

function obstacleOf(folder: string, names: readonly string[], bounds: readonly string[]): string | undefined {
  const paths = names.map((name) => realpathSync(join(folder, name)));
  const outside = paths.findIndex(
    (path) => path.split(sep).includes('.git') || !bounds.some((bound) => path.startsWith(bound)),
  );
  if (outside >= 0) return `${names[outside]} is a link to a file outside of the input`;
  return paths.reduce((sum, path) => sum + (statusOf(path)?.size ?? 0), 0) > MOST_MEGABYTES * 1e6
    ? `it has more than ${MOST_MEGABYTES} MB`
    : undefined;
}

/** Helm gets a copy without hidden files, because a template can print any file of its chart. */
function template(helm: string, release: string, folder: string, names: readonly string[], values?: string): Output {
  return inTemporaryFolder((copy) => {
    const ignore = join(folder, '.helmignore');
    const hasIgnore = statusOf(ignore)?.isFile() && dirname(realpathSync(ignore)) === realpathSync(folder);
    for (const name of [...names, ...(hasIgnore ? ['.helmignore'] : [])]) {
      mkdirSync(dirname(join(copy, name)), { recursive: true });
      writeFileSync(join(copy, name), readFileSync(join(folder, name)));
    }
    const output = runTool(helm, [
      'template',
      release,
      copy,
      ...FLAGS,
      ...(values ? ['--values', join(copy, values)] : []),
    ]);
    return 'error' in output ? { error: output.error.replaceAll(copy, '.') } : output;
  });
}

const RANDOM = '(random)';

/** Replaces the values that differ between two renderings, such as generated passwords and their checksums. */
function withoutRandom(first: Output, render: () => Output): Output {
  const second = 'text' in first ? render() : first;
  if ('error' in first || 'error' in second || first.text === second.text) return first;
  const [ours, theirs] = [first, second].map(({ text }) => readObjects({ name: 'output', text }).objects);
  const others = new Map(theirs.map(({ object }) => [keyOf(object), object]));
  const sources = sourcesIn(first.text);
  // an object without a counterpart has a random name
  const stable = ours.filter(({ object }) => others.has(keyOf(object)));
  return {
    text: stable
      .map(
        ({ object, line }) =>
          `---\n# Source: chart/${sources[line - 1]}\n${jsonText(common(object, others.get(keyOf(object))))}\n`,
      )
      .join(''),
  };
}

function common(one: unknown, other: unknown): unknown {
  if (same(one, other)) return one;
  if (Array.isArray(one) && Array.isArray(other)) return one.map((item, i) => common(item, other[i]));
  return isMap(one) && isMap(other)
    ? Object.fromEntries(Object.entries(one).map(([key, value]) => [key, common(value, other[key])]))
    : RANDOM;
}

/** Returns the template of each line of the output, from Helm's comments. */
function sourcesIn(text: string): string[] {
  let source = '';
  return text.split(/\r\n?|\n/).map((line) => (source = /^# Source: [^/]+\/(.+)/.exec(line)?.[1] ?? source));
}

function addOrigins(objects: readonly Written[], text: string, folder: string, unit: Unit): void {
  const sources = sourcesIn(text);
  const fileOf = (name: string): ManifestFile[] => (statusOf(name)?.isFile() ? [{ name, text: textOf(name) }] : []);
  const templates = new Map(
    [...new Set(sources)].map((source) => [source, source.includes('..') ? [] : fileOf(join(folder, source))]),
  );
  const values = [unit.file, join(folder, 'values.yaml')].flatMap(fileOf);
  for (const { object, line } of objects) {
    const sourceFiles = [...(templates.get(sources[line - 1]) ?? []), ...values];
    setOrigins(
      object,
      sourceFiles.map((file, i) => ({ file, line: 1, isWhole: i > 0 })),
    );
  }
}
