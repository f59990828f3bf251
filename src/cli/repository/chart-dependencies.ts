/*
 * Supplies the dependencies that a chart's folder charts/ lacks, as `helm dependency build` does: from another folder
 * of the input, or from a repository.
 */

import { dirname, isAbsolute, join } from 'path';
import { CHART_FILE_NAME, ChartFiles, chartFiles, isInFolders, readChartFile, readChartMetadata } from './chart-files';
import { satisfiesRange } from './chart-versions';
import type { FoundChart, PulledCharts } from './delivery/pulled-charts';
import { Obstacle } from './obstacle';
import { isExactVersion, RemoteChart } from './remote-chart';
import { tryStat } from '../../core/manifests/read/folder';
import { asMaps, at, scalarText } from '../../core/manifests/value';

export const MISSING_DEPENDENCIES = {
  reason: 'its dependencies are not in its folder charts/',
  nextStep: 'run helm dependency build for it, or add --pull',
};

interface Dependency extends RemoteChart {
  /** Its name in the values, and in the paths of its templates. */
  readonly alias: string;
  /** The path after `file://`. */
  readonly folder?: string;
}

export interface Dependencies {
  readonly found: readonly ChartFiles[];
  /** The folders of those that are in the input, by their aliases. */
  readonly folders: ReadonlyMap<string, string>;
  /** The reason why one of them was not found. */
  readonly missing?: Obstacle;
  readonly doubt?: Obstacle;
}

/** `inputs`: the folders in which a dependency with `file://` may be. */
export function findDependencies(chart: ChartFiles, inputs: readonly string[], pulled: PulledCharts): Dependencies {
  const absent = absentDependencies(chart);
  const results = absent.map((one) =>
    one.folder === undefined ? pulled.find(one) : findInInput(one, one.folder, inputs),
  );
  const found = results.filter((result) => 'path' in result);
  const cause = results.filter((result) => 'reason' in result).find(({ isPullProblem }) => isPullProblem);
  return {
    found: [...new Set(found.map(({ path }) => path))].map(chartFiles),
    folders: new Map(
      absent.flatMap(({ alias, folder }, i) => (folder && 'path' in results[i] ? [[alias, folder]] : [])),
    ),
    missing: found.length < results.length ? (cause ?? MISSING_DEPENDENCIES) : undefined,
    doubt: found.find(({ doubt }) => doubt)?.doubt,
  };
}

function findInInput({ chart, version }: Dependency, folder: string, inputs: readonly string[]): FoundChart | Obstacle {
  const file = join(folder, CHART_FILE_NAME);
  const obstacle = (problem: string, nextStep: string) => ({
    reason: `its dependency ${chart} ${problem}`,
    nextStep,
    isPullProblem: true,
  });
  if (!tryStat(file)?.isFile() || !isInFolders(file, inputs)) {
    return obstacle('is not in the input', 'correct its file:// path, or name a folder that contains both charts');
  }
  const actual = readChartMetadata(folder).version;
  if (!satisfiesRange(actual, version)) {
    return obstacle(`has the version ${actual}, and not ${version}`, 'change one of them');
  }
  const [nested] = absentDependencies(chartFiles(folder));
  const doubt =
    nested &&
    obstacle(
      `lacks its own dependency ${nested.chart}, which helm dependency build does not add`,
      'put that into its folder charts/',
    );
  return { path: folder, doubt };
}

/** Returns the dependencies that a chart's folder lacks. A range gets the version in Chart.lock, if that fits. */
function absentDependencies({ folder, names }: ChartFiles): Dependency[] {
  if (!names.includes(CHART_FILE_NAME)) return [];
  const readList = (name: string) =>
    names.includes(name) ? asMaps(at(readChartFile(folder, name), 'dependencies')) : [];
  const [declared, locks] = [
    [CHART_FILE_NAME, 'requirements.yaml'],
    ['Chart.lock', 'requirements.lock'],
  ].map((files) => files.flatMap(readList));
  const present = names.flatMap((name) =>
    /^charts\/[^/]+\/Chart\.yaml$/.test(name)
      ? readChartMetadata(dirname(join(folder, name))).chart
      : (/^charts\/([^/]+?)(-v?\d+\.\d+[^/]*)?\.tgz$/.exec(name)?.[1] ?? []),
  );
  return declared
    .filter(({ name }) => !present.includes(name))
    .map(({ name, alias, repository, version: written }) => {
      const range = scalarText(written);
      const path = /^file:\/\/(.+)/.exec(String(repository))?.[1];
      const locked = scalarText(locks.find((one) => one.name === name && one.repository === repository)?.version);
      return {
        chart: String(name),
        alias: String(alias ?? name),
        repository: scalarText(repository),
        version: path === undefined && !isExactVersion(range) && satisfiesRange(locked, range) ? locked : range,
        folder: path && (isAbsolute(path) ? path : join(folder, path)),
      };
    });
}
