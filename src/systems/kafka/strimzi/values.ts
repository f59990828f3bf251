import { StrimziOperatorProps } from './props';
import { orNone, withoutUndefined } from '../../../core/plan/absent';
import { podValues, pullSecrets, variables } from '../../../operators/install/helm';
import { Asked } from '../../../operators/install/installation';
import { apart } from '../../../operators/vendor/controller';
import { Quantities } from '../../../operators/vendor/controller-choice';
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
    ...(elsewhere && { operatorNamespaceLabels: `kubernetes.io/metadata.name=${asked.namespaceName}` }),
  };
  return withoutUndefined({
    ...(watched === 'all'
      ? { watchAnyNamespace: true }
      : withoutUndefined({ watchNamespaces: orNone(watched.filter((name) => name !== asked.namespaceName)) })),
    replicas: asked.replicas,
    ...(several && { podDisruptionBudget: { enabled: true }, topologySpreadConstraints: apart(SELECTED, asked.site) }),
    defaultImageRegistry: imageRegistry,
    resources,
    image: orNone(image),
    ...podValues(asked.path, pods),
    labels: orNone(pods?.labels),
    annotations: orNone(pods?.annotations),
    extraEnvs: orNone(variables(pods)),
  });
}
