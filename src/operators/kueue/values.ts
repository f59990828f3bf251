import { gatesOf } from './frameworks';
import { KueueProps } from './props';
import { embeddedYaml } from '../../core/manifests/write/yaml-texts';
import { orNone, withoutUndefined } from '../../core/plan/absent';
import { moved, notInChart, podValues, pullSecrets } from '../install/helm';
import { Asked } from '../install/installation';
import { namespaceTerms } from '../install/namespace-choice';
import { apart } from '../vendor/controller';
import { Quantities } from '../vendor/controller-choice';
import { Watched } from '../vendor/watched';

/** Returns the values for the chart: charts/kueue/values.yaml at the tag v0.19.2. */
export function kueueValues(
  asked: Asked,
  { pods, imageRegistry }: KueueProps,
  release: string,
  resources: Quantities | undefined,
  {
    watched,
    never,
    frameworks,
  }: { readonly watched: Watched; readonly never: string[]; readonly frameworks: string[] },
): Record<string, any> {
  notInChart(asked.path, pods, 'labels', 'environment');
  const { priorityClassName, ...placement } = podValues(asked.path, pods);
  const several = asked.replicas !== undefined && asked.replicas > 1;
  return {
    controllerManager: withoutUndefined({
      replicas: asked.replicas,
      ...(several && {
        podDisruptionBudget: { enabled: true },
        topologySpreadConstraints: apart(
          { 'app.kubernetes.io/instance': release, 'control-plane': 'controller-manager' },
          asked.site,
        ),
      }),
      featureGates: orNone(gatesOf(frameworks)),
      ...pullSecrets(pods),
      ...placement,
      manager: orNone({
        image: orNone(moved(imageRegistry, 'kueue/kueue')),
        podAnnotations: orNone(pods?.annotations),
        priorityClassName,
        resources,
      }),
    }),
    managerConfig: { controllerManagerConfigYaml: configuration(asked.namespaceName, never, frameworks, watched) },
  };
}

/**
 * Returns the whole configuration, because the chart expects it as a single text: the default of that version with the managed namespaces and kinds
 * of work.
 */
function configuration(own: string, never: string[], frameworks: string[], watched: Watched): string {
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
    managedJobsNamespaceSelector: { matchExpressions: namespaceTerms(watched, own, ...never) },
    metrics: { bindAddress: ':8443' },
    webhook: { port: 9443 },
  });
}
