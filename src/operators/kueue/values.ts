import { requiredFeatureGates } from './frameworks';
import { embeddedYaml } from '../../core/manifests/write/yaml-quoting';
import { orNone, withoutUndefined } from '../../core/plan/absent';
import { imageRepositoryValues, refuseUnsupportedByChart, podChartValues, pullSecretValues } from '../install/helm';
import { ChartRequest } from '../install/installation';
import { namespaceSelectorTerms } from '../install/watches';
import { softSpreadConstraints } from '../vendor/controller';
import { WatchedNamespaces } from '../vendor/watched';

/** Returns the values for the chart: charts/kueue/values.yaml at the tag v0.19.2. */
export function kueueValues(
  { path, site, release, replicas, isReplicated, resources, pods, imageRegistry }: ChartRequest,
  watched: WatchedNamespaces,
  excluded: string[],
  frameworks: string[],
): Record<string, any> {
  refuseUnsupportedByChart(path, pods, 'labels', 'environment', 'nodeAffinity');
  const { priorityClassName, ...placement } = podChartValues(path, pods);
  return {
    controllerManager: withoutUndefined({
      replicas,
      ...(isReplicated && {
        podDisruptionBudget: { enabled: true },
        topologySpreadConstraints: softSpreadConstraints(
          { 'app.kubernetes.io/instance': release, 'control-plane': 'controller-manager' },
          site,
        ),
      }),
      featureGates: orNone(requiredFeatureGates(frameworks)),
      ...pullSecretValues(pods),
      ...placement,
      manager: orNone({
        image: orNone(imageRepositoryValues(imageRegistry, 'kueue/kueue')),
        podAnnotations: orNone(pods?.annotations),
        priorityClassName,
        resources,
      }),
    }),
    managerConfig: {
      controllerManagerConfigYaml: managerConfigYaml(excluded, frameworks, watched),
    },
  };
}

/**
 * Returns the whole configuration, because the chart expects it as a single text: the default of that version with the
 * managed namespaces and kinds of work.
 */
function managerConfigYaml(excluded: string[], frameworks: string[], watched: WatchedNamespaces): string {
  return embeddedYaml({
    apiVersion: 'config.kueue.x-k8s.io/v1beta2',
    kind: 'Configuration',
    clientConnection: { burst: 500, qps: 300 },
    controller: {
      groupKindConcurrency: {
        'ClusterQueue.kueue.x-k8s.io': 5,
        'Job.batch': 5,
        'LocalQueue.kueue.x-k8s.io': 5,
        'Pod': 5,
        'ResourceFlavor.kueue.x-k8s.io': 1,
        'Workload.kueue.x-k8s.io': 10,
      },
    },
    health: { healthProbeBindAddress: ':8081' },
    integrations: { frameworks },
    leaderElection: { leaderElect: true, resourceName: 'c1f6bfd2.kueue.x-k8s.io' },
    managedJobsNamespaceSelector: { matchExpressions: namespaceSelectorTerms(watched, excluded) },
    metrics: { bindAddress: ':8443' },
    webhook: { port: 9443 },
  });
}
