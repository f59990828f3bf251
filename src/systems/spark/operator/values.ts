import { SparkOperatorProps } from './props';
import { podValues, pullSecrets, unlessEmpty, variables } from '../../../operators/install/helm';
import { Asked } from '../../../operators/install/installation';
import { apart, Quantities } from '../../../operators/vendor/controller';
import { Watched } from '../../../operators/vendor/watched';

/** Returns the values for the chart: charts/spark-operator-chart/values.yaml at the tag v2.5.2. */
export function sparkOperatorValues(
  asked: Asked,
  { imageRegistry, pods, volcano }: SparkOperatorProps,
  watched: Watched,
  resources: Record<'controller' | 'webhook', Quantities | undefined>,
): Record<string, unknown> {
  const several = asked.replicas !== undefined && asked.replicas > 1;
  const deployment = (component: 'controller' | 'webhook') => ({
    ...(asked.replicas === undefined ? {} : { replicas: asked.replicas }),
    // the chart adds the other labels of the selector
    ...(several
      ? {
          podDisruptionBudget: { enable: true },
          topologySpreadConstraints: apart({ 'app.kubernetes.io/component': component }, asked.site),
        }
      : {}),
    ...unlessEmpty('resources', resources[component]),
    ...podValues(asked.path, pods),
    ...unlessEmpty('labels', pods?.labels),
    ...unlessEmpty('annotations', pods?.annotations),
    ...unlessEmpty('env', variables(pods)),
  });
  return {
    ...unlessEmpty('controller', {
      ...deployment('controller'),
      ...(volcano ? { batchScheduler: { enable: true } } : {}),
    }),
    ...unlessEmpty('webhook', deployment('webhook')),
    ...unlessEmpty('image', {
      ...(imageRegistry === undefined ? {} : { registry: imageRegistry }),
      ...unlessEmpty('pullSecrets', pullSecrets(pods).imagePullSecrets),
    }),
    // each application has its own ServiceAccounts, with fewer permissions than the one of the chart
    spark: {
      jobNamespaces: watched === 'all' ? [''] : watched,
      rbac: { create: false },
      serviceAccount: { create: false },
    },
  };
}
