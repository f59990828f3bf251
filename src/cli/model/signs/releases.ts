/*
 * Whether the manifests that a controller renders in the cluster hold data, as far as their names and values show.
 */

import { DataSign, strongestSign } from './sign';
import { declaresData } from './values';
import { isChartWithoutData, suggestsData } from '../../../catalogue/data-names';
import { groupKindOf, KubeObject, objectNameOf } from '../../../core/manifests/kube-object';
import { readYaml } from '../../../core/manifests/read/yaml';
import { at, Fields, asMap, asMaps, scalarText } from '../../../core/manifests/value';
import { Inventory } from '../../../support/model/read/inventory';
import { asOwner } from '../../repository/delivery/owner';

/** A chart or a folder that a release deploys. */
interface ReleaseSource {
  readonly chart?: string;
  readonly folder?: string;
  /** All fields that may change its objects. */
  readonly values: unknown[];
  /** Whether some values are not in the input. */
  readonly lacksValues: boolean;
}

export function releaseDataSign(release: KubeObject, inventory: Inventory): DataSign {
  // the user asked for this chart, so each output must name it
  if (asOwner(release)?.obstacle?.isPullProblem) return 'likely';
  return strongestSign(
    releaseSources(release, inventory).map((source) => sourceDataSign(source, objectNameOf(release).name)),
  );
}

function sourceDataSign({ chart, folder, values, lacksValues }: ReleaseSource, releaseName: string): DataSign {
  if (declaresData(values)) return 'likely';
  if (chart !== undefined && isChartWithoutData(chart)) return lacksValues ? 'unknown' : 'none';
  return [chart, folder, releaseName].some((name) => name !== undefined && suggestsData(name)) ? 'likely' : 'unknown';
}

function releaseSources(release: KubeObject, inventory: Inventory): ReleaseSource[] {
  const spec = asMap(release.spec);
  switch (groupKindOf(release)) {
    case 'helm.toolkit.fluxcd.io/HelmRelease':
      return [sourceOfHelmRelease(release, inventory)];
    case 'argoproj.io/Application':
      return sourcesOfApplication(spec);
    case 'argoproj.io/ApplicationSet':
      // the generators may add values
      return sourcesOfApplication(asMap(at(spec, 'template', 'spec'))).map((source) => ({
        ...source,
        values: [...source.values, spec.generators],
        lacksValues: true,
      }));
    case 'helm.cattle.io/HelmChart':
      return [
        {
          chart: lastPathSegment(spec.chart),
          values: [spec, ...parseYamlValues(spec.valuesContent)],
          lacksValues: spec.valuesSecrets !== undefined || spec.set !== undefined,
        },
      ];
    default:
      return [{ folder: scalarText(spec.path), values: [spec], lacksValues: true }];
  }
}

function sourceOfHelmRelease(release: KubeObject, inventory: Inventory): ReleaseSource {
  const spec = asMap(release.spec);
  const artifact = inventory.findByName(
    `source.toolkit.fluxcd.io/${scalarText(at(spec, 'chartRef', 'kind'))}`,
    at(spec, 'chartRef', 'name'),
    release,
  );
  const texts = asMaps(spec.valuesFrom).map(({ kind, name, valuesKey }) => {
    const holder = kind === 'ConfigMap' ? inventory.findByName(kind, name, release) : undefined;
    return at(holder, 'data', scalarText(valuesKey) ?? 'values.yaml');
  });
  return {
    chart: lastPathSegment(
      at(spec, 'chart', 'spec', 'chart') ?? at(artifact, 'spec', 'url') ?? at(artifact, 'spec', 'chart'),
    ),
    values: [spec, ...texts.flatMap(parseYamlValues)],
    lacksValues: texts.includes(undefined) || at(spec, 'chart', 'spec', 'valuesFiles') !== undefined,
  };
}

function sourcesOfApplication(spec: Fields): ReleaseSource[] {
  const isOnlyForValues = ({ ref, chart, path }: Fields) => ref !== undefined && (chart ?? path) === undefined;
  return asMaps(spec.sources ?? [spec.source])
    .filter((source) => !isOnlyForValues(source))
    .map((source) => ({
      chart: lastPathSegment(source.chart),
      folder: scalarText(source.path),
      values: [source, ...parseYamlValues(at(source, 'helm', 'values')), ...helmParameterValues(source)],
      lacksValues: ['valueFiles', 'fileParameters'].some((key) => at(source, 'helm', key) !== undefined),
    }));
}

/** Returns each parameter of Helm as values: `a.b=1` is `{ a: { b: 1 } }`. */
function helmParameterValues(source: Fields): unknown[] {
  return asMaps(at(source, 'helm', 'parameters')).map(({ name, value }) =>
    (scalarText(name) ?? '')
      .split('.')
      .reduceRight((inner, key) => ({ [key]: inner }), parseYamlValues(value)[0] ?? value),
  );
}

function lastPathSegment(path: unknown): string | undefined {
  return scalarText(path)?.split('/').pop();
}

function parseYamlValues(text: unknown): unknown[] {
  return typeof text === 'string' ? readYaml(text).map(({ value }) => value) : [];
}
