import { CHART_REPOSITORY } from './release';
import { refuse } from '../../../core/guarantees/message';
import { Fields } from '../../../core/manifests/value';
import { PodOptions } from '../../../core/plan';
import { orNone, withoutUndefined } from '../../../core/plan/absent';
import { formatValue } from '../../../core/props/values';
import { withoutVPrefix } from '../../../core/props/version';
import { imageRepositoryValues, podChartValues, pullSecretValues } from '../../../operators/install/helm';
import { ChartRequest, InstallRequest } from '../../../operators/install/installation';
import { softSpreadConstraints } from '../../../operators/vendor/controller';
import { CatalogueEntry, isVersion } from '../../../operators/vendor/entry';

/** A label of the operator's pods, in the release and in the chart. */
export const OPERATOR_LABELS = { 'app.kubernetes.io/name': 'cloudnative-pg' };

/** Returns the values for the operator's chart: charts/cloudnative-pg/values.yaml 0.29.0. */
export function cloudNativePgValues(
  { path, site, replicas, isReplicated, resources, pods, imageRegistry }: ChartRequest,
  version: string,
  additionalEnv: Fields[],
): Fields {
  return withoutUndefined({
    image: { ...imageRepositoryValues(imageRegistry, 'cloudnative-pg/cloudnative-pg'), tag: version },
    replicaCount: replicas,
    ...(isReplicated && {
      topologySpreadConstraints: softSpreadConstraints(OPERATOR_LABELS, site),
    }),
    resources,
    ...sharedPodValues(path, pods),
    additionalEnv: orNone(additionalEnv),
  });
}

/** Returns the values for pods that the charts of the operator and of its plugin share. */
export function sharedPodValues(path: string, pods: PodOptions | undefined): Fields {
  return withoutUndefined({
    ...podChartValues(path, pods),
    ...pullSecretValues(pods),
    podLabels: orNone(pods?.labels),
    podAnnotations: orNone(pods?.annotations),
  });
}

/** Checks the version of a chart. The project numbers its charts independently of the releases that they install. */
export function resolveChartVersion(
  { path, byGitOpsTool }: InstallRequest,
  what: string,
  chartVersion: string | undefined,
  { name }: CatalogueEntry,
  appVersion: string,
): string | undefined {
  if (!byGitOpsTool && chartVersion !== undefined) {
    refuse({
      path,
      what,
      got: formatValue(chartVersion),
      expected: 'no value, because a vendored release has no chart',
      change: 'remove it, or write install: OperatorInstall.argoCd()',
    });
  }
  if (byGitOpsTool && !isVersion(withoutVPrefix(String(chartVersion)))) {
    refuse({
      path,
      what,
      got: chartVersion === undefined ? 'none' : formatValue(chartVersion),
      expected: `the version of the chart with the app version ${appVersion}, because the project numbers its charts separately`,
      change: `write the chart version that this lists: helm repo add cnpg ${CHART_REPOSITORY}; helm search repo cnpg/${name} --versions`,
    });
  }
  return chartVersion && withoutVPrefix(chartVersion);
}
