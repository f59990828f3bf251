import { FlinkOperatorProps } from './props';
import { orNone, withoutUndefined } from '../../../core/plan/absent';
import { imageRepositoryValues, podChartValues, pullSecretValues } from '../../../operators/install/helm';
import { ChartRequest, resourceQuantities } from '../../../operators/install/installation';
import { softSpreadConstraints } from '../../../operators/vendor/controller';
import { WatchedNamespaces } from '../../../operators/vendor/watched';
import { addedVariables } from '../../../render/builtin/pods/environment';

/**
 * The chart's default settings of the operator. They are repeated here, because a value for the same field replaces
 * them.
 */
const CHART_SETTINGS: Record<string, string> = {
  'kubernetes.operator.metrics.reporter.slf4j.factory.class': 'org.apache.flink.metrics.slf4j.Slf4jReporterFactory',
  'kubernetes.operator.metrics.reporter.slf4j.interval': '5 MINUTE',
  'kubernetes.operator.observer.progress-check.interval': '5 s',
  'kubernetes.operator.reconcile.interval': '15 s',
};

/** Returns the values for the chart: helm/flink-kubernetes-operator/values.yaml at the tag release-1.15.0. */
export function flinkOperatorValues(
  { path, site, replicas, isReplicated, resources, pods, imageRegistry }: ChartRequest,
  watched: WatchedNamespaces,
  { webhook = true, webhookResources, keystoreSecret }: FlinkOperatorProps,
): Record<string, any> {
  return withoutUndefined({
    ...(watched !== 'all' && { watchNamespaces: watched }),
    replicas,
    ...(isReplicated && {
      defaultConfiguration: { 'flink-conf.yaml': leaderElectionConfig() },
      strategy: { type: 'RollingUpdate' },
    }),
    image: orNone(imageRepositoryValues(imageRegistry, 'apache/flink-kubernetes-operator')),
    ...pullSecretValues(pods),
    operatorPod: orNone({
      ...(isReplicated && {
        topologySpreadConstraints: softSpreadConstraints(
          { 'app.kubernetes.io/name': 'flink-kubernetes-operator' },
          site,
        ),
      }),
      resources,
      ...(webhookResources && { webhook: { resources: resourceQuantities(path, webhookResources) } }),
      ...podChartValues(path, pods),
      labels: orNone(pods?.labels),
      annotations: orNone(pods?.annotations),
      env: orNone(addedVariables(pods)),
    }),
    ...(!webhook && { webhook: { create: false } }),
    ...(keystoreSecret !== undefined && {
      webhook: {
        keystore: { passwordSecretRef: { key: 'password', name: keystoreSecret }, useDefaultPassword: false },
      },
    }),
  });
}

/**
 * Returns the settings for leader election: docs/content/docs/operations/configuration.md at the tag release-1.15.0.
 */
function leaderElectionConfig(): string {
  const settings: Record<string, string> = {
    ...CHART_SETTINGS,
    'kubernetes.operator.leader-election.enabled': 'true',
    'kubernetes.operator.leader-election.lease-name': 'flink-operator-lease',
  };
  return Object.keys(settings)
    .sort()
    .map((key) => `${key}: ${settings[key]}\n`)
    .join('');
}
