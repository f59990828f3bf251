/*
 * Pulls a chart with the user's helm, which has their logins and proxies. Other people may have written its address.
 *
 * helm doesn't keep the `--ca-file` of `helm registry login`, so a private CA needs SSL_CERT_FILE. If a publisher
 * replaces a version, the user must delete the cache. Charts in git repositories and buckets are not pulled.
 */

import { mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync } from 'fs';
import { homedir } from 'os';
import { basename, dirname, isAbsolute, join, posix } from 'path';
import { satisfiesRange } from './chart-versions';
import { findExecutable, hashTexts, runTool, runWithUserSettings, ToolOutput, ToolOutputCache } from './tools';
import { tryStat } from '../../core/manifests/read/folder';
import { readYaml } from '../../core/manifests/read/yaml';
import { asMaps, at, scalarText } from '../../core/manifests/value';

/** A chart in a chart repository or an OCI registry. */
export interface RemoteChart {
  readonly chart: string;
  /** The URL as it is written. For a registry it begins with `oci://`, and lacks the chart's name. */
  readonly repository?: string;
  /** A version, or a range of versions. */
  readonly version?: string;
  /** The digest of a chart in a registry, which takes precedence over the version. */
  readonly digest?: string;
}

const EXACT_VERSION = /^v?\d+\.\d+\.\d+([-+_][\w.+-]+)?$/;
const REPOSITORY_URL = /^(https?|oci):\/\/[a-z\d][\w.-]*(:\d+)?(\/[\w~+@:-][\w.~+@:-]*)*$/i;
const CHART_NAME = /^\w[\w.-]*$/;
const DIGEST = /^sha\d+:[\da-f]+$/;
const LOOPBACK_REGISTRY = /^oci:\/\/(localhost|127\.0\.0\.1)[:/]/;

export function isExactVersion(version: string | undefined): version is string {
  return EXACT_VERSION.test(version ?? '');
}

/** Whether the reference always leads to the same chart. */
export function isPinned({ version, digest }: RemoteChart): boolean {
  return digest !== undefined || isExactVersion(version);
}

/** Returns the chart for a path in a registry, such as `oci://example.com/charts/store`. */
export function chartInRegistry(url: string): Pick<RemoteChart, 'chart' | 'repository'> {
  return { chart: posix.basename(url), repository: posix.dirname(url) };
}

/** Returns the chart for a name in a repository. In a registry, the name may begin with folders. */
export function chartInRepository(url: string, name: string): Pick<RemoteChart, 'chart' | 'repository'> {
  if (!url.startsWith('oci://')) return { chart: name, repository: url };
  return chartInRegistry(`${url.replace(/\/+$/, '')}/${name}`);
}

/**
 * Returns a repository's URL without a final slash. Returns undefined for one with a login, a query or a variable, and
 * for one whose path could lead out of an allowed repository.
 */
export function parseRepository(url: string | undefined): string | undefined {
  const trimmed = url?.replace(/\/+$/, '');
  return REPOSITORY_URL.test(trimmed ?? '') ? trimmed : undefined;
}

export function chartCacheFolder(): string {
  const { XDG_CACHE_HOME: cache = '' } = process.env;
  return join(isAbsolute(cache) ? cache : join(homedir(), '.cache'), 'cdk8s-data', 'charts');
}

/**
 * Returns the path of a chart's archive in the cache. A pinned chart is pulled once, and a range in each run.
 * `outputs` has the results of this run, so that both sides of a comparison get the same chart or the same error.
 */
export function pullChart(remote: RemoteChart & { repository: string }, outputs: ToolOutputCache): ToolOutput {
  const { repository, chart, version = '*', digest } = remote;
  if (!CHART_NAME.test(chart) || (digest !== undefined && !DIGEST.test(digest))) {
    return { error: 'its name or digest is not valid' };
  }
  // charts of different repositories may have the same name and version
  const folder = join(chartCacheFolder(), `${chart}-${hashTexts(repository, digest ?? version)}`);
  const helm = findExecutable('helm');
  if (helm === undefined) return { error: 'helm is not installed' };
  return outputs.getOrRender(`pull ${folder}`, () => {
    try {
      const names =
        isPinned(remote) && tryStat(folder) ? readdirSync(folder, { recursive: true, encoding: 'utf8' }) : [];
      const cached = names
        .map((name) => join(folder, name))
        .find((file) => file.endsWith('.tgz') && basename(dirname(file)) === hashArchive(file));
      return cached === undefined ? pullIntoFolder(helm, remote, folder, outputs) : { text: cached };
    } catch (error) {
      if ((error as NodeJS.ErrnoException).syscall === undefined) throw error;
      return { error: `the cache can't be written (${(error as Error).message}); XDG_CACHE_HOME chooses another one` };
    }
  });
}

/** A valid archive is kept in a folder named after its hash, so that a run notices damage without starting helm. */
function hashArchive(file: string): string {
  return hashTexts(readFileSync(file, 'base64'));
}

/**
 * Returns the reason why a file is not the chart, such as the error page of a proxy. The path and the tag in a registry
 * may differ from the name and the version of a chart.
 */
function findArchiveProblem(
  helm: string,
  file: string,
  { repository, chart, version }: RemoteChart,
): string | undefined {
  const output = runTool(helm, ['show', 'chart', file]);
  if ('error' in output) return `the download is no chart: ${output.error.replaceAll(file, basename(file))}`;
  const metadata = readYaml(output.text)[0]?.value;
  const [name, actual] = ['name', 'version'].map((key) => scalarText(at(metadata, key)));
  const isRequested = repository?.startsWith('oci://') || (name === chart && satisfiesRange(actual, version));
  return isRequested ? undefined : `the download is the chart ${name} ${actual}`;
}

/** The archive is moved into the folder when it is complete and valid, because other runs may use the cache. */
function pullIntoFolder(
  helm: string,
  remote: RemoteChart & { repository: string },
  folder: string,
  outputs: ToolOutputCache,
): ToolOutput {
  mkdirSync(chartCacheFolder(), { recursive: true });
  const download = mkdtempSync(join(chartCacheFolder(), 'download-'));
  try {
    const args = ['pull', ...chartArguments(helm, remote, outputs), `--destination=${download}`];
    let output = runWithUserSettings(helm, args);
    // like Docker, accept a registry without TLS only on this machine
    if ('error' in output && LOOPBACK_REGISTRY.test(remote.repository) && /HTTP response to HTTPS/.test(output.error)) {
      output = runWithUserSettings(helm, [...args, '--plain-http']);
    }
    if ('error' in output) return output;
    const [archive] = readdirSync(download);
    if (archive === undefined) return { error: 'helm wrote no archive' };
    const problem = findArchiveProblem(helm, join(download, archive), remote);
    if (problem !== undefined) return { error: problem };
    const name = `${archive.replace(/\.tgz$/, '').replace(/[^\w.+-]/g, '-')}.tgz`;
    const path = join(folder, hashArchive(join(download, archive)), name);
    mkdirSync(dirname(path), { recursive: true });
    renameSync(join(download, archive), path);
    return { text: path };
  } finally {
    rmSync(download, { recursive: true, force: true });
  }
}

function chartArguments(
  helm: string,
  { repository, chart, version = '*', digest }: RemoteChart & { repository: string },
  outputs: ToolOutputCache,
): string[] {
  if (digest !== undefined) return [`${repository}/${chart}@${digest}`];
  // a tag has _ in place of the + of a version
  if (repository.startsWith('oci://')) return [`${repository}/${chart}`, `--version=${version.replace('_', '+')}`];
  const added = findAddedRepository(helm, repository, outputs);
  if (added === undefined) return [chart, `--repo=${repository}`, `--version=${version}`];
  return [`${added}/${chart}`, `--version=${version}`];
}

/**
 * Returns the name under which the user has added a repository to helm, and updates its index. With `--repo`, helm
 * would not use the login of `helm repo add` for the index.
 */
function findAddedRepository(helm: string, repository: string, outputs: ToolOutputCache): string | undefined {
  const list = outputs.getOrRender('repo list', () => runWithUserSettings(helm, ['repo', 'list', '--output=yaml']));
  const added = 'text' in list ? asMaps(readYaml(list.text)[0]?.value) : [];
  const name = added.find(({ url }) => parseRepository(String(url)) === repository)?.name;
  if (name === undefined) return undefined;
  const update = outputs.getOrRender(`repo update ${name}`, () =>
    runWithUserSettings(helm, ['repo', 'update', String(name)]),
  );
  return 'text' in update ? String(name) : undefined;
}
