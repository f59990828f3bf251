import { JobSetControllerProps } from './props';
import {
  apartByAffinity,
  moved,
  notInChart,
  podValues,
  pullSecrets,
  unlessEmpty,
  variables,
} from '../../../../operators/install/helm';
import { Asked } from '../../../../operators/install/installation';
import { Quantities } from '../../../../operators/vendor/controller';

/** Returns the values for the chart: charts/jobset/values.yaml at the tag v0.12.0. */
export function jobSetValues(
  asked: Asked,
  { pods, imageRegistry }: JobSetControllerProps,
  release: string,
  resources: Quantities | undefined,
): Record<string, any> {
  notInChart(asked.path, pods, 'labels', 'priorityClass');
  const several = asked.replicas !== undefined && asked.replicas > 1;
  return {
    ...unlessEmpty('controller', {
      ...(asked.replicas === undefined ? {} : { replicas: asked.replicas }),
      ...(several
        ? {
            affinity: apartByAffinity(
              { 'app.kubernetes.io/instance': release, 'app.kubernetes.io/component': 'controller' },
              asked.site,
            ),
            podDisruptionBudget: { enabled: true },
          }
        : {}),
      ...(resources ? { resources } : {}),
      ...podValues(asked.path, pods),
      ...unlessEmpty('podAnnotations', pods?.annotations),
      ...unlessEmpty('env', variables(pods)),
    }),
    ...unlessEmpty('image', {
      ...moved(imageRegistry, 'jobset/jobset'),
      ...unlessEmpty('pullSecrets', pullSecrets(pods).imagePullSecrets),
    }),
  };
}
