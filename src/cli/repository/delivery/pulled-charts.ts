/*
 * The folder of `--charts`, with the archives or folders that `helm pull` writes.
 */

import { readdirSync } from 'fs';
import { join, resolve, sep } from 'path';
import { tryStat } from '../../../core/manifests/read/folder';
import { throwUsageError } from '../../../core/manifests/read/usage-error';
import { CHART_FILE_NAME, readChartMetadata } from '../helm';

interface PulledChart {
  readonly path: string;
  readonly chart: string;
  readonly version?: string;
}

const EXACT_VERSION = /^v?\d+\.\d+\.\d+([-+][\w.+-]+)?$/;

export class PulledCharts {
  private readonly charts: readonly PulledChart[];

  public constructor(public readonly folder: string | undefined) {
    if (folder !== undefined && !tryStat(folder)?.isDirectory()) {
      throwUsageError(
        folder,
        '--charts',
        'no folder with that name',
        'a folder with charts',
        'create it, and run helm pull in it',
      );
    }
    this.charts =
      folder === undefined ? [] : readdirSync(folder).flatMap((name) => readPulledChart(join(folder, name), name));
  }

  public contains(file: string): boolean {
    return this.folder !== undefined && resolve(file).startsWith(`${resolve(this.folder)}${sep}`);
  }

  /** Returns the path of a chart. A range of versions gets the pulled one, if there is only one. */
  public find(name: string, version: string = '*'): string | undefined {
    const named = this.charts.filter(({ chart }) => chart === name);
    if (!EXACT_VERSION.test(version)) return named.length === 1 ? named[0].path : undefined;
    return named.find((pulled) => pulled.version?.replace(/^v/, '') === version.replace(/^v/, ''))?.path;
  }
}

function readPulledChart(path: string, name: string): PulledChart[] {
  if (tryStat(join(path, CHART_FILE_NAME))?.isFile()) return [{ path, ...readChartMetadata(path) }];
  const [, chart, version] = /^(.+?)-(v?\d+\.\d+\.\d+.*)\.tgz$/.exec(name) ?? [];
  return chart === undefined ? [] : [{ path, chart, version }];
}
