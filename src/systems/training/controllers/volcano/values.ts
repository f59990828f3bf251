import { orNone, withoutUndefined } from '../../../../core/plan/absent';
import {
  podChartValues,
  refuseUnsupportedByChart,
  resolveSolePullSecret,
  softAntiAffinity,
} from '../../../../operators/install/helm';
import { ChartRequest } from '../../../../operators/install/installation';
import { namespaceSelectorTerms } from '../../../../operators/install/watches';
import { Quantities } from '../../../../operators/vendor/controller-settings';
import { WatchedNamespaces } from '../../../../operators/vendor/watched';
import { withNodeRequirements } from '../../../../render/builtin/pods/node-affinity';

/** The components of Volcano, by their keys in the values and their pod labels. */
const COMPONENTS = { admission: 'volcano-admission', controller: 'volcano-controller', scheduler: 'volcano-scheduler' };

/** Returns the values for the chart: installer/helm/chart/volcano/values.yaml at the tag v1.15.1. */
export function volcanoValues(
  { path, site, replicas, isReplicated, pods, imageRegistry }: ChartRequest,
  excludedNamespaces: string[],
  watched: WatchedNamespaces,
  resources: Record<string, Quantities | undefined>,
): Record<string, any> {
  refuseUnsupportedByChart(path, pods, 'annotations', 'environment', 'priorityClass');
  const { affinity, nodeSelector, tolerations } = podChartValues(path, pods);
  const forAllComponents = (values: (part: string, label: string) => Record<string, any>) =>
    Object.assign({}, ...Object.entries(COMPONENTS).map(([part, label]) => values(part, label)));
  return withoutUndefined({
    basic: orNone({ image_pull_secret: resolveSolePullSecret(path, pods), image_registry: imageRegistry }),
    custom: withoutUndefined({
      ...(replicas !== undefined && forAllComponents((part) => ({ [`${part}_replicas`]: replicas }))),
      ...(isReplicated && {
        leader_elect_enable: true,
        ...forAllComponents((part, app) => ({
          [`${part}_affinity`]: withNodeRequirements(softAntiAffinity({ app }, site), pods?.nodeAffinity),
        })),
      }),
      ...forAllComponents((part) => (resources[part] ? { [`${part}_resources`]: resources[part] } : {})),
      ...forAllComponents((part) => withoutUndefined({ [`${part}_podLabels`]: orNone(pods?.labels) })),
      default_affinity: affinity,
      default_ns: orNone(nodeSelector),
      default_tolerations: orNone(tolerations),
      webhooks_namespace_selector_expressions: namespaceSelectorTerms(watched, excludedNamespaces),
    }),
  });
}
