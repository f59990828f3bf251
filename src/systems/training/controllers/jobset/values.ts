import { JobSetControllerProps } from './props';
import { orNone, withoutUndefined } from '../../../../core/plan/absent';
import {
  apartByAffinity,
  moved,
  notInChart,
  podValues,
  pullSecrets,
  variables,
} from '../../../../operators/install/helm';
import { Asked } from '../../../../operators/install/installation';
import { Quantities } from '../../../../operators/vendor/controller-choice';

/** Returns the values for the chart: charts/jobset/values.yaml at the tag v0.12.0. */
export function jobSetValues(
  asked: Asked,
  { pods, imageRegistry }: JobSetControllerProps,
  release: string,
  resources: Quantities | undefined,
): Record<string, any> {
  notInChart(asked.path, pods, 'labels', 'priorityClass');
  const several = asked.replicas !== undefined && asked.replicas > 1;
  return withoutUndefined({
    controller: orNone({
      replicas: asked.replicas,
      ...(several && {
        affinity: apartByAffinity(
          { 'app.kubernetes.io/instance': release, 'app.kubernetes.io/component': 'controller' },
          asked.site,
        ),
        podDisruptionBudget: { enabled: true },
      }),
      resources,
      ...podValues(asked.path, pods),
      podAnnotations: orNone(pods?.annotations),
      env: orNone(variables(pods)),
    }),
    image: orNone({
      ...moved(imageRegistry, 'jobset/jobset'),
      pullSecrets: orNone(pullSecrets(pods).imagePullSecrets),
    }),
  });
}
