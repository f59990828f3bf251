import { KubeflowTrainerProps } from './props';
import { refuse } from '../../../../core/guarantees/message';
import { orNone, withoutUndefined } from '../../../../core/plan/absent';
import { apartByAffinity, notInChart, podValues, pullSecrets, variables } from '../../../../operators/install/helm';
import { Asked } from '../../../../operators/install/installation';
import { Quantities } from '../../../../operators/vendor/controller-choice';

/** Returns the values for the chart: charts/kubeflow-trainer/values.yaml at the tag v2.3.0. */
export function trainerValues(
  asked: Asked,
  { pods, imageRegistry, jobSet }: KubeflowTrainerProps,
  release: string,
  resources: Quantities | undefined,
): Record<string, any> {
  if (imageRegistry !== undefined && jobSet === undefined) {
    refuse({
      path: asked.path,
      what: 'imageRegistry',
      got: `'${imageRegistry}'`,
      expected: 'no value without jobSet, because it does not apply to the JobSet controller in the chart',
      change: 'write jobSet: new JobSetController(...)',
    });
  }
  notInChart(asked.path, pods, 'priorityClass');
  const several = asked.replicas !== undefined && asked.replicas > 1;
  return withoutUndefined({
    ...(jobSet && { jobset: { install: false } }),
    image: orNone({
      registry: imageRegistry,
      pullSecrets: orNone(pullSecrets(pods).imagePullSecrets),
    }),
    manager: orNone({
      replicas: asked.replicas,
      ...(several && {
        affinity: apartByAffinity(
          { 'app.kubernetes.io/instance': release, 'app.kubernetes.io/component': 'manager' },
          asked.site,
        ),
      }),
      resources,
      ...podValues(asked.path, pods),
      labels: orNone(pods?.labels),
      podAnnotations: orNone(pods?.annotations),
      env: orNone(variables(pods)),
    }),
  });
}
