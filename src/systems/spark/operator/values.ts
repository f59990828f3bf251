import { SparkOperatorProps } from './props';
import { orNone, withoutUndefined } from '../../../core/plan/absent';
import { podValues, pullSecrets, variables } from '../../../operators/install/helm';
import { Asked } from '../../../operators/install/installation';
import { apart } from '../../../operators/vendor/controller';
import { Quantities } from '../../../operators/vendor/controller-choice';
import { Watched } from '../../../operators/vendor/watched';

/** Returns the values for the chart: charts/spark-operator-chart/values.yaml at the tag v2.5.2. */
export function sparkOperatorValues(
  asked: Asked,
  { imageRegistry, pods, volcano }: SparkOperatorProps,
  watched: Watched,
  resources: Record<'controller' | 'webhook', Quantities | undefined>,
): Record<string, unknown> {
  const several = asked.replicas !== undefined && asked.replicas > 1;
  const deployment = (component: 'controller' | 'webhook') =>
    withoutUndefined({
      replicas: asked.replicas,
      // the chart adds the other labels of the selector
      ...(several && {
        podDisruptionBudget: { enable: true },
        topologySpreadConstraints: apart({ 'app.kubernetes.io/component': component }, asked.site),
      }),
      resources: orNone(resources[component]),
      ...podValues(asked.path, pods),
      labels: orNone(pods?.labels),
      annotations: orNone(pods?.annotations),
      env: orNone(variables(pods)),
    });
  return withoutUndefined({
    controller: orNone({
      ...deployment('controller'),
      ...(volcano && { batchScheduler: { enable: true } }),
    }),
    webhook: orNone(deployment('webhook')),
    image: orNone({
      registry: imageRegistry,
      pullSecrets: orNone(pullSecrets(pods).imagePullSecrets),
    }),
    // each application has its own ServiceAccounts, with fewer permissions than the one of the chart
    spark: {
      jobNamespaces: watched === 'all' ? [''] : watched,
      rbac: { create: false },
      serviceAccount: { create: false },
    },
  });
}
