/*
 * Measures the CPU time of `check --base`. It needs the compiled library, git, bash, helm and kustomize:
 *   npx tsx bench/check-base.ts [--runs 3] [--repository <folder>]... [<another compiled checkout>]
 * `--repository` adds a clone of another repository, with its last commit as the change of one application.
 */

import { execFileSync } from 'child_process';
import { appendFileSync, mkdirSync, writeFileSync } from 'fs';
import { basename, dirname, join, resolve } from 'path';
import { parseArgs } from 'util';
import { stringify } from 'yaml';
import { cpuSeconds, mediansByTurns } from './cpu-time';
import { markdownHeader, markdownRow } from '../src/cli/command/table';
import { inTemporaryFolder } from '../src/cli/repository/tools';
import { configMap, deployment, resource, statefulSet } from '../test/cli/model/manifests';
import { application, kustomization } from '../test/cli/repository/owners';

const APPLICATIONS = Array.from({ length: 110 }, (_, i) => `app${i}`);

const { values: options, positionals: others } = parseArgs({
  allowPositionals: true,
  options: { runs: { type: 'string', default: '3' }, repository: { type: 'string', multiple: true, default: [] } },
});
const CHECKOUTS = [join(__dirname, '..'), ...others.map((folder) => resolve(folder))];

type Files = Record<string, object>;

/** The layouts of the generated repositories: the files of one application, besides its manifests. */
const LAYOUTS: Record<string, (name: string, manifests: Files) => Files> = {
  'Flux and kustomize': (name, manifests) => ({
    ...inFolder(`apps/${name}`, { ...manifests, 'kustomization.yaml': { resources: Object.keys(manifests) } }),
    [`cluster/${name}.yaml`]: kustomization(name, `apps/${name}`, { targetNamespace: name }),
  }),
  'Argo CD and Helm': (name, manifests) => ({
    ...inFolder(`apps/${name}/templates`, manifests),
    [`apps/${name}/Chart.yaml`]: { apiVersion: 'v2', name, version: '1.0.0' },
    [`cluster/${name}.yaml`]: application(name, { path: `apps/${name}` }),
  }),
  'only kustomize': (name, manifests) => ({
    ...inFolder(`apps/${name}/base`, { ...manifests, 'kustomization.yaml': { resources: Object.keys(manifests) } }),
    [`apps/${name}/prod/kustomization.yaml`]: { resources: ['../base'], namespace: name },
  }),
  'plain manifests': (name, manifests) => inFolder(`apps/${name}`, manifests),
};

function inFolder(folder: string, files: Files): Files {
  return Object.fromEntries(Object.entries(files).map(([name, content]) => [`${folder}/${name}`, content]));
}

function manifestsOf(name: string, version: number): Files {
  return {
    'database.yaml': statefulSet(`${name}-db`, `postgres:16.${version}`),
    'database-service.yaml': resource('v1/Service', `${name}-db`, { selector: { app: `${name}-db` } }),
    'deployment.yaml': deployment(name, `example.com/${name}:1`, { config: name }),
    'service.yaml': resource('v1/Service', name, { selector: { app: name } }),
    'settings.yaml': configMap(name, { 'app.conf': 'some.setting=1\n'.repeat(20) }),
    'budget.yaml': resource('policy/v1/PodDisruptionBudget', name, { selector: { matchLabels: { app: name } } }),
  };
}

function git(folder: string, ...args: string[]): string {
  const identity = ['-c', 'user.name=bench', '-c', 'user.email=bench@example.com'];
  return execFileSync('git', ['-C', folder, ...identity, ...args], { encoding: 'utf8' });
}

function commit(folder: string, files: Files): void {
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), stringify(content));
  }
  git(folder, 'add', '--all');
  git(folder, 'commit', '--quiet', '--message=change');
}

/** Prints the row for the last commit, and for a further one that changes only Markdown. */
function measure(title: string, repository: string): void {
  const files = git(repository, 'ls-files', '*.yaml', '*.yml').trim().split('\n').length;
  const check = (root: string) => () =>
    cpuSeconds(repository, join(root, 'bin/cdk8s-data'), 'check', '--base=HEAD~1', '.');
  const times = mediansByTurns(Number(options.runs), CHECKOUTS.map(check));
  appendFileSync(join(repository, 'README.md'), 'A line.\n');
  commit(repository, {});
  times.push(...mediansByTurns(Number(options.runs), CHECKOUTS.map(check)));
  console.log(markdownRow([title, files, ...times.map((time) => time.toFixed(1))]));
}

inTemporaryFolder((home) => {
  const columns = ['one application', 'only Markdown'].flatMap((change) => [change, ...others]);
  console.log(markdownHeader(['repository', 'YAML files', ...columns], { compact: true }).join('\n'));
  for (const [title, layout] of Object.entries(LAYOUTS)) {
    git(home, 'init', '--quiet', title);
    const repository = join(home, title);
    commit(repository, Object.assign({}, ...APPLICATIONS.map((name) => layout(name, manifestsOf(name, 1)))));
    commit(repository, layout('app7', manifestsOf('app7', 2)));
    measure(title, repository);
  }
  for (const folder of options.repository.map((one) => resolve(one))) {
    git(home, 'clone', '--quiet', '--shared', folder, basename(folder));
    measure(basename(folder), join(home, basename(folder)));
  }
});
