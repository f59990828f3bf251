import { StrimziOperatorProps } from './props';
import { podValues, pullSecrets, unlessEmpty, variables } from '../../../operators/install/helm';
import { Asked } from '../../../operators/install/installation';
import { apart, Quantities } from '../../../operators/vendor/controller';
import { Watched } from '../../../operators/vendor/watched';

/** Labels of the chart's pods. Its values can't change them. */
const SELECTED = { name: 'strimzi-cluster-operator' };

/** Returns the values for Strimzi's chart: helm-charts/helm3/strimzi-kafka-operator/values.yaml at the tag 1.2.0. */
export function strimziValues(
  asked: Asked,
  { pods, imageRegistry }: StrimziOperatorProps,
  watched: Watched,
  elsewhere: boolean,
  resources: Quantities | undefined,
): Record<string, any> {
  const several = asked.replicas !== undefined && asked.replicas > 1;
  const image = {
    ...pullSecrets(pods),
    ...(elsewhere ? { operatorNamespaceLabels: `kubernetes.io/metadata.name=${asked.namespaceName}` } : {}),
  };
  return {
    ...(watched === 'all'
      ? { watchAnyNamespace: true }
      : unlessEmpty(
          'watchNamespaces',
          watched.filter((name) => name !== asked.namespaceName),
        )),
    ...(asked.replicas === undefined ? {} : { replicas: asked.replicas }),
    ...(several
      ? { podDisruptionBudget: { enabled: true }, topologySpreadConstraints: apart(SELECTED, asked.site) }
      : {}),
    ...(imageRegistry === undefined ? {} : { defaultImageRegistry: imageRegistry }),
    ...(resources ? { resources } : {}),
    ...unlessEmpty('image', image),
    ...podValues(asked.path, pods),
    ...unlessEmpty('labels', pods?.labels),
    ...unlessEmpty('annotations', pods?.annotations),
    ...unlessEmpty('extraEnvs', variables(pods)),
  };
}
